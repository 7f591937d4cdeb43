// SPDX-License-Identifier: Apache-2.0
// Who gets votes, and what a retry costs (docs/design/signed.md, "Who gets votes" and "Overload").
#include "tests/unit/core/participant/signing/twins.hpp"

namespace bezant::test {

namespace {

using Machine = Twins::Machine;

/// Four signers who take turns, and a follower, after their first blocks.
class VotesOfFour : public testing::Test {
public:
    VotesOfFour() {
        world.heal();
        pay();
    }

    /// Returns how long a payment has waited for timers until the first signer had it as final.
    Duration pay() {
        world.waited = {};
        world.pay(world.machines[0]);
        world.run_until_block(world.machines[0]);
        const Duration waited = world.waited;
        world.run();
        EXPECT_EQ(world.machines[0].participant->mempool().size(), 0U);
        return waited;
    }
    /// Shows each signing message of this kind to `see`, which may change it.
    template <class Content>
    void watch(std::function<void(const Machine&, Content&)> see) {
        world.tamper = [see = std::move(see)](const Machine& from, Bytes& bytes) {
            if (MessageKind{bytes[0]} != MessageKind::signing) return;
            auto content = whole(ByteView{bytes}.subspan(1), decode_signing_content).value();
            if (auto* const message = std::get_if<Content>(&content)) see(from, *message);
            bytes = encode_message(SigningMessage{content}, from.archive);
        };
    }
    /// Returns how many peers of the proposer get the next block before it is final.
    std::size_t copies_of_proposal() {
        std::size_t copies = 0;
        watch<RoundVotes>(
            [&](const Machine&, RoundVotes& votes) { copies += votes.block ? 1U : 0U; });
        pay();
        world.tamper = nullptr;
        return copies;
    }
    [[nodiscard]] Machine& follower() { return world.machines[4]; }

    Twins world{1, {0, 1, 2, 3}, {0, 1, 2, 3, 4}, true};
};

TEST_F(VotesOfFour, AFollowerGetsOnlyCertifiedBlocks) {
    std::size_t fewest = SIZE_MAX;
    for (int block = 0; block < 4; ++block) fewest = std::min(fewest, copies_of_proposal());
    EXPECT_EQ(fewest, 3U);
    EXPECT_TRUE(world.do_all_agree());
    EXPECT_EQ(follower().signing().failures_tolerated(), 1);
}

TEST_F(VotesOfFour, AFollowerCarriesTheVotesOfSignersWithoutALinkAtOnce) {
    world.hub = &follower();
    world.rewire();
    world.run();
    for (int block = 0; block < 8; ++block) EXPECT_EQ(pay(), Duration{});
}

TEST_F(VotesOfFour, PeersThatClaimToBeSignersCostOneRoundInSixteenBlocks) {
    // Each signer's only link is to the follower, and each believes that she has the others, too.
    world.hub = &follower();
    world.rewire();
    world.run();
    std::uint32_t id = 1'000;
    for (std::size_t signer = 0; signer < 4; ++signer) {
        Machine& machine = world.machines[signer];
        for (const PublicKey& key : world.rules.signers) {
            const PeerId liar{++id};
            world.give(machine, PeerConnected{liar, false, {}, id});
            const Hello hello{.version = protocol_version,
                              .genesis = world.rules.genesis_hash,
                              .nonce = id,
                              .height = {}};
            for (const Message& message : {Message{hello}, Message{SigningMessage{SigningStatus{}}},
                                           Message{SigningMessage{RunningKeys{{{key, 0}}}}}})
                world.give(machine, MessageArrived{liar, message});
        }
    }
    std::size_t delayed = 0;
    for (int block = 0; block < 16; ++block)
        delayed += pay() >= ParticipantOptions{}.round_timeout ? 1U : 0U;
    EXPECT_EQ(delayed, 1U);
}

TEST_F(VotesOfFour, AFollowerSeesASignerLeaveAndReturnWithoutAFurtherPayment) {
    world.machines[3].is_asleep = true;
    pay();
    EXPECT_EQ(follower().signing().reachable(), keys_of_members({0, 1, 2}));
    world.stop(follower());
    world.heal();
    EXPECT_EQ(follower().signing().reachable(), keys_of_members({0, 1, 2})) << "after a restart";
    world.machines[3].is_asleep = false;
    world.run();
    EXPECT_EQ(follower().signing().failures_tolerated(), 1);
}

TEST_F(VotesOfFour, ARetryIsNoLargerThanTheFirstTry) {
    // Without the others' prepares, each round ends with a timeout.
    std::map<RoundNumber, std::size_t> payments;
    watch<RoundVotes>([&](const Machine& from, RoundVotes& votes) {
        if (votes.block && !votes.ballots.empty())
            payments[votes.ballots.back().round] = votes.block->block.transactions.size() - 1;
        for (Ballot& ballot : votes.ballots) {
            if (ballot.phase != VotePhase::prepare || ballot.round > 1) continue;
            const std::size_t proposer = (from.height() + 1 + ballot.round) % 4;
            std::erase_if(ballot.votes, [&](const auto& vote) { return vote.first != proposer; });
        }
        std::erase_if(votes.ballots, [](const Ballot& each) { return each.votes.empty(); });
    });
    world.pay(follower());
    while (payments.empty()) world.run(1);
    for (Machine& machine : world.machines) world.pay(machine);
    world.run_until_block(follower());
    EXPECT_EQ(payments, (std::map<RoundNumber, std::size_t>{{0, 1}, {1, 1}, {2, 1}}));
}

}  // namespace

}  // namespace bezant::test
