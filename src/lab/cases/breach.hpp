// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <functional>
#include <string_view>
#include <utility>
#include <vector>

#include "lab/cases/script.hpp"

namespace bezant::lab {

/// Where a breach is in each list that holds it: inputs, outputs, and the payments of a block.
/// Of two items that conflict, `middle` has other items between them.
enum class Position : std::uint8_t { first, middle, last, alone };

/// Returns the items among two others, or alone.
template <class Item>
[[nodiscard]] std::vector<Item> placed(std::vector<Item> items, Position position, const Item& one,
                                       const Item& other) {
    if (position == Position::first) items.insert(items.end(), {one, other});
    if (position == Position::last) items.insert(items.begin(), {one, other});
    if (position != Position::middle) return items;
    items.insert(items.end() - 1, one);
    items.push_back(other);
    return items;
}

/// The time from the making of a breach to the event at which the node must judge it.
inline constexpr std::uint32_t seconds_until_judged = 20;

/// What a breach is built on. A breach may add to the chain.
struct Scene {
    Script& script;
    Position position;
    std::vector<Block> chain;  ///< valid blocks, from genesis on
    Payments pending;          ///< valid payments that come before the breach's own
    /// Unspent coins. The first and the last have the same owner.
    std::array<OutPoint, 3> coins;

    [[nodiscard]] const Block& parent() const { return chain.back(); }
    /// The index of the position in a list of one or three.
    [[nodiscard]] std::size_t index() const { return std::to_underlying(position) % coins.size(); }
    [[nodiscard]] OutPoint coin() const { return coins.at(index()); }

    /// Returns a payment of the scene's coins, with these in place of `coin()`. It has one output
    /// or three.
    [[nodiscard]] Transaction spending(std::vector<OutPoint> own,
                                       const Script::PaymentChange& change = {}) const;
    [[nodiscard]] Transaction payment(const Script::PaymentChange& change = {}) const {
        return spending({coin()}, change);
    }
    /// Adds a block with the pending payments and these to the chain.
    void confirm(const Payments& payments = {}, const Script::BlockChange& change = {});
};

/// Something that breaks one rule, and the nearest thing that is valid.
template <class Item>
struct Pair {
    Item invalid;
    Item valid;
};

/// One way to break a rule, with payments or with a block. It has one of the two functions.
struct Breach {
    std::string_view rule;
    std::function<Pair<Payments>(Scene&)> payments{};
    std::function<Pair<Block>(Scene&)> blocks{};
    bool has_positions = true;
    bool needs_blocks = false;  ///< stage 2 cannot have it
    bool fits_a_block = true;
    bool is_valid_next_block = false;  ///< the invalid payment only comes one block too early
};

// The breaches of each rule of the handout, the simplest first.
[[nodiscard]] std::vector<Breach> payment_breaches();
[[nodiscard]] std::vector<Breach> block_breaches();

}  // namespace bezant::lab
