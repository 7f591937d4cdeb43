// SPDX-License-Identifier: Apache-2.0
// The invariants of docs/design/signed.md, mostly with a fixed proposer; rounds_test.cpp has those
// of rounds. With BEZANT_SEEDS=5000, the first two tests run 10,000 seeds each.
#include "tests/unit/core/participant/signing/twins.hpp"

#include "node/condition_table.hpp"
#include "tests/seeds.hpp"

namespace bezant::test {

namespace {

using node::SigningStop;

/// Partitions, crashes, payments and handovers among the first four members.
void shake(Twins& world) {
    Random& random = world.random;
    for (int round = 0; round < 6; ++round) {
        const std::size_t sides = 1 + random.index_below(2);
        for (Twins::Machine& machine : world.machines) {
            machine.side = random.index_below(sides);
            if (random.chance(1, 5)) machine.steps_to_crash = random.index_below(8);
            world.start(machine);
        }
        world.rewire();
        for (Twins::Machine& machine : world.machines) {
            if (random.chance(1, machine.key == 0 ? 1 : 4)) world.pay(machine);
            if (machine.key == 0 && random.chance(1, 6))
                world.change(machine, {0, 3, 1, 2}, {0, 1, 2});
        }
        world.run(random.index_below(400));
    }
    world.heal();
}

void expect_progress(Twins& world, Twins::Machine& payer) {
    const std::uint32_t before = payer.height();
    world.pay(payer);
    EXPECT_TRUE(world.run());
    EXPECT_GT(payer.height(), before);
    EXPECT_EQ(payer.participant->mempool().size(), 0U);
    EXPECT_TRUE(world.do_all_agree());
}

SigningStop stop_of(const Twins& world, std::size_t machine) {
    return node::gravest_of(world.machines[machine].signing().stalls(world.now + signing_patience))
        .stop;
}

std::string force_with(Twins& world, Twins::Machine& machine,
                       const std::vector<std::size_t>& list) {
    world.give(machine, SigningInput{SigningInput::Kind::force, encoded(keys_of_members(list))});
    world.run();
    return epoch_name(machine.signing().epochs().current().id);
}

TEST(TwinSigners, OneOfFourNeverForksAndAnHonestProposerGoesOn) {
    for (std::uint64_t seed = 0; seed < seeds_to_try(200) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        const std::size_t twin = seed % 4;
        Twins world{seed, {0, 1, 2, 3}, {0, 1, 2, 3, twin}};
        world.trusted_keys = {(twin + 1) % 4, (twin + 2) % 4, (twin + 3) % 4};
        shake(world);
        EXPECT_FALSE(world.has_forked);
        EXPECT_TRUE(world.do_all_agree());
        EXPECT_EQ(world.blames, 0U);
        if (twin != 0) expect_progress(world, world.machines[0]);
    }
}

void expect_named_and_settled(Twins& world) {
    for (const Twins::Machine& machine : world.machines) {
        ASSERT_EQ(node::gravest_of(machine.signing().stalls(world.now)).stop,
                  SigningStop::conflict);
        EXPECT_EQ(content_in<ConflictProof>(machine.disk.files.at(SigningInput::Kind::conflict))
                      ->culprits(),
                  keys_of_members({0, 1}));
    }
    const std::string epoch = force_with(world, world.machines[2], {2, 3});
    EXPECT_EQ(stop_of(world, 3), SigningStop::conflict) << "without consent";
    for (Twins::Machine& machine : world.machines) {
        // A crash before the consent is stored leaves nothing done.
        while (!machine.disk.files.contains(SigningInput::Kind::consent)) {
            machine.steps_to_crash = world.random.index_below(14);
            world.accept(machine, epoch);
            world.heal();
        }
    }
    expect_progress(world, world.machines[2]);
}

TEST(TwinSigners, TwoWithTheProposerCanForkAreNamedAndAForcedHandoverEndsIt) {
    std::size_t forks = 0;
    for (std::uint64_t seed = 0; (seed < seeds_to_try(200) || forks == 0) && !HasFailure();
         ++seed) {
        SCOPED_TRACE(seed);
        ASSERT_TRUE(forks > 0 || seed < 1'000);
        Twins world{seed, {0, 1, 2, 3}, {0, 1, 2, 3, 0, 1}, seed % 4 == 3};
        world.trusted_keys = {2, 3};
        shake(world);
        EXPECT_EQ(world.blames, 0U);
        if (!world.has_forked) continue;
        ++forks;
        expect_named_and_settled(world);
    }
    RecordProperty("forks", std::to_string(forks));
}

TEST(SignedChains, CrashesAloneStopNoListOfAnySize) {
    for (std::uint64_t seed = 0; seed < seeds_to_try(100) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        std::vector<std::size_t> signers{0, 1, 2, 3};
        signers.resize(1 + seed % 4);
        Twins world{seed, signers, {0, 1, 2, 3}, seed / 4 % 2 == 0};
        world.trusted_keys = {0, 1, 2, 3};
        shake(world);
        expect_progress(world, world.machines[3]);
        EXPECT_FALSE(world.has_forked);
        for (std::size_t i = 0; i < 4; ++i) EXPECT_EQ(stop_of(world, i), SigningStop::none);
    }
}

TEST(SignedChains, APeerThatChangesAnyBitForksNothingAndStopsNobody) {
    std::size_t blames = 0;
    for (std::uint64_t seed = 0; seed < seeds_to_try(100) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        Twins world{seed, {0, 1, 2, 3}, {3, 0, 1, 2}, seed % 2 == 0};
        world.tamper = [&](const Twins::Machine& from, Bytes& bytes) {
            if (from.key == 3 && MessageKind{bytes[0]} == MessageKind::signing &&
                world.random.chance(1, 3))
                world.random.pick(bytes) ^= static_cast<Byte>(1U << world.random.below(8));
        };
        shake(world);
        world.tamper = {};
        world.stop(world.machines[0]);
        world.heal();
        expect_progress(world, world.machines[1]);
        EXPECT_FALSE(world.has_forked);
        for (const Twins::Machine& machine : world.machines)
            for (const BlockIndex block : machine.disk.chain)
                EXPECT_TRUE(machine.signing().epochs().certifies(
                    machine.archive.certificate(block).value()));
        blames += world.blames;
    }
    EXPECT_GT(blames, 0U);
}

TEST(SignedChains, WithoutAQuorumTheChainWaitsAndSaysForWhom) {
    Twins world{1, {0, 1, 2, 3}, {0, 1, 4}};
    world.heal();
    EXPECT_EQ(stop_of(world, 2), SigningStop::none);
    world.pay(world.machines[2]);
    world.run();
    EXPECT_EQ(world.machines[0].height(), 0U);
    EXPECT_EQ(stop_of(world, 2), SigningStop::waiting);
    EXPECT_EQ(world.machines[2].signing().awaited(), keys_of_members({2, 3}));
}

TEST(SignedChains, AHandoverNeedsAQuorumAndEachNewKey) {
    Twins world{1, {0, 1, 2, 3}, {0, 1, 2, 3, 4}};
    world.heal();
    for (const std::vector<std::size_t>& approving :
         {std::vector<std::size_t>{0, 1, 4}, {0, 1, 2, 3}, {1, 2, 3, 4}}) {
        EXPECT_EQ(world.machines[0].height(), 0U);
        world.change(world.machines[0], {4, 1}, approving);
        world.run();
    }
    EXPECT_EQ(world.machines[3].signing().epochs().current().signers, keys_of_members({4, 1}));
    expect_progress(world, world.machines[0]);
}

TEST(SignedChains, SignersRefuseAProposalWithoutItsApprovals) {
    Twins world{1, {0, 1}, {0, 1}};
    world.heal();
    world.tamper = [&](const Twins::Machine& /*from*/, Bytes& bytes) {
        if (MessageKind{bytes[0]} == MessageKind::signing && bytes[1] == 2) bytes.back() ^= 1U;
    };
    world.change(world.machines[0], {0}, {0, 1});
    world.run();
    EXPECT_EQ(world.machines[0].height(), 0U);
    EXPECT_EQ(world.blames, 1U);
}

TEST(SignedChains, AProposerFromABackupStopsUntilItIsResumedAlsoAfterARestart) {
    Twins world{1, {0, 1}, {0, 1}};
    Twins::Machine& ada = world.machines[0];
    const Twins::Disk backup = ada.disk;
    world.heal();
    expect_progress(world, ada);
    world.stop(ada);
    ada.disk = backup;
    world.start(ada);
    world.pay(ada);
    world.run();
    for (int start = 0; start < 2; ++start) {
        world.stop(ada);
        world.heal();
        EXPECT_EQ(stop_of(world, 0), SigningStop::unknown_vote);
    }
    world.give(ada, SigningInput{SigningInput::Kind::resume});
    expect_progress(world, ada);
    EXPECT_FALSE(world.has_forked);
}

TEST(SignedChains, AStrangersForcedHandoverChangesNothing) {
    Twins world{1, {0}, {0, 1, 4}};
    world.heal();
    force_with(world, world.machines[2], {4});
    for (int more = 0; more < 3; ++more) {
        world.pay(world.machines[2]);
        world.run();
    }
    EXPECT_EQ(world.machines[1].tip(), world.machines[0].tip());
    EXPECT_TRUE(world.machines[1].signing().epochs().handovers().empty());
    EXPECT_EQ(stop_of(world, 0), SigningStop::none);
    EXPECT_EQ(world.blames, 0U);
}

/// The three peers of the first machine claim blocks that they lack.
class BoastingPeers : public testing::Test {
public:
    BoastingPeers() { world.heal(); }

    void boast() {
        const SigningMessage claim{SigningStatus{.tip = Certificate{{{}, {Height{9}, {}}}}}};
        for (const PeerId peer : {PeerId{0}, PeerId{1}, PeerId{3}})
            world.give(world.machines[0], MessageArrived{peer, claim});
    }
    void record_senders_of(Byte signing_kind) {
        world.tamper = [this, signing_kind](const Twins::Machine& from, const Bytes& bytes) {
            if (MessageKind{bytes[0]} == MessageKind::signing && bytes[1] == signing_kind)
                senders.push_back(from.key);
        };
    }

    static constexpr Byte request_for_blocks = 1;
    static constexpr Byte answer_with_blocks = 2;
    Twins world{1, {0}, {1, 2, 3, 0}};
    std::vector<std::size_t> senders;
};

TEST_F(BoastingPeers, NoneIsAskedTwiceBeforeAllAreAsked) {
    record_senders_of(answer_with_blocks);
    for (int step = 0; step < 100 && senders.size() < 3; ++step) {
        boast();
        world.machines[0].timers.clear();
        world.run(1);
    }
    EXPECT_EQ(std::set(senders.begin(), senders.end()).size(), 3U);
}

TEST_F(BoastingPeers, ASecondSilentOneDoesNotStopTheFetching) {
    record_senders_of(request_for_blocks);
    boast();
    for (std::size_t asked = 1; asked <= 3; ++asked) {
        EXPECT_EQ(senders.size(), asked);
        for (const Timer& timer : std::exchange(world.machines[0].timers, {}))
            world.give(world.machines[0], TimerFired{timer});
    }
}

TEST(SignedChains, OlderPeersThatOnlyClaimBlocksDoNotStarveAnHonestOne) {
    Twins world{1, {0}, {1, 2, 3, 0}};
    Twins::Machine& victim = world.machines[0];
    world.machines[3].side = 1;
    world.rewire();
    world.pay(world.machines[3]);
    world.run();
    // The first two connections are the victim's.
    const SigningMessage boast{SigningStatus{.tip = Certificate{{{}, {Height{9}, {}}}}}};
    world.tamper = [](const Twins::Machine& from, Bytes& bytes) {
        if (from.key > 1 && MessageKind{bytes[0]} == MessageKind::signing && bytes[1] == 2)
            bytes = {bytes[0], 2, 0};
    };
    world.machines[3].side = 0;
    world.rewire();
    for (int step = 0; step < 1'000 && victim.height() == 0; ++step) {
        for (const PeerId liar : {PeerId{0}, PeerId{1}})
            world.give(victim, MessageArrived{liar, boast});
        victim.timers.clear();
        world.run(1);
    }
    EXPECT_EQ(victim.height(), 1U);
}

// The kept blocks are named only at growing distances.
TEST(SignedChains, ConsentLeadsFromABranchOfAnyLengthToTheAcceptedOne) {
    for (const int own : {0, 1, 2, 5, 17, 30}) {
        SCOPED_TRACE(own);
        Twins world{1, {0}, {0, 0}};
        for (int block = 0; block < 30; ++block) {
            if (block < 24) world.pay(world.machines[0]);
            if (block < own) world.pay(world.machines[1]);
            world.run();
        }
        const std::string epoch = force_with(world, world.machines[0], {0, 1});
        world.heal();
        world.accept(world.machines[1], epoch);
        world.run();
        EXPECT_TRUE(world.do_all_agree());
    }
}

}  // namespace

}  // namespace bezant::test
