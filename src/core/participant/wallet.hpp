// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <boost/container/small_vector.hpp>
#include <boost/endian/conversion.hpp>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/sorted_pages.hpp"
#include "core/chain/local_chain.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/mempool/mempool.hpp"
#include "core/participant/effects.hpp"
#include "core/participant/event.hpp"

namespace bezant {

/// A participant's money according to its own chain and pool.
struct Balance {
    Amount spendable;  ///< confirmed, mature, and not spent by a payment in the pool
    Amount immature;   ///< of coinbases that are not yet mature
    Amount incoming;   ///< outputs of payments in the pool to this wallet, change included
    Amount confirmed;  ///< all unspent coins on the chain, mature or not
};

/// One key, and the unspent coins that belong to it. Refers to coins by index, and asks chain and
/// pool for their state. The participant reports each change to it after it has updated chain and
/// pool.
class Wallet {
    /// A coin is searched in this order: the few coins of waiting payments come first.
    enum class Standing : std::uint8_t {
        reserved,   ///< spent by a payment in the pool
        waiting,    ///< created by a payment in the pool, and not spent
        confirmed,  ///< on the chain, and not spent
    };
    static constexpr std::size_t standing_count = 3;

    /// The members that define the order come first, so that each step of a search reads one cache
    /// line.
    struct OwnCoin {
        Amount amount;
        OutPoint outpoint;
        CoinIndex coin;
        /// The height of the block whose reward it is; 0 for all other coins. Keeping it here saves
        /// 16 % in ten days of iblock-80.
        Height coinbase_height{};
        bool is_change = false;  ///< of one of this wallet's payments

        [[nodiscard]] bool is_mature(Height reward_height_max) const {
            return coinbase_height <= reward_height_max;
        }
    };
    /// Orders coins from the largest to the smallest, and equal amounts by outpoint.
    struct ComesFirst {
        bool operator()(const OwnCoin& left, const OwnCoin& right) const {
            if (left.amount != right.amount) return left.amount > right.amount;
            const auto first_bytes = [](const OwnCoin& own) {
                return boost::endian::load_big_u64(own.outpoint.transaction.data());
            };
            if (first_bytes(left) != first_bytes(right))
                return first_bytes(left) < first_bytes(right);
            return left.outpoint < right.outpoint;
        }
    };
    using Coins = SortedPages<OwnCoin, ComesFirst>;

public:
    explicit Wallet(std::unique_ptr<const Signer> key);

    [[nodiscard]] const Signer& key() const { return *key_; }
    [[nodiscard]] const PublicKey& public_key() const { return public_key_; }
    [[nodiscard]] const PublicKeyHash& owner() const { return owner_; }

    /// Remembers the outputs of this transaction that belong to the wallet. Idempotent.
    void watch(const TransactionFact& transaction, const Mempool& pool);
    /// Remembers one output of this transaction, which must belong to the wallet. Idempotent.
    void watch_output(const TransactionFact& transaction, std::uint32_t output,
                      const Mempool& pool);
    /// Remembers a coin of this wallet if it is unspent on the chain. Idempotent.
    void watch_coin(CoinIndex coin, const LocalChain& chain, const CoinTable& coins,
                    const Mempool& pool);
    /// Updates coins for a payment that entered the pool: adds its outputs, and marks its inputs as
    /// spent.
    void add_pending(const TransactionFact& payment, const CoinTable& coins, const Mempool& pool);
    /// Updates coins for a payment that left the pool without being confirmed: removes its outputs,
    /// and frees its inputs.
    void remove_pending(const TransactionFact& payment, const CoinTable& coins,
                        const Mempool& pool);
    /// Updates coins for a transaction that the best chain has confirmed: adds its outputs, and
    /// removes its inputs.
    void confirm(const TransactionFact& transaction, const CoinTable& coins, const Mempool& pool);
    /// Updates coins for a transaction that a reorganisation removed from the best chain: restores
    /// its inputs, and removes its outputs.
    void unconfirm(const TransactionFact& transaction, const LocalChain& chain,
                   const CoinTable& coins, const Mempool& pool);

    /// Removes all coins that are not unspent on the chain. Called after the blocks of an earlier
    /// run were watched.
    void keep_unspent(const LocalChain& chain);

    /// Whether the transaction spends coins of this wallet's key.
    [[nodiscard]] bool is_payer_of(const Transaction& transaction) const;

    /// Whether the transaction spends or creates coins of this wallet.
    [[nodiscard]] bool is_party_to(const Transaction& transaction) const;

    /// Computes the balance from every coin of this wallet.
    [[nodiscard]] Balance balance(const LocalChain& chain, const Mempool& pool,
                                  const Archive& archive) const;

    /// Returns Balance::confirmed, added up as the coins came and went. Costs a step for each coin
    /// that a payment in the pool spends, however many coins the wallet has.
    [[nodiscard]] Amount confirmed(const LocalChain& chain) const;

    /// Returns the sum of spendable confirmed coins, or a part of it that is at least `enough`.
    /// Reads only the largest coins, as they were last reported.
    [[nodiscard]] Amount spendable(Amount enough, const LocalChain& chain,
                                   const Archive& archive) const;

    /// Makes and signs the ordered payment, with change back to this wallet. Does not submit it. It
    /// spends mature confirmed coins first, then change of the wallet's payments in the pool. The
    /// largest coins are spent first, so that the transaction has the fewest inputs. Of equal
    /// amounts, the coin with the lower outpoint is spent first, so that the choice does not depend
    /// on the order in which the archive learned of the coins.
    [[nodiscard]] Result<Transaction, PayError> pay(const PayOrder& order, const LocalChain& chain,
                                                    const Mempool& pool,
                                                    const Archive& archive) const;

    /// Number of coins that the wallet remembers.
    [[nodiscard]] std::size_t coin_count() const;

    /// Marks the facts of this wallet's coins as in use.
    void hold_facts(HeldFacts& held) const;

    [[nodiscard]] std::size_t memory_bytes() const;

private:
    struct Choice {
        boost::container::small_vector<const OwnCoin*, 8> coins;
        Amount sum;
    };
    /// A payment without its signature, and the message to be signed.
    struct Draft {
        Transaction payment;
        Hash256 message;
    };

    [[nodiscard]] bool may_be_party_to(const TransactionFact& fact) const {
        return fact.parties.may_include(as_payer_) || fact.parties.may_include(as_payee_);
    }
    [[nodiscard]] static Standing standing_of(const OwnCoin& own, const Mempool& pool);
    [[nodiscard]] Coins& coins(Standing standing) { return coins_[std::to_underlying(standing)]; }
    [[nodiscard]] const Coins& coins(Standing standing) const {
        return coins_[std::to_underlying(standing)];
    }
    std::optional<OwnCoin> take_out(const OwnCoin& own);
    void insert(const OwnCoin& own, const Mempool& pool);
    void put(const OwnCoin& own, const Mempool& pool);
    void put_if_known(const OwnCoin& own, const Mempool& pool);
    void forget_outputs(const TransactionFact& transaction);
    [[nodiscard]] OwnCoin coin_of(const TransactionFact& transaction, std::uint32_t output) const;
    template <class Function>
    void for_each_output(const TransactionFact& transaction, const Function& function) const;
    template <class Function>
    void for_each_spent(const TransactionFact& transaction, const CoinTable& coins,
                        const Function& function) const;
    template <class Condition>
    static void add_largest(const Coins& coins, Amount needed, Amount& sum, const Condition& takes);
    [[nodiscard]] std::optional<Choice> choose(Amount needed, const LocalChain& chain,
                                               const Mempool& pool, const Archive& archive) const;
    [[nodiscard]] Result<Draft, PayError> draft(const PayOrder& order, const LocalChain& chain,
                                                const Mempool& pool, const Archive& archive) const;
    [[nodiscard]] Draft draft_of(const PayOrder& order, const Choice& choice, Amount change,
                                 const BlockHash& genesis) const;

    // These come first, since most payments read nothing else.
    Parties as_payer_;
    Parties as_payee_;

    std::unique_ptr<const Signer> key_;
    PublicKey public_key_;
    PublicKeyHash owner_;
    std::array<Coins, standing_count> coins_;
    std::uint64_t confirmed_sum_ = 0;  ///< of the coins with the standing `confirmed`
};

}  // namespace bezant
