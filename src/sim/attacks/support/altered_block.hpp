// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/chain/archive.hpp"
#include "core/crypto/ed25519.hpp"
#include "sim/attacks/deceiver.hpp"

namespace bezant::sim {

/// A payment deep in a chain. It is the last one of its block, so no other payment of that block
/// depends on it.
struct BuriedPayment {
    BlockIndex block = no_block;
    TransactionIndex payment = no_transaction;
};

/// Finds the oldest block with a payment that has at least `depth_min` blocks on top of it, on the
/// chain to `tip`.
[[nodiscard]] std::optional<BuriedPayment> find_buried(const Archive& archive, BlockIndex tip,
                                                       std::uint32_t depth_min);

/// Makes the owner of this key the miner of the block. It claims this amount.
void sign_as_miner(Block& block, Amount claim, const SigningKey& miner,
                   const Parameters& parameters);

/// Searches a nonce with which the header's hash meets the target. Does nothing if work is sampled.
void redo_work(BlockHeader& header, const Parameters& parameters);

/// An old block as the tamperer changed it, and what it changed.
struct AlteredBlock {
    std::string what;  ///< what the tamperer does: "also mines the block again"
    Block block;
};

/// Returns the same block altered five times, each time with one more trace hidden: the payment's
/// amount, then the merkle root, the work, and the miner's signature; in the last one the payment
/// is left out instead. Takes as many hashes as three blocks, if work is searched.
[[nodiscard]] std::vector<AlteredBlock> alter(const Archive& archive, const BuriedPayment& buried,
                                              const SigningKey& tamperer);

/// Makes the lie with which the tamperer offers the altered block instead of `original`, on the
/// chain to `tip`: all headers up to it, of which the earlier ones are true. Takes time linear in
/// the length of the chain.
[[nodiscard]] Lie lie_of(Archive& archive, BlockIndex tip, BlockIndex original,
                         const Block& altered);

}  // namespace bezant::sim
