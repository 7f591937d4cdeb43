// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <span>

#include "core/chain/tables/fact_tables.hpp"
#include "core/rules/block_view.hpp"

namespace bezant {

/// Shows the rules a block of an archive, on the coins after its parent. It finds coins by index,
/// and hashes no transaction.
class ArchivedBlock final : public BlockView {
public:
    /// The block's parent must have been found valid, and its body must be in memory. The tables
    /// must outlive the view, and must not change meanwhile.
    ArchivedBlock(const FactTables& facts, BlockIndex block)
        : facts_(facts),
          block_(block),
          body_(facts.bodies[block]),
          parent_(facts.coins_at(facts.blocks[block].parent)) {}

    [[nodiscard]] const BlockHeader& header() const override {
        return facts_.blocks[block_].header;
    }
    [[nodiscard]] std::size_t bytes() const override;
    [[nodiscard]] std::size_t transaction_count() const override { return body_.size(); }
    [[nodiscard]] const Transaction& transaction(std::size_t position) const override {
        return fact(position).transaction;
    }
    /// An archive keeps no body with another root than its header's.
    [[nodiscard]] MerkleRoot root() const override { return header().merkle_root; }
    [[nodiscard]] MerkleRoot payments_root() const override;
    [[nodiscard]] std::vector<std::optional<Amount>> sound_fees() const override;
    void find_coins(std::size_t position, std::vector<CoinLookup>& coins) const override;
    [[nodiscard]] bool exists(std::size_t position, std::uint32_t output) const override {
        return find(fact(position).creates[output]).state != CoinState::unknown;
    }
    void connect(std::size_t position, std::span<const CoinLookup> coins) override;

private:
    /// What the connected transactions have done to a coin last.
    enum class Change : std::uint8_t { created_by_coinbase, created, spent };

    [[nodiscard]] const TransactionFact& fact(std::size_t position) const {
        return facts_.transactions[body_[position]];
    }
    [[nodiscard]] CoinLookup find(CoinIndex coin) const;

    const FactTables& facts_;
    BlockIndex block_;
    std::span<const TransactionIndex> body_;
    CoinsAtTip parent_;
    boost::unordered_flat_map<CoinIndex, Change, IndexHasher> changes_;
};

}  // namespace bezant
