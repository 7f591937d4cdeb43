// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "core/ledger/block.hpp"
#include "core/rules/coin_view.hpp"

namespace bezant {

/// A block on the coins after its parent, as the rules read it. A view decides nothing: views
/// differ only in where they keep transactions and coins, and in what they know already. One view
/// serves one check. A position is that of a transaction in the block.
class BlockView {
public:
    BlockView() = default;
    BlockView(const BlockView&) = delete;
    BlockView& operator=(const BlockView&) = delete;
    virtual ~BlockView() = default;

    [[nodiscard]] virtual const BlockHeader& header() const = 0;
    /// Returns the length of the block's encoding.
    [[nodiscard]] virtual std::size_t bytes() const = 0;
    [[nodiscard]] virtual std::size_t transaction_count() const = 0;
    [[nodiscard]] virtual const Transaction& transaction(std::size_t position) const = 0;
    /// Returns the merkle root of all transactions.
    [[nodiscard]] virtual MerkleRoot root() const = 0;
    /// Returns the merkle root of all transactions but the first, which must exist.
    [[nodiscard]] virtual MerkleRoot payments_root() const = 0;

    /// Returns by position the fees of the payments that are known to be sound
    /// (core/rules/sound_payment.hpp). It may leave out any of them.
    [[nodiscard]] virtual std::vector<std::optional<Amount>> sound_fees() const = 0;

    /// Appends the state of each coin that a payment names, after the transactions that were
    /// connected.
    virtual void find_coins(std::size_t position, std::vector<CoinLookup>& coins) const = 0;
    /// Returns whether the coin that an output of a payment creates exists already, after the
    /// transactions that were connected.
    [[nodiscard]] virtual bool exists(std::size_t position, std::uint32_t output) const = 0;
    /// Spends the coins of a valid transaction, as `find_coins` gave them, and creates its outputs.
    /// Position 0 is the coinbase, which spends none.
    virtual void connect(std::size_t position, std::span<const CoinLookup> coins) = 0;
};

}  // namespace bezant
