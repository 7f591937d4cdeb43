// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <set>

#include "club/chain_payment.hpp"
#include "club/journal.hpp"

namespace bezant {

/// Returns the topic under which a member pays a debt that a booking has made.
[[nodiscard]] PaymentTopic topic_of_booking(const MemberId& booking);

/// What the entries in a club's chain say (docs/design/register.md). It needs no secret, and is the
/// same for all readers with the same chain. No part of it affects what the ledger accepts.
struct Register {
    struct Member {
        std::vector<Bytes> sealed_names{};       ///< the present one is last
        std::vector<PublicKeyHash> addresses{};  ///< all that she has had, the first one first
        std::optional<PublicKeyHash> address{};  ///< at which she is paid now
        bool has_left = false;
        std::optional<Amount> rate{};  ///< of her last RateRecord
        ChainPlace rated_at{};
    };
    struct Charge {
        ChargeRecord::Line line;
        std::string note;
        std::string run;
        std::uint32_t time = 0;  ///< of its block
        ChainPlace place{};      ///< of its entry
        std::optional<ChainPlace> withdrawn_at{};
        std::optional<MemberId> booking{};  ///< that has made it, if it is of no run
        Cents written_off = 0;
    };
    struct Sign {
        SignRecord record;
        bool is_withdrawn = false;
        Height withdrawn_in{};  ///< the block of its last withdrawal
    };
    struct Booking {
        BookingRecord record;
        std::uint32_t time = 0;  ///< of its block
        ChainPlace place{};      ///< of its entry
    };
    /// The time in office of one treasurer.
    struct Term {
        PublicKeyHash treasurer;
        Hash256 start;       ///< the entry that began it; the genesis hash for the first
        ChainPlace place{};  ///< of that entry
        Bytes box{};         ///< see HandoverRecord
    };

    /// Reads the entries among any confirmed payments. An entry counts if the treasurer has paid
    /// it, and its first id names the last entry that counts. The order of the blocks does not
    /// matter: after a forced handover, entries may come back in another order, and each id is
    /// spent for good. A record that contradicts the earlier ones is skipped.
    [[nodiscard]] static Register of(const ClubIdentity& club,
                                     std::span<const ChainPayment> payments);

    [[nodiscard]] const PublicKeyHash& treasurer() const { return terms.back().treasurer; }
    /// Returns who was in office when a payment at this place was confirmed.
    [[nodiscard]] const PublicKeyHash& treasurer_at(ChainPlace place) const;
    /// Whether an owner is or was the treasurer.
    [[nodiscard]] bool is_office(const PublicKeyHash& owner) const;
    /// Whether an owner is or was the bar.
    [[nodiscard]] bool is_bar(const PublicKeyHash& owner) const;
    /// Whether a treasurer has made a payment, and had not handed over for good by then. What a
    /// former treasurer pays later is her own affair.
    [[nodiscard]] bool is_official(const ChainPayment& payment) const;
    /// Whether an owner's coins are the club's own, and so not in circulation.
    [[nodiscard]] bool is_club(const PublicKeyHash& owner) const {
        return owner == board || is_office(owner) || is_bar(owner);
    }
    /// Whether an owner serves nobody in the register. An owner serves one party, for ever.
    [[nodiscard]] bool is_free(const PublicKeyHash& owner) const {
        return !member_at.contains(owner) && !is_club(owner);
    }

    PublicKeyHash board;
    Hash256 head;                          ///< the last entry; at first the genesis hash
    std::vector<TransactionId> entries{};  ///< that count
    std::vector<Term> terms{};             ///< never empty
    std::map<MemberId, Member> members{};
    std::map<PublicKeyHash, MemberId> member_at{};
    std::map<PaymentTopic, Charge> charges{};
    std::vector<BarRecord> bars{};  ///< the present one is last
    std::map<Address, Sign> signs{};
    std::map<MemberId, Booking> bookings{};
    std::map<OrderId, Bytes> purposes{};  ///< sealed
    std::set<CashOutRecord> cash_outs{};
    std::string zone{};  ///< empty until a treasurer has chosen one
    /// The first entry with a ZoneRecord. Earlier payments keep the rules of 0.4.0.
    std::optional<ChainPlace> strict_from{};
    std::optional<Height> opened{};  ///< the block of the first entry
    std::size_t skipped = 0;         ///< records
    bool needs_later_version = false;
    /// An entry of the treasurer does not count. A server may have left out the one before it.
    bool has_unlinked_entry = false;
};

}  // namespace bezant
