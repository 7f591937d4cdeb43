// SPDX-License-Identifier: Apache-2.0
#include "class/lease.hpp"

#include <gtest/gtest.h>

namespace bezant::web {
namespace {

constexpr Time lease_day(std::int64_t number) { return Time{} + seconds(86'400 * number); }

/// Returns at which of so many checks the lease is first over, counted from 1; 0 if at none.
int first_check_over(Lease& lease, Time now, int checks) {
    for (int check = 1; check <= checks; ++check)
        if (lease.is_over(now)) return check;
    return 0;
}

TEST(Lease, EndsAnHourAfterItsDays) {
    Lease lease{lease_day(100), 30};
    EXPECT_EQ(first_check_over(lease, lease_day(129), 1'000), 0);
    EXPECT_EQ(first_check_over(lease, lease_day(130), 1'000), 61);
}

TEST(Lease, OutlastsAClockThatIsWrongForAWhile) {
    Lease lease{lease_day(100), 30};
    for (int start = 0; start < 3; ++start) {
        EXPECT_EQ(first_check_over(lease, lease_day(9'000), 59), 0);
        EXPECT_EQ(first_check_over(lease, lease_day(101), 1), 0);
    }
}

TEST(Lease, IsRenewedByAUseAlsoAfterOneInTheFuture) {
    Lease lease{lease_day(9'000), 30};
    EXPECT_TRUE(lease.renew(lease_day(100)));
    EXPECT_FALSE(lease.renew(lease_day(100) + seconds(600)));
    EXPECT_TRUE(lease.renew(lease_day(129)));
    EXPECT_EQ(lease.expiry(), lease_day(159));
}

}  // namespace
}  // namespace bezant::web
