// SPDX-License-Identifier: Apache-2.0
// Recognises the addresses of vouchers. No wallet watches them, so a payment there reaches nobody.
#include "wallet/books/vouchers/voucher_addresses.hpp"

#include <algorithm>
#include <set>

#include "wallet/books/order_ids.hpp"
#include "wallet/books/vouchers/voucher.hpp"

namespace bezant {

namespace {

/// Whether an amount is whole hundredths plus `voucher_reserve`, the fee for redeeming a voucher.
bool looks_like_voucher_amount(Amount amount) {
    return amount > hundredth && amount.value % hundredth.value == voucher_reserve.value;
}

/// Adds the key hashes of the vouchers that the wallet has funded. On a network without topics, a
/// restored wallet, which has no records, can recognise them only by their amounts.
void add_funded(std::set<PublicKeyHash>& owners, const WalletBooks& books,
                const WalletRecords& records) {
    for (const PaymentFacts* payment : books.voucher_payments()) {
        const std::vector<Output>& outputs = payment->transaction.outputs;
        for (std::uint32_t i = 0; i < outputs.size(); ++i) {
            if (books.is_change(payment, i) || is_reference(payment->transaction, i)) continue;
            if (is_kind(address_paid_by(payment->transaction, i).topic, TopicKind::voucher) ||
                looks_like_voucher_amount(outputs[i].amount) ||
                !records.voucher_name({payment->id, i}).empty())
                owners.insert(outputs[i].owner);
        }
    }
}

/// Returns the wallet's addresses to which it redeems vouchers.
std::vector<Address> redeeming_addresses(const WalletBooks& books, const keys::Keyring& keyring,
                                         const WalletRecords& records) {
    if (books.ledger().parameters().currency)
        return {{public_key_hash(lasting_key_of(keyring)), topic_of(TopicKind::redemption, {})}};
    std::vector<Address> addresses;
    for (const PublicKeyHash& owner : records.redeeming_owners())
        if (keyring.path_of(owner)) addresses.push_back({owner});
    return addresses;
}

/// Adds the key hashes of the vouchers that were redeemed to the address `own`. A redemption spends
/// only the voucher's coin. With a currency its order id is all zeros; otherwise it has one output.
void add_redeemed(std::set<PublicKeyHash>& owners, const Address& own, const WalletBooks& books) {
    for (const Income& income : books.incomes_of(own)) {
        const Transaction& payment = income.payment->transaction;
        const bool has_redemption_form = own.has_topic()
                                             ? ids_after(payment, 0) == std::vector{OrderId{}}
                                             : payment.outputs.size() == 1;
        if (has_redemption_form && payment.inputs.size() == 1 && !payment.is_coinbase())
            owners.insert(public_key_hash(payment.inputs.front().public_key));
    }
}

}  // namespace

bool pays_voucher_address(const SendOrder& order, const WalletBooks& books,
                          const keys::Keyring& keyring, const WalletRecords& records) {
    std::set<PublicKeyHash> owners;
    add_funded(owners, books, records);
    for (const Address& own : redeeming_addresses(books, keyring, records))
        add_redeemed(owners, own, books);
    for (std::size_t i = 0; i < order.outputs.size(); ++i) {
        if (owners.contains(order.outputs[i].owner)) return true;
        if (!is_kind(order.payee_at(i).topic, TopicKind::voucher)) continue;
        const std::optional<OrderId> id = order.purpose_at(i).id;
        // Only the id of an order that funds a voucher names a member.
        const bool funds_new_voucher = id && member_in(*id);
        if (!funds_new_voucher) return true;
    }
    return false;
}

}  // namespace bezant
