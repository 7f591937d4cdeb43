// SPDX-License-Identifier: Apache-2.0
// Bitcoin's schedule of the target, and the two ways in which the rules learn a block's ancestors.
#include <gtest/gtest.h>

#include <boost/multiprecision/cpp_int.hpp>

#include "core/base/random.hpp"
#include "core/chain/archive.hpp"
#include "core/chain/recent_headers.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "core/ledger/target.hpp"
#include "core/rules/signature_verifier.hpp"

namespace bezant {
namespace {

Parameters retargeting(std::uint32_t period_blocks) {
    Parameters parameters = *built_in_parameters("main");
    parameters.schedule = TargetSchedule::retarget;
    parameters.half_life_seconds = period_blocks * parameters.block_interval_seconds;
    parameters.target_limit = CompactTarget{0x207fffff};
    return parameters;
}

using Unbounded = boost::multiprecision::cpp_int;

Unbounded unbounded(CompactTarget target) {
    const auto bytes = target_from_compact(target)->to_little_endian();
    Unbounded number;
    import_bits(number, bytes.rbegin(), bytes.rend(), 8);
    return number;
}

TEST(Retarget, ScalesTheTargetByTheTimeOfThePeriodWithinAFactorOfFour) {
    const Parameters parameters = retargeting(2'016);
    const std::int64_t planned = parameters.half_life_seconds;
    Random random{1};
    for (int i = 0; i < 2'000; ++i) {
        const CompactTarget before{static_cast<std::uint32_t>(random.between(0x04, 0x20) << 24 |
                                                              random.between(0x8000, 0x7fffff))};
        const std::int64_t took = random.between(-planned, 6 * planned);
        ParentContext parent{.height = Height{4'031},
                             .time = static_cast<std::uint32_t>(2'000'000'000 + took),
                             .target = before,
                             .period_time = 2'000'000'000};
        const Unbounded exact = std::min<Unbounded>(
            unbounded(before) * std::clamp(took, planned / 4, planned * 4) / planned,
            unbounded(parameters.target_limit));
        const Unbounded found = unbounded(next_target(parent, parameters));
        EXPECT_TRUE(found <= exact && exact - found <= exact >> 15) << before.value << " " << took;
        parent.height = Height{static_cast<std::uint32_t>(random.between(2'016, 4'030))};
        EXPECT_EQ(next_target(parent, parameters), before);
    }
}

TEST(Retarget, HasTheSameContextInATreeAsInAChainThatIsNotKept) {
    const Parameters parameters = retargeting(7);
    DeferringVerifier verifier;
    Archive archive{parameters, verifier};
    RecentHeaders recent{parameters};
    Random random{1};
    BlockHeader header = parameters.genesis.header;
    for (int i = 0; i < 50; ++i) {
        header.previous = block_hash(header);
        header.target = next_target(recent.context(), parameters);
        header.time += static_cast<std::uint32_t>(random.between(1, 1'500));
        recent.add(header, parameters);
        const ParentContext in_tree = archive.context_of(*archive.add_header(header));
        EXPECT_EQ(in_tree.period_time, recent.context().period_time);
        EXPECT_EQ(in_tree.median_time_past, recent.context().median_time_past);
        EXPECT_EQ(next_target(in_tree, parameters), next_target(recent.context(), parameters));
    }
    EXPECT_NE(header.target, parameters.first_target());
}

TEST(FirstTarget, MayBeHarderThanTheLimitButNotEasier) {
    Parameters parameters = retargeting(7);
    EXPECT_EQ(invalid_field(parameters), std::nullopt);
    parameters.target_limit = CompactTarget{0x1c00ffff};
    EXPECT_EQ(invalid_field(parameters), "genesis block");
}

}  // namespace
}  // namespace bezant
