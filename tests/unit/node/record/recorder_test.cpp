// SPDX-License-Identifier: Apache-2.0
// What a recorder writes between events, what a replay makes of it, and records that cannot begin.
#include "node/record/recorder.hpp"

#include <gtest/gtest.h>

#include <set>

#include "node/store/records.hpp"
#include "tests/unit/node/record/recorded_node.hpp"

namespace bezant::node {
namespace {

/// A participant that the test gives its events directly.
class ARecorder : public testing::Test {
protected:
    /// Calls a function with the archive before each event of a replay.
    struct ArchiveWatcher final : ReplayWatcher {
        void begins(std::uint64_t, const TimedEvent&, const Archive& archive, double) override {
            look(archive);
        }
        std::function<void(const Archive&)> look = [](const Archive&) {};
    };

    [[nodiscard]] static std::unique_ptr<const Signer> key() {
        return std::make_unique<SigningKey>(test::TestNetwork::person(0).key);
    }
    [[nodiscard]] static ParticipantStart beginning() {
        const ParticipantOptions options;
        return {.signer = key(),
                .peers = {.book = AddressBook{AddressSecret{}, options.address_book,
                                              options.address_realm},
                          .anchors = {}}};
    }
    [[nodiscard]] Result<std::unique_ptr<Recorder>> begin_at(const std::filesystem::path& place) {
        return Recorder::begin({.file = place, .version = "1", .failed = {}}, beginning(),
                               parameters, *ledger, network.now());
    }
    void start() {
        recorder = begin_at(file).value();
        participant = StoredParticipant::open(std::move(ledger), parameters, beginning()).value();
        recorder->watch(*participant, nobody);
        happen(Started{});
    }
    void happen(const Event& event) {
        recorder->record_event(event, network.now());
        participant->handle(event, network.now(), recorder->effects());
        recorder->record_outcome();
    }
    /// Stores the record of a first block whose parent is unknown.
    void store_stray_block(std::uint32_t nonce) {
        store::BlockRecord record{.header = parameters.genesis.header, .sums = {}};
        record.header.nonce = nonce;
        store::Database::Batch batch{ledger->database()};
        batch.put(store::Family::block_index, store::sequence_key(1), store::bytes_of(record));
        ASSERT_TRUE(ledger->database().write(std::move(batch)));
    }
    [[nodiscard]] ReplayReport replay_of(const std::filesystem::path& record) {
        return replay({.file = record}, watcher).value();
    }

    test::TestNetwork network{2, {.proof_of_work = ProofOfWork::searched}};
    const Parameters parameters = network.archive().parameters();
    const test::TemporaryFolder folder;
    const std::filesystem::path file = folder.path() / "record";
    std::unique_ptr<store::StoredLedger> ledger =
        store::StoredLedger::open(folder.file("store"), parameters, {.synced = false}).value();
    ReplayWatcher nobody;
    ArchiveWatcher watcher;
    std::unique_ptr<Recorder> recorder;
    std::unique_ptr<StoredParticipant> participant;
};

TEST_F(ARecorder, WritesWhatHappensBetweenEventsExceptSignaturesAndNothingAfterItsEnd) {
    start();
    (void)recorder->recorded(key())->sign(as_bytes("for the wallet"));
    recorder->record_coin_search({});
    recorder->record_flush();
    recorder->record_forgetting();
    recorder->end();
    recorder->record_flush();
    std::vector<FrameKind> kinds;
    for (const Frame& frame : frames_of(file)) kinds.push_back(frame.kind);
    EXPECT_EQ(kinds, (std::vector{FrameKind::start, FrameKind::event, FrameKind::outcome,
                                  FrameKind::coin_sought, FrameKind::stored, FrameKind::forgotten,
                                  FrameKind::end}));
}

TEST_F(ARecorder, LeavesNothingBehindIfTheStoreCannotBeCopied) {
    store_stray_block(1);
    // A name can have 255 bytes, and a path 4,095.
    std::filesystem::path deep = folder.path();
    while (deep.native().size() < 3'900) deep /= std::string(100, 'd');
    std::filesystem::create_directories(deep);
    const std::vector<std::pair<std::filesystem::path, std::string>> refusals{
        {folder.path() / "flat" / std::string(252, 'r'), "make the folder"},
        {deep / std::string(4'085 - deep.native().size(), 'r'), "cannot be made"}};
    for (const auto& [place, words] : refusals) {
        std::filesystem::create_directories(place.parent_path());
        const auto refused = begin_at(place);
        ASSERT_FALSE(refused);
        EXPECT_TRUE(refused.error().what.contains(words)) << refused.error().what;
        EXPECT_TRUE(std::filesystem::is_empty(place.parent_path()));
    }
}

TEST_F(ARecorder, TellsStoresApartByTheirBlocksAndPoolsByTheirPayments) {
    store_stray_block(1);
    const StoreMark first = mark_of(*ledger);
    store_stray_block(2);
    EXPECT_NE(mark_of(*ledger), first);
    for (std::size_t payer = 0; payer < 2; ++payer) network.pay(payer, {}, Amount{5'000});
    const Standing one = standing_of(network[0], network.archive());
    const Standing other = standing_of(network[1], network.archive());
    EXPECT_EQ(one.payments, other.payments);
    EXPECT_NE(one, other);
}

TEST_F(ARecorder, CannotBeReplayedFromAStoreThatLacksABlock) {
    store_stray_block(1);
    ASSERT_TRUE(begin_at(file));
    const auto refused = replay({.file = file}, nobody);
    ASSERT_FALSE(refused);
    EXPECT_TRUE(refused.error().what.contains("lacks a block")) << refused.error().what;
}

TEST_F(ARecorder, IsReplayedWithTheNumberOfAPeerThatLeftOrWasDropped) {
    start();
    const PeerId peer{1};
    happen(PeerConnected{.peer = peer});
    happen(PeerDisconnected{peer});
    happen(PeerConnected{.peer = peer});
    const Bytes nonsense(20, 0);
    recorder->record_arrival(peer, nonsense, network.now());
    participant->handle(MessageArrived{peer, decode_message(nonsense, participant->facts())},
                        network.now(), recorder->effects());
    recorder->record_outcome();
    happen(PeerConnected{.peer = peer});
    const ReplayReport report = replay_of(file);
    EXPECT_FALSE(report.damage || report.divergence);
    EXPECT_EQ(report.events, 6U);
}

TEST_F(ARecorder, IsReplayedWithItsPoolAndWithoutWhatItForgot) {
    start();
    const Transaction unused = network.payment(0, 0, {});
    const Transaction paid = network.payment(0, 1, {});
    recorder->record_transaction(unused);
    const auto full_id =
        participant->archive().transactions()[participant->facts().add_transaction(unused)].full_id;
    recorder->record_forgetting();
    participant->forget_unused();
    ASSERT_FALSE(participant->archive().transactions().find(full_id));
    recorder->record_transaction(paid);
    happen(PaymentSubmitted{participant->facts().add_transaction(paid)});
    watcher.look = [&](const Archive& archive) {
        EXPECT_FALSE(archive.transactions().find(full_id));
    };
    EXPECT_EQ(replay_of(file).pool, std::vector{transaction_id(paid)});
}

TEST_F(ARecorder, IsReplayedUpToItsFirstDamagedFrame) {
    start();
    happen(PeerConnected{.peer = PeerId{1}});
    std::vector<Frame> frames = frames_of(file);
    Bytes bytes = bytes_of_frames(frames);
    frames.resize(2);  // the start, and an event whose outcome comes next
    const std::size_t outcome = bytes_of_frames(frames).size();
    bytes[outcome + 5] ^= 1U;
    write_bytes(folder.file("damaged"), bytes);
    const ReplayReport report = replay_of(folder.file("damaged"));
    EXPECT_TRUE(report.damage.value().what.contains("at byte " + std::to_string(outcome)));
    EXPECT_NE(report.ending, RecordEnding::in_event) << "the node did not end there";
}

TEST_F(ARecorder, IsReplayedWithTheWritesBetweenTheBlocksOfADownload) {
    RecordedNode node{network};
    for (int block = 0; block < 3; ++block) find_block(network, 1);
    network.connect(0, 1);
    network.run_for(seconds(1));
    network.happen(0, MiningSwitched{.on = false});
    std::vector<Frame> frames;
    for (const Frame& frame : frames_of(node.record())) {
        frames.push_back(frame);
        if (frame.kind == FrameKind::outcome)
            frames.push_back({.kind = FrameKind::stored, .content = {}});
    }
    write_bytes(file, bytes_of_frames(frames));
    std::set<std::uint32_t> heights;
    watcher.look = [&](const Archive& archive) {
        heights.insert(archive.blocks()[archive.stored_tip()].height.value);
    };
    (void)replay_of(file);
    EXPECT_EQ(heights, (std::set<std::uint32_t>{0, 1, 2, 3}));
}

}  // namespace
}  // namespace bezant::node
