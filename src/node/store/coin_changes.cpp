// SPDX-License-Identifier: Apache-2.0
#include "node/store/coin_changes.hpp"

#include <algorithm>

#include "core/base/prefetch.hpp"
#include "node/store/records.hpp"

namespace bezant::store {

namespace {

std::uint64_t front_of(const OutPoint& outpoint) {
    std::uint64_t front = 0;
    for (std::size_t i = 0; i < sizeof(front); ++i)
        front = front << 8U | outpoint.transaction.bytes[i];
    return front;
}

/// Grows at least twofold, so that many small requests do not copy the vector again and again.
template <class Item>
void make_room(std::vector<Item>& items, std::size_t count) {
    const std::size_t needed = items.size() + count;
    if (needed > items.capacity()) items.reserve(std::max(needed, 2 * items.capacity()));
}

}  // namespace

void CoinChanges::expect(std::size_t changes) {
    make_room(changes_, changes);
    make_room(bytes_, changes * (coin_key_bytes + coin_bytes));
}

void CoinChanges::remove(const OutPoint& outpoint) {
    changes_.push_back({.front = front_of(outpoint), .begin = bytes_.size()});
    Encoder out{bytes_};
    encode_coin_key(out, outpoint);
}

void CoinChanges::put(const OutPoint& outpoint, const Coin& coin) {
    remove(outpoint);
    const std::size_t begin = bytes_.size();
    Encoder out{bytes_};
    encode(out, coin);
    changes_.back().value_bytes = bytes_.size() - begin;
}

void CoinChanges::write_to(Database::Batch& batch) && {
    std::ranges::sort(changes_);
    const ByteView bytes{bytes_};
    constexpr std::size_t prefetched = 8;
    for (std::size_t i = 0; i < changes_.size(); ++i) {
        const Change& later = changes_[std::min(i + prefetched, changes_.size() - 1)];
        prefetch_line(&bytes[later.begin]);
        prefetch_line(&bytes[later.begin + coin_key_bytes + later.value_bytes - 1]);
        const Change& change = changes_[i];
        const ByteView key = bytes.subspan(change.begin, coin_key_bytes);
        if (change.value_bytes == 0) {
            batch.remove(Family::coins, key);
        } else {
            batch.put(Family::coins, key,
                      bytes.subspan(change.begin + coin_key_bytes, change.value_bytes));
        }
    }
}

}  // namespace bezant::store
