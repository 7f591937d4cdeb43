// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "core/base/result.hpp"
#include "core/ledger/parameters.hpp"
#include "core/rules/block_view.hpp"
#include "core/rules/coin_view.hpp"
#include "core/rules/header_rules.hpp"
#include "core/rules/reason.hpp"
#include "core/rules/signature_verifier.hpp"

namespace bezant {

/// A coin and its name.
struct SpentCoin {
    OutPoint outpoint;
    Coin coin;

    friend bool operator==(const SpentCoin&, const SpentCoin&) = default;
};

/// What a valid block does to the ledger. A coin that is created and spent in the same block is in
/// both lists. All money in coins grows by `issued` and shrinks by `destroyed`; at least one of the
/// two is zero.
struct BlockEffect {
    std::vector<SpentCoin> spent;    ///< in the order of the inputs
    std::vector<SpentCoin> created;  ///< in the order of the outputs, the coinbase's first
    Amount fees;
    Amount issued;     ///< new money: what the coinbase claims beyond the fees
    Amount destroyed;  ///< fees that the coinbase does not claim

    friend bool operator==(const BlockEffect&, const BlockEffect&) = default;
};

/// The money of a valid block, as in BlockEffect.
struct BlockMoney {
    Amount fees;
    Amount issued;
    Amount destroyed;
};

/// What the rules need to check any block of a network.
struct BlockRules {
    const Parameters& parameters;
    Amount supply_max;  ///< maximum_supply of the parameters
    SignatureVerifier& signatures;
};

/// Checks that `root`, the merkle root of some transactions, is the header's.
[[nodiscard]] Result<void, Rejection> check_merkle_root(const BlockHeader& header,
                                                        const MerkleRoot& root);

/// Checks a block by all rules except for the clock's, in the order of the reasons. Nodes,
/// simulations and `bezant verify` accept a block by this function alone. A payment may spend coins
/// that earlier payments of the block created.
[[nodiscard]] Result<BlockMoney, Rejection> check_block(BlockView& block,
                                                        const ParentContext& parent,
                                                        const BlockRules& rules);

/// Does the same for a block of which nothing is known, on the coins after its parent. Hashes each
/// transaction, and verifies the signatures of the payments together.
[[nodiscard]] Result<BlockEffect, Rejection> check_block(const Block& block,
                                                         const ParentContext& parent,
                                                         const CoinView& coins,
                                                         const Parameters& parameters,
                                                         SignatureVerifier& signatures);

}  // namespace bezant
