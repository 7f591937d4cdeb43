// SPDX-License-Identifier: Apache-2.0
// The generator of operators searches for a breach of the invariants 7 and 8 of
// docs/design/signed.md, and of those of docs/design/machines.md.
#include "tests/unit/core/participant/signing/operators.hpp"

#include "core/mempool/block_template.hpp"
#include "tests/seeds.hpp"

namespace bezant::test {

namespace {

using Kind = SigningInput::Kind;

TEST(Operators, NoHistoryUndoesAFinalBlockOrNeedsMoreThanItsAdvice) {
    std::size_t forces = 0;
    for (std::uint64_t seed = 0; seed < seeds_to_try(100); ++seed) {
        History history{seed, {}};
        history.checks_status = seed % 2 == 1;
        history.club().is_patient = seed / 2 % 2 == 1;
        EXPECT_EQ(history.live(), "") << "seed " << seed << '\n' << history.story;
        forces += history.forces();
    }
    RecordProperty("forces", std::to_string(forces));
}

/// Tries a thousand seeds. With all actions, a rare breach needs several thousand.
bool is_found(Club::Faults faults, std::string_view breach,
              const std::set<std::string_view>& actions = {}) {
    for (std::uint64_t seed = 0; seed < 1'000; ++seed) {
        History history{seed, faults};
        // Only several signers with a fixed proposer need a proposal that they have left.
        const CertifiedChain& chain = history.club()[0].signing().certified();
        if (faults.forgets_left_proposals && (chain.has_rounds() || chain.signers().size() == 1))
            continue;
        history.only = actions;
        history.checks_status = faults.counts_strangers || faults.ignores_links;
        history.club().is_patient = faults.trusts_backups;
        if (history.live() == breach) return true;
    }
    return false;
}

TEST(Operators, TheGeneratorFindsABackupThatSignsAtOnce) {
    EXPECT_TRUE(is_found({.signs_at_once = true},
                         "a key has signed the rival of a block that a running node has"));
}

TEST(Operators, TheGeneratorFindsABackupThatSignsUnasked) {
    EXPECT_TRUE(
        is_found({.trusts_backups = true}, "a key has sealed the rival of a final block unasked"));
}

TEST(Operators, TheGeneratorFindsAWithdrawalThatHasLostItsProposal) {
    EXPECT_TRUE(is_found({.forgets_left_proposals = true},
                         "only force is left, although nothing was lost",
                         {"stop", "force by mistake", "accept", "withdraw by hand"}));
}

TEST(Operators, TheGeneratorFindsAVisitorWhoCounts) {
    EXPECT_TRUE(is_found({.counts_strangers = true}, "a visitor has caused a warning or a stop"));
}

TEST(Operators, TheGeneratorFindsClosedPortsThatStatusIgnores) {
    EXPECT_TRUE(is_found({.ignores_links = true},
                         "one more may fail, but payments wait without one machine"));
}

std::string refusal_of_change(Club& club, const std::vector<std::size_t>& list) {
    club.pass_time();
    const auto checked = club[0].signing().handovers().check_change(
        Twins::change_at(club[0], list, {0, 1, 2, 3, 4}));
    return checked ? "" : checked.error().what;
}

TEST(Operators, AHandoverToAProposerOrAQuorumThatDoesNotRunIsRefused) {
    Club club{1, {0}, {}};
    EXPECT_EQ(refusal_of_change(club, {1, 0}), "");
    club.stop(1);
    const std::string key = short_keys(keys_of_members({1}));
    EXPECT_TRUE(refusal_of_change(club, {0, 1}).contains(key));
    EXPECT_TRUE(refusal_of_change(club, {1, 0, 2, 3}).contains(key));
    EXPECT_EQ(refusal_of_change(club, {0, 1, 2, 3}), "");
}

TEST(Operators, OrdinaryHandoversLeaveRoomForForcedOnes) {
    Club club{1, {0}, {}};
    for (std::size_t i = 1; i < Club::size; ++i) club.stop(i);
    for (int left = 200; left > 0 && refusal_of_change(club, {0}).empty(); --left)
        club.world.change(club[0], {0}, {0});
    EXPECT_EQ(club[0].signing().epochs().handovers().size(), handovers_max - handovers_reserved);
    EXPECT_NE(club.force(0, {0}), "");
}

TEST(Operators, AReplacedKeyWaitsAlsoWhenItsWitnessLeavesAndOneResumeEndsThat) {
    Club club{1, {0}, {}};
    club.pass_time();
    club.stop(0);
    club.force(1, {1});
    club.start(0);
    club.pass_time();
    club.stop(1);
    club.world.pay(club[0]);
    club.pass_time();
    EXPECT_EQ(club.stall(0), ConditionKind::held_start);
    club.world.give(club[0], SigningInput{Kind::resume});
    club.force(2, {2});
    club.pass_time();
    EXPECT_EQ(club[0].height(), 1U);
}

TEST(Operators, FetchingAnewDoesNotBringBackTheRivalInTheRecord) {
    Club club{1, {0}, {}};
    club.pass_time();
    club.world.change(club[0], {1, 2, 3, 0}, {0, 1, 2, 3});
    club.pass_time();
    for (std::size_t i = 1; i < Club::size; ++i) club.stop(i);
    club.restore_image(0, false);
    club.world.pay(club[0]);
    club.pass_time();
    AdvisedOperator ada{club};
    ada.connect_all();
    club.pass_time();
    EXPECT_EQ(club.stall(0), ConditionKind::settled_conflict);
    ada.recover();
    EXPECT_EQ(club.breach, "");
    EXPECT_EQ(ada.forces, 0U);
}

/// Lets the lone signer force a handover by mistake, withdraw it, and fetch the old epoch's blocks.
void force_and_withdraw(Club& club) {
    club.mistakes.insert(club.force(0, {0}));
    AdvisedOperator{club}.withdraw_by_hand(0);
    club.pass_time();
}

TEST(Operators, ALoneSignerCannotResumeAnEpochThatTheClubHasLeftByGoingOffline) {
    Club club{1, {0}, {}};
    club.world.pay(club[0]);
    club.pass_time();
    const std::string agreed = club.force(1, {1});
    club.pass_time();
    ASSERT_TRUE(club.accept(0, agreed));
    club.pass_time();
    force_and_withdraw(club);
    ASSERT_EQ(club[0].height(), 1U);
    for (std::size_t i = 1; i < Club::size; ++i) club.stop(i);
    club.pass_time();
    EXPECT_FALSE(club[0].signing().recovery().check_resume());
    EXPECT_EQ(node::row_of(club.stall(0)).way_out, WayOut::connect);
}

TEST(Operators, ALoneSignerWhoHasWithdrawnAndLostAllPeersForcesAndKeepsHerBlocks) {
    Club club{1, {0}, {}};
    club.world.pay(club[0]);
    club.pass_time();
    const BlockHash paid = club[0].tip();
    force_and_withdraw(club);
    for (std::size_t i = 1; i < Club::size; ++i) club.lose_key(i);
    AdvisedOperator ada{club};
    ada.recover();
    EXPECT_EQ(club.breach, "");
    EXPECT_EQ(ada.forces, 1U);
    const BlockIndex first = club[0].participant->chain().block_at(Height{1});
    EXPECT_EQ(club[0].archive.blocks()[first].hash, paid);
}

/// Leaves the lone signer without peers, and her only block in no store but in her key's files.
/// She also loses as many forced handovers as `forces` says.
BlockHash lose_last_block_and_peers(Club& club, std::size_t forces) {
    club.pass_time();
    club.world.pay(club[0]);
    club.pass_time();
    const BlockHash paid = club[0].tip();
    for (std::size_t i = 1; i < Club::size; ++i) club.lose_key(i);
    for (std::size_t i = 0; i < forces; ++i) club.force(0, {0});
    club.lose_data_folder(0);
    club.start(0);
    club.pass_time();
    return paid;
}

TEST(Operators, AForceUndidAFinalBlockThatTheKeysFilesHeld) {
    // So many handovers fill the notes, in which the block is then the oldest.
    for (const std::size_t forces : {std::size_t{0}, SignerNotes::blocks_max - 1}) {
        for (std::size_t steps_to_crash = 0; steps_to_crash < 10; ++steps_to_crash) {
            SCOPED_TRACE(fmt::format("{} forces, crash at {}", forces, steps_to_crash));
            Club club{1, {0}, {}};
            const BlockHash paid = lose_last_block_and_peers(club, forces);
            ASSERT_EQ(club[0].height(), 0U);
            if (club.force(0, {0}, steps_to_crash).empty()) club.force(0, {0});
            EXPECT_EQ(club.breach, "");
            ASSERT_EQ(club[0].height(), 2U);
            const BlockIndex first = club[0].participant->chain().block_at(Height{1});
            EXPECT_EQ(club[0].archive.blocks()[first].hash, paid);
        }
    }
}

/// Has the lone signer pay, and returns the block that her record then holds.
SignedBlock sign_next_block(Club& club) {
    club.pass_time();
    club.world.pay(club[0]);
    club.pass_time();
    return *club[0].signing().voter().last_block();
}

void put_into_notes(Club& club, const std::vector<SignedBlock>& blocks) {
    club[0].disk.files[Kind::notes] = file_with(SignerNotes{.blocks = blocks});
}

SigningInput evidence_of(const Certificate& certificate) {
    SigningInput shown{Kind::evidence};
    Encoder out{shown.bytes};
    write_list(out, std::vector{certificate});
    return shown;
}

TEST(Operators, ForceKeepsNoMoreBlocksThanAStartAfterACrashTakesAgain) {
    for (std::size_t steps_to_crash = 0; steps_to_crash < 32; ++steps_to_crash) {
        SCOPED_TRACE(steps_to_crash);
        Club club{1, {0}, {}};
        std::vector<SignedBlock> blocks;
        // They fill the notes, so the forced block displaces one.
        while (blocks.size() < SignerNotes::blocks_max) blocks.push_back(sign_next_block(club));
        for (std::size_t i = 1; i < Club::size; ++i) club.lose_key(i);
        club.lose_data_folder(0);
        put_into_notes(club, blocks);
        club.start(0);
        ASSERT_EQ(club[0].height(), 0U);
        EXPECT_TRUE(club[0].signing().recovery().has_proof_of_later_blocks());
        if (club.force(0, {0}, steps_to_crash).empty()) club.force(0, {0});
        EXPECT_EQ(club.breach, "");
        EXPECT_EQ(club[0].height(), 11U);
    }
}

TEST(Operators, ForceKeepsNoBlockOfTheKeysFilesWhoseRivalIsKnown) {
    Club club{1, {0}, {}};
    for (std::size_t i = 1; i < Club::size; ++i) club.lose_key(i);
    const SignedBlock rival = sign_next_block(club);
    club.restore_image(0, false);
    ASSERT_NE(sign_next_block(club), rival);
    club.lose_last_block(0);
    ASSERT_EQ(club[0].signing().recovery().last_kept_by_force().height, Height{1});
    const BlockHash announced = club[0].signing().recovery().last_kept_by_force().hash;
    ASSERT_TRUE(club[0].signing().recovery().is_kept_by_force(announced));
    club.world.give(club[0], evidence_of(rival.certificate));
    EXPECT_FALSE(club[0].signing().recovery().is_kept_by_force(announced));
    EXPECT_EQ(club[0].signing().recovery().last_kept_by_force().height, Height{0});
    EXPECT_NE(club.force(0, {0}), "");
    EXPECT_EQ(club.breach, "");
}

// Only an older release has signed an ordinary handover so late.
TEST(Operators, ForceKeepsNoHandoverOfTheKeysFilesThatLeavesItNoRoom) {
    for (const std::size_t places_left : {std::size_t{1}, std::size_t{2}}) {
        Club club{1, {0}, {}};
        for (std::size_t i = 1; i < Club::size; ++i) club.lose_key(i);
        for (std::size_t i = places_left; i < handovers_max; ++i) club.force(0, {0});
        Club::Machine& ada = club[0];
        const Person& signer = club_member(0);
        const Height before{ada.height()};
        SignedBlock handover{make_block_template(ada.archive, Mempool{ada.archive, {}},
                                                 ada.participant->chain().tip(), signer.key,
                                                 signer.owner, club.world.now),
                             {{.epoch = ada.signing().epochs().current().id,
                               .block = {next(before), {}},
                               .next = keys_of_members({0})}}};
        Decision& decision = handover.certificate.decision;
        bind_block(handover.block, decision, false);
        handover.certificate.votes[0] = signer.key.sign(vote_message(decision).view());
        club.stop(0);
        put_into_notes(club, {handover});
        club.start(0);
        EXPECT_EQ(ada.signing().recovery().last_kept_by_force().height,
                  places_left == 1 ? before : next(before));
        EXPECT_EQ(ada.signing().recovery().has_proof_of_later_blocks(), places_left == 1);
        club.order(0, {Kind::force, encoded(keys_of_members({0}))}, {});
        EXPECT_EQ(ada.signing().epochs().handovers().size(), handovers_max);
        EXPECT_TRUE(ada.signing().epochs().handovers().back().decision.is_forced());
    }
}

TEST(Operators, ForceDidNotWarnOfABlockAfterAHandoverOfTheKeysFiles) {
    for (const bool has_paid : {false, true}) {
        Club club{1, {0}, {}};
        for (std::size_t i = 1; i < Club::size; ++i) club.lose_key(i);
        club.pass_time();
        club.world.change(club[0], {0}, {0});
        club.pass_time();
        const SignedBlock handover = *club[0].signing().voter().last_block();
        if (has_paid) sign_next_block(club);
        club.lose_data_folder(0);
        put_into_notes(club, {handover});
        club.start(0);
        ASSERT_EQ(club[0].height(), 0U);
        EXPECT_EQ(club[0].signing().recovery().last_kept_by_force().height, Height{1});
        EXPECT_EQ(club[0].signing().recovery().has_proof_of_later_blocks(), has_paid);
    }
}

TEST(Operators, BlocksBetweenTwoLostHandoversAreKnownToExist) {
    for (const bool has_paid : {false, true}) {
        Club club{1, {0}, {}};
        for (std::size_t i = 1; i < Club::size; ++i) club.lose_key(i);
        club.force(0, {0});
        if (has_paid) sign_next_block(club);
        club.force(0, {0});
        club.lose_data_folder(0);
        club.start(0);
        EXPECT_EQ(club[0].signing().recovery().has_proof_of_later_blocks(), has_paid);
    }
}

TEST(Operators, AWalletThatShowedAKeptBlockMadeForceWarnOfLaterOnes) {
    for (const std::uint32_t shown_height : {1U, 2U}) {
        Club club{1, {0}, {}};
        club.pass_time();
        club.world.pay(club[0]);
        club.pass_time();
        club.back_up(0);
        club.world.pay(club[0]);
        club.pass_time();
        const BlockIndex block = club[0].participant->chain().block_at(Height{shown_height});
        const SigningInput shown = evidence_of(club[0].archive.certificate(block).value());
        for (std::size_t i = 1; i < Club::size; ++i) club.lose_key(i);
        club.restore_image(0, false);
        club.lose_last_block(0);
        club.world.give(club[0], shown);
        ASSERT_EQ(club[0].height(), 0U);
        EXPECT_EQ(club[0].signing().recovery().last_kept_by_force().height, Height{1});
        EXPECT_EQ(club[0].signing().recovery().has_proof_of_later_blocks(), shown_height == 2);
    }
}

TEST(Operators, ASignerWhoLackedBlocksWasAdvisedToResumeAndThenRefused) {
    Club club{1, {0}, {}};
    for (std::size_t i = 2; i < Club::size; ++i) club.lose_key(i);
    for (int left = 2; left > 0; --left) {
        club.pass_time();
        club.world.pay(club[0]);
    }
    club.pass_time();
    club.lose_data_folder(0);
    club.lose_data_folder(1);
    club.start(1);
    club.mistakes.insert(club.force(1, {1}));
    club.start(0);
    club.admit(0, 1);
    club.pass_time();
    ASSERT_EQ(club.stall(0), ConditionKind::held_start);
    AdvisedOperator{club}.withdraw_by_hand(1);
    club.pass_time();
    ASSERT_FALSE(club[0].signing().recovery().check_resume());
    EXPECT_EQ(node::row_of(club.stall(0)).last_resort, WayOut::force);
}

TEST(Operators, ASignerWhoseOnlyPeerHadLeftWasAdvisedToResumeAndThenRefused) {
    Club club{1, {0, 1}, {}};
    for (std::size_t i = 0; i < Club::size; ++i) club.stop(i);
    club.start(2);
    club.mistakes.insert(club.force(2, {2}));
    club.start(0);
    club.pass_time();
    ASSERT_EQ(club.stall(0), ConditionKind::held_start);
    club.stop(2);
    club.pass_time();
    ASSERT_FALSE(club[0].signing().recovery().check_resume());
    EXPECT_EQ(club.stall(0), ConditionKind::no_peer);
}

TEST(Operators, ForceIsNoResortWhileAllSignersRun) {
    Club club{1, {0, 1}, {}};
    club.pass_time();
    club.stop(1);
    club[1].disk.files[Kind::record] =
        file_with(VoteRecord{club_member(1).public_key, Suspension::no_record});
    club.world.pay(club[2]);
    club.pass_time();
    EXPECT_EQ(club.stall(2), ConditionKind::awaits_absent);
    club.start(1);
    club.pass_time();
    EXPECT_EQ(club.stall(2), ConditionKind::awaits_running);
    EXPECT_EQ(node::row_of(club.stall(2)).last_resort, WayOut::none);
    EXPECT_EQ(node::row_of(club.stall(1)).way_out, WayOut::resume);
}

}  // namespace

}  // namespace bezant::test
