// SPDX-License-Identifier: Apache-2.0
// Rule 7 of "Rounds" in docs/design/signed.md: a proposer whose link has closed is skipped at once,
// and nobody can make that happen to one who runs.
#include "tests/seeds.hpp"
#include "tests/unit/core/participant/signing/club.hpp"

namespace bezant::test {

namespace {

/// Four signers who take turns, and Eli's admitted machine. All make reports, and are connected.
class WatchedSigners : public Club {
public:
    struct Wish {
        std::size_t signer = 0;
        CastVote vote;
    };

    explicit WatchedSigners(std::uint64_t seed = 1) : Club(seed, {0, 1, 2, 3}, {}, true) {
        pass_time();
        world.after_voting = [this](const Machine& machine, const CastVote& vote) {
            if (vote.kind == CastVote::Kind::wish) wishes.push_back({machine.key, vote});
            if (vote.kind == CastVote::Kind::proposal) ++proposals;
        };
    }

    [[nodiscard]] const HeightRounds& rounds_at(std::size_t i) const {
        return *world.machines[i].signing().consensus().rounds();
    }

    /// Runs until the member's chain has grown, and returns how long it has waited for timers.
    Duration wait_for_block(std::size_t i) {
        const std::uint32_t before = world.machines[i].height();
        world.waited = {};
        world.run_until_block(world.machines[i]);
        EXPECT_EQ(world.machines[i].height(), before + 1);
        return world.waited;
    }

    /// Lets a member pay, and returns how long that has waited for timers. All is at rest
    /// afterwards.
    Duration wait_of_payment(std::size_t i) {
        world.pay(world.machines[i]);
        const Duration waited = wait_for_block(i);
        world.run();
        return waited;
    }

    /// Closes the link between two members, or opens it again. Others carry their messages.
    void set_link(std::size_t one, std::size_t other, bool is_open) {
        for (const std::size_t i : {one, other}) set_port(i, !is_open);
        world.rewire();
        world.run();
    }

    /// Gives all other signers a message on their connections with this member's machine.
    void say_to_signers(std::size_t from, const SigningMessage& message) {
        for (std::size_t i = 0; i < 4; ++i) {
            if (i == from) continue;
            const auto& views = world.machines[i].signing().peers().all();
            const auto link = std::ranges::find(views, world.machines[from].identity,
                                                [](const auto& each) { return each.second.id; });
            ASSERT_TRUE(link != views.end());
            world.give(world.machines[i], MessageArrived{link->first, message});
        }
    }

    std::vector<Wish> wishes;  ///< for rounds above 0
    std::size_t proposals = 0;
};

TEST(ClosedLinks, NoPaymentWaitsForATimerWhicheverSignerHasStoppedAtWhicheverHeight) {
    for (std::size_t turn = 0; turn < 16; ++turn) {
        SCOPED_TRACE(turn);
        WatchedSigners club{turn};
        for (std::size_t more = 0; more < turn / 4; ++more) club.wait_of_payment(4);
        club.stop(turn % 4);
        club.world.run();
        EXPECT_TRUE(club.wishes.empty()) << "no work waits";
        for (int later = 0; later < 4; ++later) EXPECT_EQ(club.wait_of_payment(4), Duration{});
    }
}

// The first two heights are the turns of Ben and Cy. Half of the stops lose what is on its way.
TEST(ClosedLinks, AStopAtAnyStepOfAHeightCostsAtMostTheWaitForLocks) {
    for (std::uint64_t seed = 0; seed < seeds_to_try(60) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        WatchedSigners club{seed};
        Twins& world = club.world;
        const std::size_t stopped = 1 + seed % 2;
        world.pay(club[4]);
        for (auto left = world.random.below(80); left > 0 && club[4].height() == 0; --left)
            world.run(1);
        world.is_hasty = seed / 2 % 2 == 0;
        club[stopped].side = 1;
        world.rewire();
        world.is_hasty = false;
        club.stop(stopped);
        if (club[4].height() == 0) {
            EXPECT_LE(club.wait_for_block(4), milliseconds(200));
        }
        world.run();
        for (int later = 0; later < 2; ++later) EXPECT_EQ(club.wait_of_payment(4), Duration{});
    }
}

TEST(ClosedLinks, AProposerWhoHasRestartedIsSkippedWhileSheListens) {
    WatchedSigners club;
    club.stop(1);
    club.start(1);
    club.world.rewire();
    club.world.run();
    ASSERT_EQ(club[1].signing().recovery().start(), StartWait::listens);
    EXPECT_EQ(club.wait_of_payment(4), Duration{});
}

TEST(ClosedLinks, AProposerWhoHasRestartedKeepsHerTurnOnceSheSigns) {
    WatchedSigners club;
    club.stop(1);
    club.start(1);
    club.pass_time();
    club.wait_of_payment(0);
    EXPECT_TRUE(club.wishes.empty());
}

TEST(ClosedLinks, ALinkThatWasReplacedCostsNoTurn) {
    WatchedSigners club;
    club.set_link(0, 1, false);
    club.set_link(0, 1, true);
    club.wait_of_payment(0);
    EXPECT_TRUE(club.wishes.empty());
}

TEST(ClosedLinks, AProposalOutlastsItsProposer) {
    WatchedSigners club;
    club.world.pay(club[4]);
    while (club.proposals == 0) ASSERT_FALSE(club.world.run(1));
    club.stop(1);
    EXPECT_EQ(club.wait_for_block(4), Duration{});
    EXPECT_TRUE(club.wishes.empty());
}

// Ada has no link of her own with Ben, which would overrule the visitor's.
TEST(ClosedLinks, NeitherAStrangerNorHerFormerMachinePassesForTheProposer) {
    for (const bool is_former_machine : {false, true}) {
        SCOPED_TRACE(is_former_machine);
        WatchedSigners club;
        const PublicKey ben = club_member(1).public_key;
        const MachineReport former = *club[0].signing().machines().report_of(ben);
        club.stop(1);
        club[1].identity = 99;
        club.start(1);
        club.set_link(0, 1, false);
        club.pass_time();
        for (int left = 4; left > 0; --left) club.wait_of_payment(4);
        club.wishes.clear();
        club.visit();
        if (is_former_machine) club[Club::visitor].identity = former.id;
        club.pass_time();
        const MachineReport newest = *club[0].signing().machines().report_of(ben);
        club.say_to_signers(Club::visitor, SigningMessage{RunningKeys{{{ben, 0}}}});
        club.say_to_signers(Club::visitor, SigningMessage{is_former_machine ? former : newest});
        club.world.stop(club[Club::visitor]);
        club.world.run();
        club.wait_of_payment(0);
        EXPECT_TRUE(club.wishes.empty());
    }
}

TEST(ClosedLinks, ASignerWhoReportsTheProposersMachineAsHersCannotHangUpForHer) {
    WatchedSigners club;
    club.set_link(0, 1, false);
    for (int left = 4; left > 0; --left) club.wait_of_payment(4);
    club.wishes.clear();
    club.world.give(club[3],
                    SigningInput::of_machine(Club::Kind::own_machine, club[1].identity, false));
    club.pass_time();
    ASSERT_EQ(club[0].signing().machines().machine_of(club_member(3).public_key), club[1].identity);
    club.stop(3);
    club.world.run();
    club.wait_of_payment(0);
    EXPECT_TRUE(club.wishes.empty());
}

TEST(ClosedLinks, ALinkThatStaysClosedCostsOneTurnAlthoughASignerAlwaysWishes) {
    WatchedSigners club;
    club.set_link(0, 1, false);
    for (int left = 12; left > 0; --left) {
        Ballot wish{VotePhase::wish, 1, club[3].signing().certified().next_decision()};
        wish.votes[3] = club_member(3).key.sign(wish.topic().message().view());
        club.say_to_signers(3, SigningMessage{RoundVotes{{wish}}});
        club.wait_of_payment(0);
    }
    ASSERT_FALSE(club.wishes.empty());
    for (const auto& each : club.wishes) EXPECT_EQ(each.vote.height, Height{1});
}

TEST(ClosedLinks, AHandoverEndsAClosure) {
    WatchedSigners club;
    club.set_link(0, 2, false);
    club.world.change(club[1], {1, 0, 2, 3}, {0, 1, 2, 3});
    club.pass_time();
    ASSERT_EQ(club[0].signing().certified().signers(), keys_of_members({1, 0, 2, 3}));
    ASSERT_EQ(club.rounds_at(0).proposer(0), 2U);
    club.wait_of_payment(0);
    EXPECT_TRUE(club.wishes.empty());
}

TEST(ClosedLinks, OnlyRoundZeroIsLeftAndOnlyIfWorkWaitsAndASignerIsSpare) {
    const Decision undecided{{}, {Height{1}, {}}};
    const SignerSet all = SignerSet{}.set();
    for (std::size_t signers = 2; signers <= signers_max; ++signers) {
        SCOPED_TRACE(signers);
        HeightRounds rounds{undecided, signers, HeightRounds::Silence{}};
        const auto wished = [&](std::size_t own, bool has_work, SignerSet gone) {
            return rounds.due_vote(own, has_work, gone).value_or(Ballot{}).round;
        };
        EXPECT_EQ(wished(0, true, all), signers < 4 ? 0U : 1U);
        EXPECT_EQ(wished(0, false, all), 0U);
        EXPECT_EQ(wished(0, true, SignerSet{all}.reset(1)), 0U);
        EXPECT_EQ(wished(1, true, all), 0U) << "the proposer herself";
        Ballot wish{VotePhase::wish, 1, undecided};
        for (std::size_t signer = 1; signer < signers; ++signer) wish.votes[signer] = {};
        rounds.add(wish);
        EXPECT_EQ(wished(0, true, all), 1U);
    }
}

// Without their exemption the signers would go first, because they have connected last, and
// have not answered a ping yet.
TEST(ClosedLinks, StrangersWhoFillTheInboundSlotsEvictNoSigner) {
    WatchedSigners club;
    for (std::size_t i = 0; i < Club::size; ++i) club.stop(i);
    club.world.inbound_slots = 20;
    club.start(0);
    const auto flood = [&](std::uint32_t first) {
        for (std::uint32_t i = first; i < first + club.world.inbound_slots; ++i)
            club.world.give(club[0], PeerConnected{PeerId{i}, false, {}, i});
    };
    flood(1'000);
    club.world.now = club.world.now + seconds(1);
    for (std::size_t i = 1; i < 4; ++i) club.start(i);
    club.world.rewire();
    flood(2'000);
    club.world.run();
    EXPECT_EQ(club[0].signing().peers().all().size(), 3U) << "the strangers have sent no status";
}

// A seed chooses the order of messages, and how often a timer overtakes them. If timeouts, silence
// and the wishes of others explain each wish, the rule of closed links has failed no round.
TEST(ClosedLinks, SlowAndJitteryLinksThatStayOpenFailNoFurtherRound) {
    std::size_t timeouts = 0;
    for (std::uint64_t seed = 0; seed < seeds_to_try(40) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        WatchedSigners club{seed};
        Twins& world = club.world;
        for (int left = 20'000; club[4].height() < 5; --left) {
            ASSERT_GT(left, 0);
            if (club[4].participant->mempool().size() == 0) world.pay(club[4]);
            club.wishes.clear();
            world.is_hasty = world.random.chance(1, 1 + seed % 8);
            world.run(1);
            for (const auto& [signer, vote] : club.wishes) {
                if (vote.round > 1) continue;
                const HeightRounds& rounds = club.rounds_at(signer);
                const bool has_timed_out = club[signer].signing().consensus().has_timed_out();
                timeouts += has_timed_out ? 1U : 0U;
                EXPECT_TRUE(has_timed_out || rounds.silence_of(rounds.proposer(0)) > 0 ||
                            rounds.tally().wished_by(3) > 0)
                    << "with her own, three have wished";
            }
        }
        EXPECT_EQ(world.blames, 0U) << "no link has closed";
    }
    EXPECT_GT(timeouts, 0U);
}

}  // namespace

}  // namespace bezant::test
