// SPDX-License-Identifier: Apache-2.0
// What a node's wallet reports about its payments, and the warnings that the owner reads.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/ledger/parameters.hpp"
#include "wallet/books/wallet_meaning.hpp"

namespace bezant::node {

/// Why a waiting payment is stuck.
struct Obstacle {
    enum class Kind : std::uint8_t {
        expired,       ///< it has waited too long, and is no longer submitted
        fee_too_low,   ///< peers demand a higher fee
        dust,          ///< an output is too small for peers
        missing_coin,  ///< neither chain nor mempool has one of its coins, and no rival is known
    };
    Kind kind{};
    std::uint64_t fee_rate = 0;  ///< units a byte that peers demand; for `fee_too_low` and `dust`
};
[[nodiscard]] std::string_view to_text(Obstacle::Kind kind);
/// Returns a sentence that says what is wrong with the payment, and what to do.
[[nodiscard]] std::string advice_on(const TransactionId& payment, const Obstacle& obstacle);

/// Something that the owner must learn at once.
struct WalletNotice {
    enum class Kind : std::uint8_t {
        double_spend_attempted,  ///< the first of `item.rivals` spends a coin of this payment
        stuck,                   ///< it will not be confirmed unless the owner acts
        changed,                 ///< the payment is new, or has another status or block
    };
    Kind kind{};
    HistoryItem item;
    std::optional<PaymentStatus> before{};  ///< the status last reported; nothing if it is new
    Obstacle obstacle{};                    ///< if it is stuck
    /// Mining rewards that are lost together get one warning: the first notice has their number
    /// here, and the others have 0. Any other notice has 1.
    std::size_t lost_rewards = 1;
};
/// Returns the notice as a warning; nothing if no money is at risk, or another notice warns of it.
[[nodiscard]] std::optional<std::string> warning_of(const WalletNotice& notice,
                                                    const Parameters& network);

}  // namespace bezant::node
