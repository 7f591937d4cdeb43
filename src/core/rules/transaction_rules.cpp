// SPDX-License-Identifier: Apache-2.0
#include "core/rules/transaction_rules.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/hex.hpp"
#include "core/ledger/reference.hpp"
#include "core/rules/refusal.hpp"
#include "core/rules/sound_payment.hpp"

namespace bezant {

namespace {

Result<void, Rejection> check_unspent(const Transaction& payment,
                                      std::span<const CoinLookup> coins) {
    for (std::size_t i = 0; i < coins.size(); ++i) {
        if (coins[i].state != CoinState::unknown) continue;
        return refuse_at(i, Reason::unknown_coin, shown(payment.inputs[i].previous),
                         "a coin on this chain");
    }
    for (std::size_t i = 0; i < coins.size(); ++i) {
        if (coins[i].state != CoinState::spent) continue;
        return refuse_at(i, Reason::coin_already_spent,
                         shown(payment.inputs[i].previous) + ", spent before",
                         "a coin not spent yet");
    }
    return {};
}

Result<void, Rejection> check_maturity(std::span<const CoinLookup> coins, Height height,
                                       const Parameters& parameters) {
    // At least 1: in its own block a coinbase cannot be spent, since its claim is checked last.
    const std::uint64_t depth = std::max(parameters.coinbase_maturity, 1U);
    for (std::size_t i = 0; i < coins.size(); ++i) {
        if (!coins[i].coin.coinbase) continue;
        const std::uint64_t mature = coins[i].coin.height.value + depth;
        if (height.value < mature) {
            return refuse_at(i, Reason::immature_coinbase, "a block of " + shown(height),
                             "height " + shown(mature) + " or above");
        }
    }
    return {};
}

/// Checks the rules that depend on the chain. No verdict on them outlasts the tip.
Result<void, Rejection> check_spendable(const Transaction& payment,
                                        std::span<const CoinLookup> coins, Height height,
                                        const Parameters& parameters) {
    if (payment.lock_height > height) {
        return refuse(Reason::locked, "a block of " + shown(height),
                      shown(payment.lock_height) + " or above");
    }
    if (auto unspent = check_unspent(payment, coins); !unspent) return unspent;
    return check_maturity(coins, height, parameters);
}

}  // namespace

Result<void, Rejection> check_ids_unused(const Transaction& payment,
                                         const std::function<bool(std::uint32_t)>& exists) {
    for (std::uint32_t i = 0; i < payment.outputs.size(); ++i) {
        if (is_reference(payment, i) && exists(i))
            return refuse_at(i, Reason::id_already_used,
                             to_hex(reference_in(payment.outputs[i]).id.view()),
                             "an id that this payer has not used");
    }
    return {};
}

Result<Amount, Rejection> check_payment(const Transaction& payment,
                                        std::span<const CoinLookup> coins, Height height,
                                        std::optional<Amount> sound_fee,
                                        const Parameters& parameters,
                                        SignatureVerifier& signatures) {
    if (auto spendable = check_spendable(payment, coins, height, parameters); !spendable)
        return unexpected{std::move(spendable).error()};
    if (sound_fee) return *sound_fee;
    std::vector<Output> spent;
    spent.reserve(coins.size());
    for (const CoinLookup& found : coins) spent.push_back(found.coin.output);
    return check_spending(payment, spent, parameters, signatures);
}

}  // namespace bezant
