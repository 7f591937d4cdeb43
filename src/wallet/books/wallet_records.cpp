// SPDX-License-Identifier: Apache-2.0
// The map `labels` stores the user's texts. Under keys (subjects) that those cannot have, it also
// stores the wallet's own metadata: *facts*, such as the run of a payment, and *marks*, which give
// an address's role, such as a member's former address. Releases up to 0.4.0 stored both as plain
// labels and notes, which `migrate_released_labels` converts.
#include "wallet/books/wallet_records.hpp"

#include <algorithm>

#include "core/ledger/codec.hpp"

namespace bezant {

namespace {

constexpr std::array<std::string_view, 5> mark_names{"none", "replaced", "used_voucher",
                                                     "two_vouchers", "redeems"};

/// Releases up to 0.4.0 gave an address one of these labels in place of a mark. Both arrays are in
/// the order of AddressMark.
constexpr std::array<std::string_view, mark_names.size()> legacy_mark_labels{
    "", "#replaced", "#used voucher", "#has used two vouchers", "Voucher"};
/// Those releases kept a voucher's name in the output's note, after this prefix.
constexpr std::string_view legacy_voucher_prefix = "voucher for ";

std::optional<AddressMark> mark_in(std::span<const std::string_view> names, std::string_view text) {
    const auto found = std::ranges::find(names, text);
    if (found == names.end()) return std::nullopt;
    return static_cast<AddressMark>(found - names.begin());
}

AddressMark legacy_mark_in(std::string_view label) {
    return mark_in(legacy_mark_labels, label).value_or(AddressMark::none);
}

/// A fact is stored as the note of an output whose index is near 2^32. No transaction has such an
/// output, so no real note collides with it.
LabelSubject subject_of_fact(FactKind kind, const std::array<Byte, 32>& subject) {
    return subject_of(
        {TransactionId{subject}, UINT32_MAX - std::uint32_t{std::to_underlying(kind)}});
}

/// A mark is stored as the comment on a payment whose id is the address's key. No payment has that
/// id, so no real comment collides with it.
LabelSubject subject_of_mark(const PublicKeyHash& key) { return {LabelKind::payment, key.bytes}; }

}  // namespace

std::string_view to_text(AddressMark mark) { return mark_names.at(std::to_underlying(mark)); }

std::optional<AddressMark> address_mark_from_text(std::string_view text) {
    return mark_in(mark_names, text);
}

void WalletRecords::add(const WalletRecords& more) {
    orders.insert(more.orders.begin(), more.orders.end());
    for (const auto& [subject, text] : more.labels) labels[subject] = text;
    requests.insert(more.requests.begin(), more.requests.end());
}

std::string WalletRecords::label(const LabelSubject& subject) const {
    const auto found = labels.find(subject);
    return found == labels.end() ? std::string{} : found->second;
}

std::string WalletRecords::label_in(const PaymentFacts& payment, const PublicKeyHash& owner) const {
    const auto request = requests.find(owner);
    if (request != requests.end() && request->second.is_later_than(payment)) return {};
    return label({LabelKind::address, owner.bytes});
}

std::string WalletRecords::fact(FactKind kind, const std::array<Byte, 32>& subject) const {
    return label(subject_of_fact(kind, subject));
}

void WalletRecords::set_fact(FactKind kind, const std::array<Byte, 32>& subject, std::string text) {
    labels[subject_of_fact(kind, subject)] = std::move(text);
}

std::string WalletRecords::voucher_name(const OutPoint& output) const {
    return fact(FactKind::voucher_name, subject_of(output).second);
}

// If a user's note looks like an old voucher's, an empty fact tells `migrate_released_labels` to
// leave it alone.
void WalletRecords::describe(const OutPoint& output, const std::string& note,
                             const std::string& voucher_name) {
    const LabelSubject subject = subject_of(output);
    if (!note.empty()) labels[subject] = note;
    if (!voucher_name.empty() || note.starts_with(legacy_voucher_prefix))
        set_fact(FactKind::voucher_name, subject.second, voucher_name);
}

// A label replaces a mark, but an old backup may bring the mark back. So a labelled address counts
// as unmarked. The exception is `redeems`, the mark of an own address that receives vouchers.
AddressMark WalletRecords::mark_of(const PublicKeyHash& key) const {
    const AddressMark mark =
        address_mark_from_text(label(subject_of_mark(key))).value_or(AddressMark::none);
    const bool is_named = !label({LabelKind::address, key.bytes}).empty();
    return is_named && mark != AddressMark::redeems ? AddressMark::none : mark;
}

std::vector<PublicKeyHash> WalletRecords::redeeming_owners() const {
    const std::string_view redeems = to_text(AddressMark::redeems);
    std::vector<PublicKeyHash> owners;
    for (const auto& [subject, text] : labels)
        if (subject.first == LabelKind::payment && text == redeems)
            owners.push_back({subject.second});
    return owners;
}

// Returns the records that give an address a name or a mark. Each erases the other, except that
// the mark `redeems` and a name keep each other.
WalletRecords WalletRecords::changes_for(const PublicKeyHash& key,
                                         const AddressEntry& entry) const {
    using enum AddressMark;
    const LabelSubject address{LabelKind::address, key.bytes};
    WalletRecords changes;
    std::string& name = changes.labels[address];  // an empty text erases the name
    if (entry.mark == none) name = entry.name;
    if (entry.mark == redeems) name = label(address);  // keeps the present name
    const bool keeps_redeems = entry.mark == none && mark_of(key) == redeems;
    const AddressMark mark = keeps_redeems ? redeems : entry.mark;
    // If the name looks like an old mark, a stored `none` tells the migration to leave it alone.
    if (mark != none || legacy_mark_in(name) != none) {
        changes.labels[subject_of_mark(key)] = to_text(mark);
    } else if (labels.contains(subject_of_mark(key))) {
        changes.labels[subject_of_mark(key)] = "";  // erases the stored mark
    }
    return changes;
}

// A label that becomes a mark is emptied, not removed, so that an old backup cannot restore it.
void WalletRecords::migrate_released_labels() {
    using enum AddressMark;
    WalletRecords changes;
    for (const auto& [subject, text] : labels) {
        const bool is_voucher_note =
            subject.first == LabelKind::payment && text.starts_with(legacy_voucher_prefix);
        if (is_voucher_note &&
            !labels.contains(subject_of_fact(FactKind::voucher_name, subject.second))) {
            changes.set_fact(FactKind::voucher_name, subject.second,
                             text.substr(legacy_voucher_prefix.size()));
        }
        // An old mark's label becomes a mark, unless the user wrote that text. A request's label is
        // the user's note. For any other such name, `changes_for` has stored `none` or `redeems`.
        const PublicKeyHash key{subject.second};
        const AddressMark mark = legacy_mark_in(text);
        if (subject.first != LabelKind::address || mark == none || requests.contains(key)) continue;
        const auto stored = address_mark_from_text(label(subject_of_mark(key)));
        const bool is_users_label = stored == none || stored == redeems;
        if (!is_users_label) changes.add(changes_for(key, {.mark = mark}));
    }
    add(changes);
}

LabelSubject subject_of(const OutPoint& output) {
    Bytes bytes;
    Encoder{bytes}.fields(output.transaction, output.index);
    return {LabelKind::payment, sha256(bytes).bytes};
}

}  // namespace bezant
