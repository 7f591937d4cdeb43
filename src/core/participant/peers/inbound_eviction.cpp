// SPDX-License-Identifier: Apache-2.0
#include "core/participant/peers/inbound_eviction.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <tuple>

namespace bezant {

namespace {

constexpr std::size_t groups_kept = 4;
constexpr std::size_t near_kept = 8;
constexpr std::size_t payment_senders_kept = 4;
constexpr std::size_t block_senders_kept = 4;

/// Protects the peers with the greatest keys, `count_max` of them, by removing them from the
/// list. Of equal keys, the longest connected peer is protected.
template <class Key>
void protect(std::vector<InboundPeer>& peers, std::size_t count_max, Key&& key) {
    std::ranges::sort(peers, [&](const InboundPeer& left, const InboundPeer& right) {
        return std::tuple{key(right), left.connected_at, left.peer} <
               std::tuple{key(left), right.connected_at, right.peer};
    });
    const std::size_t count = std::min(count_max, peers.size());
    peers.erase(peers.begin(), peers.begin() + static_cast<std::ptrdiff_t>(count));
}

/// Counts the peers for which this member has a value.
template <class Member>
std::size_t count_with(const std::vector<InboundPeer>& peers, Member member) {
    return static_cast<std::size_t>(std::ranges::count_if(
        peers, [&](const InboundPeer& each) { return (each.*member).has_value(); }));
}

void protect_useful(std::vector<InboundPeer>& peers) {
    protect(peers, groups_kept, [](const InboundPeer& each) { return each.group_secret; });
    protect(peers, std::min(near_kept, count_with(peers, &InboundPeer::ping_time)),
            [](const InboundPeer& each) {
                return -each.ping_time.value_or(Duration{INT64_MAX}).microseconds;
            });
    protect(peers, std::min(payment_senders_kept, count_with(peers, &InboundPeer::payment_at)),
            [](const InboundPeer& each) { return each.payment_at; });
    protect(peers, std::min(block_senders_kept, count_with(peers, &InboundPeer::block_at)),
            [](const InboundPeer& each) { return each.block_at; });
}

/// Orders peers by the time of their connection, and then by number.
auto arrival(const InboundPeer& each) { return std::pair{each.connected_at, each.peer}; }

}  // namespace

std::optional<PeerId> choose_to_evict(std::vector<InboundPeer> peers) {
    protect_useful(peers);
    protect(peers, peers.size() / 2,
            [](const InboundPeer& each) { return -each.connected_at.microseconds; });
    if (peers.empty()) return std::nullopt;
    struct GroupSize {
        std::size_t size = 0;
        std::pair<Time, PeerId> last;

        auto operator<=>(const GroupSize&) const = default;
    };
    std::map<NetworkGroup, GroupSize> groups;
    for (const InboundPeer& each : peers) {
        GroupSize& group = groups[each.group];
        group.last = group.size == 0 ? arrival(each) : std::max(group.last, arrival(each));
        ++group.size;
    }
    return std::ranges::max(groups | std::views::values).last.second;
}

}  // namespace bezant
