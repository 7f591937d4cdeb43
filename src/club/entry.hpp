// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <variant>

#include "wallet/books/order_ids.hpp"

namespace bezant {

// The entries of a club's register (docs/spec/formats.md, "Register"). Blocks store them, so their
// format may never change. An *entry* is a payment to the board whose references carry *records*.

/// Admits a member, renames her, or admits her again.
struct NameRecord {
    MemberId member;
    Bytes sealed_name;
};

/// Says where a member is paid from now on. With zeros she is not paid at all.
struct PayeeRecord {
    MemberId member;
    PublicKeyHash owner;
};

struct LeaveRecord {
    MemberId member;
};

/// Charges dues. Whatever anybody pays a treasurer with a line's topic counts for that line.
struct ChargeRecord {
    struct Line {
        MemberId member;
        Amount amount;
        PaymentTopic topic;
    };
    std::string note;
    std::string run;
    std::vector<Line> lines;
};

/// Withdraws a charge or a sign.
struct WithdrawalRecord {
    Address request;
};

/// Names the bar's wallet, and withdraws the signs of an earlier one.
struct BarRecord {
    PublicKeyHash owner;
    std::string name;
};

/// Lists a standing request of the bar or of a treasurer, or puts it into force again.
struct SignRecord {
    PublicKeyHash owner;
    Amount price;
    std::string note;
};

/// How 0.4.0 has booked cash. The register reads it as a BookingRecord.
struct CashRecord {
    MemberId id;  ///< of the record; a second one with this id does not count
    bool is_out = false;
    Amount amount;
    PaymentTopic dues;  ///< the charge that the cash is for; zeros for none
    Bytes sealed_note;
};

/// Makes another wallet the treasurer. Only that wallet can open the box.
struct HandoverRecord {
    PublicKeyHash successor;
    Bytes box;
};

/// Names the time zone of the club's days. An empty name changes nothing. From the first of these
/// records on, a cash-out needs a CashOutRecord.
struct ZoneRecord {
    std::string name;  ///< as the IANA database has it, such as Europe/Berlin
};
/// Says what the treasurer's payment with an id is for.
struct PurposeRecord {
    OrderId expense;
    Bytes sealed_text;
};
/// Says that the treasurer gives cash for one payment. A payer uses an id once.
struct CashOutRecord {
    PublicKeyHash payer;
    OrderId id;
    Amount amount;

    friend auto operator<=>(const CashOutRecord&, const CashOutRecord&) = default;
};

enum class RowKind : std::uint8_t;

/// Books money without a payment in the chain (docs/design/journal.md, "Bookings").
struct BookingRecord {
    MemberId id{};  ///< of the record; a second one with this id does not count
    RowKind kind{};
    bool is_reversal = false;
    std::uint16_t day = 0;  ///< since 1970, in the club's time zone; 0 for the day of its block
    Amount amount{};
    MemberId member{};    ///< zeros unless the kind concerns a member's account
    PaymentTopic dues{};  ///< her charge that it settles; zeros if she pays ahead
    Bytes sealed_text{};
};

/// Says what a member's next dues are, until she is charged again. With 0 she pays none.
struct RateRecord {
    MemberId member;
    Amount amount;
};

/// A record's kind is its index here, plus 1. From BookingRecord on, kinds count from 128.
using RegisterRecord =
    std::variant<NameRecord, PayeeRecord, LeaveRecord, ChargeRecord, WithdrawalRecord, BarRecord,
                 SignRecord, CashRecord, HandoverRecord, ZoneRecord, PurposeRecord, CashOutRecord,
                 BookingRecord, RateRecord>;

/// Returns the id of one booking of an order with an idempotency key.
[[nodiscard]] inline MemberId id_of_booking(std::string_view key, std::uint32_t part = 0) {
    return MemberId::from(id_of_key(key, part).view().first<MemberId::size_bytes>());
}

/// The id of the booking with which `wallet register` opens the cash box follows from this key.
inline constexpr const char* opening_cash_key = "opening sum";

inline constexpr std::size_t record_text_bytes_max = 200;

/// A record has at most so many lines, so that it fits into an entry.
inline constexpr std::size_t charge_lines_max = 400;

/// Each row of an entry pays the board so much, which nobody can spend again.
inline constexpr Amount entry_row_amount = hundredth;

/// The rows of an entry, and how many records they carry.
struct EntryRows {
    std::vector<Reference> rows;
    std::size_t records = 0;
};

/// Returns the entry that follows `head`, with as many of the first records as fit. The same
/// arguments give the same rows, so a wallet pays for them once.
[[nodiscard]] EntryRows entry_after(const Hash256& head, std::span<const RegisterRecord> records);

/// What a reader finds in an entry.
struct EntryContent {
    std::vector<RegisterRecord> records;
    std::size_t skipped = 0;  ///< records that are malformed, or of an unknown kind
    /// An unknown record says that a reader who skips it must not act as the treasurer.
    bool needs_later_version = false;
};

/// Reads any payment. It is linear in the payment's size.
[[nodiscard]] EntryContent content_of(const Transaction& entry);

}  // namespace bezant
