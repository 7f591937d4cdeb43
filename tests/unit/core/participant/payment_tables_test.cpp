// SPDX-License-Identifier: Apache-2.0
// PaymentRelay and PaymentRequests, each against a slow and obvious twin.
#include <gtest/gtest.h>

#include <map>
#include <set>

#include "core/participant/payments/payment_relay.hpp"
#include "core/participant/payments/payment_requests.hpp"
#include "tests/seeds.hpp"

namespace bezant::test {
namespace {

/// Does everything to a PaymentRelay and to a plain list, and compares them.
class RelayTwins {
public:
    void add(TransactionIndex index) {
        ASSERT_EQ(fast_.contains(index), find(index) != nullptr);
        if (fast_.contains(index)) return;
        fast_.add(index);
        plain_.push_back({.payment = index});
    }

    void remove(TransactionIndex index) {
        fast_.remove(index);
        std::erase_if(plain_, [&](const Held& held) { return held.payment == index; });
    }

    void mark_known(TransactionIndex index, std::uint32_t slot) {
        Held* held = find(index);
        ASSERT_EQ(fast_.is_known(index, slot), held != nullptr && held->known_by.contains(slot));
        ASSERT_EQ(fast_.mark_known(index, slot), held != nullptr);
        if (held != nullptr) held->known_by.insert(slot);
    }

    void announce(std::uint32_t slot, std::size_t count_max) {
        std::vector<TransactionIndex> expected;
        for (Held& held : plain_)
            if (expected.size() < count_max && held.known_by.insert(slot).second)
                expected.push_back(held.payment);
        ASSERT_EQ(fast_.take_unknown(slot, positions_[slot], count_max, [](auto) { return true; }),
                  expected);
    }

    void reconnect(std::uint32_t slot) {
        fast_.forget_slot(slot);
        positions_.erase(slot);
        for (Held& held : plain_) held.known_by.erase(slot);
    }

private:
    struct Held {
        TransactionIndex payment;
        std::set<std::uint32_t> known_by{};
    };

    Held* find(TransactionIndex index) {
        const auto found = std::ranges::find(plain_, index, &Held::payment);
        return found == plain_.end() ? nullptr : &*found;
    }

    PaymentRelay fast_;
    std::map<std::uint32_t, std::uint64_t> positions_;
    std::vector<Held> plain_;
};

TEST(PaymentRelay, EqualsAPlainListForLowAndHighSlots) {
    const std::vector<std::uint32_t> slots{0, 1, 31, 32, 33, 64, 96, 200};
    for (std::uint64_t seed = 0; seed < seeds_to_try(30) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        Random random{seed};
        RelayTwins twins;
        for (int step = 0; step < 2'000 && !HasFailure(); ++step) {
            const auto any = [&] {
                return TransactionIndex{static_cast<std::uint32_t>(random.below(20) * 7)};
            };
            twins.add(any());
            twins.remove(any());
            const std::uint32_t slot = random.pick(slots);
            twins.mark_known(any(), slot);
            if (random.chance(1, 2)) twins.announce(slot, 1 + random.below(12));
            if (random.chance(1, 20)) twins.reconnect(slot);
        }
    }
}

/// Does everything to PaymentRequests and to lists of announcers, of which the first is assigned.
class RequestTwins {
public:
    void announce(TransactionIndex index, PeerId peer) {
        std::vector<PeerId>& peers = plain_[index];
        ASSERT_EQ(fast_.announced(index, peer), peers.empty());
        if (std::ranges::count(peers, peer) == 0) peers.push_back(peer);
        ASSERT_EQ(fast_.has_others(index), peers.size() > 1);
    }

    void reassign(TransactionIndex index, PeerId peer) {
        std::vector<PeerId>& peers = plain_[index];
        const bool is_assigned = !peers.empty() && peers.front() == peer;
        ASSERT_EQ(fast_.is_assigned(index, peer), is_assigned);
        if (is_assigned) peers.erase(peers.begin());
        std::optional<PeerId> expected;
        if (is_assigned && !peers.empty()) expected = peers.front();
        ASSERT_EQ(fast_.reassign(index, peer), expected);
    }

    void forget(TransactionIndex index) {
        std::vector<PeerId> expected = std::exchange(plain_[index], {});
        if (!expected.empty()) std::ranges::rotate(expected, expected.begin() + 1);
        ASSERT_TRUE(std::ranges::equal(fast_.forget(index), expected));
    }

    void forget_peer(PeerId peer) {
        fast_.forget_peer(peer);
        for (auto& [index, peers] : plain_)
            if (!peers.empty() && peers.front() != peer) std::erase(peers, peer);
    }

private:
    PaymentRequests fast_;
    std::map<TransactionIndex, std::vector<PeerId>> plain_;
};

TEST(PaymentRequests, EqualPlainListsOfAnnouncers) {
    for (std::uint64_t seed = 0; seed < seeds_to_try(30) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        Random random{seed};
        RequestTwins twins;
        const auto any_peer = [&] {
            return PeerId{static_cast<std::uint32_t>(random.below(3 + seed % 8))};
        };
        for (int step = 0; step < 2'000 && !HasFailure(); ++step) {
            const TransactionIndex index{static_cast<std::uint32_t>(random.below(4) * 20)};
            twins.announce(index, any_peer());
            twins.reassign(index, any_peer());
            if (random.chance(1, 12)) twins.forget(index);
            if (random.chance(1, 8)) twins.forget_peer(any_peer());
        }
    }
}

}  // namespace
}  // namespace bezant::test
