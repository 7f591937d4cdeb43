// SPDX-License-Identifier: Apache-2.0
// A driver without connections: what is on its disk when it sends something.
#include "node/driver/driver.hpp"

#include <gmock/gmock.h>

#include <thread>

#include "core/ledger/codec.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/messages/message_codec.hpp"
#include "core/participant/messages/message_kind.hpp"
#include "node/node_index.hpp"
#include "node/record/replay.hpp"
#include "system/wall_clock.hpp"
#include "tests/support/chain_builder.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/node/loop.hpp"
#include "tests/unit/node/record/recorded_node.hpp"

namespace bezant::node {
namespace {

using test::ChainBuilder;

constexpr PeerId peer{1};
constexpr std::size_t chain_length = 40;

/// Records what is sent.
class Links final : public PeerLinks {
public:
    void send(PeerId, ByteView message) override {
        said.push_back(static_cast<MessageKind>(message.front()));
        EXPECT_NE(said.back(), MessageKind::pong) << "it would overtake payments";
    }
    void send_block(PeerId, BlockIndex) override { said.push_back(MessageKind::block); }
    void send_payment(PeerId, const FullTransactionId& payment) override {
        said.push_back(MessageKind::payment);
        payments.push_back(payment);
    }
    void send_pong(PeerId, ByteView) override { said.push_back(MessageKind::pong); }
    void disconnect(PeerId, Misconduct) override { dropped = true; }
    void dial(const NetworkAddress& address) override { dialled.push_back(address); }

    [[nodiscard]] bool has_told() const {
        return std::ranges::any_of(said, [](MessageKind kind) {
            return kind != MessageKind::get_data && kind != MessageKind::get_headers &&
                   kind != MessageKind::ping;
        });
    }

    std::vector<MessageKind> said;
    std::vector<FullTransactionId> payments;
    std::vector<NetworkAddress> dialled;
    bool dropped = false;
};

class DriverTest : public testing::Test {
protected:
    DriverTest() {
        std::size_t parent = 0;
        while (path_.size() < chain_length) path_.push_back(parent = builder_.grow(parent));
        for (const std::size_t number : path_)
            headers_.push_back(*theirs_.add_header(builder_[number].block.header));
        // Each timer of the participant causes a write, which would hide a missing one.
        chosen_.request_timeout = seconds(3'600);
        open();
    }
    void TearDown() override { driver_.reset(); }

    void open() {
        driver_ =
            Driver::open(
                loop_.get_executor(), builder_.parameters(), miner_.key,
                {.participant = chosen_, .store_folder = folder_.file("store"), .record = record_})
                .value();
        driver_->begin(links_);
    }

    void begin_anew_with_a_record() {
        record_ = RecordOptions{.file = folder_.file("record.bzr"),
                                .version = "1.2.3",
                                .failed = [](const std::string&) {}};
        driver_.reset();
        std::filesystem::remove_all(folder_.file("store"));
        open();
    }
    [[nodiscard]] std::ptrdiff_t recorded(FrameKind kind) const {
        return std::ranges::count(frames_of(driver_->recorder()->file()), kind, &Frame::kind);
    }
    void expect_same_replay() {
        driver_->end_record();
        ASSERT_TRUE(driver_->recorder()->is_whole());
        ReplayWatcher nobody;
        const auto report = replay({.file = driver_->recorder()->file()}, nobody).value();
        EXPECT_FALSE(report.divergence) << report.divergence->event << report.divergence->what;
        EXPECT_FALSE(report.damage) << report.damage->what;
        EXPECT_EQ(report.ending, RecordEnding::clean);
        EXPECT_EQ(report.digest, driver_->recorder()->mix());
        EXPECT_EQ(report.standing, standing_of(driver_->participant(), driver_->archive()));
    }

    /// Returns a payment that spends a coin of the genesis block.
    [[nodiscard]] Transaction payment_of(std::uint32_t coin, Amount amount) const {
        const Transaction& genesis = builder_.parameters().genesis.transactions.front();
        const test::Spend spend = ChainBuilder::spend_of(genesis, coin);
        return test::make_payment(std::span{&spend, 1}, {{amount, {}}}, builder_.parameters());
    }

    void hear(const Message& message) { hear(encode_message(message, theirs_)); }
    /// Checks that everything reported so far is on the disk.
    void hear(const Bytes& message) {
        links_.said.clear();
        driver_->arrived(peer, message);
        loop_.restart();
        loop_.poll();
        if (links_.has_told()) {
            EXPECT_EQ(stored_tip(), tip());
        }
    }
    void meet_and_hear_of_the_chain() {
        driver_->connected({.peer = peer, .outbound = true, .address = {}});
        hear(Hello{.genesis = builder_.parameters().genesis_hash,
                   .nonce = 5,
                   .height = Height{chain_length}});
        hear(Headers{.headers = headers_});
    }
    void hear_block(std::size_t index) {
        hear(encode_block_message(encoded(builder_[path_[index]].block)));
        EXPECT_TRUE(until([&] { return height() == index + 1; }));
    }
    bool until(const std::function<bool()>& is_so) { return test::run_until(loop_, is_so); }

    [[nodiscard]] BlockIndex tip() const { return driver_->participant().chain().tip(); }
    [[nodiscard]] BlockIndex stored_tip() const { return driver_->archive().stored_tip(); }
    [[nodiscard]] std::size_t height() const {
        return driver_->participant().chain().height().value;
    }

    ChainBuilder builder_{5};
    test::Person miner_{"miner"};
    DirectVerifier verifier_;
    Archive theirs_{builder_.parameters(), verifier_};
    std::vector<std::size_t> path_;
    std::vector<BlockIndex> headers_;
    test::TemporaryFolder folder_;
    boost::asio::io_context loop_;
    Links links_;
    ParticipantOptions chosen_;
    std::optional<RecordOptions> record_;
    std::unique_ptr<Driver> driver_;
};

TEST_F(DriverTest, CombinesWritesDuringTheInitialDownload) {
    meet_and_hear_of_the_chain();
    for (std::size_t i = 0; i < 10; ++i) {
        hear_block(i);
        EXPECT_FALSE(links_.has_told());
    }
    EXPECT_LT(stored_tip(), tip());
    for (std::size_t i = 10; i < chain_length; ++i) hear_block(i);
    EXPECT_EQ(stored_tip(), tip()) << "it has caught up";
    EXPECT_FALSE(links_.dropped);
}

TEST_F(DriverTest, WritesAUsersPaymentBeforeItReturns) {
    meet_and_hear_of_the_chain();
    for (std::size_t i = 0; i < 5; ++i) hear_block(i);
    ASSERT_LT(stored_tip(), tip());
    driver_->handle(MiningSwitched{.on = false});
    EXPECT_EQ(stored_tip(), tip());
}

TEST_F(DriverTest, WritesBlocksBeforeItServesThemOrEnds) {
    meet_and_hear_of_the_chain();
    for (std::size_t i = 0; i < 5; ++i) hear_block(i);
    ASSERT_LT(stored_tip(), tip());
    EXPECT_FALSE(driver_->block_message(tip()).empty());
    EXPECT_EQ(stored_tip(), tip());
    for (std::size_t i = 5; i < 10; ++i) hear_block(i);
    ASSERT_LT(stored_tip(), tip());
    driver_->flush();
    EXPECT_EQ(stored_tip(), tip());
}

TEST_F(DriverTest, AnswersOnlyWithBlocksOnTheDisk) {
    meet_and_hear_of_the_chain();
    for (std::size_t i = 0; i < 5; ++i) hear_block(i);
    ASSERT_LT(stored_tip(), tip());
    hear(Ping{.nonce = 1});
    EXPECT_TRUE(links_.has_told());
    EXPECT_EQ(stored_tip(), tip());
}

TEST_F(DriverTest, QueuesPaymentsByIdAndEncodesThemLater) {
    meet_and_hear_of_the_chain();
    const Transaction payment = payment_of(0, Amount{5});
    driver_->handle(PaymentSubmitted{driver_->add_transaction(payment)});
    const TransactionIndex theirs = theirs_.add_transaction(payment);
    hear(Inventory{.payments = {theirs}});
    hear(GetData{.payments = {theirs}, .blocks = {}});
    const FullTransactionId id = full_transaction_id(encoded(payment));
    EXPECT_THAT(links_.payments, testing::ElementsAre(id));
    EXPECT_EQ(driver_->payment_message(id),
              encode_message(PaymentMessage{.payment = theirs}, theirs_));
}

TEST_F(DriverTest, AnswersNotFoundForAForgottenPayment) {
    meet_and_hear_of_the_chain();
    FullTransactionId id;
    id.bytes.fill(7);
    const TransactionIndex named = theirs_.name_transaction(id);
    const Bytes not_found = encode_message(NotFound{.payments = {named}, .blocks = {}}, theirs_);
    EXPECT_EQ(driver_->payment_message(id), not_found);
    hear(Inventory{.payments = {named}});
    ASSERT_TRUE(driver_->archive().transactions().find(id)) << "it has a name, and no content";
    EXPECT_EQ(driver_->payment_message(id), not_found);
}

TEST_F(DriverTest, WritesAfterAWhileWithoutFurtherEvents) {
    meet_and_hear_of_the_chain();
    for (std::size_t i = 0; i < 5; ++i) hear_block(i);
    ASSERT_LT(stored_tip(), tip());
    EXPECT_TRUE(until([&] { return stored_tip() == tip(); }));
}

TEST_F(DriverTest, WritesAfterAWhileAlsoIfAnotherWriteCameBetween) {
    meet_and_hear_of_the_chain();
    hear_block(0);
    driver_->flush();
    hear_block(1);
    EXPECT_TRUE(until([&] { return stored_tip() == tip(); }));
}

TEST_F(DriverTest, HandlesAllMessagesBeforeADisconnection) {
    meet_and_hear_of_the_chain();
    for (std::size_t i = 0; i < 10; ++i)
        driver_->arrived(peer, encode_block_message(encoded(builder_[path_[i]].block)));
    driver_->disconnected(peer);
    EXPECT_EQ(height(), 10U);
}

TEST_F(DriverTest, KeepsItsAddressBookOverARestart) {
    const NetworkAddress known{.host = ipv4_host(1, 2, 3, 4), .port = 7'333};
    driver_->handle(AddressesGiven{{known}});
    driver_->save_addresses();
    driver_.reset();
    open();
    EXPECT_NE(driver_->participant().addresses().find(known), nullptr);
}

TEST_F(DriverTest, ContinuesAfterACrashFromTheLastWrite) {
    meet_and_hear_of_the_chain();
    for (std::size_t i = 0; i < 5; ++i) hear_block(i);
    driver_->flush();
    for (std::size_t i = 5; i < 10; ++i) hear_block(i);
    ASSERT_LT(stored_tip(), tip());
    driver_.reset();
    open();
    EXPECT_EQ(height(), 5U);
    meet_and_hear_of_the_chain();
    for (std::size_t i = 5; i < chain_length; ++i) hear_block(i);
    EXPECT_EQ(stored_tip(), tip());
}

TEST_F(DriverTest, ReplaysAnInitialDownload) {
    begin_anew_with_a_record();
    meet_and_hear_of_the_chain();
    for (std::size_t i = 0; i < 10; ++i) hear_block(i);
    ASSERT_LT(stored_tip(), tip());
    driver_->flush();  // as before a read by another part of the program
    for (std::size_t i = 10; i < 20; ++i) hear_block(i);
    hear(Ping{.nonce = 1});
    hear(encode_block_message(encoded(builder_[path_[3]].block)));  // the block is known by now
    for (std::size_t i = 20; i < 25; ++i) hear_block(i);
    ASSERT_LT(stored_tip(), tip());
    expect_same_replay();
}

// The replay does not have the results that were found while the payments waited.
TEST_F(DriverTest, JudgesAndReplaysPaymentsThatWereVerifiedTogether) {
    begin_anew_with_a_record();
    driver_->connected({.peer = peer, .outbound = true, .address = {}});
    hear(Hello{.genesis = builder_.parameters().genesis_hash, .nonce = 5, .height = {}});
    hear(Headers{});
    const Transaction sound = payment_of(0, Amount{5});
    const Transaction double_spend = payment_of(0, Amount{6});
    const Transaction also_submitted = payment_of(1, Amount{5});
    Transaction forged = payment_of(2, Amount{5});
    forged.inputs.front().signature.bytes[40] ^= 1U;
    std::vector<TransactionIndex> sent;
    for (const Transaction& each : {sound, double_spend, also_submitted, forged})
        sent.push_back(theirs_.add_transaction(each));
    for (const TransactionIndex each : sent) hear(Inventory{.payments = {each}});
    for (const TransactionIndex each : sent)
        driver_->arrived(peer, encode_message(PaymentMessage{.payment = each}, theirs_));
    driver_->handle(PaymentSubmitted{driver_->add_transaction(also_submitted)});
    driver_->disconnected(peer);

    const Mempool& pool = driver_->participant().mempool();
    EXPECT_EQ(pool.size(), 2U);
    EXPECT_TRUE(pool.contains(driver_->add_transaction(sound)));
    EXPECT_TRUE(pool.contains(driver_->add_transaction(also_submitted)));
    expect_same_replay();
}

TEST_F(DriverTest, QueuesTheBlocksAndPongsThatAPeerAsksFor) {
    meet_and_hear_of_the_chain();
    for (std::size_t i = 0; i < chain_length; ++i) hear_block(i);
    hear(GetData{.payments = {}, .blocks = {headers_.back()}});
    EXPECT_THAT(links_.said, testing::Contains(MessageKind::block));
    hear(Ping{.nonce = 1});
    EXPECT_THAT(links_.said, testing::Contains(MessageKind::pong));
}

TEST_F(DriverTest, DialsForTheParticipantAndTellsItOfAFailure) {
    chosen_.outbound_slots = 1;
    begin_anew_with_a_record();
    const NetworkAddress known{.host = ipv4_host(1, 2, 3, 4), .port = 7'333};
    driver_->handle(AddressesGiven{{known}});
    driver_->handle(TimerFired{{.kind = TimerKind::tend_peers, .peer = {}}});
    EXPECT_THAT(links_.dialled, testing::ElementsAre(known));
    const auto events = driver_->recorder()->events();
    driver_->dial_failed(known);
    EXPECT_EQ(driver_->recorder()->events(), events + 1);
}

TEST_F(DriverTest, ForgetsAPeerAndItsTimersWhoeverEndsTheConnection) {
    chosen_.request_timeout = chosen_.ping_interval = microseconds(1);
    for (const bool is_dropped : {false, true}) {
        begin_anew_with_a_record();
        driver_->connected({.peer = peer, .outbound = true, .address = {}});
        driver_->handle(MessageArrived{
            peer, Hello{.genesis = builder_.parameters().genesis_hash, .nonce = 5, .height = {}}});
        ASSERT_NE(driver_->participant().version_of(peer), 0U);
        if (is_dropped)
            driver_->arrived(peer, Bytes{static_cast<Byte>(MessageKind::ping)});
        else
            driver_->disconnected(peer);
        EXPECT_EQ(links_.dropped, is_dropped);
        EXPECT_EQ(driver_->participant().version_of(peer), 0U);
        const auto events = driver_->recorder()->events();
        loop_.restart();
        loop_.poll();
        EXPECT_EQ(driver_->recorder()->events(), events);
    }
}

TEST_F(DriverTest, TellsListenersWhenAMessageHasArrived) {
    struct Stopwatch final : NodeListener {
        void noticed(const Notice&, Time now) override { last = now; }
        void peer_connected(const PeerReport&) override {}
        void peer_gone(const PeerReport&) override {}
        Time last;
    } listener;
    driver_->connected({.peer = peer, .outbound = true, .address = {}});
    driver_->add_listener(listener);
    const Time before = system::time_of_day();
    driver_->arrived(peer, Bytes{static_cast<Byte>(MessageKind::ping)});
    EXPECT_GE(listener.last, before);
    driver_->remove_listener(listener);
}

TEST_F(DriverTest, RecordsAWriteBetweenEventsOnlyIfThereIsOne) {
    begin_anew_with_a_record();
    meet_and_hear_of_the_chain();
    driver_->flush();
    EXPECT_EQ(recorded(FrameKind::stored), 0);
    hear_block(0);
    driver_->flush();
    driver_->flush();
    EXPECT_EQ(recorded(FrameKind::stored), 1);
}

TEST_F(DriverTest, NeitherRecordsNorCountsCoinsThatAreInMemory) {
    begin_anew_with_a_record();
    const Transaction payment = payment_of(0, Amount{5});
    // More often than there is room for coins, at 120 bytes each.
    for (std::size_t i = 0; i < forgetting_bytes_min / 4 / 100; ++i)
        ASSERT_TRUE(driver_->find_coin(payment.inputs.front().previous));
    driver_->verify_together(std::span{&payment, 1});
    EXPECT_EQ(recorded(FrameKind::forgotten), 0);
    const auto sought = recorded(FrameKind::coin_sought);
    driver_->verify_together(std::span{&payment, 1});
    EXPECT_EQ(recorded(FrameKind::coin_sought), sought);
}

// The loop does not run, so the driver never hears of a nonce, and the job stays the same.
TEST_F(DriverTest, MinesOnlyWhileItIsSwitchedOnAndNoPeerIsAskedForManyBlocks) {
    const auto begins_to_hash = [&] {
        const auto end = std::chrono::steady_clock::now() + test::patience;
        while (driver_->mining().hashes_per_second == 0 && std::chrono::steady_clock::now() < end)
            std::this_thread::yield();
        return driver_->mining().hashes_per_second > 0;
    };
    driver_->connected({.peer = peer, .outbound = true, .address = {}});
    hear(Hello{.genesis = builder_.parameters().genesis_hash, .nonce = 5, .height = {}});
    driver_->mine(1);
    ASSERT_TRUE(begins_to_hash());
    EXPECT_FALSE(driver_->withholds_work());

    MiningPause pause{builder_.parameters().block_interval_seconds};
    pause.note(chain_length, system::time_of_day());
    driver_->arrived(peer, encode_message(Headers{.headers = headers_}, theirs_));
    const bool is_paused = driver_->withholds_work() && driver_->mining().hashes_per_second == 0;
    EXPECT_TRUE(is_paused || system::time_of_day() >= pause.end());

    driver_->disconnected(peer);
    EXPECT_FALSE(driver_->withholds_work());
    ASSERT_TRUE(begins_to_hash());
    driver_->handle(MiningSwitched{.on = false});
    EXPECT_EQ(driver_->mining().hashes_per_second, 0);
}

TEST_F(DriverTest, RefusesAStoreThatLacksABlock) {
    for (std::size_t i = 0; i < 3; ++i)
        driver_->handle(BlockSubmitted{Boxed<Block>{builder_[path_[i]].block}});
    {
        store::Database::Batch batch{driver_->database()};
        batch.remove(store::Family::block_index, store::sequence_key(2));
        ASSERT_TRUE(driver_->database().write(std::move(batch)));
    }
    driver_.reset();
    const auto opened = Driver::open(loop_.get_executor(), builder_.parameters(), miner_.key,
                                     {.store_folder = folder_.file("store")});
    ASSERT_FALSE(opened);
    EXPECT_TRUE(opened.error().what.contains("lacks a block"));
}

TEST_F(DriverTest, AFailureToWriteTheAddressesOrTheIndexEndsTheProgram) {
    struct Stopped {};
    driver_.reset();
    driver_ = Driver::open(loop_.get_executor(), builder_.parameters(), miner_.key,
                           {.store_folder = folder_.file("store"),
                            .database = {.access = store::Access::read,
                                         .failed = [](const std::string&) { throw Stopped{}; }}})
                  .value();
    EXPECT_THROW(driver_->save_addresses(), Stopped);
    const auto build_index = [&] {
        const NodeIndex index{loop_.get_executor(), *driver_, [] {}};
        loop_.poll();
    };
    EXPECT_THROW(build_index(), Stopped);
}

}  // namespace
}  // namespace bezant::node
