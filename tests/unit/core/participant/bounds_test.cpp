// SPDX-License-Identifier: Apache-2.0
// Bounds of core/participant/limits.hpp on what a participant remembers, each reached and exceeded.
#include <gtest/gtest.h>

#include "core/participant/addresses/shunned_addresses.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/payments/refused_payments.hpp"
#include "tests/support/network_addresses.hpp"

namespace bezant::test {
namespace {

TransactionIndex payment(std::size_t number) {
    return TransactionIndex{static_cast<std::uint32_t>(number)};
}

TEST(Bounds, ForgetsRefusedPaymentsWhenThereAreTooMany) {
    RefusedPayments refused;
    for (std::size_t i = 0; i < refused_payments_max; ++i) refused.add(payment(i), 1);
    EXPECT_TRUE(refused.contains(payment(0)));
    refused.add(payment(refused_payments_max), 1);
    EXPECT_FALSE(refused.contains(payment(0)));
    EXPECT_EQ(refused.payments().size(), 1U);
}

TEST(Bounds, ForgetsRefusedPaymentsWhenTheyAreTooLong) {
    RefusedPayments refused;
    constexpr std::size_t each = refused_payment_bytes_max / 4;
    for (std::size_t i = 0; i < 4; ++i) refused.add(payment(i), each);
    refused.add(payment(3), each);
    EXPECT_EQ(refused.payments().size(), 1U) << "the fifth does not fit, though it is known";
    for (std::size_t i = 10; i < 13; ++i) refused.add(payment(i), each);
    EXPECT_EQ(refused.payments().size(), 4U) << "what was forgotten does not count";
}

TEST(Bounds, ForgetsTheOldestShunnedAddress) {
    ShunnedAddresses shunned;
    const auto address = [](std::size_t i) { return address_in(static_cast<std::uint32_t>(i), 1); };
    for (std::size_t i = 0; i <= shunned_addresses_max; ++i) shunned.add(address(i));
    EXPECT_FALSE(shunned.contains(address(0)));
    EXPECT_TRUE(shunned.contains(address(1)));
    EXPECT_TRUE(shunned.contains(address(shunned_addresses_max)));
}

}  // namespace
}  // namespace bezant::test
