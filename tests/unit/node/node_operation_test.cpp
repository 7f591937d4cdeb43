// SPDX-License-Identifier: Apache-2.0
// One node as its operator sees it, through its log and its reports, beside a scripted peer.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "core/base/hex.hpp"
#include "core/participant/messages/message_codec.hpp"
#include "node/node.hpp"
#include "system/private_file.hpp"
#include "tests/support/chain_builder.hpp"
#include "tests/support/full_disk.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/node/peers/network_sides.hpp"
#include "tests/unit/node/store/crashed_copy.hpp"
#include "tests/unit/wallet/keys/wallets.hpp"

namespace bezant::node {
namespace {

class OperatedNode : public testing::Test {
protected:
    static constexpr std::string_view turned_away = "it ends the connection at once";

    OperatedNode() {
        options_.parameters = builder_.parameters();
        options_.version = "1.2.3";
        options_.folder = folder_.path() / "node";
        options_.listen_at = {any_port};
        options_.participant = default_participant_options(options_.parameters);
        options_.participant.request_timeout = seconds(3'600);
        options_.participant.outbound_slots = 0;  // it dials only when it is told to
    }

    [[nodiscard]] Result<std::unique_ptr<Node>> try_start() {
        return Node::start(loop_.get_executor(), options_, *log_, [this] { has_stopped_ = true; });
    }
    void start() {
        node_.reset();
        node_ = try_start().value();
    }
    bool until(const std::function<bool()>& is_so) { return test::run_until(loop_, is_so); }

    /// Returns how many lines of the log contain this text.
    [[nodiscard]] std::size_t logged(std::string_view text) const {
        std::ifstream in{folder_.path() / "log"};
        std::size_t count = 0;
        for (std::string line; std::getline(in, line);) count += line.contains(text) ? 1U : 0U;
        return count;
    }
    bool logs(std::string_view text, std::size_t count = 1) {
        return until([&] { return logged(text) >= count; });
    }

    [[nodiscard]] Hello hello() const {
        return {.genesis = options_.parameters.genesis_hash, .nonce = 5, .height = {}};
    }
    /// Lets the node dial the peer, which sends a hello and then pings.
    void meet(const NetworkAddress& address, std::size_t messages) {
        other_.says.assign(messages, encode_message(Ping{.nonce = 1}, node_->archive()));
        other_.says.front() = encode_message(hello(), node_->archive());
        const std::size_t before = other_.connections.size();
        node_->dial_once(address);
        ASSERT_TRUE(until([&] {
            return other_.connections.size() > before && node_->peers().size() == 1 &&
                   node_->peers().front().messages_received == messages;
        }));
    }
    void be_left() {
        other_.network->close_connection(other_.only_peer(), {"enough"});
        ASSERT_TRUE(until([&] { return node_->peers().empty(); }));
    }
    [[nodiscard]] Transaction payment() const {
        const test::Spend coin =
            test::ChainBuilder::spend_of(builder_[0].block.transactions.front(), 0);
        return test::make_payment(std::span{&coin, 1}, {{Amount{5}, {}}}, options_.parameters);
    }
    void submit_block() {
        node_->handle(
            BlockSubmitted{Boxed<Block>{builder_[builder_.grow(builder_.size() - 1)].block}});
    }

    test::ChainBuilder builder_{3};
    test::TemporaryFolder folder_;
    std::unique_ptr<node::Log> log_ =
        node::Log::open(node::LogLevel::debug, folder_.path() / "log").value();
    boost::asio::io_context loop_;
    Side other_{loop_, "other"};
    NodeOptions options_;
    bool has_stopped_ = false;
    std::unique_ptr<Node> node_;
};

TEST_F(OperatedNode, LogsItsStartItsRecordAndItsEndOnce) {
    options_.record = folder_.path() / "record.bzr";
    start();
    EXPECT_EQ(logged("bezant 1.2.3 on network local, 0 blocks in " + options_.folder.string()), 1U);
    EXPECT_EQ(logged("key is " + to_hex(node_->about().identity.view())), 1U);
    EXPECT_EQ(logged("listening at " + to_text(node_->about().listens_at.front())), 1U);
    EXPECT_EQ(logged("recording all events of this node in " + options_.record->string()), 1U);
    meet(other_.listen(), 2);
    EXPECT_FALSE(std::filesystem::exists(options_.folder / "pool")) << "it is not due yet";
    node_->stop();
    ASSERT_TRUE(until([&] { return has_stopped_; }));
    EXPECT_TRUE(node_->peers().empty());
    node_.reset();
    EXPECT_EQ(logged(" events in " + options_.record->string() + ", digest "), 1U);
    EXPECT_EQ(logged("node    stopped"), 1U);
}

TEST_F(OperatedNode, ReportsNoStopAfterItIsGone) {
    start();
    node_->stop();
    node_.reset();
    loop_.poll();
    EXPECT_FALSE(has_stopped_);
}

TEST_F(OperatedNode, SaysThatItsRecordEndsOnAFullDisk) {
    options_.record = folder_.path() / "record.bzr";
    start();
    Transaction large = payment();
    large.outputs.resize(500, large.outputs.front());
    node_->add_transaction(large);  // so that the log is shorter than the record
    {
        const test::FullDisk full{std::filesystem::file_size(*options_.record)};
        node_->add_transaction(payment());
    }
    EXPECT_EQ(logged("error   node    the record "), 1U);
}

TEST_F(OperatedNode, WarnsOfAnIncompleteWrite) {
    start();
    submit_block();
    const auto crashed = folder_.path() / "crashed";
    std::filesystem::create_directory(crashed);
    test::copy_as_crashed(options_.folder / "store", crashed / "store");
    const auto writes = crashed / "store" / test::names_in(crashed / "store", ".log").back();
    std::filesystem::resize_file(writes, std::filesystem::file_size(writes) - 1);
    EXPECT_EQ(logged("the last write to the store was incomplete"), 0U);
    options_.folder = crashed;
    start();
    EXPECT_EQ(logged("the last write to the store was incomplete"), 1U);
}

TEST_F(OperatedNode, KeepsItsPoolOverARestartOrSaysWhyNot) {
    start();
    node_->handle(PaymentSubmitted{node_->add_transaction(payment())});
    start();
    EXPECT_EQ(node_->participant().mempool().size(), 1U);
    EXPECT_EQ(logged("1 payment of the last run"), 1U);
    std::filesystem::remove(options_.folder / "pool");
    std::filesystem::create_directories(options_.folder / "pool" / "obstacle");
    node_.reset();
    EXPECT_EQ(logged("the mempool is not saved"), 1U);
}

TEST_F(OperatedNode, MinesAndDialsFromTheStartIfItIsToldTo) {
    options_.mining_threads = 1;
    options_.hashes_per_second = 1;
    options_.dial = {other_.listen()};
    start();
    EXPECT_EQ(node_->mining().threads, 1U);
    EXPECT_EQ(node_->dialled().size(), 1U);
}

TEST_F(OperatedNode, SaysWhenItsIndexIsComplete) {
    start();
    submit_block();
    options_.index = true;
    start();
    ASSERT_NE(node_->index(), nullptr);
    ASSERT_TRUE(logs("up to height 1 are in the index"));
    submit_block();
    EXPECT_EQ(node_->index()->height(), Height{2});
}

// The log hears of a block when it is on the disk.
TEST_F(OperatedNode, WritesADownloadBeforeItShowsAnythingOrEnds) {
    const std::vector<std::function<void()>> looks{
        [&] { (void)node_->participant(); }, [&] { (void)node_->archive(); },
        [&] { (void)node_->wallet(); }, [&] { (void)node_->index(); }, [&] { node_.reset(); }};
    start();
    NewHeaders announced;
    while (announced.headers.size() < looks.size() + 5)
        announced.headers.push_back(builder_[builder_.grow(builder_.size() - 1)].block.header);
    const PeerId source{77};
    node_->handle(PeerConnected{.peer = source, .outbound = true});
    node_->handle(MessageArrived{source, hello()});
    node_->handle(MessageArrived{source, announced});
    for (std::size_t i = 0; i < looks.size(); ++i) {
        node_->handle(
            MessageArrived{source, NewBlock{.block = Boxed<Block>{builder_[i + 1].block}}});
        EXPECT_EQ(logged("chain   tip "), i);
        looks[i]();
        EXPECT_EQ(logged("chain   tip "), i + 1);
    }
}

TEST_F(OperatedNode, WarnsOfANamedPeerOnlyIfItLeavesBeforeItsSecondMessage) {
    start();
    const NetworkAddress address = other_.listen();
    for (std::size_t round = 1; round <= 2; ++round) {
        meet(address, 2);
        be_left();
        EXPECT_EQ(logged(turned_away), round - 1);
        EXPECT_EQ(logged(" disconnected: "), 2 * round - 1);
        meet(address, 1);
        be_left();
        EXPECT_EQ(logged(turned_away), round);
        EXPECT_EQ(logged("warning network cannot connect to "), round);
    }
}

TEST_F(OperatedNode, DoesNotBlameANamedPeerForAConnectionThatItEndsItself) {
    start();
    const NetworkAddress address = other_.listen();
    meet(address, 1);
    ASSERT_TRUE(node_->disconnect(node_->peers().front().id));
    EXPECT_EQ(logged("disconnected: closed by the operator"), 1U);
    EXPECT_EQ(logged(turned_away), 0U);
}

TEST_F(OperatedNode, SaysWhyItDoesNotConnect) {
    start();
    const NetworkAddress address = other_.listen();
    node_->ban(address.host, seconds(3'600));
    node_->dial_once(address);
    ASSERT_TRUE(logs("cannot connect to " + to_text(address) + ": its host is banned"));
    EXPECT_EQ(logged("no connection with " + to_text(address) + ": its host is banned"), 1U);
}

TEST_F(OperatedNode, NamesAKeyThatIsNotAllowed) {
    options_.allowed_peers = {test::key_of("somebody else")};
    start();
    other_.network->dial(node_->about().listens_at.front());
    ASSERT_TRUE(logs("no connection with "));
    EXPECT_EQ(logged("not in --allow-peer: " + to_hex(other_.key().view())), 1U);
}

TEST_F(OperatedNode, AdmitsPeersByItsSlotsAndNeverBansItsOwnMachine) {
    options_.limits.inbound.inbound_max = 0;
    start();
    other_.says = {encode_message(hello(), node_->archive()),
                   Bytes{static_cast<Byte>(MessageKind::ping)}};
    other_.network->dial(node_->about().listens_at.front());
    ASSERT_TRUE(logs("disconnected: malformed"));
    EXPECT_TRUE(node_->bans().empty());
}

TEST_F(OperatedNode, SaysThatItCannotMakeItsFolder) {
    options_.folder = folder_.path() / "log" / "node";
    const auto refused = try_start();
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().what, testing::HasSubstr("make the folder"));
}

TEST_F(OperatedNode, WarnsIfTheDatabaseOfItsWalletIsGone) {
    options_.wallet = WalletSource{
        .path = folder_.path() / "my.bzw",
        .file = keys::make_wallet_file(options_.parameters.genesis_hash, keys::keyring_of(7),
                                       keys::secret_of(7), "correct horse", keys::cheap_lock())
                    .value()};
    ASSERT_TRUE(system::write_private_file(options_.wallet->path, encoded(options_.wallet->file)));
    start();
    node_.reset();
    EXPECT_EQ(logged("the wallet's database was missing"), 0U);
    ASSERT_TRUE(std::filesystem::remove(database_beside(options_.wallet->path)));
    start();
    EXPECT_EQ(logged("warning wallet  the wallet's database was missing"), 1U);
}

}  // namespace
}  // namespace bezant::node
