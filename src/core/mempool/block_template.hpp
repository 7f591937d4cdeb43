// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/base/time.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/mempool/mempool.hpp"

namespace bezant {

/// How many transactions a block template may have.
enum class TreeShape : std::uint8_t {
    any,
    /// A power of two. Then every node of the merkle tree has a partner, and programs that pair a
    /// last node with itself, as Bitcoin does, compute the same root.
    full,
};

/// Limits on the bytes of a block template's payments. The best payment is taken in any case.
struct PaymentBytes {
    std::size_t most = SIZE_MAX;
    /// The payment that reaches this is the last one. So it keeps no long payment out.
    std::size_t enough = SIZE_MAX;
};

/// Which payments of the pool a block template may have.
struct TemplateLimits {
    TreeShape shape = TreeShape::any;
    const PaymentSet* only = nullptr;  ///< as for Mempool::select
    PaymentBytes bytes{};
};

/// Makes a block on `tip` that is complete except for its nonce. It has the pool's best payments,
/// and a coinbase that pays subsidy and fees to `paid` and is signed by `miner`. Its time is `now`,
/// or later if it would not be above the median of the last 11 blocks.
[[nodiscard]] Block make_block_template(const Archive& archive, const Mempool& pool, BlockIndex tip,
                                        const Signer& miner, const PublicKeyHash& paid, Time now,
                                        const TemplateLimits& limits = {});

}  // namespace bezant
