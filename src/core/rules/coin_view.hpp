// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/base/random.hpp"
#include "core/ledger/transaction.hpp"

namespace bezant {

/// An amount that belongs to one key, and the origin that decides when it can be spent.
struct Coin {
    Output output;
    Height height;          ///< of the block that created it
    bool coinbase = false;  ///< created by a coinbase other than genesis, so it must mature

    friend bool operator==(const Coin&, const Coin&) = default;
};

/// Hashes the outpoints of coins that exist, without a secret: to choose their transaction ids
/// costs work. Outputs of one transaction do not collide.
struct OutPointHasher {
    using is_avalanching = void;

    std::size_t operator()(const OutPoint& outpoint) const noexcept {
        constexpr std::uint64_t golden_gamma = 0x9e3779b97f4a7c15ULL;
        return static_cast<std::size_t>(
            mix_bits(DigestHasher{}(outpoint.transaction) + outpoint.index * golden_gamma));
    }
};

enum class CoinState : std::uint8_t { unknown, spent, unspent };

struct CoinLookup {
    CoinState state = CoinState::unknown;
    Coin coin;  ///< not set if the state is unknown
};

/// The coins after one block. The rules learn nothing else about earlier blocks but ParentContext.
/// Answers must not change while a view is in use.
class CoinView {
public:
    CoinView() = default;
    CoinView(const CoinView&) = delete;
    CoinView& operator=(const CoinView&) = delete;
    virtual ~CoinView() = default;

    [[nodiscard]] virtual CoinLookup find(const OutPoint& outpoint) const = 0;
};

}  // namespace bezant
