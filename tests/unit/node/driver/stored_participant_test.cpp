// SPDX-License-Identifier: Apache-2.0
// What a stored participant has in memory and on its disk when there are rival blocks.
#include "node/driver/stored_participant.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <deque>

#include "core/ledger/codec.hpp"
#include "core/participant/messages/message_codec.hpp"
#include "node/store/store_verification.hpp"
#include "tests/support/block_builder.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::node {
namespace {

using test::Person;

/// A stored participant, a scripted peer, and everything that can be mined.
class Rivalry : public testing::Test {
protected:
    static constexpr std::uint32_t payments_per_block = 10;
    static constexpr std::uint32_t heights_max = 150;
    static constexpr PeerId peer{1};
    /// As many blocks share a write during a download.
    static constexpr std::uint32_t blocks_per_write = 1'000;

    /// Passes on blocks to store, and records what the participant requests from its peer.
    class Sink final : public Effects {
    public:
        explicit Sink(Rivalry& test) : test_(test) {}
        void send(PeerId, Message message) override {
            if (const auto* asked = std::get_if<GetData>(&message))
                test_.asked.insert(test_.asked.end(), asked->blocks.begin(), asked->blocks.end());
        }
        void disconnect(PeerId, Misconduct why) override { ADD_FAILURE() << to_text(why); }
        void set_timer(Timer, Time) override {}
        void store(BlockIndex block) override { test_.node->store(block); }
        void mine(const MiningJob&) override {}
        void stop_mining() override {}
        void charge(Verification) override {}
        void notice(const Notice&) override {}
        void dial(const NetworkAddress&) override {}

    private:
        Rivalry& test_;
    };

    Rivalry() { start(); }

    /// Starts the participant, or restarts it.
    void start() {
        node.reset();
        start_on(
            store::StoredLedger::open(folder.file("store"), parameters, {.synced = false}).value());
    }
    void start_on(std::unique_ptr<store::StoredLedger> ledger) {
        asked.clear();
        ParticipantOptions options;
        options.transactions_in_memory_min = 50;
        ParticipantStart begin{.signer = std::make_unique<SigningKey>(Person{"node"}.key),
                               .options = options,
                               .seed = 1,
                               .peers = {.book = AddressBook{AddressSecret{}, AddressBookLimits{},
                                                             AddressRealm::internet},
                                         .anchors = {}}};
        node = StoredParticipant::open(std::move(ledger), parameters, std::move(begin)).value();
        handle(Started{});
    }

    void handle(const Event& event) { node->handle(event, now, sink); }

    /// Makes a block on this parent. All blocks of one height have the same payments.
    Block block_on(const Block& parent, std::uint32_t height, const Person& miner) const {
        std::vector<Transaction> payments;
        const Transaction& given = parameters.genesis.transactions.front();
        for (std::uint32_t i = 0; i < payments_per_block; ++i) {
            const test::Spend coin =
                test::coin_of(given, (height - 1) * payments_per_block + i, payer);
            payments.push_back(test::make_payment(std::span{&coin, 1}, {coin.coin}, parameters));
        }
        return test::make_block({.previous = block_hash(parent.header),
                                 .height = Height{height},
                                 .time = parameters.genesis.header.time + height * 10,
                                 .target = parameters.target_limit},
                                miner, std::move(payments), {}, parameters);
    }

    /// A chain of blocks without payments, from the genesis block on.
    std::vector<Block> empty_chain(const Person& miner, std::uint32_t height) const {
        std::vector<Block> chain{parameters.genesis};
        for (std::uint32_t at = 1; at <= height; ++at) {
            chain.push_back(test::make_block({.previous = block_hash(chain.back().header),
                                              .height = Height{at},
                                              .time = parameters.genesis.header.time + at * 10,
                                              .target = parameters.target_limit},
                                             miner, {}, {}, parameters));
        }
        return chain;
    }
    void deliver(std::span<const Block> blocks) {
        for (const Block& block : blocks)
            handle(MessageArrived{peer, NewBlock{.block = Boxed<Block>{block}}});
    }

    /// The blocks above genesis, by height.
    std::vector<Block> branch(const Person& miner, std::uint32_t height) const {
        std::vector<Block> blocks{parameters.genesis};
        for (std::uint32_t at = 1; at <= height; ++at)
            blocks.push_back(block_on(blocks.back(), at, miner));
        blocks.erase(blocks.begin());
        return blocks;
    }

    void submit(std::span<const Block> blocks) {
        for (const Block& block : blocks) handle(BlockSubmitted{Boxed<Block>{block}});
    }

    void greet() {
        handle(PeerConnected{.peer = peer, .outbound = false});
        handle(MessageArrived{peer, Hello{.version = protocol_version,
                                          .genesis = parameters.genesis_hash,
                                          .nonce = 77,
                                          .height = Height{0}}});
    }
    void tell_headers(std::span<const Block> blocks) {
        NewHeaders message;
        for (const Block& block : blocks) message.headers.push_back(block.header);
        handle(MessageArrived{peer, std::move(message)});
    }
    /// Sends the participant the blocks that it requested, the last one first, except the withheld
    /// block.
    void answer(std::span<const Block> blocks, const Block* withheld = nullptr) {
        while (!asked.empty()) {
            const BlockHash hash = node->archive().blocks()[asked.back()].hash;
            asked.pop_back();
            const auto block = std::ranges::find_if(
                blocks, [&](const Block& each) { return block_hash(each.header) == hash; });
            ASSERT_NE(block, blocks.end());
            if (&*block != withheld)
                handle(MessageArrived{peer, NewBlock{.block = Boxed<Block>{*block}}});
        }
    }

    [[nodiscard]] BlockIndex index(const Block& block) const {
        return *node->archive().blocks().find(block_hash(block.header));
    }
    [[nodiscard]] BlockHash tip() const {
        return node->archive().blocks()[node->participant().chain().tip()].hash;
    }
    /// Checks the store against its best chain, to the last coin.
    void expect_intact_store() {
        DirectVerifier verifier;
        const auto account =
            store::verify_store(node->ledger(), verifier, [](Height, std::uint32_t) {});
        EXPECT_TRUE(account) << account.error().check << ": " << account.error().detail;
    }

    const Person payer{"payer"};
    const Person one{"one"};
    const Person two{"two"};
    const Parameters parameters = *built_in_parameters(
        "local", std::vector<Output>(std::size_t{heights_max} * payments_per_block,
                                     Output{Amount{1'000}, payer.owner}));
    const Time now = from_unix_seconds(parameters.genesis.header.time + 100'000);
    test::TemporaryFolder folder;
    Sink sink{*this};
    std::vector<BlockIndex> asked;
    std::unique_ptr<StoredParticipant> node;
};

TEST_F(Rivalry, MemoryIsBoundedThoughEachBlockHasARival) {
    std::size_t most = 0;
    Block last = parameters.genesis;
    for (std::uint32_t height = 1; height <= heights_max; ++height) {
        const Block best = block_on(last, height, one);
        submit(std::array{best, block_on(last, height, two)});
        ASSERT_EQ(tip(), block_hash(best.header));
        most = std::max(most, node->archive().transactions().known_count());
        last = best;
    }
    // Two blocks for each of 25 heights, and the genesis block.
    EXPECT_LT(most, 2 * 26 * (payments_per_block + 2));
}

TEST_F(Rivalry, AStaleBranchCanWinWithoutItsBodiesInMemory) {
    const auto first = branch(one, 80);
    const auto second = branch(two, 81);
    submit(std::span{first}.first(10));
    submit(std::span{second}.first(5));
    submit(std::span{first}.subspan(10));
    ASSERT_EQ(tip(), block_hash(first.back().header));
    ASSERT_FALSE(node->archive().is_loaded(index(second.front())));
    ASSERT_TRUE(node->archive().has_body(index(second.front())));
    submit(std::span{second}.subspan(5));
    EXPECT_EQ(tip(), block_hash(second.back().header));
    EXPECT_EQ(node->participant().mempool().size(), 0U) << "both have the same payments";
    expect_intact_store();
}

TEST_F(Rivalry, AFailureToWriteABlockEndsTheProgram) {
    struct Stopped {};
    node.reset();
    start_on(store::StoredLedger::open_to_read(
                 folder.file("store"), {.failed = [](const std::string&) { throw Stopped{}; }})
                 .value());
    EXPECT_THROW(submit(branch(one, 1)), Stopped);
}

TEST_F(Rivalry, ADownloadGoesOnWhileAnotherThreadWrites) {
    const std::vector<Block> chain = empty_chain(one, 2 * blocks_per_write + 10);
    std::vector<std::string> writes;
    node->watch_writes([&] { writes.emplace_back("begun"); }, [&] { writes.emplace_back("done"); });
    greet();
    tell_headers(std::span{chain}.subspan(1));
    writes.clear();
    deliver(std::span{chain}.subspan(1, blocks_per_write + 4));
    EXPECT_EQ(tip(), block_hash(chain[blocks_per_write + 4].header));
    EXPECT_THAT(writes, testing::ElementsAre("begun"));
    EXPECT_EQ(node->ledger().tip(), parameters.genesis_hash) << "as it was before the write";
    deliver(std::span{chain}.subspan(blocks_per_write + 5, blocks_per_write - 4));
    EXPECT_THAT(writes, testing::ElementsAre("begun", "done", "begun"));
    EXPECT_EQ(node->ledger().tip(), block_hash(chain[blocks_per_write].header));
    EXPECT_TRUE(node->is_unsynced());
    node->flush();
    EXPECT_FALSE(node->is_unsynced());
    EXPECT_EQ(node->ledger().tip(), tip());
    expect_intact_store();
}

TEST_F(Rivalry, ALongRivalBranchCanWinDuringADownload) {
    const std::vector<Block> first = empty_chain(one, blocks_per_write + 10);
    const std::vector<Block> second = empty_chain(two, 2 * blocks_per_write + 10);
    greet();
    tell_headers(std::span{first}.subspan(1));
    deliver(std::span{first}.subspan(1, blocks_per_write));
    tell_headers(std::span{second}.subspan(1));
    deliver(std::span{second}.subspan(1, 2 * blocks_per_write));
    EXPECT_EQ(tip(), block_hash(second[2 * blocks_per_write].header));
    EXPECT_EQ(node->ledger().tip(), tip()) << "a write that leaves a branch is waited for";
    expect_intact_store();
}

TEST_F(Rivalry, StaleBlocksAndTheTipAreTheSameAfterARestart) {
    const auto first = branch(one, 60);
    const auto second = branch(two, 61);
    submit(first);
    submit(std::span{second}.first(60));
    start();
    EXPECT_EQ(tip(), block_hash(first.back().header)) << "first seen wins";
    EXPECT_TRUE(node->participant().chain().is_connected(index(second[59])));
    submit(std::span{second}.subspan(60));
    EXPECT_EQ(tip(), block_hash(second.back().header));
    expect_intact_store();
}

TEST_F(Rivalry, WaitingBodiesOfALosingBranchAreForgottenAndFetchedAgainIfItWins) {
    const auto first = branch(one, 80);
    const auto second = branch(two, 90);
    greet();
    tell_headers(std::span{second}.first(10));
    answer(second, &second.front());
    ASSERT_EQ(node->participant().chain().waiting_count(), 9U);
    submit(first);
    EXPECT_EQ(node->participant().chain().waiting_count(), 0U);
    EXPECT_EQ(node->participant().chain().waiting_bytes(), 0U);
    EXPECT_FALSE(node->archive().has_body(index(second[5])));
    // The withheld block is still requested.
    handle(MessageArrived{peer, NewBlock{.block = Boxed<Block>{second.front()}}});
    tell_headers(std::span{second}.subspan(10));
    answer(second);
    EXPECT_EQ(tip(), block_hash(second.back().header));
    expect_intact_store();
}

TEST_F(Rivalry, ABlockStaysSetAsideOverARestartUntilItIsAllowedAgain) {
    const std::vector<Block> chain = empty_chain(one, 8);
    greet();
    tell_headers(std::span{chain}.subspan(1));
    deliver(std::span{chain}.subspan(1, 5));
    ASSERT_TRUE(node->is_unsynced());
    handle(BlockSetAside{.block = index(chain[3])});
    start();
    EXPECT_EQ(tip(), block_hash(chain[2].header));
    handle(BlockSetAside{.block = index(chain[3]), .is_aside = false});
    start();
    EXPECT_EQ(tip(), block_hash(chain[5].header));
    EXPECT_THAT(node->participant().chain().blocks_set_aside(), testing::IsEmpty());
    expect_intact_store();
}

TEST_F(Rivalry, AStaleBlockIsStoredOnceThoughItWinsLater) {
    const auto second = branch(two, 3);
    submit(branch(one, 2));
    submit(std::span{second}.first(1));
    start();
    submit(std::span{second}.subspan(1));
    std::size_t stored = 0;
    node->ledger().each_block([&](std::uint64_t, const store::BlockRecord&) { ++stored; });
    EXPECT_EQ(stored, 5U);
}

TEST_F(Rivalry, EverythingIsWrittenBeforeUnusedFactsAreForgotten) {
    const auto blocks = branch(one, 4);
    greet();
    tell_headers(blocks);
    deliver(std::span{blocks}.first(2));
    ASSERT_TRUE(node->is_unsynced());
    node->facts().add_transaction(blocks.back().transactions.back());
    const std::size_t known = node->archive().transactions().known_count();
    node->forget_unused();
    EXPECT_EQ(node->ledger().tip(), block_hash(blocks[1].header));
    EXPECT_LT(node->archive().transactions().known_count(), known);
}

// Listeners must hear of a payment before it can be forgotten.
TEST_F(Rivalry, ADownloadWritesEveryEightMegabytesAndWaitsOnlyIfPaymentsOfThePoolAreInThem) {
    const Transaction& given = parameters.genesis.transactions.front();
    std::vector<Block> chain{parameters.genesis};
    std::vector<std::size_t> last_of_write;
    std::uint32_t spent = 0;
    for (std::size_t bytes = 0; last_of_write.size() < 2;) {
        std::vector<Transaction> payments;
        for (std::uint32_t i = 0; i < payments_per_block; ++i) {
            const test::Spend coin = test::coin_of(given, spent++, payer);
            const std::vector<Output> outputs(spent == 1 ? 1 : 1'000, Output{Amount{1}, {}});
            payments.push_back(test::make_payment(std::span{&coin, 1}, outputs, parameters));
        }
        const auto height = static_cast<std::uint32_t>(chain.size());
        chain.push_back(test::make_block({.previous = block_hash(chain.back().header),
                                          .height = Height{height},
                                          .time = parameters.genesis.header.time + height * 10,
                                          .target = parameters.target_limit},
                                         one, std::move(payments), {}, parameters));
        for (const Transaction& each : chain.back().transactions) bytes += encoded_size(each);
        if (bytes < 8'000'000) continue;
        last_of_write.push_back(height);
        bytes = 0;
    }
    chain.push_back(block_on(chain.back(), static_cast<std::uint32_t>(chain.size()), one));
    handle(PaymentSubmitted{node->facts().add_transaction(chain[1].transactions[1])});
    ASSERT_EQ(node->participant().mempool().size(), 1U);
    greet();
    tell_headers(std::span{chain}.subspan(1));
    std::vector<std::size_t> begun;
    std::vector<std::size_t> done;
    const auto height = [&] { return node->participant().chain().height().value; };
    node->watch_writes([&] { begun.push_back(height()); }, [&] { done.push_back(height()); });
    deliver(std::span{chain}.subspan(1, last_of_write.back()));
    EXPECT_EQ(begun, last_of_write);
    EXPECT_THAT(done, testing::ElementsAre(last_of_write.front()));
    node->flush();
}

TEST_F(Rivalry, AFailureOfTheWritingThreadEndsTheProgram) {
    struct Stopped {};
    node.reset();
    start_on(store::StoredLedger::open_to_read(
                 folder.file("store"), {.failed = [](const std::string&) { throw Stopped{}; }})
                 .value());
    const std::vector<Block> chain = empty_chain(one, 2 * blocks_per_write + 1);
    greet();
    tell_headers(std::span{chain}.subspan(1));
    EXPECT_THROW(deliver(std::span{chain}.subspan(1, 2 * blocks_per_write)), Stopped);
}

}  // namespace
}  // namespace bezant::node
