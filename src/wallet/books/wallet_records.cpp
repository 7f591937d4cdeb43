// SPDX-License-Identifier: Apache-2.0
#include "wallet/books/wallet_records.hpp"

#include <algorithm>

#include "core/ledger/codec.hpp"

namespace bezant {

namespace {

constexpr std::array<std::string_view, 5> mark_names{"none", "replaced", "used_voucher",
                                                     "two_vouchers", "redeems"};

/// Released programs gave an address one of these labels in place of a mark.
constexpr std::array<std::string_view, mark_names.size()> released_marks{
    "", "#replaced", "#used voucher", "#has used two vouchers", "Voucher"};
/// They kept a voucher's name as the rest of a note that began so.
constexpr std::string_view released_voucher_note = "voucher for ";

std::optional<AddressMark> mark_in(std::span<const std::string_view> names, std::string_view text) {
    const auto found = std::ranges::find(names, text);
    if (found == names.end()) return std::nullopt;
    return static_cast<AddressMark>(found - names.begin());
}

AddressMark released_mark_in(std::string_view label) {
    return mark_in(released_marks, label).value_or(AddressMark::none);
}

/// No transaction has an output with such an index, so no note has this subject.
LabelSubject subject_of_fact(FactKind kind, const std::array<Byte, 32>& subject) {
    return subject_of(
        {TransactionId{subject}, UINT32_MAX - std::uint32_t{std::to_underlying(kind)}});
}

/// The key of an address is not the id of a payment, so no comment has this subject.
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

// An empty fact keeps the migration from taking a user's note for a voucher's.
void WalletRecords::describe(const OutPoint& output, const std::string& note,
                             const std::string& voucher_name) {
    const LabelSubject subject = subject_of(output);
    if (!note.empty()) labels[subject] = note;
    if (!voucher_name.empty() || note.starts_with(released_voucher_note))
        set_fact(FactKind::voucher_name, subject.second, voucher_name);
}

// An old backup may have added a payee's mark to an address that has got a name since.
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

WalletRecords WalletRecords::changes_for(const PublicKeyHash& key,
                                         const AddressEntry& entry) const {
    using enum AddressMark;
    const LabelSubject address{LabelKind::address, key.bytes};
    WalletRecords changes;
    std::string& name = changes.labels[address];
    if (entry.mark == none) name = entry.name;
    if (entry.mark == redeems) name = label(address);
    const AddressMark mark = entry.mark == none && mark_of(key) == redeems ? redeems : entry.mark;
    // A stored `none` keeps the migration from taking this name for a mark.
    if (mark != none || released_mark_in(name) != none) {
        changes.labels[subject_of_mark(key)] = to_text(mark);
    } else if (labels.contains(subject_of_mark(key))) {
        changes.labels[subject_of_mark(key)] = "";
    }
    return changes;
}

// A marked payee keeps an empty label, or an old backup would bring her name back.
void WalletRecords::migrate_released_labels() {
    using enum AddressMark;
    WalletRecords changes;
    for (const auto& [subject, text] : labels) {
        if (subject.first == LabelKind::payment && text.starts_with(released_voucher_note) &&
            !labels.contains(subject_of_fact(FactKind::voucher_name, subject.second))) {
            changes.set_fact(FactKind::voucher_name, subject.second,
                             text.substr(released_voucher_note.size()));
        }
        const PublicKeyHash key{subject.second};
        const AddressMark mark = released_mark_in(text);
        if (subject.first != LabelKind::address || mark == none || requests.contains(key)) continue;
        const auto stored = address_mark_from_text(label(subject_of_mark(key)));
        if (stored != none && stored != redeems) changes.add(changes_for(key, {.mark = mark}));
    }
    add(changes);
}

LabelSubject subject_of(const OutPoint& output) {
    Bytes bytes;
    Encoder{bytes}.fields(output.transaction, output.index);
    return {LabelKind::payment, sha256(bytes).bytes};
}

}  // namespace bezant
