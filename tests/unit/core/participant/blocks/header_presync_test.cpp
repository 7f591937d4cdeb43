// SPDX-License-Identifier: Apache-2.0
// Chains of headers that have yet to show their work.
#include "core/participant/blocks/header_presync.hpp"

#include <gtest/gtest.h>

#include <span>
#include <vector>

#include "core/participant/limits.hpp"
#include "tests/unit/core/participant/with_a_peer.hpp"

namespace bezant::test {
namespace {

/// A participant that wants the work of genesis, one full message and one more header.
class UnprovenChain : public WithAPeer {
protected:
    UnprovenChain() : WithAPeer(settings()) {}

    static TestNetwork::Settings settings() {
        TestNetwork model{1};
        TestNetwork::Settings chosen;
        chosen.options.minimum_work = checked_multiply(model.archive().blocks()[genesis_index].work,
                                                       std::uint64_t{headers_per_message_max + 2})
                                          .value();
        return chosen;
    }

    /// Valid headers, one second apart.
    std::vector<BlockHeader> headers_on(BlockIndex parent, std::size_t count) {
        std::vector<BlockHeader> chain;
        BlockHeader header = network.archive().blocks()[parent].header;
        ++header.nonce;
        BlockHash previous = network.archive().blocks()[parent].hash;
        for (; chain.size() < count; previous = block_hash(header)) {
            header.previous = previous;
            ++header.time;
            chain.push_back(header);
        }
        return chain;
    }

    /// How many pings a new peer may still send after this message.
    std::size_t credit_after(const Message& message) {
        peer = network.stranger(0);
        says(message);
        while (peer->connected) says(Ping{});
        return peer->heard<Pong>().size();
    }

    static constexpr auto whole_credit = static_cast<std::size_t>(useless_credit_max.microseconds /
                                                                  useless_credit_each.microseconds);
};

TEST_F(UnprovenChain, IsDownloadedAgainOnceItHasExactlyTheLeastWork) {
    std::vector<BlockIndex> chain;
    for (const BlockHeader& header : headers_on(genesis_index, headers_per_message_max + 1))
        chain.push_back(network.archive().add_header(header).value());
    const Headers full{.headers = {chain.begin(), chain.end() - 1}};
    const Headers rest{.headers = {chain.back()}};

    says(full);
    says(rest);
    const auto questions = peer->heard<GetHeaders>();
    ASSERT_EQ(questions.size(), 2U);
    EXPECT_EQ(questions[0].locator, (std::vector{full.headers.back(), genesis_index}));
    EXPECT_EQ(questions[1].locator, std::vector{genesis_index});
    says(full);
    says(rest);
    EXPECT_EQ(network[0].chain().best_header(), chain.back());

    says(NewHeaders{.headers = headers_on(chain.front(), 1)});
    EXPECT_EQ(score(), 0U) << "the second download has ended, so this is just a weak branch";
}

TEST_F(UnprovenChain, CostsMoreCreditThanHeadersThatAreKeptAlready) {
    EXPECT_EQ(credit_after(NewHeaders{.headers = headers_on(genesis_index, 1)}),
              whole_credit - useless_per_weak_headers);
    const BlockHeader kept = network.archive().blocks()[network.mine(0)].header;
    EXPECT_EQ(credit_after(NewHeaders{.headers = {kept}}), whole_credit - 1);
}

TEST_F(UnprovenChain, CostsCreditForEachOfItsMessages) {
    peer = network.stranger(0);
    std::vector<BlockHeader> chain = headers_on(genesis_index, headers_per_message_max + 1);
    chain.back().time = early_block(1).header.time;
    says(NewHeaders{.headers = {chain.begin(), chain.end() - 1}});
    says(NewHeaders{.headers = {chain.back()}});
    while (peer->connected) says(Ping{});
    EXPECT_EQ(peer->heard<Pong>().size(), whole_credit - 2 * useless_per_weak_headers);
}

TEST_F(UnprovenChain, AheadOfTheClockIsReportedAndCostsCredit) {
    EXPECT_EQ(credit_after(NewHeaders{.headers = {early_block(1).header}}),
              whole_credit - useless_per_weak_headers);
    EXPECT_EQ(last("data_refused"), "time_too_late");
}

TEST_F(UnprovenChain, ShowsThatItsSenderHasTheBlockWhereItBranchesOff) {
    const BlockIndex branching = network.mine(0);
    peer = new_peer();
    says(NewHeaders{.headers = headers_on(branching, 1)});
    const BlockIndex tip = network.mine(0);
    EXPECT_EQ(peer->heard<Headers>(), std::vector{Headers{.headers = {tip}}});
}

TEST_F(UnprovenChain, MustStayAboveTheMedianTimeOfItsOwnHeaders) {
    std::vector<BlockHeader> chain = headers_on(genesis_index, 12);
    const auto is_valid_at = [&](std::uint32_t time) {
        chain.back().time = time;
        HeaderPresync presync{genesis_index, network.archive()};
        return presync.check(chain, network.archive().parameters()).has_value();
    };
    EXPECT_FALSE(is_valid_at(chain[5].time));
    EXPECT_TRUE(is_valid_at(chain[5].time + 1));
}

class FaultyHeaders : public WithAPeer {};

TEST_F(FaultyHeaders, AreTakenUpToTheFirstInvalidOne) {
    const BlockIndex good = network.block_on(genesis_index);
    BlockHeader bad = network.unknown_block_on(good).header;
    bad.time = 0;
    says(NewHeaders{.headers = {network.archive().blocks()[good].header, bad}});
    EXPECT_EQ(last("peer_dropped"), "invalid_header");
    EXPECT_EQ(network[0].chain().best_header(), good);
}

TEST_F(FaultyHeaders, ThatEndTheConnectionSetNoTimer) {
    const Headers unconnected{.headers = {network.chain_on(genesis_index, 2).back()}};
    network.run_for(network.options().request_timeout);
    for (Duration used; used < useless_credit_max; used = used + useless_credit_each) says(Ping{});
    ASSERT_TRUE(peer->connected);
    network.effects(0).transcript.clear();
    says(unconnected);
    EXPECT_EQ(last("peer_dropped"), "flooding");
    EXPECT_FALSE(network.effects(0).transcript.contains("timer "));
}

}  // namespace
}  // namespace bezant::test
