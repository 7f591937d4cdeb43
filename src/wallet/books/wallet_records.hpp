// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "wallet/books/payment_plan.hpp"

namespace bezant {

/// A payment that was made with an idempotency key.
struct IdempotencyRecord {
    /// The hash of the wallet's first owner and the key. Released light wallets left the owner out.
    Hash256 key;
    Hash256 order;  ///< digest_of the order
    Receipt receipt;

    friend bool operator==(const IdempotencyRecord&, const IdempotencyRecord&) = default;
};

/// What a label describes. The numbers are those of the database.
enum class LabelKind : std::uint8_t { address, payment, payee };
using LabelSubject = std::pair<LabelKind, std::array<Byte, 32>>;

/// Returns the subject of the note for one payee of a payment.
[[nodiscard]] LabelSubject subject_of(const OutPoint& output);

/// Returns the subject whose label is the run of a payment (SendOrder::run).
[[nodiscard]] inline LabelSubject run_subject_of(const TransactionId& payment) {
    return subject_of({payment, UINT32_MAX});
}

/// What the records know of a request besides its terms and its note. Each is a label.
enum class RequestFact : std::uint8_t { run, member, withdrawn };

/// `request` is the key of its address (Address::key).
[[nodiscard]] inline LabelSubject subject_of(const PublicKeyHash& request, RequestFact fact) {
    return subject_of(
        OutPoint{TransactionId{request.bytes}, UINT32_MAX - 1 - static_cast<std::uint32_t>(fact)});
}

/// Returns the subject whose label is the name under which a payment's payee was paid, if her
/// address has another one.
[[nodiscard]] inline LabelSubject further_name_subject_of(const TransactionId& payment) {
    return subject_of({payment, UINT32_MAX - 100});
}

/// A request for money. It has an address of its own, whose label is its note.
struct PaymentRequest {
    Amount amount;  ///< 0 if the payer chooses
    bool is_standing = false;
    std::uint32_t time = 0;  ///< when it was made, in seconds since 1970
    Height height;           ///< of the next block then

    /// Neither is enough alone: clocks differ, and a chain can get shorter.
    [[nodiscard]] bool is_later_than(const PaymentFacts& payment) const {
        return payment.seen_height < height && unix_seconds(payment.seen_at) < time;
    }
    friend bool operator==(const PaymentRequest&, const PaymentRequest&) = default;
};

/// What the owner has said, and no chain can tell again.
struct WalletRecords {
    std::multimap<Hash256, IdempotencyRecord> orders{};  ///< by key
    std::map<LabelSubject, std::string> labels{};
    std::map<PublicKeyHash, PaymentRequest> requests{};

    /// Adds new records. Their labels replace those of the same subjects.
    void add(const WalletRecords& more);
    /// Returns a label; an empty one if there is none.
    [[nodiscard]] std::string label(const LabelSubject& subject) const;
    /// Returns the label of an address, unless that is of a request which is later than the
    /// payment.
    [[nodiscard]] std::string label_in(const PaymentFacts& payment,
                                       const PublicKeyHash& owner) const;

    friend bool operator==(const WalletRecords&, const WalletRecords&) = default;
};

/// All that one decision changes. It must be stored as a whole before anything is sent or shown.
struct ChangeSet {
    std::optional<PaymentFacts> made{};    ///< a payment that was signed or submitted here
    std::vector<PaymentFacts> payments{};  ///< others, for PaymentGraph::overrule
    WalletRecords records{};
    std::optional<keys::KeyPath> issued{};  ///< a key that is handed out
};

}  // namespace bezant
