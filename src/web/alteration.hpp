// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/chain/archive.hpp"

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

/// What the rules say of an altered block, and what becomes of the blocks after it.
struct AlteredChain {
    struct Check {
        std::string_view what;
        bool is_made =
            true;            ///< false for the proof of work, if it is sampled or blocks are signed
        bool passed = true;  ///< false only for a check that was made and failed
        std::string detail;  ///< why it failed, or was not made
    };
    std::vector<Check> checks;  ///< up to the first that fails

    struct Link {
        BlockIndex block;
        BlockHash hash;      ///< of the altered block, or as before
        BlockHash previous;  ///< that its header names
        bool is_valid = false;
        std::string why;
    };
    std::vector<Link> links;  ///< the altered block, then those up to the tip
    std::string conclusion;
};

/// Alters a block of the valid chain to `tip` and checks it by the ledger's rules, as every
/// participant would. The output must exist. Searching a nonce takes as many hashes as mining the
/// block did.
[[nodiscard]] AlteredChain alter(const Archive& archive, BlockIndex tip, const Alteration& wanted);

}  // namespace bezant::web
