// SPDX-License-Identifier: Apache-2.0
// Recognises the addresses of vouchers. No wallet watches them, so a payment there reaches nobody.
#include "wallet/books/vouchers/voucher_addresses.hpp"

#include <algorithm>
#include <set>

#include "wallet/books/order_ids.hpp"
#include "wallet/books/vouchers/voucher.hpp"

namespace bezant {

namespace {

/// Adds the owners of the vouchers that the wallet has funded. It knows them by their topic or by
/// its records. A restored wallet without a currency has neither, so the amount counts, too: whole
/// hundredths, plus the `voucher_reserve` for the fee of redeeming.
void add_funded(std::set<PublicKeyHash>& owners, const WalletBooks& books,
                const WalletRecords& records) {
    for (const PaymentFacts* payment : books.voucher_payments()) {
        const std::vector<Output>& outputs = payment->transaction.outputs;
        for (std::uint32_t i = 0; i < outputs.size(); ++i) {
            if (books.is_change(payment, i) || is_reference(payment->transaction, i)) continue;
            if (is_kind(address_paid_by(payment->transaction, i).topic, TopicKind::voucher) ||
                (outputs[i].amount > hundredth &&
                 outputs[i].amount.value % hundredth.value == voucher_reserve.value) ||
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

/// Adds the owners of the vouchers that were redeemed to the address `own`. A redemption spends one
/// coin. With a currency its order id is all zeros; without one it has a single output.
void add_redeemed(std::set<PublicKeyHash>& owners, const Address& own, const WalletBooks& books) {
    for (const Income& income : books.incomes_of(own)) {
        const Transaction& payment = income.payment->transaction;
        const bool has_form = own.has_topic() ? ids_after(payment, 0) == std::vector{OrderId{}}
                                              : payment.outputs.size() == 1;
        if (has_form && payment.inputs.size() == 1 && !payment.is_coinbase())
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
        // Funding a new voucher is allowed. Only such an order has an id that names a member.
        if (!id || !member_in(*id)) return true;
    }
    return false;
}

}  // namespace bezant
