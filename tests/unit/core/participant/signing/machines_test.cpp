// SPDX-License-Identifier: Apache-2.0
// Chosen cases of docs/design/machines.md. operators_test.cpp searches for further ones.
#include "core/ledger/list_codec.hpp"
#include "node/node_status.hpp"
#include "tests/unit/core/participant/signing/operators.hpp"

namespace bezant::test {

namespace {

using Kind = SigningInput::Kind;
using Kinds = std::vector<ConditionKind>;

/// Four signers who take turns, and Eli, whose machine is admitted.
struct FourSigners : Club {
    FourSigners() : Club(1, {0, 1, 2, 3}, {}, true) { pass_time(); }
};

Kinds kinds_at(Club& club, std::size_t i) {
    Kinds kinds;
    for (const Condition& each : club[i].signing().conditions(club.time_at(i)))
        kinds.push_back(each.kind);
    return kinds;
}

std::string advice_at(Club& club, std::size_t i) {
    const Participant& participant = *club[i].participant;
    const node::NodeStatus status =
        node::status_of(participant, club[i].archive, club.time_at(i), node::NodeRole::member);
    std::string text = status.advice;
    for (const auto& each : node::conditions_of(participant, status, club.time_at(i), {}))
        text += '\n' + each.advice;
    return text;
}

bool pays(Club& club, std::size_t i) {
    const std::uint32_t before = club[i].height();
    club.world.pay(club[i]);
    club.pass_time();
    return club[i].height() > before;
}

void restart(Club& club, std::initializer_list<std::size_t> members) {
    for (const std::size_t i : members) club.stop(i);
    club.world.run();
    for (const std::size_t i : members) club.start(i);
    club.pass_time();
}

void wait_for(Club& club, Duration length) {
    for (Duration passed; passed < length; passed = passed + watch_interval * 3) club.pass_time();
}

TEST(Machines, AVisitorWhoHadLeftStoppedALoneSignerAtItsNextStart) {
    Club club{1, {0}, {}};
    for (std::size_t i = 1; i < Club::size; ++i) club.lose_key(i);
    club.visit();
    club.pass_time();
    club.world.stop(club[Club::visitor]);
    restart(club, {0});
    EXPECT_TRUE(pays(club, 0));
    EXPECT_EQ(kinds_at(club, 0), (Kinds{ConditionKind::only_copy, ConditionKind::lone_signer}));
}

TEST(Machines, ALoneSignerAwaitsAnAdmittedMachineUntilItIsDropped) {
    Club club{1, {0}, {}};
    for (std::size_t i = 2; i < Club::size; ++i) club.lose_key(i);
    club.pass_time();
    club.stop(1);
    restart(club, {0});
    EXPECT_EQ(club.stall(0), ConditionKind::no_known_peer);
    club.admit(0, 1, false);
    club.pass_time();
    EXPECT_TRUE(pays(club, 0));
}

TEST(Machines, AnUpgradeKeepsThePeersOfTheNotesAtThisNodeOnly) {
    FourSigners club;
    club.visit();
    club.stop(0);
    Bytes notes;
    Encoder out{notes};
    begin_file(out, SignerNotes::magic, 1);
    out.size(1);
    out.u64(club[Club::visitor].identity);
    out.size(0);
    out.size(0);
    end_file(out, notes);
    club[0].disk.files[Kind::notes] = notes;
    club.start(0);
    club.pass_time();
    restart(club, {0});
    EXPECT_TRUE(club[0].signing().machines().has(club[Club::visitor].identity));
    EXPECT_FALSE(club[1].signing().machines().has(club[Club::visitor].identity));
    club.admit(1, Club::visitor, false);
    club.pass_time();
    EXPECT_FALSE(club[0].signing().machines().has(club[Club::visitor].identity));
}

TEST(Machines, AnAdmissionOutlastsItsSignerAndHerBackup) {
    FourSigners club;
    const MachineId eli = club[4].identity;
    club.admit(1, 0);
    club.restore_image(0, false);
    club.pass_time();
    EXPECT_TRUE(club[0].signing().machines().has(eli));
    for (std::size_t i = 1; i < 4; ++i)
        club.order(i, {Kind::approve, encoded(keys_of_members({1}))}, {});
    club.pass_time();
    ASSERT_TRUE(club[1].signing().voter().signs_alone());
    restart(club, {1});
    EXPECT_TRUE(club[1].signing().machines().has(eli));
    EXPECT_FALSE(club[1].signing().machines().has(club[0].identity));
}

TEST(Machines, OnlyASignerAdmits) {
    FourSigners club;
    club.visit();
    club.admit(4, Club::visitor);
    club.world.give(club[Club::visitor],
                    SigningInput{Kind::force, encoded(keys_of_members({Club::visitor}))});
    club.admit(Club::visitor, Club::visitor);
    club.pass_time();
    for (std::size_t i = 0; i < Club::size; ++i) EXPECT_EQ(kinds_at(club, i), Kinds{});
}

TEST(Machines, AnAdmittedMachinesForceStoppedEachSignerThatRestarted) {
    FourSigners club;
    club.mistakes.insert(club.force(4, {4}));
    club.stop(3);
    club.pass_time();
    for (const std::size_t i : {0U, 1U, 2U}) {
        restart(club, {i});
        EXPECT_TRUE(pays(club, i)) << i;
    }
    EXPECT_EQ(kinds_at(club, 0), (Kinds{ConditionKind::other_signers, ConditionKind::no_spare}));
}

TEST(Machines, ASignerRejoinsAfterANightIfHerQuorumHasGoneOnBesideTheHandover) {
    FourSigners club;
    club.mistakes.insert(club.force(0, {0}));
    club.pass_time();
    club.stop(3);
    wait_for(club, quorum_memory * 2);
    club.start(3);
    club.pass_time();
    EXPECT_TRUE(pays(club, 3));
}

TEST(Machines, APeerThatLeftDuringAReturnCrashedTheNode) {
    FourSigners club;
    club.stop(2);
    club.stop(3);
    const std::string epoch = club.force(0, {0});
    club.pass_time();
    club.accept(4, epoch);
    club.pass_time();
    club.go_back(0);
    club.pass_time();
    ASSERT_TRUE(club[0].signing().recovery().is_returning());
    club.stop(1);
    club.pass_time();
    club.go_back(4);
    club.pass_time();
    EXPECT_FALSE(club[0].signing().recovery().is_returning());
}

TEST(Machines, ForceAndReturnEndedASuspension) {
    Club club{1, {0}, {}};
    for (std::size_t i = 1; i < Club::size; ++i) club.lose_key(i);
    club.stop(0);
    club[0].disk = {
        {},
        {{Kind::record, file_with(VoteRecord{club_member(0).public_key, Suspension::no_record})}}};
    club.start(0);
    club.force(0, {0});
    restart(club, {0});
    club.visit();
    club.go_back(0);
    club.pass_time();
    EXPECT_FALSE(pays(club, 0));
    EXPECT_TRUE(advice_at(club, 0).contains("runs nowhere else"));
    club.order(0, {Kind::resume}, {});
    EXPECT_TRUE(pays(club, 0));
}

TEST(Machines, AWholeQuorumThatStartsBesideAForcedHandoverWaits) {
    FourSigners club;
    club.force(4, {4});
    club.pass_time();
    restart(club, {1, 2, 3});
    EXPECT_FALSE(pays(club, 0));
    for (const std::size_t i : {1U, 2U, 3U}) EXPECT_EQ(club.stall(i), ConditionKind::held_start);
}

TEST(Machines, ASignerDoesNotReviveAQuorumThatHasLongStopped) {
    FourSigners club;
    for (const std::size_t i : {2U, 3U}) club.stop(i);
    wait_for(club, quorum_memory + watch_interval);
    club.force(4, {4});
    club.start(2);
    club.pass_time();
    EXPECT_EQ(club.stall(2), ConditionKind::held_start);
}

TEST(Machines, ASignersForcedHandoverCountsAlsoIfAStrangerBringsIt) {
    FourSigners club;
    club.lose_key(4);
    club.visit();
    club.pass_time();
    for (const std::size_t i : {0U, 1U, 2U}) club.stop(i);
    const std::string epoch = club.force(3, {3});
    club.pass_time();
    club.world.accept(club[Club::visitor], epoch);
    club.pass_time();
    club.stop(3);
    restart(club, {0, 1, 2});
    EXPECT_EQ(club.stall(0), ConditionKind::held_start);
    club.start(3);
    club.go_back(3);
    for (const std::size_t i : {0U, 1U, 2U}) club.order(i, {Kind::resume}, {});
    wait_for(club, seconds(18));
    EXPECT_EQ(kinds_at(club, 0), Kinds{})
        << "the stranger keeps the handover, but she has returned";
}

TEST(Machines, WhoHadForcedWasNotToldThatTheOldSignersGoOn) {
    for (std::size_t steps_to_crash = 0; steps_to_crash < 8; ++steps_to_crash) {
        SCOPED_TRACE(steps_to_crash);
        FourSigners club;
        club[0].side = 1;
        club.world.rewire();
        club.order(0, {Kind::approve, encoded(keys_of_members({0}))}, {});
        club.mistakes.insert(club.force(0, {0}));
        ASSERT_TRUE(pays(club, 0));
        club[0].side = 0;
        club.pass_time();
        EXPECT_EQ(kinds_at(club, 0), (Kinds{ConditionKind::old_signers, ConditionKind::only_copy,
                                            ConditionKind::lone_signer}));
        ASSERT_TRUE(pays(club, 1));
        club.go_back(0, steps_to_crash);
        club.go_back(0);
        club.pass_time();
        club.stop(3);
        EXPECT_TRUE(pays(club, 0));
        EXPECT_EQ(club[0].tip(), club[1].tip());
        EXPECT_EQ(club.breach, "");
    }
}

TEST(Machines, AStrangersUndoneBlocksAreANoteUntilTheirChainGrows) {
    FourSigners club;
    club.lose_key(4);
    club.visit();
    club[0].side = 1;
    ASSERT_TRUE(pays(club, 1));
    club.force(0, {0});
    club[0].side = 0;
    club.world.hub = &club[Club::visitor];
    club.pass_time();
    EXPECT_EQ(kinds_at(club, 0), (Kinds{ConditionKind::undone_blocks, ConditionKind::only_copy,
                                        ConditionKind::lone_signer}));
    EXPECT_FALSE(club[0].signing().disputes().has_second_chain());
    ASSERT_TRUE(pays(club, 1));
    EXPECT_TRUE(club[0].signing().disputes().has_second_chain());
    wait_for(club, quorum_memory + watch_interval);
    EXPECT_FALSE(club[0].signing().disputes().has_second_chain());
}

TEST(Machines, ALoneSignerWhoReturnsAwaitsTheClubAndNotAVisitor) {
    Club club{1, {0}, {}};
    club.pass_time();
    club.back_up(0);
    ASSERT_TRUE(pays(club, 0));
    for (std::size_t i = 1; i < Club::size; ++i) club.stop(i);
    club.restore_image(0, false);
    club.force(0, {0});
    club.visit();
    club.go_back(0);
    club.pass_time();
    EXPECT_FALSE(club[0].signing().voter().is_ready());
    EXPECT_TRUE(advice_at(club, 0).contains("has returned"));
}

TEST(Machines, AllWasWellWithoutAQuorumAndBesideFrozenSigners) {
    FourSigners club;
    EXPECT_EQ(kinds_at(club, 4), Kinds{});
    club.sleep(3);
    club.pass_time();
    EXPECT_EQ(kinds_at(club, 4), Kinds{ConditionKind::no_spare});
    EXPECT_FALSE(club[0].signing().handovers().check_change(
        Twins::change_at(club[0], {0, 1, 3}, {0, 1, 2, 3})));
    club.sleep(2);
    club.pass_time();
    EXPECT_EQ(kinds_at(club, 4), Kinds{ConditionKind::no_quorum});
    EXPECT_EQ(club[4].signing().failures_tolerated(), -1);
    ASSERT_FALSE(pays(club, 4));
    EXPECT_EQ(kinds_at(club, 4), Kinds{ConditionKind::no_quorum});
}

TEST(Machines, OneMoreMightFailAlthoughAllLinksLedThroughOneMachine) {
    for (const std::size_t hub : {std::size_t{0}, std::size_t{4}, Club::visitor}) {
        FourSigners club;
        club.visit();
        club.world.hub = &club[hub];
        club.pass_time();
        const auto said = club[1].signing().conditions(club.world.now);
        ASSERT_EQ(said.size(), 1U);
        EXPECT_EQ(said[0].kind,
                  hub == Club::visitor ? ConditionKind::unlinked : ConditionKind::single_point);
        EXPECT_EQ(said[0].machines.size(), hub == Club::visitor ? 3U : 1U);
        EXPECT_EQ(club[1].signing().failures_tolerated(), 0);
        EXPECT_TRUE(pays(club, 1));
    }
}

TEST(Machines, AllWasWellWithAFullDisk) {
    FourSigners club;
    club.world.give(club[2], SigningInput::of_machine(Kind::own_machine, club[2].identity, true));
    club.pass_time();
    EXPECT_TRUE(advice_at(club, 2).contains("the disk of this machine"));
    EXPECT_TRUE(
        advice_at(club, 0).contains("the disk of signer " + short_keys(keys_of_members({2}))));
}

TEST(Machines, AKeyThatRunsTwiceIsReportedBeforeItVotesAndARestartIsNot) {
    FourSigners club;
    club[1].clock_ahead = seconds(-100);
    restart(club, {1});
    EXPECT_EQ(kinds_at(club, 1), Kinds{});
    Club::Machine& copy = club.world.machines.emplace_back(1, club.world.rules);
    copy.identity = 99;
    club.world.start(copy);
    club.pass_time();
    for (const std::size_t i : {0U, 1U})
        EXPECT_EQ(std::ranges::count(kinds_at(club, i), ConditionKind::copied_key), 1) << i;
    EXPECT_TRUE(advice_at(club, 1).contains("this machine and machine " + machine_id_text(99)));
    club.world.stop(copy);
    club.world.give(club[1], SigningInput{Kind::resume});
    wait_for(club, seconds(18));
    for (const std::size_t i : {0U, 1U}) EXPECT_EQ(kinds_at(club, i), Kinds{}) << i;
}

TEST(Machines, OneWrongClockMisdatedItsSignersBlocks) {
    for (const std::int64_t days : {-400, 400}) {
        FourSigners club;
        club.world.hub = &club[0];
        club[2].clock_ahead = seconds(days * 86'400);
        club.pass_time();
        EXPECT_TRUE(advice_at(club, 3).contains(short_keys(keys_of_members({2})) + " is 400 days"));
        for (int left = 4; left > 0; --left) {
            ASSERT_TRUE(pays(club, 2));
            const BlockHeader& tip =
                club[0].archive.blocks()[club[0].participant->chain().tip()].header;
            EXPECT_LT(std::abs(unix_seconds(club.world.now) - tip.time), 60);
        }
    }
}

TEST(Machines, TheAdviceNamedForceAtOnce) {
    FourSigners club;
    for (const std::size_t i : {2U, 3U}) club.stop(i);
    club[4].side = 1;
    club.world.pay(club[0]);
    wait_for(club, outage_before_force - seconds(30));
    club[0].clock_ahead = seconds(86'400);
    for (const std::size_t i : {0U, 1U, 4U})
        EXPECT_FALSE(advice_at(club, i).contains("force")) << i;
    wait_for(club, seconds(45));
    for (const std::size_t i : {0U, 1U, 4U})
        EXPECT_TRUE(advice_at(club, i).contains("signers force")) << i;
}

TEST(Machines, AForgedReportDisconnectsItsSender) {
    FourSigners club;
    club.world.tamper = [](const Club::Machine& sender, Bytes& bytes) {
        constexpr Byte form_of_report = 8;
        if (sender.key == Club::visitor && MessageKind{bytes[0]} == MessageKind::signing &&
            bytes[1] == form_of_report)
            bytes.back() ^= 1U;
    };
    club.visit();
    club.world.rewire();
    club.world.run();
    EXPECT_EQ(club.world.blames, Club::size);
}

/// Whether one of the machines `starts` reaches a quorum.
bool has_quorum_without(const std::vector<std::pair<unsigned, unsigned>>& links, unsigned machines,
                        unsigned signers, unsigned gone, unsigned starts) {
    for (unsigned start = 0; start < machines; ++start) {
        if ((starts >> start & 1U) == 0) continue;
        unsigned found = 1U << start & ~gone;
        for (unsigned turn = 0; turn < machines; ++turn)
            for (const auto& [one, other] : links)
                if ((found >> one & 1U) != (found >> other & 1U))
                    found |= (1U << one | 1U << other) & ~gone;
        if (std::cmp_greater_equal(std::popcount(found & signers),
                                   quorum_of(static_cast<std::size_t>(std::popcount(signers)))))
            return true;
    }
    return false;
}

TEST(LinkGraph, ToleratesExactlyWhatRemovingEachSetOfMachinesShows) {
    for (std::uint64_t seed = 0; seed < 300; ++seed) {
        Random random{seed};
        const auto machines = static_cast<unsigned>(1 + random.below(10));
        const std::uint64_t density = 3 + random.below(8);
        std::vector<MachineId> ids;
        std::vector<MachineId> signing;
        unsigned signers = 0;
        for (unsigned i = 0; i < machines; ++i) {
            ids.push_back(i);
            if (i + 1 < machines && random.chance(1, 4)) continue;
            signing.push_back(i);
            signers |= 1U << i;
        }
        LinkGraph graph{ids};
        std::vector<std::pair<unsigned, unsigned>> links;
        for (unsigned one = 0; one < machines; ++one)
            for (unsigned other = 0; other < one; ++other)
                if (random.chance(density, 10))
                    graph.link(links.emplace_back(one, other).first, other, 0);
        std::vector<MachineId> serving;
        unsigned servers = 0;
        for (auto left = random.below(4); left > 0; --left)
            servers |= 1U << serving.emplace_back(random.below(machines));
        int expected = INT_MAX;
        for (unsigned gone = 0; gone < 1U << machines; ++gone)
            if (!has_quorum_without(links, machines, signers, gone, (gone & 1U) != 0 ? ~0U : 1U) ||
                (servers != 0 && !has_quorum_without(links, machines, signers, gone, servers)))
                expected = std::min(expected, std::popcount(gone) - 1);
        EXPECT_EQ(graph.tolerance(signing, quorum_of(signing.size()), serving).failures, expected)
            << seed;
    }
}

TEST(MemberServers, APageAsksOnlyWhatABrowserLetsAllItsVisitorsAsk) {
    for (const char* url :
         {"http://10.1.2.3:7434", "http://172.31.0.1", "http://192.168.1.20:7434/club",
          "http://100.64.0.9", "http://ada:7434", "http://ada.local", "http://[fd00::1]:7434"}) {
        EXPECT_FALSE(may_ask_from("http://172.32.0.1:7434", url)) << url;
        EXPECT_TRUE(may_ask_from(url, "http://192.168.7.7") &&
                    may_ask_from(url, "https://pay.example"))
            << url;
        EXPECT_FALSE(may_ask_from(url, "http://127.0.0.1:7434") ||
                     may_ask_from(url, "http://[::1]"))
            << url;
    }
    EXPECT_TRUE(may_ask_from("http://10.example", "http://[2001:db8::1]:7434"));
    EXPECT_FALSE(may_ask_from("https://pay.example", "http://spare.example"));
}

TEST(Roster, FullRostersStopChangingEachOtherAndADropWinsATie) {
    Roster one;
    Roster other;
    for (MachineId id = 0; id < Roster::entries_max; ++id) {
        one.set(id, id % 3 == 0);
        other.set(id + 40, id % 2 == 0);
    }
    int turns = 0;
    while (turns < 10 && (one.merge(other) || other.merge(one))) ++turns;
    EXPECT_LT(turns, 10);
    EXPECT_EQ(one.entries.size(), Roster::entries_max);
    Roster admitting;
    Roster dropping;
    admitting.set(1, true);
    dropping.set(1, false);
    EXPECT_FALSE(dropping.merge(admitting));
    EXPECT_TRUE(admitting.merge(dropping));
    EXPECT_TRUE(admitting.drops(1));
}

}  // namespace

}  // namespace bezant::test
