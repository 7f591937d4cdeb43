// SPDX-License-Identifier: Apache-2.0
#include "wallet/books/wallet_records.hpp"
#include "core/ledger/codec.hpp"

namespace bezant {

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

LabelSubject subject_of(const OutPoint& output) {
    Bytes bytes;
    Encoder{bytes}.fields(output.transaction, output.index);
    return {LabelKind::payment, sha256(bytes).bytes};
}

}  // namespace bezant
