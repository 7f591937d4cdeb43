// SPDX-License-Identifier: Apache-2.0
// Lists the confirmed payments to each of a wallet's addresses, sorted by height and position.
#include "wallet/books/income_index.hpp"

#include <algorithm>
#include <set>

#include "wallet/books/wallet_meaning.hpp"

namespace bezant {

void IncomeIndex::add(const PaymentFacts& payment, const Sighting& block, const Address& address,
                      Amount amount) {
    const auto place = [](const auto& each) { return std::pair{each.height, each.position}; };
    std::vector<Income>& incomes = by_key_[address.key()];
    // The payment's Income belongs just before `next`. An earlier output may have put it there.
    auto next = std::ranges::upper_bound(incomes, place(block), {}, place);
    if (next == incomes.begin() || std::prev(next)->payment != &payment)
        next = incomes.insert(next, {&payment, block.height, block.position, {}, amount}) + 1;
    Income& income = *std::prev(next);
    bezant::add(income.sum, amount);
    income.smallest = std::min(income.smallest, amount);
}

void IncomeIndex::remove(const PaymentFacts& payment) {
    std::set<PublicKeyHash> done;
    for (std::size_t i = 0; i < payment.transaction.outputs.size(); ++i) {
        const auto found = by_key_.find(address_paid_by(payment.transaction, i).key());
        if (found == by_key_.end() || !done.insert(found->first).second) continue;
        std::vector<Income>& incomes = found->second;
        // Search from the end, because a reorganisation removes the newest payments.
        const auto income = std::find_if(incomes.rbegin(), incomes.rend(), [&](const Income& each) {
            return each.payment == &payment;
        });
        if (income != incomes.rend()) incomes.erase(std::next(income).base());
    }
}

std::span<const Income> IncomeIndex::of(const Address& address) const {
    const auto found = by_key_.find(address.key());
    return found == by_key_.end() ? std::span<const Income>{} : found->second;
}

}  // namespace bezant
