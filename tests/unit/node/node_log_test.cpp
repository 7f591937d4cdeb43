// SPDX-License-Identifier: Apache-2.0
// What an operator reads in a node's log.
#include "node/node_log.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "core/base/hex.hpp"
#include "core/chain/parent_violations.hpp"
#include "node/wallet/node_wallet.hpp"
#include "tests/support/fake_node.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::node {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;
using testing::StartsWith;

class NodeLogTest : public testing::Test {
protected:
    NodeLogTest() { node_.add_listener(written_); }

    /// Returns all lines, without their times.
    std::vector<std::string> lines() const {
        std::ifstream in{folder_.path() / "log"};
        std::vector<std::string> found;
        for (std::string line; std::getline(in, line);)
            found.push_back(line.substr(line.find(' ') + 1));
        return found;
    }
    std::string name_of(BlockIndex block) const {
        return to_hex_reversed(node_.archive().blocks()[block].hash.view());
    }
    void has_status(const NodeStatus& status, int seconds) {
        for (int i = 0; i < seconds; ++i) written_.note_status(status);
    }

    test::TemporaryFolder folder_;
    test::FakeNode node_;
    std::unique_ptr<node::Log> log_ =
        node::Log::open(node::LogLevel::info, folder_.path() / "log").value();
    NodeLog written_{*log_, node_.archive()};
};

TEST_F(NodeLogTest, EachStateThatLastsIsLoggedOnceWithItsAdvice) {
    has_status({ConditionKind::no_peer, "still connecting", true}, 9);
    has_status({ConditionKind::wrong_clock, "set it", true}, 20);
    has_status({}, 20);
    has_status({ConditionKind::no_peer, "a lone test", false}, 20);
    EXPECT_THAT(
        lines(),
        ElementsAre("warning node    state clock_differs: set it",
                    "info    node    this machine's clock agrees with those of the peers again",
                    "info    node    state up_to_date",
                    "info    node    state alone: a lone test"));
}

TEST_F(NodeLogTest, RefusedStrangersCannotFillTheLog) {
    for (int round = 0; round < 2; ++round) {
        for (Byte host = 0; host < 200; ++host)
            written_.turned_down({ipv4_host(11, 0, 0, host / 2), host}, "full", Time{});
        written_.turned_down({ipv4_host(12, 0, 0, 1), 1}, "full", Time{});
    }
    EXPECT_THAT(lines(), SizeIs(100));
    written_.turned_down({ipv4_host(11, 0, 0, 1), 1}, "full", from_unix_seconds(3'600));
    EXPECT_EQ(lines().back(), "warning network no connection with 11.0.0.1:1: full");
    EXPECT_THAT(lines(), SizeIs(101));
}

TEST_F(NodeLogTest, ReopensItsFileAfterRotation) {
    written_.stopped();
    std::filesystem::rename(folder_.path() / "log", folder_.path() / "old");
    written_.stopped();
    log_->reopen();
    EXPECT_THAT(lines(), IsEmpty());
    written_.stopped();
    EXPECT_THAT(lines(), SizeIs(1));
}

TEST_F(NodeLogTest, AFileThatCannotBeWrittenIsNamed) {
    const auto log = node::Log::open(node::LogLevel::info, folder_.path() / "nowhere" / "log");
    ASSERT_FALSE(log);
    EXPECT_THAT(log.error().what, HasSubstr("nowhere/log"));
}

TEST_F(NodeLogTest, LogsNewTipsAndReorganisations) {
    const BlockIndex first = node_.extend();
    const BlockIndex rival = node_.extend(genesis_index);
    const BlockIndex second = node_.extend(rival);
    EXPECT_THAT(lines(), ElementsAre("info    chain   tip " + name_of(first) +
                                         " at height 1, 0 payments of the mempool confirmed",
                                     "info    chain   block " + name_of(rival) +
                                         " is stale: its branch has no more work than the tip",
                                     "warning chain   reorganisation: 1 blocks undone, 2 connected",
                                     "info    chain   tip " + name_of(second) +
                                         " at height 2, 0 payments of the mempool confirmed"));
}

TEST_F(NodeLogTest, WarnsOfDoubleSpendsAgainstThisWalletInCapitals) {
    const test::Person thief{"thief"};
    for (const test::Person* paid : {&thief, &node_.owner}) {
        const auto held = node_.add_transaction(node_.payment(node_.coin(0), thief));
        const auto other = node_.add_transaction(node_.payment(node_.coin(0), *paid));
        written_.noticed(
            DoubleSpendAttempted{.held = held, .offered = other, .pays_us = paid != &thief},
            node_.now());
    }
    EXPECT_THAT(lines(), ElementsAre(StartsWith("warning pool    double spend attempted: payment "),
                                     StartsWith("warning pool    double spend attempted AGAINST "
                                                "THIS WALLET: payment ")));
}

TEST_F(NodeLogTest, LogsPaymentsAtLevelDebugOnly) {
    const auto payment = node_.add_transaction(node_.payment(node_.coin(0), node_.miner));
    node_.handle(PaymentSubmitted{payment});
    EXPECT_THAT(lines(), IsEmpty());
    const auto all = node::Log::open(node::LogLevel::debug, folder_.path() / "log").value();
    NodeLog{*all, node_.archive()}.noticed(PaymentAccepted{.from = {}, .payment = payment},
                                           node_.now());
    EXPECT_THAT(
        lines(),
        ElementsAre(HasSubstr(to_hex_reversed(node_.archive().transactions()[payment].id.view()))));
}

TEST_F(NodeLogTest, NamesEachRefusalWithItsSenderAndLeavesOutTheRoutineOnes) {
    const Rejection rejection = unknown_parent({});
    const Refusal invalid = Invalid{rejection};
    const Refusal too_long = TooLongChain{};
    const TransactionIndex payment =
        node_.add_transaction(node_.payment(node_.coin(0), node_.miner));
    Rejection forgery = rejection;
    forgery.reason = Reason::bad_signature;
    const Refusal forged = Invalid{forgery};
    const BlockHash hash;
    const std::string what = "header 7";
    const PeerId peer{4};
    for (const Notice& notice : std::initializer_list<Notice>{
             BlockRefused{peer, genesis_index, rejection}, SubmissionRefused{hash, &rejection},
             SubmissionRefused{hash, nullptr}, PaymentRefused{peer, payment, forged},
             PaymentRefused{{}, payment, too_long}, PaymentRefused{peer, payment, too_long},
             DataRefused{peer, what, invalid, false}, DataRefused{peer, what, invalid, true},
             BlockMined{genesis_index}})
        written_.noticed(notice, node_.now());
    const auto line = [](const std::string& pattern) {
        return testing::ContainsRegex("^" + pattern);
    };
    EXPECT_THAT(lines(),
                ElementsAre(line("warning chain   block .* refused: unknown_parent"),
                            line("warning mining  submitted block 0+ refused: unknown_parent"),
                            line("warning mining  submitted block 0+ refused: it is already known"),
                            line("warning pool    payment .* of peer 4 refused: bad_signature"),
                            line("info    pool    payment [0-9a-f]+ refused: too_long"),
                            line("warning network header 7 of peer 4 refused: unknown_parent"),
                            line("info    mining  mined block " + name_of(genesis_index))));
}

TEST_F(NodeLogTest, WarnsOnceOfANamedPeerUntilItHasAcceptedThisNode) {
    PeerReport peer = node_.neighbour(1, {});
    peer.dialled_as = "ada";
    const CloseReason closed{"closed"};
    const CloseReason foreign{.what = "foreign", .misconduct = Misconduct::wrong_network};
    for (int round = 0; round < 2; ++round) {
        for (int attempt = 0; attempt < 2; ++attempt) {
            written_.peer_connected(peer);
            written_.turned_away(peer, round == 0 ? closed : foreign);
        }
        written_.accepted(peer);
        written_.accepted(peer);
    }
    written_.turned_away(peer, closed);
    const auto connected = HasSubstr("peer 1 connected");
    const auto gone = HasSubstr("peer 1 disconnected");
    const auto at_once = HasSubstr("cannot connect to ada: it ends the connection at once");
    EXPECT_THAT(lines(),
                ElementsAre(connected, gone, at_once, connected, connected, gone,
                            HasSubstr("is a node of another network"), connected, gone, at_once));
}

TEST_F(NodeLogTest, NamesEachOfTheFirstHundredRefusedKeysOnce) {
    for (int i = 0; i < 300; ++i) written_.not_allowed({{static_cast<Byte>(i / 2)}});
    EXPECT_THAT(lines(), SizeIs(100));
    EXPECT_THAT(lines().back(), HasSubstr("not in --allow-peer: 6300"));
}

TEST_F(NodeLogTest, SaysWhatBecameOfThePoolTheStoreAndABannedHost) {
    written_.pool_restored(0);
    written_.pool_restored(1);
    written_.pool_restored(2);
    written_.pool_restored(unexpected{input_error("torn")});
    written_.pool_not_saved(input_error("full"));
    written_.lost_last_write();
    written_.banned(node_.neighbour(1, {ipv4_host(11, 0, 0, 1), 5}), Misconduct::flooding);
    EXPECT_THAT(lines(), ElementsAre(HasSubstr("1 payment of the last run is"),
                                     HasSubstr("2 payments of the last run are"),
                                     HasSubstr("begins empty: torn"), HasSubstr("not saved: full"),
                                     HasSubstr("last write to the store"),
                                     HasSubstr("banned the host of 11.0.0.1:5: flooding")));
}

TEST_F(NodeLogTest, WarnsOfMoneyAtRiskAndOfAWrongPassword) {
    written_.wallet_noticed({.kind = WalletNotice::Kind::stuck, .item = {}});
    written_.wallet_password_refused();
    EXPECT_THAT(lines(), ElementsAre(StartsWith("warning wallet  PAYMENT EXPIRED"),
                                     StartsWith("warning wallet  a call had a wrong password")));
}

TEST_F(NodeLogTest, ClosesItsFileAfterRotation) {
    std::filesystem::rename(folder_.path() / "log", folder_.path() / "old");
    log_->reopen();
    std::error_code gone;
    for (const auto& open : std::filesystem::directory_iterator{"/proc/self/fd"})
        EXPECT_FALSE(std::filesystem::equivalent(open, folder_.path() / "old", gone));
}

}  // namespace
}  // namespace bezant::node
