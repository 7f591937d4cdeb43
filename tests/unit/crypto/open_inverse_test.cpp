// SPDX-License-Identifier: Apache-2.0
#include "crypto/signatures/open_inverse.hpp"

#include <gtest/gtest.h>

#include "base/random.hpp"
#include "crypto/signatures/scalar_curve.hpp"
#include "tests/seeds.hpp"

namespace bezant::signatures {
namespace {

/// Compares the inverses of the number and of its negative with their powers p - 2.
void expect_inverse_by_power(const Limbs& number) {
    for (const Limbs& each : {number, ScalarField::reduce(ScalarField::difference({}, number))}) {
        const Limbs canonical = ScalarCurve::canonical(each);
        ASSERT_EQ(ScalarCurve::canonical(open_inverse(canonical)),
                  ScalarCurve::canonical(ScalarCurve::inverse(canonical)))
            << testing::PrintToString(canonical);
    }
}

TEST(OpenInverse, IsRightForSmallNumbersAndPowersOfTwo) {
    for (std::uint64_t small = 0; small < 64; ++small) expect_inverse_by_power({small});
    for (unsigned bit = 0; bit < 255; ++bit) {
        Limbs power{};
        power[bit / limb_bits] = std::uint64_t{1} << bit % limb_bits;
        expect_inverse_by_power(power);
    }
}

TEST(OpenInverse, IsRightForRandomNumbersWithEmptyAndFullLimbs) {
    Random random{1};
    for (std::size_t turn = 0; turn < test::seeds_to_try(3'000); ++turn) {
        Limbs number{};
        for (std::uint64_t& limb : number)
            limb = random.chance(1, 4) ? random.below(2) * limb_mask : random.next() & limb_mask;
        ASSERT_NO_FATAL_FAILURE(expect_inverse_by_power(number));
    }
}

}  // namespace
}  // namespace bezant::signatures
