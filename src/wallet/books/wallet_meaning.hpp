// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "wallet/books/payment_facts.hpp"
#include "wallet/keys/coin_choice.hpp"
#include "wallet/keys/keyring.hpp"

namespace bezant {

// What a transaction means to the owner of some keys: who pays, how much, and with which status. A
// *rival* is a transaction that spends the same coin, or uses the same order id.

/// At most so many payees or payers are listed for a transaction.
inline constexpr std::size_t counterparts_max = 16;

enum class PaymentKind : std::uint8_t {
    others,    ///< someone else pays, wholly or in part
    coinbase,  ///< new money and fees
    ours,      ///< the wallet pays: all coins that it spends are the wallet's
};

/// The wallet's database stores these numbers, so a new status goes last. Their order means
/// nothing.
enum class PaymentStatus : std::uint8_t {
    confirmed,
    waiting,    ///< nothing shows that it cannot be confirmed
    lost,       ///< it has a confirmed rival or a failed parent, or is a stale block's coinbase
    abandoned,  ///< the owner gave it up, and it is neither confirmed nor in the pool
};
[[nodiscard]] std::string_view to_text(PaymentStatus status);

/// Whether the payee has nothing from a payment, and the wallet does not expect that to change.
/// Only then may the wallet pay the same order again. A failed payment can still be confirmed
/// later, so the new one must conflict with it (wallet/books/exclusion.hpp).
[[nodiscard]] constexpr bool has_failed(PaymentStatus status) {
    switch (status) {
        case PaymentStatus::lost:
        case PaymentStatus::abandoned:
            return true;
        case PaymentStatus::confirmed:
        case PaymentStatus::waiting:
            break;
    }
    return false;
}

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
    std::uint32_t weighed_confirmations = 0;  ///< fewer if the blocks took unusually little work
    std::optional<Sighting> block{};
    /// Transactions that spend the coins of this payment or of a lost ancestor, and coinbases of
    /// stale blocks that it depends on.
    std::vector<TransactionId> rivals{};
    bool is_final = false;  ///< its block is signed
    /// It waits, but no mempool holds it. A wallet cannot tell why: a parent that it never saw may
    /// have been spent twice, or a mempool may have evicted it. So it may still be confirmed.
    bool is_stuck = false;
    bool is_undone = false;      ///< it is stuck, and its block has left the chain
    bool is_impossible = false;  ///< it is lost, or would be if it were not abandoned
};

/// Returns whether an output pays these keys. One of amount 0 carries only data, and pays nobody.
[[nodiscard]] inline bool is_ours(const Output& output, const keys::Keyring& keyring) {
    return output.amount > Amount{} && keyring.path_of(output.owner).has_value();
}

/// Returns whether an input's coin is of these keys. Its amount may be unknown.
[[nodiscard]] inline bool spends_ours(const Output& spent, const keys::Keyring& keyring) {
    return keyring.path_of(spent.owner).has_value();
}

/// On a network with a currency, a wallet's *lasting key* is its first one. It takes all change, is
/// the payer of all ids, and is the owner of each address with a topic.
[[nodiscard]] inline const PublicKey& lasting_key_of(const keys::Keyring& keyring) {
    return keyring.public_key({keys::KeyBranch::receiving, 0});
}

/// Returns the 32 bytes under which a wallet's records keep an address. Each own address has its
/// own records. Other people's addresses share those of their owner, whatever the topic.
[[nodiscard]] inline PublicKeyHash record_key_of(const Address& address,
                                                 const keys::Keyring& keyring) {
    return keyring.path_of(address.owner) ? address.key() : address.owner;
}

/// Returns the address whose `record_key_of` this is.
[[nodiscard]] Address address_of_record(const PublicKeyHash& key, const keys::Keyring& keyring);

/// Returns whether a transaction that spends these coins pays these keys, or spends their coins.
[[nodiscard]] bool concerns(const Transaction& transaction, std::span<const Output> spent,
                            const keys::Keyring& keyring);

/// Whether a transaction is a coinbase with one output. A signer earns such rewards in any size, so
/// a tiny one is no sign of spam.
[[nodiscard]] inline bool is_plain_reward(const Transaction& transaction) {
    return transaction.is_coinbase() && transaction.outputs.size() == 1;
}

/// Returns whether a payment may be spam: it spends no coin of these keys, gives them nothing but
/// tiny outputs (keys::is_crumb), and is no plain reward.
[[nodiscard]] bool gives_only_crumbs(const PaymentFacts& payment, const keys::Keyring& keyring);

/// Returns what a transaction means to the owner of these keys. Amounts that its facts lack are
/// taken from its parents in the graph.
[[nodiscard]] WalletPayment meaning_of(const PaymentFacts& facts, const PaymentGraph& graph,
                                       const keys::Keyring& keyring);

/// Adds an amount to a sum, which stops at the largest amount.
void add(Amount& sum, Amount amount);

}  // namespace bezant
