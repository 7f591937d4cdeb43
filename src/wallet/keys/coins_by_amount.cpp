// SPDX-License-Identifier: Apache-2.0
#include "wallet/keys/coins_by_amount.hpp"

namespace bezant::keys {

bool CoinsByAmount::insert(const SpentCoin& coin) {
    const std::size_t before = size();
    coins_.insert(coins_.end(), coin);
    if (size() == before) return false;
    sum_ += coin.output.amount.value;
    return true;
}

bool CoinsByAmount::erase(const OutPoint& coin) {
    auto& by_name = coins_.get<ByName>();
    const auto found = by_name.find(coin);
    if (found == by_name.end()) return false;
    sum_ -= found->output.amount.value;
    by_name.erase(found);
    return true;
}

void CoinsByAmount::clear() {
    coins_.clear();
    sum_ = {};
}

bool CoinsByAmount::contains(const OutPoint& coin) const {
    return coins_.get<ByName>().contains(coin);
}

std::size_t CoinsByAmount::count_above(Amount amount) const {
    struct Above {
        bool operator()(const SpentCoin& coin, Amount bound) const {
            return coin.output.amount > bound;
        }
        bool operator()(Amount bound, const SpentCoin& coin) const {
            return bound > coin.output.amount;
        }
    };
    return coins_.get<ByAmount>().lower_bound_rank(amount, Above{});
}

}  // namespace bezant::keys
