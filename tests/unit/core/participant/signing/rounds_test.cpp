// SPDX-License-Identifier: Apache-2.0
// The invariants of rounds in docs/design/signed.md. With BEZANT_SEEDS=5000, the first test runs
// 10,000 seeds.
#include "node/condition_table.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/core/participant/signing/twins.hpp"

namespace bezant::test {

namespace {

using Machine = Twins::Machine;

/// Four signers on five machines: one key runs twice, and both of its machines cheat.
class DoubledKey {
public:
    explicit DoubledKey(std::uint64_t seed, bool has_rounds = true)
        : world(seed, {0, 1, 2, 3}, {0, 1, 2, 3, seed % 4}, has_rounds), twin_(seed % 4) {
        for (Machine& machine : world.machines) {
            machine.cheats = machine.key == twin_;
            if (!machine.cheats) world.trusted_keys.insert(machine.key);
        }
        if (seed / 4 % 4 == 1) identify_machines();
        world.before_keeping = [this](const Machine& machine, const SigningInput& file) {
            if (file.kind == SigningInput::Kind::record) note_commit(machine, file.bytes);
        };
    }

    /// Partitions, early timeouts, crashes, payments and handovers. Then all heals, as a full mesh
    /// or as a star.
    void shake() {
        Random& random = world.random;
        world.is_hasty = true;
        for (int phase = 0; phase < 12; ++phase) {
            const std::size_t sides = 1 + random.index_below(2);
            for (Machine& machine : world.machines) {
                machine.side = random.index_below(sides);
                if (machine.cheats && random.chance(1, 2)) forget(machine);
                if (random.chance(1, 10)) machine.steps_to_crash = random.index_below(8);
                world.start(machine);
            }
            world.rewire();
            for (Machine& machine : world.machines) {
                if (machine.participant && machine.participant->mempool().size() == 0 &&
                    random.chance(1, 2))
                    world.pay(machine);
                if (random.chance(1, 60)) world.change(machine, {0, 3, 1, 2}, {0, 1, 2});
            }
            // The worst moment for a new partition is when some signers are locked.
            const std::size_t enough = commits_ + 1 + random.index_below(3);
            for (auto left = random.index_below(400); left > 0 && commits_ < enough;)
                left = world.run(1) ? 0 : left - 1;
        }
        if (random.chance(1, 4)) world.hub = &honest();
        world.heal();
    }

    /// Whether an honest member's payment becomes final within one turn of all signers, while the
    /// cheater leaves it out of her blocks and keeps the chain busy, or is off.
    bool pays_despite_censor() {
        Machine& payer = honest();
        const bool is_off = world.rules.begins_with_rounds() && world.random.chance(1, 3);
        for (Machine& machine : world.machines) {
            machine.censors = machine.cheats;
            if (is_off && machine.cheats) world.stop(machine);
        }
        world.pay(payer);
        const TransactionIndex payment = world.last_payment;
        EXPECT_TRUE(payer.participant->mempool().contains(payment));
        for (int blocks = 0; blocks < 5 && payer.participant->mempool().contains(payment);
             ++blocks) {
            world.pay(world.machines[twin_]);
            world.run_until_block(payer);
        }
        return !payer.participant->mempool().contains(payment);
    }

    Twins world;
    bool has_decided_twice = false;  ///< two blocks of one height have had commit quorums

private:
    Machine& honest() { return world.machines[(twin_ + 1 + world.random.index_below(3)) % 4]; }

    /// The machines then make reports, so that a closed link shows whose it was.
    void identify_machines() {
        std::uint64_t identity = 0;
        for (Machine& machine : world.machines) {
            world.stop(machine);
            machine.identity = ++identity;
            world.start(machine);
        }
    }

    /// The cheater loses her record, and with it her lock.
    void forget(Machine& machine) {
        world.stop(machine);
        machine.disk.files[SigningInput::Kind::record] =
            file_with(VoteRecord{club_member(twin_).public_key});
    }

    /// Counts each stored commit, even if it is never sent, and adds the cheater's to each.
    void note_commit(const Machine& machine, const Bytes& file) {
        const VoteRecord record = content_in<VoteRecord>(file).value();
        for (const auto& [epoch, last] : record.rounds) {
            for (const Ballot& ballot : last.ballots) {
                if (ballot.phase != VotePhase::commit ||
                    !position_in(
                        machine.signing().epochs().voters_of({ballot.decision, ballot.votes}),
                        record.key))
                    continue;
                std::set<std::size_t>& keys = committers_[ballot.topic()];
                keys.insert(twin_);
                if (keys.insert(machine.key).second) ++commits_;
                const BlockName& block = ballot.decision.block;
                if (keys.size() >= quorum_of(4) &&
                    decided_.emplace(block.height, block.hash).first->second != block.hash)
                    has_decided_twice = true;
            }
        }
    }

    std::size_t twin_;
    std::size_t commits_ = 0;
    std::map<BallotTopic, std::set<std::size_t>> committers_;
    std::map<Height, BlockHash> decided_;
};

TEST(TwinSigners, WithRoundsNoDoubledKeyForksStallsOrCensors) {
    for (std::uint64_t seed = 0; seed < seeds_to_try(200) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        DoubledKey club{seed};
        club.shake();
        EXPECT_TRUE(club.world.do_all_agree());
        EXPECT_TRUE(club.pays_despite_censor());
        EXPECT_FALSE(club.has_decided_twice);
        EXPECT_FALSE(club.world.has_forked);
        EXPECT_EQ(club.world.blames, 0U);
    }
}

TEST(SignersInTurn, TheSearchSeesThatAFixedProposerCanCensor) {
    DoubledKey club{0, false};
    club.world.stop(club.world.machines[4]);
    club.world.rewire();
    club.world.run();
    EXPECT_FALSE(club.pays_despite_censor());
}

/// Four signers who take turns, and a follower with a key. All are connected.
class FourInTurn : public testing::Test {
public:
    FourInTurn() { world.heal(); }

    /// Returns how long a payment has waited for timers until it was final.
    Duration wait_of_payment(Machine& payer) {
        world.run();
        const std::uint32_t before = payer.height();
        world.waited = {};
        world.pay(payer);
        world.run_until_block(payer);
        EXPECT_EQ(payer.height(), before + 1);
        return world.waited;
    }
    void approve(std::size_t member, const std::vector<std::size_t>& list) {
        world.give(world.machines[member],
                   SigningInput{SigningInput::Kind::approve, encoded(keys_of_members(list))});
        world.run();
    }
    [[nodiscard]] const SignedChain& follower() const { return world.machines[4].signing(); }

    Twins world{1, {0, 1, 2, 3}, {0, 1, 2, 3, 4}, true};
};

TEST_F(FourInTurn, OnlyTheFirstPaymentAfterAFailureWaitsForATimer) {
    for (std::size_t turn = 0; turn < 16; ++turn) {
        SCOPED_TRACE(turn);
        Machine& frozen = world.machines[turn % 4];
        for (std::size_t more = 0; more <= turn / 4; ++more)
            EXPECT_EQ(wait_of_payment(world.machines[4]), Duration{});
        world.run();
        EXPECT_EQ(follower().failures_tolerated(), 1);
        frozen.is_asleep = true;
        EXPECT_LE(wait_of_payment(world.machines[4]), ParticipantOptions{}.round_timeout);
        for (int later = 0; later < 4; ++later)
            EXPECT_EQ(wait_of_payment(world.machines[4]), Duration{});
        EXPECT_FALSE(position_in(follower().reachable(), club_member(frozen.key).public_key));
        EXPECT_EQ(follower().failures_tolerated(), 0);
        frozen.is_asleep = false;
    }
}

TEST_F(FourInTurn, ANightWithoutAQuorumDoesNotLengthenTheRounds) {
    for (std::size_t first = 0; first < 4; ++first) {
        SCOPED_TRACE(first);
        world.heal();
        world.stop(world.machines[first]);
        world.stop(world.machines[(first + 1) % 4]);
        world.pay(world.machines[4]);
        EXPECT_TRUE(world.run()) << "no timer runs all night";
        world.now = world.now + seconds(std::int64_t{8} * 3'600);
        EXPECT_EQ(follower().stalls(world.now).at(0), ConditionKind::awaits_absent);
        EXPECT_EQ(follower().failures_tolerated(), -1);
        world.waited = {};
        world.start(world.machines[first]);
        world.rewire();
        world.run_until_block(world.machines[4]);
        EXPECT_EQ(world.machines[4].height(), first + 1);
        EXPECT_LE(world.waited, seconds(3));
    }
}

TEST_F(FourInTurn, InAMeshEachVoteCrossesEachConnectionOnce) {
    std::size_t votes = 0;
    world.tamper = [&](const Machine& from, const Bytes& bytes) {
        if (MessageKind{bytes[0]} != MessageKind::signing) return;
        const auto content = whole(ByteView{bytes}.subspan(1), decode_signing_content).value();
        const auto* message = std::get_if<RoundVotes>(&content);
        if (message == nullptr) return;
        for (const Ballot& ballot : message->ballots) {
            EXPECT_EQ(ballot.votes.size(), ballot.votes.count(from.key));
            ++votes;
        }
    };
    wait_of_payment(world.machines[4]);
    world.run();
    EXPECT_LE(votes, 4U * 4 * 4) << "phases, signers and their peers";
    EXPECT_GE(votes, 3U * 3);
}

TEST_F(FourInTurn, AQuorumRemovesAnySignerThroughItsNodesAndANewKeyAgreesByItself) {
    world.stop(world.machines[0]);
    approve(1, {1, 2, 3, 4});
    for (Machine& machine : world.machines) world.stop(machine);
    for (std::size_t i = 1; i < 5; ++i) world.start(world.machines[i]);
    world.rewire();
    approve(2, {1, 2, 3, 4});
    EXPECT_EQ(follower().handovers().pending().entries().at(0).change.lacking(),
              keys_of_members({0, 3, 4}));
    approve(3, {1, 2, 3, 4});
    EXPECT_EQ(follower().epochs().current().signers, keys_of_members({1, 2, 3, 4}));
    EXPECT_TRUE(follower().certified().has_rounds());
    EXPECT_TRUE(follower().handovers().pending().entries().empty());
    wait_of_payment(world.machines[1]);
}

TEST_F(FourInTurn, AnApprovedListWaitsUntilItsSignersRun) {
    world.stop(world.machines[3]);
    for (std::size_t member = 0; member < 3; ++member) approve(member, {0, 3});
    wait_of_payment(world.machines[4]);
    EXPECT_TRUE(follower().epochs().handovers().empty());
    world.heal();
    EXPECT_EQ(follower().epochs().current().signers, keys_of_members({0, 3}));
}

TEST_F(FourInTurn, AChangeOfAnOlderProgramDoesNotBringTheFixedProposerBack) {
    const Epoch& epoch = follower().epochs().current();
    SignerChange change{epoch.id, epoch.signers, keys_of_members({1, 0, 2, 3})};
    for (std::size_t member = 0; member < 4; ++member) change.approve(club_member(member).key);
    EXPECT_FALSE(follower().handovers().check_change(change));
    // The first connection is between the first two machines.
    world.give(world.machines[1], MessageArrived{PeerId{0}, SigningMessage{change}});
    world.run();
    EXPECT_TRUE(follower().epochs().handovers().empty());
    change.has_rounds = true;
    EXPECT_EQ(change.awaited().size(), 4U) << "approvals sign whether there are rounds";
}

TEST_F(FourInTurn, OneSignerCannotFillTheMemoryWithChanges) {
    const Epoch& epoch = follower().epochs().current();
    std::vector<std::size_t> list{0, 1, 2, 3, 4};
    while (std::ranges::next_permutation(list).found) {
        SignerChange change = SignerChange::to(keys_of_members(list), epoch.id, epoch.signers);
        change.approve(club_member(0).key);
        world.give(world.machines[1], MessageArrived{PeerId{0}, SigningMessage{change}});
    }
    world.run();
    EXPECT_EQ(follower().handovers().pending().entries().size(), PendingChanges::per_signer_max);
    for (std::size_t member = 1; member < 4; ++member) approve(member, {1, 2, 3});
    EXPECT_EQ(follower().epochs().current().signers, keys_of_members({1, 2, 3}));
}

TEST_F(FourInTurn, SignersServersAreKnownEverywhereAndOthersOnlyToTheirPeers) {
    world.hub = &world.machines[0];
    world.rewire();
    const auto serve = [&](std::size_t member, std::string_view url) {
        world.give(world.machines[member],
                   SigningInput{SigningInput::Kind::serve, {url.begin(), url.end()}});
        world.run();
    };
    const auto urls_at = [&](std::size_t member) {
        std::string urls;
        for (const ServerNotice& each : world.machines[member].signing().presence().servers())
            urls += each.url;
        return urls;
    };
    serve(4, "e");
    serve(1, "b");
    EXPECT_EQ(urls_at(0), "be");
    EXPECT_EQ(urls_at(2), "b");
    world.stop(world.machines[1]);
    world.run();
    EXPECT_EQ(urls_at(2), "b") << "also while it is off";
    world.now = world.now - seconds(3'600);
    world.start(world.machines[1]);
    world.rewire();
    serve(1, "moved");
    EXPECT_EQ(urls_at(2), "moved") << "although its clock was set back";
}

TEST_F(FourInTurn, ASignerThatSeesAPrepareOfItsKeyWhichItsRecordLacksStops) {
    Machine& ben = world.machines[1];
    const Twins::Disk backup = ben.disk;
    world.stop(world.machines[2]);
    world.stop(world.machines[3]);
    world.pay(ben);
    world.run();
    world.stop(ben);
    ben.disk = backup;
    world.heal();
    EXPECT_EQ(node::gravest_of(ben.signing().stalls(world.now)).stop,
              node::SigningStop::unknown_vote);
    EXPECT_EQ(ben.height(), 1U);
}

TEST_F(FourInTurn, ASignerFromABackupIsNoSpareUntilItIsResumed) {
    Machine& ben = world.machines[1];
    wait_of_payment(world.machines[4]);
    world.run();
    world.stop(ben);
    ben.disk.files[SigningInput::Kind::record] =
        file_with(VoteRecord{club_member(1).public_key, Suspension::no_record});
    world.heal();
    EXPECT_EQ(ben.signing().failures_tolerated(), 0);
    EXPECT_EQ(follower().failures_tolerated(), 0);
    world.give(ben, SigningInput{SigningInput::Kind::resume});
    world.run();
    EXPECT_EQ(follower().failures_tolerated(), 1);
}

TEST_F(FourInTurn, ABlockThatWasAskedForCountsAlthoughItsProposerHasMovedOn) {
    const PeerId relay{6};  // the follower's connection to the first machine
    Block block = world.machines[1].participant->next_block(world.now);
    Decision decision{follower().epochs().current().id, {Height{1}, {}}};
    bind_block(block, decision);
    for (const RoundNumber round : {0U, 8U}) {
        Ballot ballot{VotePhase::prepare, round, decision};
        ballot.votes[1] = club_member(1).key.sign(ballot.topic().message().view());
        world.give(world.machines[4], MessageArrived{relay, SigningMessage{RoundVotes{{ballot}}}});
    }
    world.give(
        world.machines[4],
        MessageArrived{relay, SigningMessage{RoundVotes{{}, SignedBlock{block, {decision}}}}});
    EXPECT_TRUE(follower().is_late(world.now + signing_patience)) << "it holds the block";
}

TEST_F(FourInTurn, AnOldObserverNeitherReleasesNorHoldsUpAChange) {
    world.stop(world.machines[3]);
    world.run();
    RunningKeys keys{{{PublicKey{}, 1}}};
    for (std::uint8_t member = 0; member < 3; ++member)
        keys.distances[club_member(member).public_key] = member == 0 ? 0 : 1;
    world.give(world.machines[4], MessageArrived{PeerId{6}, SigningMessage{keys}});
    EXPECT_FALSE(follower().handovers().check_safe(Twins::change_at(world.machines[4], {3}, {})));
    EXPECT_TRUE(
        follower().handovers().check_safe(Twins::change_at(world.machines[4], {0, 1, 2, 3}, {})));
}

TEST(SignersInTurn, APaymentIsAnnouncedAtOnceButASleepingPeerGetsNoFloodOfThem) {
    Twins world{1, {0}, {0, 1}};
    world.announce_interval = milliseconds(100);
    world.stop(world.machines[0]);
    world.heal();
    std::size_t announcements = 0;
    world.tamper = [&](const Machine& /*from*/, const Bytes& bytes) {
        if (MessageKind{bytes[0]} == MessageKind::inventory) ++announcements;
    };
    world.machines[1].is_asleep = true;
    for (std::size_t paid = 1; paid <= 150; ++paid) {
        world.now = world.now + milliseconds(10);
        world.pay(world.machines[0]);
        EXPECT_EQ(announcements, std::min<std::size_t>(paid, 100));
        world.run();
    }
}

TEST(SignersInTurn, AClubWithAFixedProposerTakesTurnsAfterARenewal) {
    Twins world{1, {0, 1, 2, 3}, {0, 1, 2, 3}};
    world.heal();
    EXPECT_EQ(world.machines[1].signing().failures_tolerated(), 0);
    for (std::size_t member = 1; member < 4; ++member) {
        world.give(world.machines[member],
                   SigningInput{SigningInput::Kind::approve, encoded(world.rules.signers)});
    }
    world.run();
    world.stop(world.machines[0]);
    world.pay(world.machines[1]);
    world.run();
    EXPECT_EQ(world.machines[1].height(), 2U);
}

TEST(SignersInTurn, ASignersEndlessVotesDoNotGrowTheTally) {
    VoteTally tally{4};
    Random random{1};
    for (int left = 1'000; left > 0; --left) {
        Ballot ballot{static_cast<VotePhase>(random.below(3)),
                      static_cast<RoundNumber>(random.below(round_max)),
                      {},
                      {{0, {}}}};
        ballot.decision.block.hash.bytes[0] = static_cast<Byte>(random.below(256));
        tally.add(tally.news_in(ballot, 1));
    }
    EXPECT_EQ(tally.ballots().size(), 3U);
}

}  // namespace

}  // namespace bezant::test
