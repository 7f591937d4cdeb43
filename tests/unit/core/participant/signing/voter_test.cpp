// SPDX-License-Identifier: Apache-2.0
// Each refusal of the Voter, provoked by a caller that checks nothing.
#include "core/participant/participant_state.hpp"
#include "tests/unit/core/participant/signing/twins.hpp"

namespace bezant::test {

namespace {

using enum VotePhase;
using enum VoteRefusal;

/// Keeps the last record, and ignores all else.
class RecordKeeper final : public Effects {
public:
    void keep(const SigningInput& file) override {
        if (file.kind == SigningInput::Kind::record) record = file.bytes;
    }
    void send(PeerId /*peer*/, Message /*message*/) override {}
    void disconnect(PeerId /*peer*/, Misconduct /*why*/) override {}
    void set_timer(Timer /*timer*/, Time /*at*/) override {}
    void store(BlockIndex /*block*/) override {}
    void mine(const MiningJob& /*job*/) override {}
    void stop_mining() override {}
    void charge(Verification /*work*/) override {}
    void notice(const Notice& /*notice*/) override {}
    void dial(const NetworkAddress& /*address*/) override {}

    Bytes record;
};

/// The first of four signers, at height 1.
class OneKey {
public:
    explicit OneKey(bool has_rounds = true)
        : archive(Twins{1, {0, 1, 2, 3}, {}, has_rounds}.rules, verifier) {
        chain.recall();
        load({key()});
    }

    static const PublicKey& key() { return club_member(0).public_key; }
    void load(const VoteRecord& record) {
        disk.record = file_with(record);
        voter.load(turn, disk.record);
    }
    /// Forgets all votes that are not on the disk.
    void restart() {
        rounds = HeightRounds{chain.next_decision(), 4, {}};
        for (const ProposedBlock& each : blocks) rounds.hold(each);
        voter.load(turn, Bytes{disk.record});
    }

    /// Makes a further child of the tip.
    Decision new_block() {
        Block block = next_block(state, turn.now + seconds(std::ssize(blocks)), {});
        Decision decision = chain.next_decision();
        bind_block(block, decision);
        blocks.push_back({chain.validate(turn, {block, {decision}}).value(), decision, {}});
        rounds.hold(blocks.back());
        return decision;
    }
    /// Returns the votes of the other three signers.
    static Ballot of_others(VotePhase phase, RoundNumber round, const Decision& decision) {
        Ballot ballot{phase, round, decision};
        for (std::size_t other = 1; other < 4; ++other)
            ballot.votes[other] = club_member(other).key.sign(ballot.topic().message().view());
        return ballot;
    }
    static Certificate certificate_of(const Decision& decision) {
        return {decision, of_others(seal, 0, decision).votes};
    }
    void add_quorum(VotePhase phase, RoundNumber round, const Decision& decision) {
        rounds.add(of_others(phase, round, decision));
    }

    /// Returns why the key has not voted. A refusal must change nothing, and a vote must be stored.
    std::optional<VoteRefusal> vote(VotePhase phase, RoundNumber round, const Decision& decision) {
        const Bytes before = disk.record;
        const auto ballots = rounds.tally().ballots();
        const Voter::Verdict verdict = voter.vote(turn, rounds, {phase, round, decision});
        EXPECT_EQ(disk.record != before, verdict && phase != wish);
        EXPECT_EQ(rounds.tally().ballots() != ballots, verdict.has_value());
        return verdict ? std::nullopt : std::optional{verdict.error()};
    }
    /// Does the same without rounds, for the newest block.
    std::optional<VoteRefusal> seal_newest() {
        const Bytes before = disk.record;
        Certificate votes{blocks.back().decision};
        const Voter::Verdict verdict = voter.seal(turn, blocks.back().block, votes, {});
        EXPECT_EQ(disk.record != before, verdict.has_value());
        EXPECT_EQ(votes.votes.size(), verdict ? 1U : 0U);
        return verdict ? std::nullopt : std::optional{verdict.error()};
    }
    /// Connects a block, and stays in that event.
    void move_tip() {
        const Decision decision = new_block();
        chain.connect(turn, blocks.back().block, certificate_of(decision));
        rounds = HeightRounds{chain.next_decision(), 4, {}};
    }

    DirectVerifier verifier;
    Archive archive;
    ParticipantState state{
        archive, std::make_unique<SigningKey>(club_member(0).key), {}, Random{1}, std::nullopt};
    RecordKeeper disk;
    Turn turn{state, from_unix_seconds(1'800'000'000), disk};
    CertifiedChain chain{state, {[](auto&&...) {}, [](auto&&...) {}, [] {}}};
    Voter voter{state.wallet.key(), archive, chain};
    HeightRounds rounds{chain.next_decision(), 4, {}};
    std::vector<ProposedBlock> blocks;
};

TEST(Voter, SignsNothingWhileItsNodeMayLackBlocksOrItsRecordVotes) {
    const std::map<VoteRefusal, std::function<void(OneKey&, const Decision&)>> accidents{
        {starting, [](OneKey& ada, const Decision&) { ada.voter.set_wait(StartWait::listens); }},
        {not_following,
         [](OneKey& ada, const Decision&) {
             const Equivocation conflict{OneKey::certificate_of(ada.new_block()),
                                         OneKey::certificate_of(ada.new_block())};
             EXPECT_TRUE(ada.chain.note_conflict(ada.turn, conflict));
         }},
        {behind, [](OneKey& ada,
                    const Decision& next) { ada.chain.note_ahead(OneKey::certificate_of(next)); }},
        {suspended,
         [](OneKey& ada, const Decision&) { ada.load({OneKey::key(), Suspension::no_record}); }},
        {epoch_closed,
         [](OneKey& ada, const Decision& next) {
             ada.load({.key = OneKey::key(), .seals = {{next.epoch, {{}, {}, true}}}});
         }},
        {height_passed, [](OneKey& ada, const Decision& next) {
             ada.load({.key = OneKey::key(), .seals = {{next.epoch, {Height{2}, {}}}}});
         }}};
    for (const auto& [reason, accident] : accidents) {
        SCOPED_TRACE(static_cast<int>(reason));
        OneKey ada;
        const Decision block = ada.new_block();
        ada.add_quorum(prepare, 0, block);
        ada.add_quorum(commit, 0, block);
        accident(ada, block);
        for (const VotePhase phase : {wish, prepare, commit, seal})
            EXPECT_EQ(ada.vote(phase, 0, block), reason);
        OneKey fixed{false};
        accident(fixed, fixed.new_block());
        EXPECT_EQ(fixed.seal_newest(), reason);
    }
}

TEST(Voter, SignsNothingWithoutItsRecordOrOutsideTheList) {
    OneKey ada;
    Voter unloaded{club_member(1).key, ada.archive, ada.chain};
    unloaded.load(ada.turn, ada.disk.record);
    Voter stranger{club_member(4).key, ada.archive, ada.chain};
    stranger.load(ada.turn, file_with(VoteRecord{club_member(4).public_key}));
    for (Voter* const voter : {&unloaded, &stranger}) {
        EXPECT_EQ(voter->vote(ada.turn, ada.rounds, {prepare, 0, ada.new_block()}),
                  unexpected{not_a_signer});
        SignerChange change{{}, ada.chain.signers(), keys_of_members({0, 1})};
        EXPECT_EQ(voter->approve(change), unexpected{not_a_signer});
        EXPECT_TRUE(change.approvals.empty());
    }
}

TEST(Voter, AHandoverOfSignersThatTheKeyHasLeftDoesNotBringItBack) {
    OneKey ada;
    Decision handover = ada.chain.next_decision();
    ada.load({.key = OneKey::key(), .seals = {{handover.epoch, {{}, {}, true}}}});
    handover.next = keys_of_members({0});
    Block block = next_block(ada.state, ada.turn.now, {});
    bind_block(block, handover);
    ada.chain.connect(ada.turn, ada.chain.validate(ada.turn, {block, {handover}}).value(),
                      OneKey::certificate_of(handover));
    EXPECT_EQ(ada.voter.check_active(), unexpected{epoch_closed});
    ada.voter.resume(ada.turn, {});
    EXPECT_TRUE(ada.voter.check_active());
}

TEST(Voter, VotesOnlyForTheChildOfAStoredTip) {
    OneKey ada;
    const Decision old = ada.new_block();
    ada.move_tip();
    const Decision block = ada.new_block();
    EXPECT_EQ(ada.vote(prepare, 0, block), parent_unstored);
    EXPECT_EQ(ada.vote(wish, 0, ada.chain.next_decision()), std::nullopt);
    ada.chain.begin_event();
    EXPECT_EQ(ada.vote(prepare, 0, old), other_height);
    EXPECT_EQ(ada.vote(prepare, 0, block), std::nullopt);

    OneKey fixed{false};
    fixed.move_tip();
    fixed.new_block();
    EXPECT_EQ(fixed.seal_newest(), parent_unstored);
    fixed.chain.begin_event();
    EXPECT_EQ(fixed.seal_newest(), std::nullopt);
}

TEST(Voter, SealsOneBlockForAHeightAlsoAfterARestart) {
    OneKey ada;
    const Decision one = ada.new_block();
    const Decision other = ada.new_block();
    EXPECT_EQ(ada.seal_newest(), no_quorum) << "with rounds, a seal needs commits";
    EXPECT_EQ(ada.vote(seal, 0, one), no_quorum);
    ada.add_quorum(commit, 0, one);
    EXPECT_EQ(ada.vote(seal, 0, one), std::nullopt);
    ada.restart();
    ada.add_quorum(commit, 1, other);
    EXPECT_EQ(ada.vote(seal, 0, other), sealed_rival);

    OneKey fixed{false};
    fixed.new_block();
    EXPECT_EQ(fixed.seal_newest(), std::nullopt);
    fixed.restart();
    fixed.new_block();
    EXPECT_EQ(fixed.seal_newest(), sealed_rival);
}

TEST(Voter, VotesOnceInEachPhaseAndNeverInAnEarlierRound) {
    OneKey ada;
    const Decision one = ada.new_block();
    const Decision other = ada.new_block();
    EXPECT_EQ(ada.vote(prepare, 1, one), std::nullopt);
    EXPECT_EQ(ada.vote(commit, 1, one), no_quorum);
    ada.restart();
    EXPECT_EQ(ada.vote(prepare, 1, other), round_passed);
    ada.add_quorum(prepare, 0, other);
    EXPECT_EQ(ada.vote(commit, 0, other), round_passed);
    EXPECT_EQ(ada.vote(commit, 2, one), no_quorum);
    ada.add_quorum(prepare, 2, one);
    EXPECT_EQ(ada.vote(commit, 2, one), std::nullopt);
    EXPECT_EQ(ada.vote(prepare, 2, one), round_passed);
    ada.add_quorum(prepare, 2, other);
    EXPECT_EQ(ada.vote(commit, 2, other), round_passed);
}

TEST(Voter, KeepsItsLockUntilAnotherBlockHasALaterQuorum) {
    OneKey ada;
    const Decision one = ada.new_block();
    const Decision other = ada.new_block();
    ada.add_quorum(prepare, 1, one);
    EXPECT_EQ(ada.vote(commit, 1, one), std::nullopt);
    ada.restart();
    ada.add_quorum(prepare, 0, other);
    EXPECT_EQ(ada.vote(prepare, 3, other), locked);
    ada.add_quorum(prepare, 2, other);
    EXPECT_EQ(ada.vote(prepare, 3, other), std::nullopt);
}

TEST(Voter, ForcesOnlyAForcedHandoverToItsOwnList) {
    OneKey ada;
    Certificate handover{ada.new_block()};
    handover.decision.next = keys_of_members({0, 1});
    EXPECT_EQ(ada.voter.force(handover), unexpected{not_forced});
    handover.decision.kept = {ada.chain.tip()};
    handover.decision.next = keys_of_members({1, 0});
    EXPECT_EQ(ada.voter.force(handover), unexpected{not_a_signer});
    EXPECT_TRUE(handover.votes.empty());
    handover.decision.next = keys_of_members({0, 1});
    EXPECT_TRUE(ada.voter.force(handover));
    EXPECT_TRUE(ada.chain.epochs().certifies(handover));
}

}  // namespace

}  // namespace bezant::test
