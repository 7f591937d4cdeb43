// SPDX-License-Identifier: Apache-2.0
#include "node/peers/send_queue.hpp"

#include <gmock/gmock.h>

#include "core/base/random.hpp"
#include "node/peers/frame_reader.hpp"
#include "tests/seeds.hpp"

namespace bezant::node {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::UnorderedElementsAreArray;

/// Messages, pongs (o), blocks and payments.
const std::vector<char> kinds{'m', 'o', 'b', 'p'};

/// Each item has a letter for its kind and a number: "m3", "p7".
class SendQueueTest : public testing::Test, private MessageSource {
protected:
    void message(Byte name) { queue_.add_message(Bytes{'m', name}); }
    void pong(Byte name) { queue_.add_pong(Bytes{'o', name}); }
    void block(Byte name) { queue_.add_block(BlockIndex{name}); }
    void payment(Byte name) {
        FullTransactionId id;
        id.bytes.front() = name;
        queue_.add_payment(id);
    }

    std::string add(char kind, Byte name) {
        if (kind == 'm') message(name);
        if (kind == 'o') pong(name);
        if (kind == 'b') block(name);
        if (kind == 'p') payment(name);
        return kind + std::to_string(name);
    }

    /// Returns what one write of at least this many bytes sends.
    std::vector<std::string> write(std::size_t enough) {
        Bytes frames;
        queue_.write_to(frames, enough, this);
        std::vector<std::string> names;
        for (std::size_t at = 0; at < frames.size();) {
            const std::size_t length = std::size_t{frames[at]} | std::size_t{frames[at + 1]} << 8U |
                                       std::size_t{frames[at + 2]} << 16U;
            at += frame_head_bytes;
            names.push_back(static_cast<char>(frames[at]) + std::to_string(frames[at + 1]));
            at += length;
        }
        return names;
    }
    std::vector<std::string> write_all() { return write(SIZE_MAX); }

    SendQueue queue_;
    std::size_t block_bytes_ = 2;

private:
    Bytes block_message(BlockIndex block) override {
        Bytes bytes(block_bytes_);
        bytes[0] = 'b';
        bytes[1] = static_cast<Byte>(block.value);
        return bytes;
    }
    Bytes payment_message(const FullTransactionId& payment) override {
        return {'p', payment.bytes.front()};
    }
};

TEST_F(SendQueueTest, LetsMessagesAndBlocksOvertakePayments) {
    payment(1);
    message(2);
    payment(3);
    block(4);
    message(5);
    EXPECT_THAT(write_all(), ElementsAre("m2", "b4", "m5", "p1", "p3"));
    EXPECT_TRUE(queue_.empty());
}

TEST_F(SendQueueTest, SendsAPongAfterEverythingAddedBeforeIt) {
    payment(1);
    block(2);
    pong(3);
    message(4);
    payment(5);
    EXPECT_THAT(write(1), ElementsAre("b2"));
    message(6);
    EXPECT_THAT(write_all(), ElementsAre("m4", "m6", "p1", "o3", "p5"));
}

TEST_F(SendQueueTest, SendsAPongAtOnceIfNothingIsBeforeIt) {
    message(1);
    pong(2);
    for (Byte i = 3; i < 6; ++i) block(i);
    EXPECT_THAT(write_all(), ElementsAre("m1", "o2", "b3", "b4", "b5"));
}

TEST_F(SendQueueTest, DoesNotHoldPaymentsBackForever) {
    block_bytes_ = overtaking_bytes_max / 2;
    payment(1);
    payment(2);
    pong(3);
    for (Byte i = 4; i < 10; ++i) block(i);
    EXPECT_THAT(write_all(), ElementsAre("b4", "b5", "p1", "b6", "b7", "p2", "o3", "b8", "b9"));
}

/// A property for any order of adding and writing.
TEST_F(SendQueueTest, SendsEverythingAndNoPongTooEarly) {
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(30); ++seed) {
        Random random{seed};
        block_bytes_ = overtaking_bytes_max / (1 + random.below(100));
        std::vector<std::string> added;
        std::vector<std::string> sent;
        for (Byte i = 0; i < 100; ++i) {
            added.push_back(add(random.pick(kinds), i));
            if (random.chance(1, 4)) std::ranges::move(write(1), std::back_inserter(sent));
        }
        std::ranges::move(write_all(), std::back_inserter(sent));
        EXPECT_THAT(sent, UnorderedElementsAreArray(added));
        EXPECT_EQ(queue_.bytes(), 0U);
        for (auto pong = added.begin(); pong != added.end(); ++pong) {
            if (pong->front() != 'o') continue;
            const auto its_turn = std::ranges::find(sent, *pong);
            for (auto before = added.begin(); before != pong; ++before)
                EXPECT_LT(std::ranges::find(sent, *before), its_turn) << *before << *pong << seed;
        }
    }
}

TEST_F(SendQueueTest, StoresOnlyIdsOfBlocksAndPayments) {
    for (int i = 0; i < 1'000; ++i) {
        payment(1);
        block(2);
    }
    EXPECT_LT(queue_.bytes(), 2'000U * 64);
    queue_.add_message(Bytes(10'000));
    EXPECT_GT(queue_.bytes(), 10'000U + 2'000U * 32);
    queue_.clear();
    EXPECT_EQ(queue_.bytes(), 0U);
    EXPECT_THAT(write_all(), IsEmpty());
}

TEST_F(SendQueueTest, DropsBlocksPaymentsAndPongs) {
    message(1);
    payment(2);
    block(3);
    pong(4);
    message(5);
    queue_.drop_data();
    EXPECT_THAT(write_all(), ElementsAre("m1", "m5"));
    EXPECT_EQ(queue_.bytes(), 0U);
}

TEST_F(SendQueueTest, EndsAWriteThatHasExactlyEnoughBytes) {
    message(1);
    message(2);
    EXPECT_THAT(write(frame_head_bytes + 2), ElementsAre("m1"));
}

TEST_F(SendQueueTest, SendsAPaymentThatExactlyTheLimitHasOvertaken) {
    block_bytes_ = overtaking_bytes_max - frame_head_bytes;
    payment(1);
    block(2);
    message(3);
    EXPECT_THAT(write_all(), ElementsAre("b2", "p1", "m3"));
}

}  // namespace
}  // namespace bezant::node
