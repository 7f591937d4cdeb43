// SPDX-License-Identifier: Apache-2.0
// How much a node reads from its store when it starts, and how much of what requests read it keeps.
#include <gtest/gtest.h>

#include <boost/asio/io_context.hpp>

#include "core/participant/messages/message_codec.hpp"
#include "node/driver/driver.hpp"
#include "node/record/replay.hpp"
#include "tests/support/block_builder.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/node/record/recorded_node.hpp"

namespace bezant::node {
namespace {

/// Counts what an archive reads from a store.
class CountedFacts final : public StoredFacts {
public:
    explicit CountedFacts(const StoredFacts& facts) : facts_(facts) {}

    [[nodiscard]] std::optional<Coin> coin(const OutPoint& outpoint) const override {
        ++coins;
        return facts_.coin(outpoint);
    }
    [[nodiscard]] std::optional<Block> block(const BlockHash& hash) const override {
        ++blocks;
        return facts_.block(hash);
    }
    [[nodiscard]] std::optional<std::vector<SpentCoin>> spent_by(
        const BlockHash& hash) const override {
        ++blocks;
        return facts_.spent_by(hash);
    }
    void each_coin(const std::function<bool(const OutPoint&, const Coin&)>& visit) const override {
        facts_.each_coin([&](const OutPoint& outpoint, const Coin& coin) {
            ++coins;
            return visit(outpoint, coin);
        });
    }

    mutable std::size_t coins = 0;
    mutable std::size_t blocks = 0;

private:
    const StoredFacts& facts_;
};

/// Keeps the kinds of the messages that are sent.
class SentKinds final : public PeerLinks {
public:
    void send(PeerId, ByteView message) override {
        kinds.push_back(static_cast<MessageKind>(message.front()));
    }
    void send_block(PeerId, BlockIndex) override {}
    void send_payment(PeerId, const FullTransactionId&) override {}
    void send_pong(PeerId, ByteView) override {}
    void disconnect(PeerId, Misconduct why) override { ADD_FAILURE() << to_text(why); }
    void dial(const NetworkAddress&) override {}

    std::vector<MessageKind> kinds;
};

class StoreReads : public testing::Test {
protected:
    static constexpr PeerId asker{1};

    StoreReads() { restart(); }

    void restart(std::optional<RecordOptions> record = {}) {
        driver.reset();
        driver = Driver::open(loop.get_executor(), parameters, miner.key,
                              {.store_folder = folder.file("store"),
                               .database = {.synced = false},
                               .record = std::move(record)})
                     .value();
        driver->begin(links);
    }

    /// Makes a block on the last one, with a payment that has this many outputs beside its change.
    Block next_block(std::size_t outputs) const {
        std::vector<Output> paid(outputs + 1, Output{Amount{1}, {}});
        paid.front() = {Amount{change.coin.amount.value - outputs}, payer.owner};
        const auto height = static_cast<std::uint32_t>(chain.size());
        return test::make_block(
            {.previous = block_hash(chain.back().header),
             .height = Height{height},
             .time = parameters.genesis.header.time + height * 10,
             .target = parameters.target_limit},
            miner, {test::make_payment(std::span{&change, 1}, paid, parameters)}, {}, parameters);
    }
    void grow(std::size_t blocks, std::size_t outputs) {
        for (std::size_t i = 0; i < blocks; ++i) {
            chain.push_back(next_block(outputs));
            change = test::coin_of(chain.back().transactions.back(), 0, payer);
            driver->handle(BlockSubmitted{Boxed<Block>{chain.back()}});
        }
        ASSERT_EQ(driver->participant().chain().height().value, chain.size() - 1);
    }
    /// Stores blocks that take more memory than unused facts may, and restarts with a record.
    void grow_beyond_the_bound() {
        grow(300, 2'000);
        ASSERT_GT(300 * memory_bytes_of(chain.back().transactions.back()), forgetting_bytes_min);
        grow(blocks_in_memory_min, 0);
        restart(RecordOptions{.file = folder.file("record.bzr"), .version = "1", .failed = {}});
    }

    /// Restarts, and returns whether a message of a new peer is answered with one of this kind.
    bool answers_after_a_start(const Message& message, MessageKind kind) {
        const Bytes bytes = encode_message(message, driver->archive());
        restart();
        driver->connected({.peer = asker, .outbound = true, .address = {}});
        driver->handle(MessageArrived{
            asker, Hello{.genesis = parameters.genesis_hash, .nonce = 5, .height = {}}});
        links.kinds.clear();
        driver->arrived(asker, bytes);
        return std::ranges::count(links.kinds, kind) == 1;
    }

    const test::Person payer{"payer"};
    const test::Person miner{"miner"};
    const Parameters parameters =
        *built_in_parameters("local", std::vector<Output>{{bezants(1), payer.owner}});
    std::vector<Block> chain{parameters.genesis};
    test::Spend change = test::coin_of(parameters.genesis.transactions.front(), 0, payer);
    test::TemporaryFolder folder;
    boost::asio::io_context loop;
    SentKinds links;
    std::unique_ptr<Driver> driver;
};

TEST_F(StoreReads, AStartReadsNoBodyAndOnlyTheCoinsOfGenesis) {
    grow(40, 10);
    const Balance balance = driver->participant().balance();
    driver.reset();
    const auto ledger = store::StoredLedger::open(folder.file("store"), parameters).value();
    const CountedFacts reads{*ledger};
    DirectVerifier verifier;
    Archive archive{parameters, verifier, {.stored = &reads}};
    const auto stored = store::LedgerStorage{*ledger, archive}.load().value();
    const Participant participant{archive, miner.key, {}, Random{1}, stored};
    EXPECT_EQ(participant.chain().height(), Height{40});
    EXPECT_EQ(reads.blocks, 0U);
    EXPECT_LE(reads.coins, parameters.genesis.transactions.front().outputs.size());

    EXPECT_GT(balance.spendable, Amount{});
    EXPECT_EQ(participant.balance().spendable, balance.spendable);
    EXPECT_EQ(participant.balance().immature, balance.immature);
    EXPECT_EQ(reads.blocks, 0U);
}

TEST_F(StoreReads, NewBlocksAreServedInCompactFormAfterAStart) {
    grow(3, 1);
    const BlockIndex tip = driver->participant().chain().tip();
    EXPECT_TRUE(answers_after_a_start(GetCompactBlock{tip}, MessageKind::compact_block));
    EXPECT_TRUE(answers_after_a_start(GetMissingTransactions{.block = tip, .positions = {1}},
                                      MessageKind::missing_transactions));
}

TEST_F(StoreReads, RequestsWithoutEventsDoNotPullBlocksIntoMemory) {
    grow_beyond_the_bound();
    const Archive& archive = driver->archive();
    for (std::uint32_t height = 0; height < chain.size(); ++height) {
        const BlockIndex block = driver->participant().chain().block_at(Height{height});
        driver->load(block);
        ASSERT_EQ(archive.assemble(block), chain[height]);
        ASSERT_LT(archive.transactions().known_memory_bytes(), forgetting_bytes_min / 2);
    }
    const auto forgettings = std::ranges::count(frames_of(driver->recorder()->file()),
                                                FrameKind::forgotten, &Frame::kind);
    EXPECT_GT(forgettings, 0);
    EXPECT_LT(forgettings, 50) << "many blocks are read between two";
    grow(1, 1);
    driver->end_record();
    ReplayWatcher nobody;
    const auto report = replay({.file = driver->recorder()->file()}, nobody).value();
    EXPECT_FALSE(report.divergence || report.damage);
    EXPECT_EQ(report.ending, RecordEnding::clean);
}

TEST_F(StoreReads, RequestsWithoutEventsDoNotPullCoinsIntoMemory) {
    constexpr std::uint32_t outputs = 2'000;
    grow(100, outputs);
    restart();
    for (const Block& block : std::span{chain}.subspan(1)) {
        const TransactionId id = transaction_id(block.transactions.back());
        for (std::uint32_t i = 1; i <= outputs; ++i) ASSERT_TRUE(driver->find_coin({id, i}));
    }
    EXPECT_LT(driver->archive().coins().size(), 75 * outputs);
}

TEST_F(StoreReads, RequestsWithoutEventsDoNotPileUpPayments) {
    Transaction payment = next_block(2'000).transactions.back();
    const std::size_t bytes = memory_bytes_of(payment);
    for (std::size_t added = 0; added < forgetting_bytes_min + 10 * bytes; added += bytes) {
        ++payment.lock_height.value;
        driver->add_transaction(payment);
        ASSERT_LT(driver->archive().transactions().known_memory_bytes(),
                  forgetting_bytes_min + 2 * bytes);
    }
}

}  // namespace
}  // namespace bezant::node
