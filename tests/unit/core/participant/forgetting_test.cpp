// SPDX-License-Identifier: Apache-2.0
// A participant with a store of its own, which forgets buried facts and restarts now and then,
// behaves to the last byte like one that forgets nothing.
#include <gtest/gtest.h>

#include "core/participant/blocks/compact_block.hpp"
#include "core/participant/forgetting.hpp"
#include "core/participant/participant_state.hpp"
#include "node/store/ledger_storage.hpp"
#include "tests/seeds.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/test_network.hpp"

namespace bezant::test {
namespace {

/// A copy of participant 0 of a network, with an archive and a disk of its own. It gets every event
/// of the original, as bytes.
class DeployedTwin {
public:
    explicit DeployedTwin(TestNetwork& network) : network_(network) {
        network.witness = [this](std::size_t to, const Event& event, Time now) {
            if (to == 0) happen(event, now);
        };
        start();
        happen(Started{}, network.now());
    }

    [[nodiscard]] const std::string& transcript() const { return life_->effects.transcript; }
    [[nodiscard]] Archive& archive() { return life_->archive; }
    [[nodiscard]] Participant& participant() { return *life_->participant; }
    [[nodiscard]] bool has_forgotten() { return archive().window_edge() != genesis_index; }

private:
    /// Loads a block from the disk before sending it, and writes blocks to the disk.
    class StoringEffects final : public Effects {
    public:
        StoringEffects(Archive& archive, Storage& storage) : archive_(archive), storage_(storage) {}

        void send(PeerId peer, Message message) override {
            if (const auto* block = std::get_if<BlockMessage>(&message))
                archive_.load(block->block);
            note("send", peer, to_hex(encode_message(message, archive_)));
        }
        void disconnect(PeerId peer, Misconduct why) override {
            note("disconnect", peer, std::string{to_text(why)});
        }
        void set_timer(Timer timer, Time at) override {
            note("timer", timer.peer,
                 std::to_string(static_cast<int>(timer.kind)) + "@" +
                     std::to_string(at.microseconds));
        }
        void store(BlockIndex block) override { CHECK(storage_.append(block), "it fits"); }
        void mine(const MiningJob& job) override { note("mine", {}, to_hex(encoded(job.header))); }
        void stop_mining() override {}
        void charge(Verification) override {}
        void notice(const Notice&) override {}
        void dial(const NetworkAddress& address) override { note("dial", {}, to_text(address)); }

        std::string transcript;

    private:
        void note(std::string_view what, PeerId peer, const std::string& rest) {
            transcript.append(what).append(" ").append(std::to_string(peer.value)).append(" ");
            transcript.append(rest).append("\n");
        }

        Archive& archive_;
        Storage& storage_;
    };

    struct Life {
        Life(const std::string& folder, const Parameters& parameters)
            : ledger(store::StoredLedger::open(folder, parameters).value()),
              archive(parameters, verifier, {.stored = ledger.get()}),
              storage(*ledger, archive),
              effects(archive, storage) {}

        DirectVerifier verifier;
        std::unique_ptr<store::StoredLedger> ledger;
        Archive archive;
        store::LedgerStorage storage;
        StoringEffects effects;
        std::optional<Participant> participant;
    };

    void start() {
        std::string transcript = life_ ? std::move(life_->effects.transcript) : "";
        life_.reset();
        life_ = std::make_unique<Life>(folder_.file("store"), network_.archive().parameters());
        life_->effects.transcript = std::move(transcript);
        ParticipantOptions options = network_.options();
        options.transactions_in_memory_min = 10;
        const std::vector<BlockIndex> stored = life_->storage.load().value();
        life_->participant.emplace(life_->archive, TestNetwork::person(0).key, options,
                                   network_.random_of(0), stored);
    }

    void happen(const Event& event, Time now) {
        if (std::holds_alternative<Started>(event)) start();
        life_->participant->handle(translated(event), now, life_->effects);
        CHECK(life_->storage.sync(life_->participant->chain().tip()), "it fits");
        life_->participant->forget_buried();
    }

    Event translated(const Event& event) {
        const auto* arrived = std::get_if<MessageArrived>(&event);
        if (arrived == nullptr) return event;
        const Bytes bytes = encode_message(arrived->message, network_.archive());
        return MessageArrived{.peer = arrived->peer,
                              .message = decode_message(bytes, life_->archive)};
    }

    TestNetwork& network_;
    TemporaryFolder folder_;
    std::unique_ptr<Life> life_;
};

/// Returns the lines of a transcript that contain no indices of the archive.
std::string without_indices(const std::string& transcript) {
    std::string lines;
    std::istringstream in{transcript};
    for (std::string line; std::getline(in, line);) {
        const bool shared = line.starts_with("send ") || line.starts_with("disconnect ") ||
                            line.starts_with("timer ") || line.starts_with("mine ");
        if (!shared) continue;
        // The number of a job does not matter.
        lines += line.starts_with("mine ") ? "mine 0 " + line.substr(line.rfind(' ') + 1) : line;
        lines += '\n';
    }
    return lines;
}

TestNetwork::Settings settings(std::uint64_t seed) {
    TestNetwork::Settings settings;
    settings.seed = seed;
    settings.jitter = milliseconds(100);
    settings.options.mines = true;
    if (seed % 2 == 0) settings.options.block_relay = BlockRelay::compact;
    return settings;
}

/// Lets the participants pay, mine, fork, disconnect and restart.
void live(TestNetwork& network, Random& random, int steps) {
    for (int i = 0; i < steps; ++i) {
        const std::size_t who = random.below(network.size());
        if (random.chance(2, 3)) {
            network.pay(who, TestNetwork::person(random.below(network.size())).owner, bezants(1),
                        Amount{1'000 + random.below(1'000)});
        } else if (random.chance(1, 30)) {
            network.crash(0);
            network.start(0);
            for (std::size_t other = 1; other < network.size(); ++other) network.connect(0, other);
        } else {
            network.mine(who);
            if (random.chance(1, 3)) network.mine(random.below(network.size()));
        }
        network.run_for(random.exponential(milliseconds(500)));
    }
}

TEST(Forgetting, KeepsAllFactsThatAreReferredToByIndex) {
    TestNetwork network{2};
    auto key = std::make_unique<SigningKey>(TestNetwork::person(0).key);
    ParticipantState self{network.archive(), std::move(key), {}, Random{1}, {}};
    const PublicKeyHash payee = TestNetwork::person(1).owner;
    const TransactionIndex pooled = network.archive().add_transaction(network.payment(0, 0, payee));
    ASSERT_TRUE(self.pool.add(pooled, genesis_index));
    const Transaction parent = network.payment(0, 1, payee);
    const TransactionIndex orphan = network.archive().add_transaction(
        network.payment_of(coin_of(parent, 0, TestNetwork::person(1)), payee));
    ASSERT_FALSE(self.pool.add(orphan, genesis_index));
    self.orphans.add(orphan, PeerId{1});
    const TransactionFact& given =
        network.archive().transactions()[network.archive().body(genesis_index)[0]];
    self.wallet.watch(given, self.pool);
    self.payment_requests.announced(TransactionIndex{1'001}, PeerId{1});
    self.refused.add(TransactionIndex{1'002}, 200);
    Peer& peer = self.peers.add(PeerId{1});
    peer.payments_asked.add(TransactionIndex{1'003}, {});
    peer.payments_asked.give_up();
    peer.payments_waiting.push_back(TransactionIndex{1'004});
    const BlockIndex block = network.block_on(genesis_index, {network.payment(0, 0, payee)});
    const BlockHeader& header = network.archive().blocks()[block].header;
    const CompactBlock compact = make_compact_block(network.archive(), block, 1);
    peer.partial = std::make_unique<PartialBlock>(header, compact);
    peer.partial->offer(TransactionIndex{1'005}, compact.short_ids.front());

    const HeldFacts held = facts_held(self);
    EXPECT_TRUE(held.holds(pooled));
    EXPECT_TRUE(held.holds(orphan));
    for (std::uint32_t i = 1'001; i <= 1'005; ++i)
        EXPECT_TRUE(held.holds(TransactionIndex{i})) << i;
    EXPECT_FALSE(held.holds(TransactionIndex{1'006}));
    EXPECT_FALSE(held.holds(no_transaction)) << "empty slots of a partial block";
    for (std::size_t i = 0; i < given.creates.size(); ++i)
        EXPECT_TRUE(held.holds(given.creates[i]) ||
                    given.transaction.outputs[i].owner != TestNetwork::person(0).owner);
}

/// 100 orphans of the greatest size would be 9 MB.
TEST(Forgetting, KeepsOnlyTheOrphansOfThePool) {
    TestNetwork network{2};
    auto key = std::make_unique<SigningKey>(TestNetwork::person(0).key);
    ParticipantState self{network.archive(), std::move(key), {}, Random{1}, {}};
    const std::vector<Output> outputs(2'400, Output{Amount{1}, TestNetwork::person(1).owner});
    std::vector<TransactionIndex> orphans;
    for (std::uint32_t i = 0; i < 100; ++i) {
        Transaction orphan = network.payment(0, 0, TestNetwork::person(1).owner);
        orphan.inputs.front().previous = {.transaction = TransactionId{sha256({}).bytes},
                                          .index = i};
        orphan.outputs = outputs;
        orphans.push_back(network.archive().add_transaction(orphan));
        ASSERT_FALSE(self.pool.add(orphans.back(), genesis_index));
        self.orphans.add(orphans.back(), PeerId{1});
    }
    const HeldFacts held = facts_held(self);
    std::size_t bytes = 0;
    for (const TransactionIndex orphan : orphans)
        if (held.holds(orphan)) bytes += network.archive().transactions()[orphan].bytes;
    EXPECT_TRUE(held.holds(orphans.back()));
    EXPECT_FALSE(held.holds(orphans.front()));
    EXPECT_LE(bytes, orphan_bytes_max);
    EXPECT_GT(bytes, orphan_bytes_max / 2);
}

/// An orphan whose forged signature is noticed when its parent arrives is in no part of the pool.
TEST(Forgetting, KeepsAnOrphanWhileItsSenderIsRemembered) {
    TestNetwork network{2};
    auto key = std::make_unique<SigningKey>(TestNetwork::person(0).key);
    ParticipantState self{network.archive(), std::move(key), {}, Random{1}, {}};
    const Person& payee = TestNetwork::person(1);
    const Transaction parent = network.payment(0, 0, payee.owner);
    Transaction forged = network.payment_of(coin_of(parent, 0, payee), payee.owner);
    forged.inputs.front().signature.bytes[0] ^= 1;
    const TransactionIndex orphan = network.archive().add_transaction(forged);
    ASSERT_FALSE(self.pool.add(orphan, genesis_index));
    self.orphans.add(orphan, PeerId{1});
    ASSERT_TRUE(self.pool.add(network.archive().add_transaction(parent), genesis_index));
    ASSERT_FALSE(self.pool.is_orphan(orphan) || self.pool.contains(orphan));
    EXPECT_TRUE(facts_held(self).holds(orphan));
}

/// The state of a participant that has stored nothing but the genesis block.
class ForgettingState : public testing::Test {
protected:
    /// Stores this many empty blocks on the tip.
    void grow(std::size_t count) {
        for (const BlockIndex made : network.chain_on(made_tip, count)) {
            made_tip = made;
            const BlockIndex block = take(made);
            ASSERT_TRUE(self.chain.accept_body(block));
            ASSERT_TRUE(storage.append(block));
        }
        ASSERT_TRUE(storage.sync(self.chain.tip()));
    }
    /// Copies a block of the network to the archive, and accepts its header.
    BlockIndex take(BlockIndex made) {
        const BlockIndex block = archive.add_block(network.archive().assemble(made)).value();
        EXPECT_TRUE(self.chain.accept_header(block, network.now()));
        return block;
    }
    /// Adds a payment that nothing refers to.
    TransactionIndex add_payment() {
        Transaction payment = model;
        payment.inputs.front().previous.index = ++serial;
        return archive.add_transaction(std::move(payment));
    }
    TransactionIndex add_name() {
        return archive.name_transaction(FullTransactionId{sha256(encoded_serial()).bytes});
    }
    Bytes encoded_serial() {
        ++serial;
        return {static_cast<Byte>(serial), static_cast<Byte>(serial >> 8U),
                static_cast<Byte>(serial >> 16U)};
    }

    TestNetwork network{1};
    TemporaryFolder folder;
    DirectVerifier verifier;
    std::unique_ptr<store::StoredLedger> ledger =
        store::StoredLedger::open(folder.file("store"), network.archive().parameters()).value();
    Archive archive{network.archive().parameters(), verifier, {.stored = ledger.get()}};
    store::LedgerStorage storage{*ledger, archive};
    const std::vector<BlockIndex> stored = storage.load().value();
    ParticipantState self{
        archive, std::make_unique<SigningKey>(TestNetwork::person(0).key), {}, Random{1}, {}};
    const TransactionTable& transactions = archive.transactions();
    const Transaction model = network.payment(0, 0, TestNetwork::person(1).owner);
    BlockIndex made_tip = genesis_index;
    std::uint32_t serial = 100;
};

TEST_F(ForgettingState, KeepsBlocksThatAreRequestedIncompleteOrWaiting) {
    const auto made = network.chain_on(genesis_index, 4);
    const BlockIndex unused = take(made[0]);
    const BlockIndex requested = take(made[1]);
    const BlockIndex incomplete = take(made[2]);
    const BlockIndex waiting = take(made[3]);
    Peer& peer = self.peers.add(PeerId{1});
    peer.blocks_asked.add(requested, {});
    peer.partial = std::make_unique<PartialBlock>(archive.blocks()[incomplete].header,
                                                  make_compact_block(archive, incomplete, 1));
    ASSERT_TRUE(self.chain.accept_body(waiting));
    const HeldFacts held = facts_held(self);
    EXPECT_FALSE(held.holds(unused));
    for (const BlockIndex block : {requested, incomplete, waiting})
        EXPECT_TRUE(held.holds(block)) << block.value;
}

TEST_F(ForgettingState, DropsAWaitingBodyOfAStaleBranchOnceItIsBuried) {
    const auto branch = network.chain_on(genesis_index, 2);
    take(branch[0]);
    ASSERT_TRUE(self.chain.accept_body(take(branch[1])));
    grow(blocks_in_memory_min + 1);
    forget_unused(self);
    EXPECT_EQ(self.chain.waiting_count(), 1U);
    grow(1);
    forget_unused(self);
    EXPECT_EQ(self.chain.waiting_count(), 0U);
}

TEST_F(ForgettingState, IsDueAtTwiceTheTransactionsThatRemained) {
    self.options.transactions_in_memory_min = 1;
    grow(5);
    forget_unused(self);
    for (std::size_t left = transactions.known_count(); left > 0; --left) {
        EXPECT_FALSE(is_forgetting_due(self)) << left;
        add_payment();
    }
    EXPECT_TRUE(is_forgetting_due(self));
}

TEST_F(ForgettingState, CountsBytesFromThoseThatRemained) {
    grow(1);
    forget_unused(self);
    ASSERT_GT(transactions.known_memory_bytes(), 0U);
    EXPECT_EQ(self.forget_at.bytes, transactions.known_memory_bytes() + forgetting_bytes_min);
}

TEST_F(ForgettingState, ForgetsIdsAgainAtTwiceThoseThatWereNeeded) {
    const std::size_t needed = unknown_payments_min / 2 + 10;
    Peer& peer = self.peers.add(PeerId{1});
    while (peer.payments_waiting.size() < needed) peer.payments_waiting.push_back(add_name());
    const auto left_of = [&](std::size_t count) {
        while (transactions.unknown_count() < count) add_name();
        forget_buried(self);
        return transactions.unknown_count();
    };
    EXPECT_EQ(left_of(unknown_payments_min), needed);
    EXPECT_EQ(left_of(2 * needed - 1), 2 * needed - 1);
    EXPECT_EQ(left_of(2 * needed), needed);
}

TEST(Forgetting, DoesNotChangeBehaviour) {
    for (std::uint64_t seed = 1; seed <= seeds_to_try(4); ++seed) {
        SCOPED_TRACE(seed);
        TestNetwork network{4, settings(seed)};
        DeployedTwin twin{network};
        for (std::size_t i = 1; i < network.size(); ++i) network.connect(0, i);
        Random random{seed};
        live(network, random, 400);
        network.run_for(seconds(10));
        ASSERT_EQ(without_indices(twin.transcript()),
                  without_indices(network.effects(0).transcript));
        EXPECT_TRUE(twin.has_forgotten());
        EXPECT_LT(twin.archive().transactions().known_count(),
                  network.archive().transactions().known_count() / 2);
        EXPECT_EQ(twin.participant().balance().confirmed, network[0].balance().confirmed);
    }
}

}  // namespace
}  // namespace bezant::test
