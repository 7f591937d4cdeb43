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

/// A text that the wallet records about a subject, and that no label, note or comment can change.
/// The numbers are those of the files.
enum class FactKind : std::uint8_t {
    run_of_payment,      ///< by the payment's id; see SendOrder::run
    run_of_request,      ///< by the key of the request's address (Address::key)
    debtor,              ///< likewise; the member who is to pay the request
    withdrawn,           ///< likewise; it is not empty while the request is withdrawn
    voucher_name,        ///< by the subject of an output's note; see Purpose::voucher_name
    further_name = 100,  ///< by the payment's id; its payee's name, if her address has another
};

/// What the wallet has learnt about an address.
enum class AddressMark : std::uint8_t {
    none,
    replaced,      ///< a member has had it, and must not be paid there by name
    used_voucher,  ///< it is a voucher's own, and the voucher has given its name once
    two_vouchers,  ///< it has used the vouchers of two members, so it has neither name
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

    /// Neither is enough alone: clocks differ, and a chain can get shorter.
    [[nodiscard]] bool is_later_than(const PaymentFacts& payment) const {
        return payment.seen_height < height && unix_seconds(payment.seen_at) < time;
    }
    friend bool operator==(const PaymentRequest&, const PaymentRequest&) = default;
};

/// What the owner has said, and no chain can tell again.
struct WalletRecords {
    std::multimap<Hash256, IdempotencyRecord> orders{};  ///< by key
    /// The user's texts. Facts and marks are stored here, too, under subjects that she cannot name.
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

    /// Returns a fact; an empty text if there is none.
    [[nodiscard]] std::string fact(FactKind kind, const std::array<Byte, 32>& subject) const;
    /// Replaces a fact. An empty text removes it, and no older backup brings it back.
    void set_fact(FactKind kind, const std::array<Byte, 32>& subject, std::string text);

    /// Returns the name of the member whose voucher an output of the wallet funds; an empty one for
    /// any other output, and in a wallet that was restored from its seed phrase.
    [[nodiscard]] std::string voucher_name(const OutPoint& output) const;
    /// Records the note and the voucher's name of a new output. Both may be empty.
    void describe(const OutPoint& output, const std::string& note, const std::string& voucher_name);

    /// `key` is that of the address (`record_key_of`).
    [[nodiscard]] AddressMark mark_of(const PublicKeyHash& key) const;
    /// Returns the owners that have the mark `redeems`. The caller must check that they are the
    /// wallet's. It is linear in the labels.
    [[nodiscard]] std::vector<PublicKeyHash> redeeming_owners() const;
    /// Returns the records to add so that an address has this entry. They must be stored at once.
    /// A name, even an empty one, removes a payee's mark, and that mark removes her name. The mark
    /// `redeems` and the label of its address leave each other as they are.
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
    std::optional<PaymentFacts> made{};    ///< a payment that was signed or submitted here
    std::vector<PaymentFacts> payments{};  ///< others, for PaymentGraph::overrule
    WalletRecords records{};
    std::optional<keys::KeyPath> issued{};  ///< a key that is handed out
};

}  // namespace bezant
