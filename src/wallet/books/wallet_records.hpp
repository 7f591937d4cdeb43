// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "wallet/books/payment_plan.hpp"

namespace bezant {

// What a wallet stores beside keys and transactions, because the chain cannot restore it:
// idempotency keys, requests for money, and texts. The user writes a label for an address, a
// comment for a payment, and a note for one output. The wallet writes metadata of its own: *facts*
// (FactKind) and *marks* (AddressMark). The file formats have one map for all five kinds of text.

/// A payment that was made with an idempotency key.
struct IdempotencyRecord {
    /// The hash of the wallet's first address and the idempotency key. The light wallets of earlier
    /// releases hashed the idempotency key alone.
    Hash256 key;
    Hash256 order;  ///< digest_of the order
    Receipt receipt;

    friend bool operator==(const IdempotencyRecord&, const IdempotencyRecord&) = default;
};

/// What the 32 bytes of a LabelSubject are. The database stores the numbers.
enum class LabelKind : std::uint8_t {
    address,  ///< an address's key; the text is its label
    payment,  ///< a payment's id, for its comment; or a derived key, for a note, a fact or a mark
    payee,    ///< a payment's id; the text is the payee's name
};
/// The key of a text in WalletRecords::labels.
using LabelSubject = std::pair<LabelKind, std::array<Byte, 32>>;

/// Returns the subject of the note for one payee of a payment.
[[nodiscard]] LabelSubject subject_of(const OutPoint& output);

/// The kinds of fact: texts that the wallet records, and that no label, note or comment can change.
/// The numbers are hashed into stored subjects, so none may change; earlier releases wrote the 100.
/// Each comment first says by what the fact is looked up, and then what its text is.
enum class FactKind : std::uint8_t {
    run_of_payment,  ///< by the payment's id; the name of its run, such as "June"
    run_of_request,  ///< by the key of the request's address (Address::key)
    debtor,          ///< by the same key; the member who is to pay the request
    withdrawn,       ///< by the same key; it is not empty while the request is withdrawn
    voucher_name,    ///< by `subject_of` an output; the member whose voucher it funds
    /// By the payment's id; the name that the payee's link claimed, unless it is her label.
    further_name = 100,
};

/// What a treasurer's wallet has learnt about an address that has no member's name. An address that
/// redeems a member's voucher usually gets her name. Other wallets use `redeems`, too.
enum class AddressMark : std::uint8_t {
    none,
    replaced,      ///< it is a member's former address, so her name must not lead to it
    used_voucher,  ///< it is a redeemed voucher's; its redeemer gets a name from it only once
    two_vouchers,  ///< it has redeemed vouchers of two members, so it gets no name
    redeems,       ///< it is the wallet's own, and vouchers are redeemed to it
};

/// Returns the name that the files and the API have for a mark.
[[nodiscard]] std::string_view to_text(AddressMark mark);
[[nodiscard]] std::optional<AddressMark> address_mark_from_text(std::string_view text);

/// What a wallet keeps with an address. Another's address has a name or a mark, but never both.
struct AddressEntry {
    std::string name{};
    AddressMark mark{};

    friend bool operator==(const AddressEntry&, const AddressEntry&) = default;
};

/// A request for money. It has an address of its own, whose label is its note.
struct PaymentRequest {
    Amount amount;  ///< 0 if the payer chooses
    bool is_standing = false;
    std::uint32_t time = 0;  ///< when it was made, in seconds since 1970
    Height height;           ///< of the next block then

    /// Whether the request was made after the payment, which then does not pay it. Height and time
    /// must both say so, because clocks differ, and a chain can get shorter.
    [[nodiscard]] bool is_later_than(const PaymentFacts& payment) const {
        return payment.seen_height < height && unix_seconds(payment.seen_at) < time;
    }
    friend bool operator==(const PaymentRequest&, const PaymentRequest&) = default;
};

/// What the owner has said, which the wallet cannot recover from the chain.
struct WalletRecords {
    /// By IdempotencyRecord::key. A key whose payment was repeated after a failure has several.
    std::multimap<Hash256, IdempotencyRecord> orders{};
    /// Labels, comments and notes. Facts and marks are here, too, under subjects that no address,
    /// payment or output has, so that the user's texts cannot overwrite them.
    std::map<LabelSubject, std::string> labels{};
    std::map<PublicKeyHash, PaymentRequest> requests{};

    /// Adds new records. Their labels replace those of the same subjects.
    void add(const WalletRecords& more);
    /// Returns the text of a subject; an empty one if there is none.
    [[nodiscard]] std::string label(const LabelSubject& subject) const;
    /// Returns the label to show for an address in a payment. It is empty if the address belongs to
    /// a request that was made after the payment.
    [[nodiscard]] std::string label_in(const PaymentFacts& payment,
                                       const PublicKeyHash& owner) const;

    /// Returns a fact; an empty text if there is none.
    [[nodiscard]] std::string fact(FactKind kind, const std::array<Byte, 32>& subject) const;
    /// Replaces a fact. An empty text removes it, and no older backup brings it back.
    void set_fact(FactKind kind, const std::array<Byte, 32>& subject, std::string text);

    /// Returns the name of the member whose voucher an output of the wallet funds; an empty one for
    /// any other output, and in a wallet that was restored from its seed phrase.
    [[nodiscard]] std::string voucher_name(const OutPoint& output) const;
    /// Records the note and the voucher's name of a new output. Both may be empty.
    void describe(const OutPoint& output, const std::string& note, const std::string& voucher_name);

    /// Returns an address's mark. `key` is the address's key in the records (`record_key_of`).
    [[nodiscard]] AddressMark mark_of(const PublicKeyHash& key) const;
    /// Returns the owners that have the mark `redeems`. The caller must check that they are the
    /// wallet's. It is linear in the labels.
    [[nodiscard]] std::vector<PublicKeyHash> redeeming_owners() const;
    /// Returns the records to add so that an address has this entry. They must be stored together.
    /// A name, even an empty one, replaces a mark, and a mark replaces a name. The exception is
    /// `redeems`, which stands beside a name.
    [[nodiscard]] WalletRecords changes_for(const PublicKeyHash& key,
                                            const AddressEntry& entry) const;

    /// Turns the texts by which 0.4.0 and earlier marked addresses and vouchers into marks and
    /// facts. Each reader of a wallet's files calls it on all records. It skips what `describe` and
    /// `changes_for` have written, so a user's later text is never taken for a mark.
    void migrate_released_labels();

    friend bool operator==(const WalletRecords&, const WalletRecords&) = default;
};

/// All that one decision changes. It must be stored as a whole before anything is sent or shown.
struct ChangeSet {
    std::optional<PaymentFacts> made{};  ///< a payment that was signed or submitted here
    /// Further payments. Their owner's decisions, such as `is_abandoned`, replace the stored ones.
    std::vector<PaymentFacts> payments{};
    WalletRecords records{};
    std::optional<keys::KeyPath> issued{};  ///< a key that is handed out
};

}  // namespace bezant
