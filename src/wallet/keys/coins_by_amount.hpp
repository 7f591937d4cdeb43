// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/multi_index/hashed_index.hpp>
#include <boost/multi_index/identity.hpp>
#include <boost/multi_index/member.hpp>
#include <boost/multi_index/ranked_index.hpp>
#include <boost/multi_index_container.hpp>
#include <cstddef>

#include "core/base/wide.hpp"
#include "wallet/keys/unsigned_payment.hpp"

namespace bezant::keys {

/// Returns a sum of amounts, or the largest amount if it is more.
[[nodiscard]] inline Amount at_most_largest(Wide sum) {
    return Amount{sum > UINT64_MAX ? UINT64_MAX : static_cast<std::uint64_t>(sum)};
}

/// A set of coins in descending order of their amounts, with access by position. Each operation is
/// O(log n).
class CoinsByAmount {
public:
    /// Adds a coin. Returns false if it is already there.
    bool insert(const SpentCoin& coin);
    /// Removes a coin. Returns false if it is not there.
    bool erase(const OutPoint& coin);
    void clear();
    void reserve(std::size_t count) { coins_.get<ByName>().reserve(count); }

    [[nodiscard]] bool contains(const OutPoint& coin) const;
    [[nodiscard]] std::size_t size() const { return coins_.size(); }
    /// Returns the value of all coins, capped at the largest amount. The cap can be reached,
    /// because conflicting unconfirmed payments can create the same money twice.
    [[nodiscard]] Amount sum() const { return at_most_largest(sum_); }
    [[nodiscard]] const SpentCoin& operator[](std::size_t position) const {
        return *coins_.get<ByAmount>().nth(position);
    }
    /// Returns how many coins are worth more than this. This is the position of the first that is
    /// not.
    [[nodiscard]] std::size_t count_above(Amount amount) const;

    /// Returns an iterator from this position on.
    [[nodiscard]] auto from(std::size_t position) const {
        return coins_.get<ByAmount>().nth(position);
    }
    [[nodiscard]] auto begin() const { return coins_.get<ByAmount>().begin(); }
    [[nodiscard]] auto end() const { return coins_.get<ByAmount>().end(); }

private:
    struct ByAmount {};
    struct ByName {};  ///< a coin's name is its outpoint
    struct Order {
        bool operator()(const SpentCoin& left, const SpentCoin& right) const {
            if (left.output.amount != right.output.amount)
                return left.output.amount > right.output.amount;
            return left.coin < right.coin;
        }
    };
    struct NameHasher {
        std::size_t operator()(const OutPoint& coin) const {
            return DigestHasher{}(coin.transaction) + coin.index;
        }
    };
    template <class... Indices>
    using Container =
        boost::multi_index_container<SpentCoin, boost::multi_index::indexed_by<Indices...>>;

    Container<boost::multi_index::ranked_unique<boost::multi_index::tag<ByAmount>,
                                                boost::multi_index::identity<SpentCoin>, Order>,
              boost::multi_index::hashed_unique<
                  boost::multi_index::tag<ByName>,
                  boost::multi_index::member<SpentCoin, OutPoint, &SpentCoin::coin>, NameHasher>>
        coins_;
    Wide sum_ = 0;
};

}  // namespace bezant::keys
