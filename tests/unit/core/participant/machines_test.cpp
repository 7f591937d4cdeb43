// SPDX-License-Identifier: Apache-2.0
// Two participants with archives of their own, which exchange only bytes.
#include <gtest/gtest.h>

#include "core/participant/messages/message_codec.hpp"
#include "tests/support/test_network.hpp"

namespace bezant::test {
namespace {

/// Two participants that share nothing but the network: each has its own archive, and all messages
/// between them are bytes.
TEST(MessagesBetweenMachines, ANewParticipantDownloadsBlocksAndPayments) {
    TestNetwork network{1};
    for (int i = 0; i < 30; ++i) network.mine(0);
    const auto waiting =
        network.archive().add_transaction(network.payment(0, 0, TestNetwork::person(5).owner));
    network.happen(0, PaymentSubmitted{waiting});

    DirectVerifier verifier;
    Archive archive{network.archive().parameters(), verifier};
    Participant newcomer{archive, TestNetwork::person(7).key, {}, Random{9}};
    const auto wire = network.stranger(0, false);
    RecordedEffects effects{
        archive,
        {.send =
             [&](PeerId, const Message& message) {
                 network.says(*wire,
                              decode_message(encode_message(message, archive), network.archive()));
             },
         .disconnect = [](PeerId) { FAIL(); },
         .set_timer = [](Timer, Time) {}}};
    newcomer.handle(PeerConnected{.peer = PeerId{1}, .outbound = true}, network.now(), effects);
    std::size_t next = 0;
    for (int second = 0; second < 20; ++second, network.run_for(seconds(1))) {
        for (; next < wire->inbox.size(); ++next) {
            const Bytes bytes = encode_message(Message{wire->inbox[next]}, network.archive());
            newcomer.handle(
                MessageArrived{.peer = PeerId{1}, .message = decode_message(bytes, archive)},
                network.now(), effects);
        }
    }
    EXPECT_EQ(newcomer.chain().height(), Height{30});
    EXPECT_EQ(archive.blocks()[newcomer.chain().tip()].hash,
              network.archive().blocks()[network.tip(0)].hash);
    ASSERT_EQ(newcomer.mempool().size(), 1U);
    EXPECT_EQ(archive.transactions()[newcomer.mempool().payments()[0]].full_id,
              network.archive().transactions()[waiting].full_id);
    EXPECT_TRUE(wire->connected);
}

}  // namespace
}  // namespace bezant::test
