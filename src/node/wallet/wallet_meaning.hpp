// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/keys/keyring.hpp"
#include "node/wallet/payment_facts.hpp"

namespace bezant::node {

// What a transaction means to the owner of some keys.

/// Maximum number of counterparts that are listed for a transaction.
inline constexpr std::size_t counterparts_max = 16;

enum class PaymentKind : std::uint8_t {
    others,    ///< someone else pays, wholly or in part
    coinbase,  ///< new money and fees
    ours,      ///< the wallet pays: all coins that it spends are the wallet's
};

/// The numbers are those of the wallet's database.
enum class PaymentStatus : std::uint8_t {
    confirmed,
    waiting,    ///< its coins exist on the chain, or in payments that wait
    lost,       ///< it cannot be confirmed on the present chain
    abandoned,  ///< the owner gave it up, and it is neither confirmed nor in the pool
};
[[nodiscard]] std::string_view to_text(PaymentStatus status);

/// What a payment pays to the wallet, and takes from it.
struct WalletPayment {
    TransactionId id;
    PaymentKind kind{};
    Amount received;  ///< by the wallet's keys, change included
    Amount sent;      ///< value of the wallet's coins that it spends
    Amount fee;       ///< 0 unless `kind` is `ours`
    /// The first payees if the wallet pays anything, else the first payers.
    std::vector<Output> counterparts;

    friend bool operator==(const WalletPayment&, const WalletPayment&) = default;
};

/// A payment of the wallet, and its state on the present chain.
struct HistoryItem {
    WalletPayment payment;
    PaymentStatus status{};
    /// In seconds since 1970: the time of its block or, without one, when it was first seen.
    std::int64_t time = 0;
    std::uint32_t confirmations = 0;
    std::optional<Sighting> block{};
    /// Transactions that spend the coins of this payment or of a lost ancestor, and coinbases of
    /// stale blocks that it depends on.
    std::vector<TransactionId> rivals{};
    bool is_impossible = false;  ///< it is lost, or would be if it were not abandoned
};

/// Why a waiting payment is stuck.
struct Obstacle {
    enum class Kind : std::uint8_t {
        expired,      ///< it has waited too long, and is no longer submitted
        fee_too_low,  ///< for peers
        dust,         ///< an output is too small for peers
    };
    Kind kind{};
    std::uint64_t fee_rate = 0;  ///< that they demand, for each byte
};
[[nodiscard]] std::string_view to_text(Obstacle::Kind kind);
/// Returns a sentence that says what is wrong with the payment, and what to do.
[[nodiscard]] std::string advice_on(const TransactionId& payment, const Obstacle& obstacle);

/// Something that the owner must learn at once.
struct WalletNotice {
    enum class Kind : std::uint8_t {
        double_spend_attempted,  ///< the rival tries to spend a coin of this payment
        stuck,                   ///< it will not be confirmed unless the owner acts
        changed,                 ///< the payment is new, or has another status or block
    };
    Kind kind{};
    HistoryItem item;
    std::optional<PaymentStatus> before{};  ///< nothing if the payment is new
    Obstacle obstacle{};                    ///< if it is stuck
    /// Of the rewards that were lost together, the first has their number, and the others have 0.
    std::size_t lost_rewards = 1;
};
/// Returns the notice as a warning, or nothing if no money is at risk. Addresses in it begin with
/// this prefix.
[[nodiscard]] std::optional<std::string> warning_of(const WalletNotice& notice,
                                                    std::string_view address_prefix);

[[nodiscard]] inline bool is_ours(const Output& output, const keys::Keyring& keyring) {
    return keyring.path_of(output.owner).has_value();
}

/// Returns whether a transaction that spends these coins pays these keys, or spends their coins.
[[nodiscard]] bool concerns(const Transaction& transaction, std::span<const Output> spent,
                            const keys::Keyring& keyring);

/// Returns what a transaction means to the owner of these keys. Amounts that its facts lack are
/// taken from its parents in the graph.
[[nodiscard]] WalletPayment meaning_of(const PaymentFacts& facts, const PaymentGraph& graph,
                                       const keys::Keyring& keyring);

/// Adds an amount to a sum, which stops at the largest amount.
void add(Amount& sum, Amount amount);

}  // namespace bezant::node
