// SPDX-License-Identifier: Apache-2.0
#include "lab/judge/coins.hpp"

#include "core/rules/transaction_format.hpp"
#include "core/rules/transaction_rules.hpp"

namespace bezant::lab {

CoinLookup Coins::find(const OutPoint& name) const {
    const auto found = coins_.find(name);
    if (found == coins_.end()) return {};
    return {.state = spenders_.contains(name) ? CoinState::spent : CoinState::unspent,
            .coin = found->second};
}

std::optional<TransactionId> Coins::spender_of(const OutPoint& name) const {
    const auto found = spenders_.find(name);
    return found == spenders_.end() ? std::nullopt : std::optional{found->second};
}

void Coins::apply(const Transaction& transaction, Height height) {
    const TransactionId id = transaction_id(transaction);
    const bool is_coinbase = transaction.is_coinbase();
    if (!is_coinbase) {
        for (const Input& input : transaction.inputs) spenders_[input.previous] = id;
    }
    for (std::uint32_t i = 0; i < transaction.outputs.size(); ++i) {
        coins_[{.transaction = id, .index = i}] = {.output = transaction.outputs[i],
                                                   .height = height,
                                                   .coinbase = is_coinbase && height > Height{0}};
    }
}

Result<Amount, Rejection> Coins::check(const Transaction& payment, Height height,
                                       const Parameters& parameters,
                                       SignatureVerifier& signatures) const {
    if (auto form = check_payment_format(payment, parameters, maximum_supply(parameters)); !form)
        return unexpected{form.error()};
    std::vector<CoinLookup> spent;
    spent.reserve(payment.inputs.size());
    for (const Input& input : payment.inputs) spent.push_back(find(input.previous));
    return check_payment(payment, spent, height, std::nullopt, parameters, signatures);
}

std::map<PublicKeyHash, Amount> Coins::balances() const {
    std::map<PublicKeyHash, Amount> sums;
    for (const auto& [name, coin] : coins_) {
        if (!spenders_.contains(name)) sums[coin.output.owner].value += coin.output.amount.value;
    }
    return sums;
}

Amount Coins::spendable(const PublicKeyHash& owner, Height height,
                        const Parameters& parameters) const {
    Amount sum;
    for (const auto& [name, coin] : coins_) {
        const bool is_young =
            coin.coinbase && height.value < coin.height.value + parameters.coinbase_maturity;
        if (coin.output.owner == owner && !spenders_.contains(name) && !is_young)
            sum.value += coin.output.amount.value;
    }
    return sum;
}

}  // namespace bezant::lab
