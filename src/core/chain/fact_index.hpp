// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/random.hpp"
#include "core/base/strong_integer.hpp"

namespace bezant {

/// Dense numbers of facts in an archive, given in the order in which they were added. They stand
/// for hashes within one process, and are never stored or sent.
struct BlockIndexTag;
using BlockIndex = StrongInteger<BlockIndexTag, std::uint32_t>;
struct TransactionIndexTag;
using TransactionIndex = StrongInteger<TransactionIndexTag, std::uint32_t>;
struct CoinIndexTag;
using CoinIndex = StrongInteger<CoinIndexTag, std::uint32_t>;

inline constexpr BlockIndex no_block{UINT32_MAX};
/// Indices of transactions have 31 bits, so that a table can keep another bit beside them.
inline constexpr TransactionIndex no_transaction{UINT32_MAX >> 1U};
inline constexpr CoinIndex no_coin{UINT32_MAX};
inline constexpr BlockIndex genesis_index{0};

/// Hashes any of these indices.
struct IndexHasher {
    using is_avalanching = void;

    template <class Tag>
    std::size_t operator()(StrongInteger<Tag, std::uint32_t> index) const noexcept {
        return static_cast<std::size_t>(mix_bits(index.value));
    }
};

}  // namespace bezant
