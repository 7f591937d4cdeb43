// SPDX-License-Identifier: Apache-2.0
// The positions up to which payments have been announced to each peer.
#include <gtest/gtest.h>

#include "core/participant/payments/payment_relay.hpp"

namespace bezant::test {
namespace {

TEST(PaymentRelay, KeepsPositionsWhilePaymentsAreAddedAndRemoved) {
    const auto all = [](TransactionIndex) { return true; };
    PaymentRelay relay;
    std::uint64_t position = 0;
    for (std::uint32_t i = 0; i < 1'000; ++i) relay.add(TransactionIndex{i});
    EXPECT_EQ(relay.take_unknown(3, position, 10, all).size(), 10U);
    for (std::uint32_t i = 0; i < 1'000; ++i) {
        if (i % 10 != 0) relay.remove(TransactionIndex{i});
    }
    relay.mark_known(TransactionIndex{500}, 3);
    relay.remove(TransactionIndex{990});
    relay.add(TransactionIndex{990});  // held again: to be told again, after all others
    const auto rest = relay.take_unknown(3, position, 1'000, all);
    EXPECT_EQ(rest.size(), 98U);
    EXPECT_EQ(rest.front(), TransactionIndex{10});
    EXPECT_EQ(rest.back(), TransactionIndex{990});
    EXPECT_FALSE(relay.has_more(position));
    EXPECT_TRUE(relay.is_known(TransactionIndex{990}, 3));
    relay.forget_slot(3);
    EXPECT_FALSE(relay.is_known(TransactionIndex{990}, 3));
}

TEST(PaymentRelay, FindsTheNextPaymentFromEveryPosition) {
    constexpr std::uint32_t count = 40;
    for (std::uint32_t held = 0; held < count; ++held) {
        PaymentRelay relay;
        for (std::uint32_t i = 0; i < count; ++i) relay.add(TransactionIndex{i});
        for (std::uint32_t i = 0; i < count; ++i)
            if (i % 3 == 1 || i > held) relay.remove(TransactionIndex{i});
        for (std::uint64_t from = 0; from <= count; ++from) {
            std::uint32_t expected = static_cast<std::uint32_t>(from);
            while (expected <= held && expected % 3 == 1) ++expected;
            std::uint64_t position = from;
            const auto taken = relay.take_unknown(static_cast<std::uint32_t>(from), position, 1,
                                                  [](TransactionIndex) { return true; });
            ASSERT_EQ(taken.empty(), expected > held) << from << " of " << held;
            for (const TransactionIndex payment : taken)
                ASSERT_EQ(payment, TransactionIndex{expected});
        }
    }
}

TEST(PaymentRelay, DoesNotGoBackAfterLaterEntriesWereDropped) {
    PaymentRelay relay;
    for (std::uint32_t i = 0; i < 11; ++i) relay.add(TransactionIndex{i});
    for (const std::uint32_t i : {0U, 1U, 2U, 3U, 4U, 9U}) relay.remove(TransactionIndex{i});
    std::uint64_t position = 8;
    EXPECT_EQ(relay.take_unknown(0, position, 10, [](TransactionIndex) { return true; }),
              (std::vector{TransactionIndex{8}, TransactionIndex{10}}));
}

TEST(PaymentRelay, SkipsUnwantedPaymentsWithoutMarkingThem) {
    const auto even = [](TransactionIndex payment) { return payment.value % 2 == 0; };
    PaymentRelay relay;
    std::uint64_t position = 0;
    for (std::uint32_t i = 0; i < 5; ++i) relay.add(TransactionIndex{i});
    EXPECT_EQ(relay.take_unknown(3, position, 10, even).size(), 3U);
    EXPECT_FALSE(relay.has_more(position));
    EXPECT_FALSE(relay.is_known(TransactionIndex{1}, 3));
    EXPECT_TRUE(relay.is_known(TransactionIndex{2}, 3));
}

}  // namespace
}  // namespace bezant::test
