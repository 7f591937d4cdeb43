// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/rules/coin_view.hpp"
#include "node/store/database.hpp"

namespace bezant::store {

/// Collects changes to the coins of a store, to be made together. Of two changes to one coin the
/// later one counts.
class CoinChanges {
public:
    /// Makes room for this many more changes at once, which saves copying.
    void expect(std::size_t changes);
    void put(const OutPoint& outpoint, const Coin& coin);
    void remove(const OutPoint& outpoint);

    /// Writes the changes nearly in the order of their keys, which halves the time that the
    /// database needs to sort them.
    void write_to(Database::Batch& batch) &&;

private:
    /// A change, whose key and value are in `bytes_`.
    struct Change {
        std::uint64_t front = 0;  ///< first bytes of the key, in the order of the keys
        std::size_t begin = 0;
        std::size_t value_bytes = 0;  ///< 0 if the coin is removed

        friend auto operator<=>(const Change&, const Change&) = default;
    };

    std::vector<Change> changes_;
    Bytes bytes_;
};

}  // namespace bezant::store
