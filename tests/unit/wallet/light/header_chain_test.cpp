// SPDX-License-Identifier: Apache-2.0
// HeaderChain against a plain vector of headers.
#include "tests/seeds.hpp"
#include "tests/unit/wallet/light/light_world.hpp"
#include "wallet/books/usual_work.hpp"

namespace bezant::light {
namespace {

constexpr Time far_future = from_unix_seconds(UINT32_MAX);

/// All headers from genesis on. It derives each context from them, without RecentHeaders.
struct PlainHeaders {
    Parameters rules;
    std::vector<BlockHeader> all{rules.genesis.header};
    std::vector<RealtimeState> states{RealtimeState{}};
    std::vector<Uint256> works{Checkpoint::of_genesis(rules).work};

    [[nodiscard]] Height height() const {
        return Height{static_cast<std::uint32_t>(all.size() - 1)};
    }
    [[nodiscard]] ParentContext context() const {
        std::vector<std::uint32_t> times;
        for (std::size_t back = 1; back <= std::min<std::size_t>(all.size(), 11); ++back)
            times.push_back(all[all.size() - back].time);
        const bool has_periods = rules.schedule == TargetSchedule::retarget;
        return {.height = height(),
                .time = all.back().time,
                .median_time_past = median_time(times),
                .target = all.back().target,
                .period_time = has_periods ? all[period_start(height(), rules).value].time : 0,
                .realtime = states.back()};
    }
    [[nodiscard]] BlockHeader child(std::uint32_t gap) const {
        BlockHeader header{1, block_hash(all.back()), {}, all.back().time + gap, {}, 0};
        header.target = easiest_target(context(), header.time, rules);
        test::mine(header);
        return header;
    }
    void add(const BlockHeader& header) {
        states.push_back(counts_gaps(rules.schedule)
                             ? state_after(states.back(), header.time - all.back().time, rules)
                             : RealtimeState{});
        works.push_back(works.back() + work_of_target(*target_from_compact(header.target)));
        all.push_back(header);
    }
    void cut(Height top) {
        all.resize(top.value + 1);
        states.resize(all.size());
        works.resize(all.size());
    }
};

void expect_equal(const HeaderChain& chain, const PlainHeaders& plain) {
    const auto fields = [](const ParentContext& of) {
        return std::tuple{of.height, of.time, of.median_time_past, of.target, of.period_time};
    };
    ASSERT_EQ(fields(chain.tip().recent.context()), fields(plain.context()));
    EXPECT_EQ(chain.tip().recent.context().realtime, plain.states.back());
    EXPECT_EQ(chain.tip().work, plain.works.back());
    EXPECT_FALSE(chain.hash_at(next(plain.height())));
    for (Height at; at <= plain.height(); at = next(at)) {
        const Height known = chain.next_known(at);
        ASSERT_LT(known.value - at.value, HeaderChain::checkpoint_interval);
        ASSERT_EQ(chain.hash_at(at).has_value(), known == at);
        ASSERT_EQ(chain.hash_at(known), block_hash(plain.all.at(known.value)));
    }
    for (const BlockName& block : chain.locator()) EXPECT_TRUE(chain.has(block));
    EXPECT_EQ(chain.locator().front(), chain.tip().name());
    EXPECT_EQ(chain.locator().back().height, Height{0});
}

/// The work of the blocks since the last checkpoint is exact, and that of more never too high.
void expect_equal_weights(const HeaderChain& chain, const PlainHeaders& plain) {
    double usual = plain.works[0].to_double();
    for (std::uint32_t at = 1; at <= plain.height().value; ++at) {
        usual = usual_work_after(usual, claimed_work(plain.all[at]).to_double());
        const std::size_t next_checkpoint = std::size_t{at + 998} / 1'000 * 1'000;
        const auto since = [&](std::size_t height) {
            return (plain.works.back() - plain.works[height]).to_double();
        };
        ASSERT_LE(chain.work_from(Height{at}),
                  std::min(since(at - 1), chain.work_from(Height{at - 1})));
        ASSERT_GE(chain.work_from(Height{at}),
                  since(next_checkpoint < plain.all.size() ? next_checkpoint : at - 1));
    }
    EXPECT_EQ(chain.usual_work(), usual);
}

void grow_both(HeaderChain& chain, PlainHeaders& plain, Random& random) {
    for (std::uint64_t left = random.below(900); left > 0; --left) {
        const auto gap = random.chance(1, 50) ? random.between(1, 400) : random.between(5, 20);
        const BlockHeader header = plain.child(static_cast<std::uint32_t>(gap));
        const bool is_usual = header.target == next_target(plain.context(), plain.rules);
        ASSERT_TRUE(chain.add(header, far_future, plain.rules));
        plain.add(header);
        ASSERT_EQ(chain.firm_height() == plain.height(), is_usual);
    }
}

void link_one(HeaderChain& chain, const PlainHeaders& plain, Height at) {
    const BlockName block{at, block_hash(plain.all[at.value])};
    const auto headers =
        std::span{plain.all}.subspan(at.value + 1, chain.next_known(at).value - at.value);
    EXPECT_FALSE(chain.link({at, BlockHash{}}, headers));
    if (!headers.empty()) {
        EXPECT_FALSE(chain.link(block, headers.first(headers.size() - 1)));
        EXPECT_FALSE(chain.hash_at(at));
    }
    EXPECT_TRUE(chain.link(block, headers));
    EXPECT_TRUE(chain.has(block));
}

TEST(HeaderChain, EqualsAllHeadersThroughCutsLinksAndRestarts) {
    for (std::uint64_t seed = 0; seed < 5 * test::seeds_to_try(2); ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        Random random{seed};
        const auto schedule = static_cast<TargetSchedule>(seed % 5);
        PlainHeaders plain{schedule == TargetSchedule::fixed ? local_network()
                                                             : scheduled_network(schedule)};
        HeaderChain chain{plain.rules};
        for (int round = 0; round < 8; ++round) {
            grow_both(chain, plain, random);
            const Height some{static_cast<std::uint32_t>(random.below(plain.all.size()))};
            if (random.chance(1, 2)) {
                Bytes bytes;
                Encoder out{bytes};
                chain.encode(out, {Height{some.value / 2}});
                chain.encode_weights(out);
                Decoder in{bytes};
                chain = HeaderChain::decode(in, plain.rules);
                chain.decode_weights(in);
                ASSERT_TRUE(in.finish());
            }
            link_one(chain, plain, some);
            if (round % 4 == 3) {
                chain = chain.cut_at(some);
                plain.cut(Height{some.value / 1'000 * 1'000});
            }
            expect_equal(chain, plain);
            expect_equal_weights(chain, plain);
        }
    }
}

TEST(HeaderChain, ALongChainThatWasStoredWithoutWeightsOpensAgainWithThem) {
    PlainHeaders plain{local_network()};
    HeaderChain chain{plain.rules};
    for (Random random{1}; plain.height().value <= HeaderChain::checkpoint_interval;)
        grow_both(chain, plain, random);
    Bytes headers;
    Encoder headers_out{headers};
    chain.encode(headers_out, {});
    Decoder headers_in{headers};
    Bytes weights;
    Encoder weights_out{weights};
    HeaderChain::decode(headers_in, plain.rules).encode_weights(weights_out);
    Decoder weights_in{weights};
    chain.decode_weights(weights_in);
    EXPECT_TRUE(weights_in.finish());
}

TEST(HeaderChain, RefusesWhatTheRulesRefuseAndStaysAsItWas) {
    PlainHeaders plain{scheduled_network(TargetSchedule::realtime)};
    HeaderChain chain{plain.rules};
    const auto reason_for = [&](auto change, Time now = far_future) {
        BlockHeader header = plain.child(100);
        change(header);
        test::mine(header);
        return chain.add(header, now, plain.rules).error().reason;
    };
    EXPECT_EQ(reason_for([](BlockHeader& of) { of.previous = {}; }), Reason::unknown_parent);
    EXPECT_EQ(reason_for([](BlockHeader& of) { of.version = 2; }), Reason::unknown_block_version);
    EXPECT_EQ(reason_for([](BlockHeader& of) { ++of.target.value; }), Reason::wrong_target);
    EXPECT_EQ(reason_for([](BlockHeader& of) { of.time -= 101; }), Reason::time_too_early);
    EXPECT_EQ(reason_for([](BlockHeader&) {}, from_unix_seconds(plain.all[0].time)),
              Reason::time_too_late);
    expect_equal(chain, plain);
}

}  // namespace
}  // namespace bezant::light
