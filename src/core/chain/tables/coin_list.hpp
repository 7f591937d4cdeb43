// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "core/chain/fact_index.hpp"

namespace bezant {

/// A list of coins with a fixed length, in 16 bytes. Most transactions spend and create at most two
/// coins, which the list holds without other memory. (Boost's small vector needs 32 bytes.)
class CoinList {
public:
    CoinList() = default;
    /// The coins are to be set afterwards.
    explicit CoinList(std::size_t size) : size_(size) {
        if (is_long()) coins_.many = new CoinIndex[size];
    }
    CoinList(const CoinList& other) : CoinList(other.size_) { std::ranges::copy(other, begin()); }
    CoinList(CoinList&& other) noexcept
        : size_(std::exchange(other.size_, 0)), coins_(std::exchange(other.coins_, {})) {}
    CoinList& operator=(CoinList other) noexcept {
        std::swap(size_, other.size_);
        std::swap(coins_, other.coins_);
        return *this;
    }
    ~CoinList() {
        if (is_long()) delete[] coins_.many;
    }

    [[nodiscard]] std::size_t size() const { return size_; }
    [[nodiscard]] bool empty() const { return size_ == 0; }
    [[nodiscard]] const CoinIndex* begin() const {
        return is_long() ? coins_.many : coins_.few.data();
    }
    [[nodiscard]] CoinIndex* begin() { return is_long() ? coins_.many : coins_.few.data(); }
    [[nodiscard]] const CoinIndex* end() const { return begin() + size_; }
    [[nodiscard]] CoinIndex* end() { return begin() + size_; }
    [[nodiscard]] CoinIndex operator[](std::size_t at) const { return begin()[at]; }
    [[nodiscard]] CoinIndex& operator[](std::size_t at) { return begin()[at]; }
    [[nodiscard]] CoinIndex front() const { return *begin(); }

private:
    static constexpr std::size_t few_max = 2;

    union Coins {
        Coins() : few{} {}
        std::array<CoinIndex, few_max> few;
        CoinIndex* many;
    };

    [[nodiscard]] bool is_long() const { return size_ > few_max; }

    std::size_t size_ = 0;
    Coins coins_;
};

}  // namespace bezant
