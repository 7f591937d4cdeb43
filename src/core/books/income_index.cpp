// SPDX-License-Identifier: Apache-2.0
#include "core/books/income_index.hpp"

#include <algorithm>
#include <set>

#include "core/books/wallet_meaning.hpp"

namespace bezant {

void IncomeIndex::add(const PaymentFacts& payment, const Sighting& block,
                      const keys::Keyring& keyring) {
    const auto place = [](const auto& each) { return std::pair{each.height, each.position}; };
    for (const auto& [amount, owner] : payment.transaction.outputs) {
        if (!keyring.path_of(owner)) continue;
        std::vector<Income>& incomes = by_owner_[owner];
        auto next = std::ranges::upper_bound(incomes, place(block), {}, place);
        if (next == incomes.begin() || std::prev(next)->payment != &payment)
            next = incomes.insert(next, {&payment, block.height, block.position, {}, amount}) + 1;
        Income& income = *std::prev(next);
        bezant::add(income.sum, amount);
        income.smallest = std::min(income.smallest, amount);
    }
}

void IncomeIndex::remove(const PaymentFacts& payment) {
    std::set<PublicKeyHash> done;
    for (const Output& output : payment.transaction.outputs) {
        const auto found = by_owner_.find(output.owner);
        if (found == by_owner_.end() || !done.insert(output.owner).second) continue;
        std::vector<Income>& incomes = found->second;
        const auto income = std::find_if(incomes.rbegin(), incomes.rend(), [&](const Income& each) {
            return each.payment == &payment;
        });
        if (income != incomes.rend()) incomes.erase(std::next(income).base());
    }
}

std::span<const Income> IncomeIndex::of(const PublicKeyHash& owner) const {
    const auto found = by_owner_.find(owner);
    return found == by_owner_.end() ? std::span<const Income>{} : found->second;
}

}  // namespace bezant
