// SPDX-License-Identifier: Apache-2.0
// Restored keys, twins and second copies (docs/design/signed.md, "Restores").
#include "node/node_status.hpp"
#include "tests/unit/core/participant/signing/operators.hpp"

namespace bezant::test {

namespace {

class Restores : public testing::Test {
public:
    /// Ada signs alone, and only Ben's machine is left of the admitted ones.
    void keep_two() {
        for (std::size_t i = 2; i < Club::size; ++i) lone.lose_key(i);
        lone.pass_time();
    }

    static bool grows(Club& club, std::size_t i) {
        const std::uint32_t before = club[i].height();
        club.world.pay(club[i]);
        club.pass_time();
        return club[i].height() > before;
    }

    static void resume(Club& club, std::size_t i) {
        club.world.give(club[i], SigningInput{SigningInput::Kind::resume});
    }

    /// Returns Ada's advice on a condition, or an empty text if it does not stand.
    std::string said(ConditionKind kind, node::CopyState copy = node::CopyState::none) {
        const Participant& ada = *lone[0].participant;
        for (const auto& each : node::conditions_of(ada, {}, lone.world.now, {.copy_state = copy}))
            if (each.kind == kind) return each.advice;
        return {};
    }

    Club lone{1, {0}, {}};
};

TEST_F(Restores, AnAdmittedMachineAsOldAsTheBackupLetALoneSignerSignASecondHistory) {
    keep_two();
    lone.back_up(0);
    lone.stop(1);
    ASSERT_TRUE(grows(lone, 0));
    lone.restore(0, false);
    lone.pass_time();
    EXPECT_TRUE(said(lone.stall(0)).contains("restored or moved"));
    lone.start(1);
    for (int starts = 0; starts < 2; ++starts) {
        lone.pass_time();
        EXPECT_FALSE(grows(lone, 0));
        EXPECT_EQ(lone.stall(0), ConditionKind::restored);
        lone.stop(0);
        lone.start(0);
    }
    lone.pass_time();
    resume(lone, 0);
    EXPECT_TRUE(grows(lone, 0));
}

TEST_F(Restores, AMovedKeyGoesOnBesideARunningQuorumButAWholeQuorumDoesNot) {
    Club club{1, {0, 1, 2, 3}, {}, true};
    club.pass_time();
    ASSERT_TRUE(grows(club, 0));
    for (std::size_t i = 0; i < Club::size; ++i) club.back_up(i);
    for (const std::size_t i : {0U, 4U}) {
        club.restore(i, false);
        club.pass_time();
        club.pass_time();
        EXPECT_FALSE(club[i].signing().voter().is_suspended()) << i;
    }
    for (std::size_t i = 0; i < 3; ++i) club.restore(i, false);
    club.pass_time();
    EXPECT_FALSE(grows(club, 0));
    for (std::size_t i = 0; i < 3; ++i) EXPECT_EQ(club.stall(i), ConditionKind::restored);
}

TEST_F(Restores, AKeyStopsBesideItsTwinAndNoReplayStopsItAgain) {
    keep_two();
    Club::Machine& twin = lone.start_copy(0);
    lone.pass_time();
    EXPECT_FALSE(grows(lone, 0));
    resume(lone, 0);
    lone.pass_time();
    EXPECT_EQ(lone.stall(0), ConditionKind::unknown_vote) << "while the twin runs";

    // Ben withholds a report of the twin that names Ada's run, and outbids all of hers.
    lone.world.stop(twin);
    lone.pass_time();
    MachineReport withheld = *lone[1].signing().machines().report_of(club_member(0).public_key);
    withheld.outbid_run = std::exchange(withheld.run, 7);
    withheld.id = twin.identity;
    withheld.number += 1'000'000'000'000;
    const SigningMessage replay{
        withheld.signed_by(club_member(0).key, lone.world.rules.genesis_hash)};
    resume(lone, 0);
    ASSERT_EQ(lone[0].signing().peers().all().size(), 1U);
    lone.world.give(lone[0],
                    MessageArrived{lone[0].signing().peers().all().begin()->first, replay});
    EXPECT_TRUE(grows(lone, 0));
}

TEST_F(Restores, AnotherMachinesClaimOnlyWarnsAndTheOwnHandshakeStops) {
    keep_two();
    const auto seen =
        SigningInput::of_machine(SigningInput::Kind::copy_seen, lone[0].identity, true);
    lone.world.give(lone[1], seen);
    lone.world.give(lone[1], TimerFired{{.kind = TimerKind::watch_peers, .peer = {}}});
    lone.world.run();
    EXPECT_NE(said(ConditionKind::copied_key), "");
    EXPECT_TRUE(grows(lone, 0));
    lone.world.give(lone[0], seen);
    EXPECT_FALSE(grows(lone, 0));
}

TEST_F(Restores, OnlyACopyThatAnswersIsCurrentAndHasItsOwnDiskCounts) {
    using enum node::CopyState;
    constexpr ConditionKind only_copy = ConditionKind::only_copy;
    keep_two();
    lone.world.pay(lone[0]);
    for (bool is_done = false; !is_done; is_done = lone.world.run(1))
        ASSERT_EQ(said(only_copy), "") << "while a block is on its way";

    lone.sleep(1);
    lone.pass_time();
    EXPECT_TRUE(said(only_copy).contains("is off or behind"));
    EXPECT_TRUE(said(only_copy, on_same_disk).contains("is on this disk"));
    EXPECT_EQ(said(only_copy, current), "");
    lone.start(1);
    lone.pass_time();
    EXPECT_EQ(said(only_copy), "");

    // Ben answers, but gets no further block.
    lone.world.tamper = [&](const Club::Machine& from, Bytes& bytes) {
        const Message message = decode_message(bytes, lone[0].archive);
        const auto* const signing = std::get_if<SigningMessage>(&message);
        if (from.key == 0 && signing != nullptr &&
            std::holds_alternative<SigningStatus>(*signing->content))
            bytes = encode_message(Ping{}, from.archive);
    };
    ASSERT_TRUE(grows(lone, 0));
    ASSERT_FALSE(lone[0].signing().peers().all().begin()->second.is_quiet());
    EXPECT_TRUE(said(only_copy).contains("is off or behind"));
}

}  // namespace

}  // namespace bezant::test
