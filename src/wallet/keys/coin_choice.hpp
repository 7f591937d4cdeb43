// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/amount.hpp"
#include "core/base/random.hpp"
#include "core/base/result.hpp"
#include "wallet/keys/coins_by_amount.hpp"

namespace bezant::keys {

// Coin selection: chooses which coins a payment spends at a given fee rate. It keeps fees low over
// time, and reveals little about which output is change. Simulated participants do not use it
// (core/participant/wallet.hpp), because a seed must keep giving the same simulation.

/// The highest fee rate that is accepted: 10 BZT a byte.
inline constexpr std::uint64_t units_per_byte_max = 10 * units_per_bezant;

/// The maximum fee of a payment unless its order has another: 0.1 BZT, as in Bitcoin Core's
/// -maxtxfee. At 2 units a byte the longest payment costs a fiftieth of it.
inline constexpr Amount fee_max_default{units_per_bezant / 10};

/// An output below this, 0.001 BZT, is a crumb. Anybody can afford to send a wallet thousands.
inline constexpr Amount crumb_limit{units_per_bezant / 1'000};
[[nodiscard]] constexpr bool is_crumb(Amount amount) { return amount < crumb_limit; }

/// The meaning of an order's amount.
enum class AmountMeaning : Byte {
    paid,   ///< the payees receive it, and the fee is added
    spent,  ///< the fee is taken from it, and the payees receive the rest
    /// It is ignored. All coins that are worth their fee are spent, without change, except crumbs
    /// for which the payment has no room.
    all,
};

/// The request for a choice of coins.
struct ChoiceOrder {
    Amount amount;                 ///< of all outputs together, without change
    std::size_t output_count = 1;  ///< without change
    std::uint64_t units_per_byte = 0;
    std::size_t transaction_bytes_max = 0;  ///< of the network
    Amount fee_max = fee_max_default;
    AmountMeaning meaning = AmountMeaning::paid;
    /// Coins that must be spent, candidates or not. If these fall short, the largest are added.
    std::vector<SpentCoin> required{};
};

/// Chosen coins, and how their value is divided.
struct CoinChoice {
    std::vector<SpentCoin> coins;
    Amount paid;  ///< what the payees receive
    Amount fee;
    Amount change;  ///< an extra output; zero if there is none

    /// Returns the value of all chosen coins: amount, fee and change together.
    [[nodiscard]] Amount sum() const;
};

enum class ChoiceError : Byte {
    /// The amount is zero, or amount and fee together need more than 64 bits; the fee rate is above
    /// its bound; or the outputs alone make the transaction too long.
    out_of_range,
    insufficient_funds,  ///< all coins that are worth their fee are not enough
    too_many_coins,      ///< there are enough, but so many that the transaction would be too long
    fee_above_amount,    ///< the fee is taken from the amount and uses it up
    fee_too_high,        ///< the fee is above the order's maximum
};

/// Describes the error in plain English, without a full stop.
[[nodiscard]] std::string_view to_text(ChoiceError error);

/// Returns the smallest change that is worth the fee of spending it later, at least 1. Smaller
/// change goes to the miner.
[[nodiscard]] Amount dust_limit(std::uint64_t units_per_byte);

/// Returns the total fee for change: now as an output, and later as an input.
[[nodiscard]] Amount cost_of_change(std::uint64_t units_per_byte);

/// Chooses coins that cover the amount and the exact fee of the resulting transaction:
/// - without change, if a search finds coins that exceed that sum by at most the cost of change. It
///   returns those with the smallest excess (branch and bound: Erhardt, "An Evaluation of Coin
///   Selection Strategies", 2016, section 3.2; as in Bitcoin Core, at most 100,000 steps);
/// - otherwise random coins until the change is not dust (Bitcoin Core's "single random draw"), so
///   that the coins do not reveal which output is the change;
/// - otherwise, if those would be too long or too expensive, or have more than 20 crumbs, the
///   largest coins.
/// Coins that are worth less than their own fee are spent only if `required`. The fee is exactly
/// that of the rate. Without change it may be higher by at most cost_of_change(), and by the fee of
/// two bytes where a 253rd output would lengthen the encoded count. The same candidates, order and
/// state of `random` lead to the same choice.
///
/// The search skips coins that alone exceed the sum by more than the cost of change, and uses the
/// largest searched_coins_max of the rest. So the running time depends on the number of candidates
/// only logarithmically, unless the order is refused.
[[nodiscard]] Result<CoinChoice, ChoiceError> choose_coins(const CoinsByAmount& candidates,
                                                           const ChoiceOrder& order,
                                                           Random& random);
/// The search without change uses at most this many coins.
inline constexpr std::size_t searched_coins_max = 1'000;

/// Returns the largest amount that one payment of these coins can pay. It ignores the order's
/// amount.
[[nodiscard]] Amount payable_max(const CoinsByAmount& candidates, const ChoiceOrder& order);

}  // namespace bezant::keys
