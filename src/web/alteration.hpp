// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>

#include "core/chain/archive.hpp"
#include "web/messages/calculations.hpp"

namespace bezant::web {

/// How far somebody goes who alters an old block.
enum class Effort : std::uint8_t {
    payment,  ///< changes the payment
    root,     ///< also writes the merkle root that fits into the header
    work,     ///< also searches a nonce, so that the header's hash meets the target again
    miner,    ///< also signs the block as its miner, with a key of its own
};

/// Another amount for one output of a payment in a block.
struct Alteration {
    BlockIndex block;
    std::size_t transaction = 0;  ///< its position in the block
    std::size_t output = 0;
    Amount amount;
    Effort effort = Effort::payment;
};

/// Alters a block of the valid chain to `tip` and checks it by the ledger's rules, as every
/// participant would. The output must exist. Searching a nonce takes as many hashes as mining the
/// block did. `numbered` has the blocks by the page's numbers.
[[nodiscard]] page::Altered altered_chain(const Archive& archive, BlockIndex tip,
                                          const Alteration& wanted,
                                          std::span<const BlockIndex> numbered);

}  // namespace bezant::web
