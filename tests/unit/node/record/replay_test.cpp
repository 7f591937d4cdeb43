// SPDX-License-Identifier: Apache-2.0
// Replays of records: the same effects, event by event; the first event that differs; and how
// incomplete records are reported.
#include "node/record/replay.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include "tests/seeds.hpp"
#include "tests/support/full_disk.hpp"
#include "tests/unit/node/record/recorded_node.hpp"

namespace bezant::node {
namespace {

using test::TestNetwork;
using testing::HasSubstr;

TestNetwork::Settings replay_settings(std::uint64_t seed) {
    TestNetwork::Settings settings;
    settings.seed = seed;
    settings.proof_of_work = ProofOfWork::searched;
    settings.jitter = milliseconds(100);
    if (seed % 2 == 0) settings.options.block_relay = BlockRelay::compact;
    return settings;
}

Result<ReplayReport> replayed(const std::filesystem::path& file,
                              std::uint64_t events_max = UINT64_MAX) {
    ReplayWatcher nobody;
    return replay({.file = file, .events_max = events_max}, nobody);
}

/// Other parts of the program read blocks, look up coins, and test payments of the node's ledger.
void look_around(RecordedNode& node, Random& random) {
    const BlockTree& blocks = node.archive().blocks();
    const BlockIndex block{static_cast<std::uint32_t>(random.below(blocks.size()))};
    if (node.archive().has_body(block)) node.load(block);
    const CoinIndex coin{static_cast<std::uint32_t>(random.below(node.archive().coins().size()))};
    OutPoint outpoint = node.archive().coins().outpoint(coin);
    if (random.chance(1, 2)) outpoint.transaction.bytes[3] ^= 1;
    node.find_coin(outpoint);
}

/// Payments, blocks and forks among four participants, and an occasional restart.
void live_a_while(TestNetwork& network, RecordedNode& node, Random& random, int steps) {
    for (int step = 0; step < steps; ++step) {
        const std::size_t who = random.below(network.size());
        if (random.chance(1, 2)) {
            const Amount amount{1 + random.below(bezants(1).value / 2)};
            network.pay(who, TestNetwork::person(random.below(network.size())).owner, amount,
                        Amount{1'000 + random.below(1'000)});
        } else if (random.chance(1, 4)) {
            look_around(node, random);
        } else if (random.chance(1, 60)) {
            node.restart();
        } else {
            find_block(network, who);
            if (random.chance(1, 3)) find_block(network, random.below(network.size()));
        }
        network.run_for(random.exponential(milliseconds(500)));
    }
}

void connect_all_to_first(TestNetwork& network) {
    for (std::size_t i = 1; i < network.size(); ++i) network.connect(0, i);
}

TEST(Replay, RepeatsEveryEffect) {
    std::size_t forgotten = 0;
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(4); ++seed) {
        SCOPED_TRACE(seed);
        TestNetwork network{4, replay_settings(seed)};
        RecordedNode node{network};
        connect_all_to_first(network);
        Random random{seed};
        live_a_while(network, node, random, 250);
        if (node.archive().window_edge() != genesis_index) ++forgotten;
        node.end();
        for (const std::filesystem::path& earlier : node.earlier_records()) {
            const auto report = replayed(earlier);
            ASSERT_TRUE(report) << report.error().what;
            EXPECT_FALSE(report->divergence || report->damage) << earlier;
            EXPECT_EQ(report->ending, RecordEnding::after_event);
        }
        const auto report = replayed(node.record());
        ASSERT_TRUE(report) << report.error().what;
        EXPECT_FALSE(report->divergence) << report->divergence->event << report->divergence->what;
        EXPECT_FALSE(report->damage) << report->damage->what;
        EXPECT_EQ(report->ending, RecordEnding::clean);
        EXPECT_EQ(report->events, node.recorder().events());
        EXPECT_EQ(report->standing, node.standing());
        EXPECT_EQ(report->digest, node.recorder().mix());
        EXPECT_EQ(report->pool.size(), node.participant().mempool().size());
    }
    EXPECT_GT(forgotten, 0U) << "old blocks must be forgotten and read again in this test";
}

class ReplayOfARecord : public testing::Test {
protected:
    ReplayOfARecord() {
        connect_all_to_first(network);
        for (int block = 0; block < 3; ++block) {
            network.pay(1, TestNetwork::person(0).owner, Amount{5'000});
            network.run_for(seconds(1));
            find_block(network, block % 2 == 0 ? 0 : 1);
            network.run_for(seconds(1));
        }
    }
    [[nodiscard]] std::filesystem::path other_file() const { return node.folder() / "other.bzr"; }
    [[nodiscard]] Result<ReplayReport> replay_of(const std::vector<Frame>& frames) {
        write_bytes(other_file(), bytes_of_frames(frames));
        return replayed(other_file());
    }
    [[nodiscard]] Bytes bytes_of_record() const {
        std::ifstream in{node.record(), std::ios::binary};
        return {std::istreambuf_iterator<char>{in}, {}};
    }

    TestNetwork network{2, replay_settings(1)};
    RecordedNode node{network};
};

TEST_F(ReplayOfARecord, ContinuesToWhereTheNodeWasKilled) {
    const auto report = replayed(node.record());
    ASSERT_TRUE(report);
    EXPECT_EQ(report->ending, RecordEnding::after_event);
    EXPECT_FALSE(report->is_torn);
    EXPECT_EQ(report->standing, node.standing());
    EXPECT_EQ(report->digest, node.recorder().mix());
}

TEST_F(ReplayOfARecord, StopsAfterARequestedNumberOfEvents) {
    const auto report = replayed(node.record(), 5);
    ASSERT_TRUE(report);
    EXPECT_EQ(report->events, 5U);
    EXPECT_EQ(report->ending, RecordEnding::not_reached);
}

TEST_F(ReplayOfARecord, ReachesTheEventThatEndedTheNode) {
    std::vector<Frame> frames = frames_of(node.record());
    ASSERT_EQ(frames.back().kind, FrameKind::outcome);
    frames.pop_back();
    const auto report = replay_of(frames);
    ASSERT_TRUE(report);
    EXPECT_EQ(report->ending, RecordEnding::in_event);
    EXPECT_EQ(report->events, node.recorder().events());
    EXPECT_EQ(report->digest, node.recorder().mix());
}

TEST_F(ReplayOfARecord, ReportsAMissingSignatureOfTheLastEvent) {
    std::vector<Frame> frames = frames_of(node.record());
    while (frames.back().kind != FrameKind::signature) frames.pop_back();
    const auto with = replay_of(frames);
    frames.pop_back();
    const auto without = replay_of(frames);
    ASSERT_TRUE(with && without);
    EXPECT_EQ(with->ending, RecordEnding::in_event);
    EXPECT_FALSE(with->lacks_signature);
    EXPECT_TRUE(without->lacks_signature);
    EXPECT_FALSE(without->divergence);
}

/// Returns the numbers, from 1, of the events whose frames match, and the positions of these
/// frames.
std::vector<std::pair<std::uint64_t, std::size_t>> events_where(
    const std::vector<Frame>& frames, const std::function<bool(const Frame&)>& is_so) {
    std::vector<std::pair<std::uint64_t, std::size_t>> found;
    std::uint64_t number = 0;
    for (std::size_t i = 0; i < frames.size(); ++i) {
        if (frames[i].kind != FrameKind::event) continue;
        ++number;
        if (is_so(frames[i])) found.emplace_back(number, i);
    }
    return found;
}

constexpr std::size_t event_head_bytes = 1 + 8;

TEST_F(ReplayOfARecord, NamesAChangedEvent) {
    const std::vector<Frame> frames = frames_of(node.record());
    const auto messages = events_where(frames, [](const Frame& frame) {
        return frame.content.front() == 3 && frame.content.size() > event_head_bytes + 10;
    });
    ASSERT_GT(messages.size(), 10U);
    for (std::size_t i = 0; i < messages.size(); i += 5) {
        const auto [number, index] = messages[i];
        SCOPED_TRACE(number);
        std::vector<Frame> altered = frames;
        altered[index].content[event_head_bytes + 5] = 0;  // not a kind of message
        const auto report = replay_of(altered);
        ASSERT_TRUE(report);
        ASSERT_TRUE(report->divergence);
        EXPECT_EQ(report->divergence->event, number);
        EXPECT_EQ(report->events, number);
        EXPECT_EQ(report->events + report->skipped_events, node.recorder().events());
        EXPECT_THAT(report->divergence->what, HasSubstr("acts differently"));
    }
}

TEST_F(ReplayOfARecord, NamesTheEventAfterAMissingOne) {
    std::vector<Frame> frames = frames_of(node.record());
    const auto finds =
        events_where(frames, [](const Frame& frame) { return frame.content.front() == 6; });
    ASSERT_FALSE(finds.empty());
    const auto [number, index] = finds.front();
    ASSERT_EQ(frames[index + 1].kind, FrameKind::signature);
    frames.erase(frames.begin() + static_cast<std::ptrdiff_t>(index),
                 frames.begin() + static_cast<std::ptrdiff_t>(index) + 3);
    const auto report = replay_of(frames);
    ASSERT_TRUE(report);
    ASSERT_TRUE(report->divergence);
    EXPECT_EQ(report->divergence->event, number);
}

TEST_F(ReplayOfARecord, NamesAnEventWithMoreOrFewerSignatures) {
    const std::vector<Frame> frames = frames_of(node.record());
    const auto finds =
        events_where(frames, [](const Frame& frame) { return frame.content.front() == 6; });
    ASSERT_FALSE(finds.empty());
    const auto [number, index] = finds.back();
    const auto signature = frames.begin() + static_cast<std::ptrdiff_t>(index) + 1;
    std::vector<Frame> less{frames.begin(), signature};
    less.insert(less.end(), signature + 1, frames.end());
    std::vector<Frame> more{frames.begin(), signature + 1};
    more.insert(more.end(), signature, frames.end());
    std::vector<Frame> other = frames;
    other[index + 1].content.front() ^= 1;
    const auto of_other = replay_of(other);
    ASSERT_TRUE(of_other && of_other->divergence);
    EXPECT_THAT(of_other->divergence->what, HasSubstr("did not make"));
    const auto of_less = replay_of(less);
    const auto of_more = replay_of(more);
    ASSERT_TRUE(of_less && of_more && of_less->divergence && of_more->divergence);
    EXPECT_EQ(of_less->divergence->event, number);
    EXPECT_THAT(of_less->divergence->what, HasSubstr("did not make"));
    EXPECT_EQ(of_more->divergence->event, number);
    EXPECT_THAT(of_more->divergence->what, HasSubstr("does not sign"));
}

TEST_F(ReplayOfARecord, NamesAChangedEnd) {
    node.end();
    std::vector<Frame> frames = frames_of(node.record());
    ASSERT_EQ(frames.back().kind, FrameKind::end);
    frames.back().content.back() ^= 1;  // the pool's digest
    const auto report = replay_of(frames);
    ASSERT_TRUE(report && report->divergence);
    EXPECT_THAT(report->divergence->what, HasSubstr("a different state"));
}

TEST_F(ReplayOfARecord, ReadsATruncatedRecordUpToItsLastCompleteFrame) {
    const Bytes whole = bytes_of_record();
    Random random{5};
    for (std::uint64_t cut = 0; cut < test::seeds_to_try(10); ++cut) {
        const std::size_t length = random.below(whole.size());
        SCOPED_TRACE(length);
        write_bytes(other_file(), ByteView{whole}.first(length));
        const auto report = replayed(other_file());
        if (!report) {
            EXPECT_EQ(report.error().kind, ErrorKind::input);
            EXPECT_LT(length, 1'500U) << "only a record without its start cannot be replayed";
            continue;
        }
        EXPECT_FALSE(report->divergence);
        EXPECT_FALSE(report->damage);
        EXPECT_LE(report->events, node.recorder().events());
    }
    write_bytes(other_file(), ByteView{whole}.first(whole.size() - 1));
    EXPECT_TRUE(replayed(other_file())->is_torn);
}

TEST_F(ReplayOfARecord, DetectsEveryChangedByte) {
    const Bytes whole = bytes_of_record();
    Random random{6};
    for (std::uint64_t i = 0; i < test::seeds_to_try(10); ++i) {
        Bytes altered = whole;
        const std::size_t index = random.below(altered.size());
        SCOPED_TRACE(index);
        altered[index] ^= static_cast<Byte>(1 + random.below(255));
        write_bytes(other_file(), altered);
        const auto report = replayed(other_file());
        if (!report) continue;
        // A length that is too great looks like an incomplete last frame.
        EXPECT_TRUE(report->damage || report->is_torn);
        EXPECT_FALSE(report->divergence) << "changed events are not replayed";
    }
}

TEST_F(ReplayOfARecord, RefusesOtherFilesAndLaterFormats) {
    write_bytes(other_file(), as_bytes("something else altogether"));
    EXPECT_THAT(replayed(other_file()).error().what, HasSubstr("not a node's record"));
    write_bytes(other_file(), {});
    EXPECT_THAT(replayed(other_file()).error().what, HasSubstr("not a node's record"));
    Bytes later = bytes_of_record();
    later[8] = 2;
    write_bytes(other_file(), later);
    EXPECT_THAT(replayed(other_file()).error().what, HasSubstr("format 2"));
    const auto none = replayed(node.folder() / "not_there");
    EXPECT_THAT(none.error().what, HasSubstr("not_there"));
    EXPECT_EQ(none.error().kind, ErrorKind::environment);
}

TEST_F(ReplayOfARecord, RefusesImpossibleEvents) {
    std::vector<Frame> frames = frames_of(node.record());
    const auto meetings =
        events_where(frames, [](const Frame& frame) { return frame.content.front() == 1; });
    ASSERT_FALSE(meetings.empty());
    const Frame again = frames[meetings.front().second];
    std::vector<Frame> twice = frames;
    twice.push_back(again);
    const auto report = replay_of(twice);
    ASSERT_TRUE(report && report->damage);
    EXPECT_THAT(report->damage->what, HasSubstr("peer"));
    frames.push_back(frames.front());
    EXPECT_THAT(replay_of(frames)->damage->what, HasSubstr("is not allowed here"));

    node.end();
    frames = frames_of(node.record());
    frames.push_back(frames[frames.size() - 3]);
    EXPECT_THAT(replay_of(frames)->damage->what, HasSubstr("is not allowed here"));
}

TEST_F(ReplayOfARecord, NamesWhatIsWrongWithItsBeginning) {
    write_bytes(other_file(), ByteView{bytes_of_record()}.first(10));
    EXPECT_THAT(replayed(other_file()).error().what, HasSubstr("within its first bytes"));
    EXPECT_THAT(replay_of({}).error().what, HasSubstr("ends before its first event"));
    Frame start = frames_of(node.record()).front();
    start.content.end()[-13] ^= 1U;  // before the version and the dust limit
    EXPECT_THAT(replay_of({start}).error().what, HasSubstr("address book"));
}

TEST_F(ReplayOfARecord, NamesThePlaceOfAFrameThatIsDamagedOrOutOfPlace) {
    std::vector<Frame> frames = frames_of(node.record());
    const std::string end = std::to_string(bytes_of_frames(frames).size());
    frames.push_back({.kind = FrameKind::block_loaded, .content = Bytes(32)});
    EXPECT_THAT(replay_of(frames)->damage.value().what, HasSubstr("block"));

    Bytes bytes = bytes_of_frames(frames);
    bytes.back() ^= 1U;
    write_bytes(other_file(), bytes);
    EXPECT_THAT(replayed(other_file())->damage.value().what, HasSubstr("damaged at byte " + end));

    frames.back() = {.kind = FrameKind::end, .content = {}};
    const auto unfinished = replay_of(frames);
    EXPECT_TRUE(unfinished->damage && !unfinished->divergence);

    frames.back() =
        frames[events_where(frames, [](const Frame& frame) { return frame.content.front() == 3; })
                   .back()
                   .second];
    frames.push_back({.kind = FrameKind::stored, .content = {}});
    const std::string place = std::to_string(bytes_of_frames(frames).size() - Mix::size_bytes - 1);
    EXPECT_THAT(replay_of(frames)->damage.value().what, HasSubstr("frame at byte " + place));
}

TEST_F(ReplayOfARecord, ShowsItsWatcherEachEventAndEffect) {
    struct Counter : ReplayWatcher {
        void begins(std::uint64_t number, const TimedEvent& event, const Archive&,
                    double) override {
            last = {number, event.at};
        }
        void store(BlockIndex) override { ++stored; }
        void disconnect(PeerId, Misconduct) override { ++dropped; }
        std::pair<std::uint64_t, Time> last;
        int stored = 0;
        int dropped = 0;
    } watcher;
    network.says(*network.stranger(0), Malformed{.fault = "kind"});
    const auto report = replay({.file = node.record()}, watcher).value();
    EXPECT_EQ(watcher.last, std::pair(report.events, network.now()));
    EXPECT_EQ(report.last_at, network.now());
    EXPECT_EQ(std::pair(watcher.stored, watcher.dropped), std::pair(3, 1));
    EXPECT_EQ(replayed(node.record(), 0)->last_at, report.start.at);
}

TEST_F(ReplayOfARecord, TheInitialStoreIsCopiedBesideTheRecord) {
    const std::filesystem::path first = node.record();
    EXPECT_FALSE(std::filesystem::exists(recorded_store(first))) << "nothing was stored yet";
    node.restart();
    ASSERT_NE(node.record(), first) << "no record is overwritten";
    find_block(network, 1);
    network.run_for(seconds(1));
    node.end();
    const auto report = replayed(node.record());
    ASSERT_TRUE(report) << report.error().what;
    EXPECT_FALSE(report->divergence);
    EXPECT_EQ(report->start.store.blocks, 3U);
    EXPECT_EQ(report->standing, node.standing());
    ASSERT_TRUE(replayed(node.record())) << "a replay does not change the store beside the record";

    const std::filesystem::path store = recorded_store(node.record());
    std::filesystem::rename(store, store.string() + ".moved");
    EXPECT_THAT(replayed(node.record()).error().what, HasSubstr("there is no store"));
    std::filesystem::create_directories(store);
    (void)store::StoredLedger::open(store.string(), network.archive().parameters()).value();
    EXPECT_THAT(replayed(node.record()).error().what, HasSubstr("is not the one"));
}

TEST_F(ReplayOfARecord, EndsWhenTheDiskIsFullWithoutStoppingTheNode) {
    const std::uint64_t events = node.recorder().events();
    const Standing reached = node.standing();
    {
        const test::FullDisk full{std::filesystem::file_size(node.record()) + 1'000};
        node.arrives(PeerId{999'999}, Bytes(2'000));
    }
    ASSERT_EQ(node.failures.size(), 1U);
    EXPECT_THAT(node.failures.front(), HasSubstr(node.record().string()));
    EXPECT_FALSE(node.recorder().is_whole());
    find_block(network, 1);
    network.run_for(seconds(1));
    EXPECT_NE(node.standing(), reached) << "the node continues";
    node.end();
    EXPECT_EQ(node.failures.size(), 1U) << "the failure is reported once";
    const auto report = replayed(node.record());
    ASSERT_TRUE(report);
    EXPECT_TRUE(report->is_torn);
    EXPECT_EQ(report->events, events);
    EXPECT_EQ(report->standing, reached);
}

TEST_F(ReplayOfARecord, IsPrivate) {
    struct stat about{};
    ASSERT_EQ(stat(node.record().c_str(), &about), 0);
    EXPECT_EQ(about.st_mode & 0777U, 0600U);
    node.restart();
    ASSERT_EQ(stat(recorded_store(node.record()).parent_path().c_str(), &about), 0);
    EXPECT_EQ(about.st_mode & 0777U, 0700U);
}

TEST_F(ReplayOfARecord, DoesNotContainTheSecretKey) {
    const Bytes record = bytes_of_record();
    const test::Person person = TestNetwork::person(0);
    const auto contains = [&](ByteView wanted) {
        return !std::ranges::search(record, wanted).empty();
    };
    EXPECT_TRUE(contains(person.public_key.view()));
    const Hash256 seed = sha256(as_bytes("person 0"));
    ASSERT_EQ(SigningKey::from_seed(SecretSeed{std::span<const Byte, 32>{seed.bytes}}).public_key(),
              person.public_key);
    EXPECT_FALSE(contains(seed.view()));
}

/// A payment in an old block is requested again when a peer announces it, because it was forgotten.
/// Once its block has been read, it is known to be confirmed and not requested.
TEST(ReplayOfFacts, ReadingABlockChangesLaterRequests) {
    TestNetwork network{2, replay_settings(1)};
    RecordedNode node{network};
    const auto stranger = network.stranger(0);
    connect_all_to_first(network);
    for (const std::uint64_t amount : {5'000U, 6'000U})
        network.pay(1, TestNetwork::person(0).owner, Amount{amount});
    network.run_for(seconds(2));
    find_block(network, 1);
    const BlockIndex paid = network.tip(1);
    const std::span<const TransactionIndex> body = network.archive().body(paid);
    ASSERT_EQ(body.size(), 3U);
    const std::vector<TransactionIndex> payments{body[1], body[2]};
    const auto announce = [&](TransactionIndex payment) {
        node.sent.clear();
        node.arrives(stranger->seen_as,
                     encode_message(Inventory{.payments = {payment}}, network.archive()));
    };
    for (int block = 0; block < 80; ++block) {
        find_block(network, 1);
        network.run_for(seconds(1));
    }
    ASSERT_FALSE(
        node.archive().transactions().find(network.archive().transactions()[payments[0]].full_id))
        << "it is forgotten";
    announce(payments[0]);
    EXPECT_EQ(node.sent.size(), 1U);
    node.load(node.archive().blocks().find(network.archive().blocks()[paid].hash).value());
    announce(payments[1]);
    EXPECT_TRUE(node.sent.empty()) << "now it is known";
    node.end();
    EXPECT_FALSE(replayed(node.record())->divergence);

    std::vector<Frame> frames = frames_of(node.record());
    std::erase_if(frames, [](const Frame& frame) { return frame.kind == FrameKind::block_loaded; });
    const std::filesystem::path other = node.folder() / "other.bzr";
    write_bytes(other, bytes_of_frames(frames));
    const auto report = replayed(other);
    ASSERT_TRUE(report && report->divergence);
    EXPECT_EQ(report->divergence->event, node.recorder().events());
}

}  // namespace
}  // namespace bezant::node
