// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <ranges>
#include <span>
#include <vector>

#include "core/chain/fact_index.hpp"

namespace bezant {

/// Maximum memory in bytes of all orphans of a pool.
inline constexpr std::size_t orphan_bytes_max = 5'000'000;
/// Memory in bytes that a missing coin takes in the table of coins and in the pool of orphans.
inline constexpr std::size_t missing_coin_bytes = 150;

/// Orphans: payments that spend coins which are not known yet. Their number and size are limited;
/// the oldest are dropped first. They are found by the coins that they lack, so a block costs
/// nothing for the orphans that wait for other coins.
class OrphanPool {
public:
    explicit OrphanPool(std::size_t count_max, std::size_t bytes_max = orphan_bytes_max)
        : count_max_(count_max), bytes_max_(bytes_max) {}

    /// Adds a payment with its encoded length and the coins that it lacks. Does nothing if it is
    /// there already, or larger than all orphans together may be.
    void add(TransactionIndex payment, std::size_t payment_bytes,
             std::span<const CoinIndex> missing);
    /// Does nothing if the payment is not there.
    void remove(TransactionIndex payment);
    [[nodiscard]] bool contains(TransactionIndex payment) const {
        return arrivals_.contains(payment);
    }
    [[nodiscard]] bool empty() const { return bytes_ == 0; }
    /// All orphans, the oldest first.
    [[nodiscard]] auto payments() const {
        return orphans_ | std::views::values | std::views::transform(&Orphan::payment);
    }
    /// The memory of all orphans: their encoded lengths, and missing_coin_bytes for each coin that
    /// one of them lacks.
    [[nodiscard]] std::size_t bytes() const { return bytes_; }

    /// Removes and returns the payments that lack any of these coins, the oldest first. Costs a
    /// lookup for each coin.
    [[nodiscard]] std::vector<TransactionIndex> take_waiting_for(std::span<const CoinIndex> coins);

private:
    /// The number of an orphan in the order in which they were added.
    using Arrival = std::uint64_t;

    struct Orphan {
        TransactionIndex payment;
        std::size_t bytes = 0;
        std::vector<CoinIndex> missing;
    };

    void erase(Arrival arrival);
    void stop_waiting(Arrival arrival, CoinIndex coin);

    std::size_t bytes_ = 0;  ///< first, since most payments read nothing else
    std::size_t count_max_;
    std::size_t bytes_max_;
    Arrival next_arrival_ = 0;
    std::map<Arrival, Orphan> orphans_;
    boost::unordered_flat_map<TransactionIndex, Arrival, IndexHasher> arrivals_;
    /// The orphans that lack a coin, by coin.
    boost::unordered_flat_map<CoinIndex, std::vector<Arrival>, IndexHasher> waiting_;
};

}  // namespace bezant
