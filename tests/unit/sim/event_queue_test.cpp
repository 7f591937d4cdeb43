// SPDX-License-Identifier: Apache-2.0
#include "sim/engine/event_queue.hpp"

#include <gtest/gtest.h>

#include <set>
#include <vector>

#include "core/base/random.hpp"
#include "tests/seeds.hpp"

namespace bezant::sim {
namespace {

using Queue = EventQueue<std::uint64_t>;

EventOrder order_at(std::int64_t at, EventKind kind = EventKind::message, std::uint32_t to = 0,
                    std::uint32_t from = 0, std::uint32_t sequence = 0) {
    return {Time{at}, kind, to, from, sequence};
}

std::uint64_t pop_value(Queue& queue) {
    const auto [order, slot, hint] = queue.pop();
    const std::uint64_t value = queue.payload(slot);
    queue.release(slot);
    return value;
}

TEST(EventQueue, ReturnsEventsByTimeKindDestinationSourceAndSequence) {
    const std::vector<EventOrder> ordered{
        order_at(1, EventKind::workload, 9, 9, 9), order_at(2, EventKind::fault, 5, 5, 5),
        order_at(2, EventKind::message, 1, 7, 8),  order_at(2, EventKind::message, 2, 0, 6),
        order_at(2, EventKind::message, 2, 1, 0),  order_at(2, EventKind::message, 2, 1, 1),
        order_at(2, EventKind::timer, 0, 0, 0),    order_at(3, EventKind::fault, 0, 0, 0)};
    Queue queue;
    for (std::size_t i = ordered.size(); i-- > 0;) queue.push(ordered[i]) = i;
    for (std::size_t i = 0; i < ordered.size(); ++i) EXPECT_EQ(pop_value(queue), i);
    EXPECT_TRUE(queue.empty());
}

TEST(EventQueue, ReturnsThePartsOfAnOrder) {
    const EventOrder order =
        order_at(1'767'225'600'000'000, EventKind::workload, EventOrder::end_max, 3, 4);
    EXPECT_EQ(order.at(), Time{1'767'225'600'000'000});
    EXPECT_EQ(order.kind(), EventKind::workload);
    EXPECT_EQ(order.destination(), EventOrder::end_max);
    EXPECT_EQ(order.source(), 3U);
}

/// Returns a random time in the near or far future, often now or the same as for another event.
std::int64_t random_delay(Random& random) {
    const std::uint64_t scale = std::uint64_t{1} << random.below(40);
    return random.chance(1, 4) ? 0 : static_cast<std::int64_t>(random.below(scale));
}

/// Checks that the coming events are in order, and that each is still in the queue.
void expect_good_forecast(const Queue& queue,
                          const std::set<std::pair<EventOrder, std::uint64_t>>& twin) {
    EXPECT_TRUE(std::is_sorted(queue.coming().begin(), queue.coming().end()));
    for (const auto& coming : queue.coming())
        ASSERT_TRUE(twin.contains({coming.order, queue.payload(coming.slot)}));
}

TEST(EventQueue, AgreesWithASortedSet) {
    for (std::uint64_t seed = 0; seed < bezant::test::seeds_to_try(100); ++seed) {
        Random random{seed};
        Queue queue{seed % 3 * 8};
        std::set<std::pair<EventOrder, std::uint64_t>> twin;
        std::int64_t now = 1'767'225'600'000'000;
        EventOrder last = order_at(now, EventKind::fault, 0, 0, 0);
        std::uint32_t sequence = 1;
        for (int step = 0; step < 2'000; ++step) {
            if (random.chance(11, 20) || twin.empty()) {
                const EventOrder order =
                    order_at(now + random_delay(random), static_cast<EventKind>(random.below(18)),
                             static_cast<std::uint32_t>(random.below(4)),
                             static_cast<std::uint32_t>(random.below(4)), sequence);
                if (order < last) continue;
                queue.push(order) = sequence;
                twin.emplace(order, sequence++);
            } else {
                const auto [order, slot, hint] = queue.pop();
                ASSERT_EQ(order, twin.begin()->first) << "seed " << seed;
                ASSERT_EQ(queue.payload(slot), twin.begin()->second);
                queue.release(slot);
                twin.erase(twin.begin());
                last = order;
                now = order.at().microseconds;
            }
            ASSERT_EQ(queue.size(), twin.size());
            if (step % 16 == 0) expect_good_forecast(queue, twin);
        }
    }
}

TEST(EventQueue, PeeksAtMostOfTheNextEvents) {
    constexpr std::size_t ahead = 26;
    Random random{7};
    Queue queue{ahead};
    std::uint32_t sequence = 0;
    const auto put_in = [&](std::int64_t now) {
        queue.push(
            order_at(now + random.between(1, 1'000'000), EventKind::message, 0, 0, ++sequence)) = 0;
    };
    for (int i = 0; i < 10'000; ++i) put_in(0);
    int known = 0;
    constexpr int steps = 100'000;
    for (int i = 0; i < steps; ++i) {
        const auto [order, slot, hint] = queue.pop();
        queue.release(slot);
        put_in(order.at().microseconds);
        if (queue.coming().size() >= ahead) ++known;
    }
    EXPECT_GT(known, steps * 3 / 4);
}

TEST(EventQueue, AgreesWithASortedSetForManyEventsAtOnce) {
    for (std::uint64_t seed = 0; seed < bezant::test::seeds_to_try(20); ++seed) {
        Random random{seed};
        Queue queue;
        std::set<EventOrder> twin;
        EventOrder last = order_at(5, EventKind::message, 0, 0, 0);
        for (std::uint32_t sequence = 1; sequence < 3'000; ++sequence) {
            // All events are close in time, and more are added than popped until the end.
            const bool comes = sequence < 2'000 ? random.chance(2, 3) : random.chance(1, 4);
            if (comes || twin.empty()) {
                const std::int64_t at = random.chance(1, 100) ? 6 : last.at().microseconds;
                const std::uint64_t to = last.destination() + random.below(100);
                const EventOrder order{Time{at}, EventKind::message, static_cast<std::uint32_t>(to),
                                       0, sequence};
                queue.push(order) = 0;
                twin.insert(order);
            } else {
                last = *twin.begin();
                twin.erase(twin.begin());
                const auto [order, slot, hint] = queue.pop();
                queue.release(slot);
                ASSERT_EQ(order, last) << "seed " << seed;
            }
        }
    }
}

TEST(EventQueue, SortsAndForecastsEventsOfEveryDensity) {
    for (std::uint64_t seed = 0; seed < bezant::test::seeds_to_try(40); ++seed) {
        SCOPED_TRACE(seed);
        Random random{seed};
        Queue queue{8};
        std::vector<EventOrder> twin;
        const std::int64_t span = std::int64_t{1} << (seed % 20 + 4);
        for (std::uint32_t sequence = 0; sequence < 3'000; ++sequence) {
            const auto to = static_cast<std::uint32_t>(random.below(50));
            twin.push_back(order_at(random.between(0, span), EventKind::timer, to, 0, sequence));
            queue.push_without_payload(twin.back(), {});
        }
        std::ranges::sort(twin);
        for (std::size_t next = 0; next < twin.size(); ++next) {
            const auto coming = queue.coming();
            for (std::size_t i = 0; i < std::min<std::size_t>(coming.size(), 8); ++i)
                ASSERT_EQ(coming[i].order, twin.at(next + i));
            ASSERT_EQ(queue.pop().order, twin[next]);
        }
    }
}

TEST(EventQueue, KeepsAWholeTimerInItsHint) {
    const Timer timer{.kind = TimerKind::send_addresses, .peer = PeerId{UINT32_MAX}};
    Queue queue;
    queue.push_without_payload(order_at(1, EventKind::timer, 1, 1, UINT32_MAX), EventHint{timer});
    const auto popped = queue.pop();
    EXPECT_FALSE(popped.has_payload());
    EXPECT_EQ(popped.order.sequence(), UINT32_MAX);
    EXPECT_EQ(popped.hint.topic(), EventHint::Topic::timer);
    EXPECT_EQ(popped.hint.timer(), timer);
}

TEST(Slab, ReturnsToItsFirstSlotsAfterABurst) {
    Slab<int> slab;
    std::vector<Slab<int>::Slot> slots(2'000);
    for (auto& slot : slots) slot = slab.take();
    for (const auto slot : slots) slab.give_back(slot);
    for (int i = 0; i < 200'000; ++i) slab.give_back(slab.take());
    for (Slab<int>::Slot slot = 0; slot < slots.size(); ++slot) ASSERT_EQ(slab.take(), slot);
}

TEST(EventQueue, KeepsAPayloadInPlaceWhileOthersAreAdded) {
    Queue queue;
    queue.push(order_at(1)) = 42;
    const auto popped = queue.pop();
    const std::uint64_t* address = &queue.payload(popped.slot);
    for (std::uint32_t i = 0; i < 5'000; ++i) queue.push(order_at(2, {}, 0, 0, i)) = i;
    EXPECT_EQ(&queue.payload(popped.slot), address);
    EXPECT_EQ(*address, 42U);
}

TEST(EventQueueDeathTest, AbortsOnEqualPositions) {
    Queue queue;
    queue.push(order_at(1)) = 1;
    queue.push(order_at(1)) = 2;
    static_cast<void>(queue.pop());
    EXPECT_DEATH(static_cast<void>(queue.pop()), "total order");
}

TEST(EventQueueDeathTest, AbortsOnAnEventInThePast) {
    Queue queue;
    queue.push(order_at(5)) = 1;
    static_cast<void>(queue.pop());
    EXPECT_DEATH(queue.push(order_at(4)), "time does not go back");
    queue.push(order_at(5, EventKind::fault)) = 2;
    EXPECT_DEATH(static_cast<void>(queue.pop()), "total order");
}

}  // namespace
}  // namespace bezant::sim
