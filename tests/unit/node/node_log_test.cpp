// SPDX-License-Identifier: Apache-2.0
// What an operator reads in a node's log.
#include "node/node_log.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "core/base/hex.hpp"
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
    void clocks_differ(Duration peers_ahead) {
        written_.noticed(ClockDiffers{.peers_ahead = peers_ahead}, node_.now());
    }

    test::TemporaryFolder folder_;
    test::FakeNode node_;
    std::unique_ptr<node::Log> log_ =
        node::Log::open(node::LogLevel::info, folder_.path() / "log").value();
    NodeLog written_{*log_, node_.archive()};
};

TEST_F(NodeLogTest, AWrongClockIsReportedWithAdvice) {
    clocks_differ(seconds(86'399));
    clocks_differ(seconds(-7'260));
    clocks_differ({});
    EXPECT_THAT(
        lines(),
        ElementsAre(
            "warning node    this machine's clock is 23 h 59 min behind those of the peers, "
            "so new blocks are refused here: set the clock, or theirs if this one is right",
            "warning node    this machine's clock is 2 h 1 min ahead of those of the peers, "
            "so they refuse new blocks from here: set the clock, or theirs if this one is "
            "right",
            "info    node    this machine's clock agrees with those of the peers again"));
}

TEST_F(NodeLogTest, ReopensItsFileAfterRotation) {
    clocks_differ(seconds(7'260));
    std::filesystem::rename(folder_.path() / "log", folder_.path() / "old");
    clocks_differ({});
    log_->reopen();
    EXPECT_THAT(lines(), IsEmpty());
    clocks_differ({});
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
                                         " at height 1, 0 payments confirmed",
                                     "info    chain   block " + name_of(rival) +
                                         " is stale: its branch has no more work than the tip",
                                     "warning chain   reorganisation: 1 blocks undone, 2 connected",
                                     "info    chain   tip " + name_of(second) +
                                         " at height 2, 0 payments confirmed"));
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

}  // namespace
}  // namespace bezant::node
