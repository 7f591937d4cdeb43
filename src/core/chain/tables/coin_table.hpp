// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/container/deque.hpp>
#include <boost/unordered/unordered_flat_set.hpp>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "core/chain/block_tree.hpp"
#include "core/chain/fact_index.hpp"
#include "core/chain/tables/dense_map.hpp"
#include "core/rules/coin_view.hpp"

namespace bezant {

/// All known coins, each with the blocks that create it and those that spend it; on different
/// branches there may be several. A coin is unspent after a tip if a creator is the tip or its
/// ancestor, and no spender is. So one table answers for every tip, and a reorganisation changes
/// nothing in it. On one branch a coin has at most one creator, since a payment spends coins, a
/// coinbase contains its height, and the rules refuse a second coin of an id.
///
/// Memory: about 70 bytes a coin, and 30 more if its transaction was forgotten. A coin that is no
/// longer needed can be forgotten, too; its index is then given to another coin.
class CoinTable {
public:
    /// `secret` is mixed into the hashes of coins, so that coins that collide are hard to find.
    explicit CoinTable(std::uint64_t secret)
        : by_outpoint_(0, Hasher{secret, &records_}, Equal{&records_}) {}
    CoinTable(const CoinTable&) = delete;
    CoinTable& operator=(const CoinTable&) = delete;
    ~CoinTable() = default;

    [[nodiscard]] std::optional<CoinIndex> find(const OutPoint& outpoint) const;
    [[nodiscard]] const OutPoint& outpoint(CoinIndex coin) const {
        return records_[coin.value].outpoint;
    }
    /// The coin's amount and owner; nullptr while the transaction that creates it is unknown.
    [[nodiscard]] const Output* output(CoinIndex coin) const { return records_[coin.value].output; }
    /// The first known transaction that creates the coin (another may have the same id, but other
    /// signatures). no_transaction if none is known, or if that one was forgotten.
    [[nodiscard]] TransactionIndex transaction(CoinIndex coin) const {
        return records_[coin.value].transaction();
    }
    /// The first known transaction that spends the coin. no_transaction if none is known, or if
    /// that one was forgotten. It is stored once for all pools, which saves 13 % in iblock-30.
    [[nodiscard]] TransactionIndex spending_transaction(CoinIndex coin) const {
        return records_[coin.value].spent_by;
    }
    /// The coin after `tip`, which must be a valid block. O(log n) for each creator and spender.
    [[nodiscard]] CoinLookup at(CoinIndex coin, BlockIndex tip, const BlockTree& blocks) const {
        const Record& record = records_[coin.value];
        const BlockIndex creator = creator_of(record, tip, blocks);
        if (creator == no_block) return {};
        const bool spent = spender_of(record, tip, blocks) != no_block;
        return {.state = spent ? CoinState::spent : CoinState::unspent,
                .coin = {.output = *record.output,
                         .height = blocks.height_of(creator),
                         .coinbase = record.of_coinbase() && creator != genesis_index}};
    }
    /// The block that spends the coin on the chain that ends in `tip`; no_block if there is none.
    [[nodiscard]] BlockIndex spender_at(CoinIndex coin, BlockIndex tip,
                                        const BlockTree& blocks) const {
        return spender_of(records_[coin.value], tip, blocks);
    }
    /// Number of indices, free ones included. All indices are below it.
    [[nodiscard]] std::size_t size() const { return records_.size(); }
    [[nodiscard]] bool is_in_use(CoinIndex coin) const {
        return find(records_[coin.value].outpoint) == coin;
    }

    /// The index of the coin. A new coin is added.
    CoinIndex name(const OutPoint& outpoint);
    /// Sets the coin's output and the transaction that creates it, if none is set. The output must
    /// not move until `lose_transaction` or `forget` is called.
    void describe(CoinIndex coin, const Output& output, TransactionIndex transaction,
                  bool of_coinbase);
    /// Sets the transaction that spends the coin, if none is set.
    void add_spending_transaction(CoinIndex coin, TransactionIndex transaction);
    /// Adds a valid block that creates the coin, whose output must be set. Idempotent.
    void add_creator(CoinIndex coin, BlockIndex block);
    /// Adds a valid block that spends the coin. Idempotent.
    void add_spender(CoinIndex coin, BlockIndex block);

    /// Sets the output of a coin whose transaction is not in memory, and the block that creates it.
    void recall(CoinIndex coin, const Coin& known, BlockIndex creator);
    /// Removes all references to a transaction that is about to be forgotten. If it creates the
    /// coin, the table keeps a copy of the output.
    void lose_transaction(CoinIndex coin, TransactionIndex transaction);
    void forget(CoinIndex coin);

    /// Calls `function(index, coin)` for each coin that is unspent after `tip`, in the order of the
    /// indices.
    template <class Function>
    void for_each_unspent(BlockIndex tip, const BlockTree& blocks, const Function& function) const {
        for (std::uint32_t i = 0; i < records_.size(); ++i) {
            if (records_[i].creator == no_block) continue;
            const CoinLookup found = at(CoinIndex{i}, tip, blocks);
            if (found.state == CoinState::unspent) function(CoinIndex{i}, found.coin);
        }
    }

private:
    static constexpr std::uint32_t no_link = UINT32_MAX;

    /// A further block that creates or spends a coin.
    struct Link {
        BlockIndex block;
        bool spends = false;
        std::uint32_t next = no_link;
    };
    struct alignas(64) Record {
        OutPoint outpoint;
        /// The index of the transaction that creates the coin, and in the last bit whether that is
        /// a coinbase.
        std::uint32_t made_by = no_transaction.value << 1U;
        const Output* output = nullptr;  ///< in the transaction, or in kept_outputs_
        TransactionIndex spent_by = no_transaction;
        BlockIndex creator = no_block;  ///< the first block that creates the coin
        BlockIndex spender = no_block;  ///< the first block that spends the coin
        std::uint32_t more = no_link;   ///< further creators and spenders, in links_

        [[nodiscard]] TransactionIndex transaction() const {
            return TransactionIndex{made_by >> 1U};
        }
        [[nodiscard]] bool of_coinbase() const { return (made_by & 1U) != 0; }
        void set_made_by(TransactionIndex transaction, bool is_coinbase) {
            made_by = transaction.value << 1U | (is_coinbase ? 1U : 0U);
        }
    };
    static_assert(sizeof(Record) == 64, "a coin fills one cache line");
    /// Boost's own allocator would ignore the alignment.
    using Records = boost::container::deque<
        Record, std::allocator<Record>,
        boost::container::deque_options_t<boost::container::block_size<1024>>>;

    /// Hashes outpoints that peers may have invented. It covers all bytes and a secret, so that
    /// outpoints that collide are hard to find.
    struct Hasher {
        using is_avalanching = void;
        using is_transparent = void;

        std::uint64_t secret = 0;
        const Records* records = nullptr;

        std::size_t operator()(const OutPoint& outpoint) const noexcept;
        std::size_t operator()(CoinIndex coin) const noexcept {
            return (*this)((*records)[coin.value].outpoint);
        }
    };
    struct Equal {
        using is_transparent = void;

        const Records* records = nullptr;

        bool operator()(CoinIndex left, CoinIndex right) const noexcept { return left == right; }
        bool operator()(const OutPoint& outpoint, CoinIndex coin) const noexcept {
            return (*records)[coin.value].outpoint == outpoint;
        }
        bool operator()(CoinIndex coin, const OutPoint& outpoint) const noexcept {
            return (*this)(outpoint, coin);
        }
    };

    CoinIndex make_record(const OutPoint& outpoint);
    void add_link(Record& record, BlockIndex block, bool spends);
    [[nodiscard]] bool has_link(const Record& record, BlockIndex block, bool spends) const;
    [[nodiscard]] BlockIndex linked_ancestor(const Record& record, bool spends, BlockIndex tip,
                                             const BlockTree& blocks) const;
    // Both return the block on the chain that ends in `tip`, or no_block.
    [[nodiscard]] BlockIndex creator_of(const Record& record, BlockIndex tip,
                                        const BlockTree& blocks) const {
        const bool is_first = record.creator == no_block || blocks.is_ancestor(record.creator, tip);
        return is_first ? record.creator : linked_ancestor(record, false, tip, blocks);
    }
    [[nodiscard]] BlockIndex spender_of(const Record& record, BlockIndex tip,
                                        const BlockTree& blocks) const {
        const bool is_first = record.spender == no_block || blocks.is_ancestor(record.spender, tip);
        return is_first ? record.spender : linked_ancestor(record, true, tip, blocks);
    }

    Records records_;
    std::vector<CoinIndex> free_;  ///< of forgotten coins
    std::vector<Link> links_;
    DenseMap<CoinIndex, Output> kept_outputs_;  ///< of coins whose transactions are not in memory
    boost::unordered_flat_set<CoinIndex, Hasher, Equal> by_outpoint_;
};

}  // namespace bezant
