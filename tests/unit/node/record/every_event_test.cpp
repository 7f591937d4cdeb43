// SPDX-License-Identifier: Apache-2.0
// Each kind of event and of effect in a record, also those that few runs have.
#include <gtest/gtest.h>
#include <set>
#include "core/chain/parent_violations.hpp"
#include "node/record/effects_mix.hpp"
#include "node/record/event_codec.hpp"
#include "node/record/options_codec.hpp"
#include "tests/support/network_addresses.hpp"
#include "tests/support/test_network.hpp"

namespace bezant::node {
namespace {

using test::TestNetwork;

class EveryEvent : public testing::Test {
protected:
    Bytes bytes_of(const Event& event) {
        Bytes bytes;
        Encoder out{bytes};
        encode_event(out, event, network.now(), archive);
        return bytes;
    }
    /// The field that a node with a new archive refuses.
    static std::string_view refused_field(ByteView bytes) {
        TestNetwork other{1, {.proof_of_work = ProofOfWork::searched}};
        Decoder in{bytes};
        (void)decode_event(in, other.archive());
        return in.failed() ? in.error()->field : "";
    }

    TestNetwork network{1};
    Archive& archive = network.archive();
    const TransactionIndex payment = archive.add_transaction(network.payment(0, 0, {}));
    const TransactionIndex rival = archive.add_transaction(network.payment(0, 0, {{1}}));
    const BlockIndex block = network.block_on(genesis_index);
    const NetworkAddress address = test::address_in(1, 2);
    const PeerId peer{3};
};

// Of each kind there are events that differ in a field, and so must their bytes.
TEST_F(EveryEvent, IsDecodedAsItWasEncoded) {
    const std::vector<Event> events{BlockGranted{},
                                    TimerFired{{TimerKind::send_addresses, peer}},
                                    DialFailed{address},
                                    DialFailed{test::address_in(1, 3)},
                                    AddressesGiven{{}},
                                    AddressesGiven{{address, address}},
                                    BlockSubmitted{Boxed{archive.assemble(block)}},
                                    PaymentExpired{payment},
                                    PaymentExpired{rival},
                                    BlockSetAside{block, true},
                                    BlockSetAside{block, false},
                                    BlockSetAside{genesis_index, true},
                                    SigningInput{SigningInput::Kind::resume},
                                    SigningInput{SigningInput::Kind::evidence, {1, 2}},
                                    LedgerTimeSet{},
                                    LedgerTimeSet{Time{5}},
                                    LedgerTimeSet{Time{6}}};
    std::set<Bytes> all;
    for (const Event& event : events) {
        const Bytes bytes = bytes_of(event);
        Decoder in{bytes};
        const TimedEvent again = decode_event(in, archive);
        EXPECT_TRUE(in.finish()) << event.index();
        EXPECT_EQ(again.at, network.now());
        EXPECT_EQ(again.event.index(), event.index());
        EXPECT_EQ(bytes_of(again.event), bytes);
        EXPECT_TRUE(all.insert(bytes).second);
    }
}

TEST_F(EveryEvent, ThatNoNodeCanHaveIsRefused) {
    EXPECT_EQ(refused_field(bytes_of(BlockGranted{})), "event kind");
    EXPECT_EQ(refused_field(bytes_of(PaymentExpired{payment})), "payment");
    EXPECT_EQ(refused_field(bytes_of(BlockSetAside{block})), "block hash");
    EXPECT_EQ(refused_field(bytes_of(TimerFired{{TimerKind{16}, peer}})), "timer kind");
    Bytes unknown = bytes_of(Started{});
    unknown.front() = 18;
    EXPECT_EQ(refused_field(unknown), "event kind");
}

// Records of released programs are replayed by these digests, so they must never change.
TEST_F(EveryEvent, HasEffectsThatAreMixedAsInReleasedRecordsAndPassedOn) {
    const TipChange tip{genesis_index, block, {block}, {}, {}};
    const PoolChange pool{{payment}, {rival}, {payment, rival}, {{.payment = rival, .winner = {}}}};
    const Rejection rejection = unknown_parent({});
    const Refusal refusal = TooLongChain{};
    const BlockHash hash = archive.blocks()[block].hash;
    const auto act_on = [&](Effects& effects) {
        effects.send(peer, BlockMessage{block});
        effects.send(peer, Ping{7});
        effects.disconnect(peer, Misconduct::flooding);
        effects.set_timer({TimerKind::ping, peer}, Time{9});
        effects.store(block);
        effects.mine({.job = 4, .header = archive.blocks()[block].header});
        effects.stop_mining();
        effects.dial(address);
        for (const Notice& notice : std::initializer_list<Notice>{
                 TipMoved{tip, pool}, BlockMined{block}, BlockRefused{peer, block, rejection},
                 BlockLeftStale{block}, SubmissionRefused{hash, nullptr},
                 PaymentAccepted{peer, payment}, PaymentRefused{peer, rival, refusal},
                 DoubleSpendAttempted{payment, rival}, OrderPaid{5, payment},
                 OrderFailed{6, PayError::amount_zero}, PeerDropped{peer, Misconduct::silent},
                 ClockDiffers{}})
            effects.notice(notice);
    };
    const auto nothing = [](auto...) {};
    test::RecordedEffects direct{archive, {nothing, nothing, nothing}};
    test::RecordedEffects behind{archive, {nothing, nothing, nothing}};
    EffectsMix mix{archive, behind};
    act_on(direct);
    act_on(mix);
    EXPECT_EQ(behind.transcript, direct.transcript);
    EXPECT_EQ(to_hex(mix.finish_event(network[0]).view()), "4404cd669958a65152db0563362b7d6b");
}

TEST(RecordedOptions, ThatNoParticipantCanHaveAreRefused) {
    const auto is_accepted = [](void (*change)(ParticipantOptions&)) {
        ParticipantOptions options;
        change(options);
        Bytes bytes;
        Encoder out{bytes};
        encode(out, options);
        return whole(ByteView{bytes}, decode_participant_options).has_value();
    };
    EXPECT_TRUE(is_accepted([](auto& options) { options.ping_interval = {}; }));
    EXPECT_TRUE(is_accepted([](auto& options) { options.ping_interval = seconds(1'000'000'000); }));
    EXPECT_TRUE(is_accepted([](auto& options) { options.address_book.new_buckets = 2'048; }));
    EXPECT_FALSE(is_accepted([](auto& options) { options.ping_interval = Duration{INT64_MAX}; }));
    EXPECT_FALSE(is_accepted([](auto& options) { options.dial_interval = {}; }));
    EXPECT_FALSE(is_accepted([](auto& options) { options.address_book.new_buckets = 0; }));
}

}  // namespace
}  // namespace bezant::node
