// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <gtest/gtest.h>

#include "tests/support/test_network.hpp"

namespace bezant::test {

/// One participant, and a peer that has answered its request for headers.
class WithAPeer : public testing::Test {
protected:
    explicit WithAPeer(TestNetwork::Settings settings = {}) : network{1, std::move(settings)} {}

    std::shared_ptr<Stranger> new_peer() {
        auto stranger = network.stranger(0);
        network.says(*stranger, Headers{});
        stranger->inbox.clear();
        return stranger;
    }
    void says(Message message) { network.says(*peer, std::move(message)); }
    std::uint32_t score() { return network[0].score_of(peer->seen_as); }
    /// The detail of the last notice of this kind.
    std::string last(std::string_view kind) {
        const auto notices = network.effects(0).of_kind(kind);
        return notices.empty() ? "" : notices.back().detail;
    }
    Transaction payment(std::size_t coin) { return network.payment(0, coin, other.owner); }
    TransactionIndex known(const Transaction& made) {
        return network.archive().add_transaction(made);
    }
    TransactionIndex submit(const Transaction& made) {
        network.happen(0, PaymentSubmitted{known(made)});
        return known(made);
    }
    /// The peer announces the payment, and sends it.
    TransactionIndex bring(const Transaction& made) {
        says(Inventory{.payments = {known(made)}});
        says(PaymentMessage{.payment = known(made)});
        return known(made);
    }
    /// A block on the tip that is too far ahead of the clock by so many seconds.
    Block early_block(std::uint32_t too_early) {
        Block block = network.unknown_block_on(network.tip(0));
        block.header.time = static_cast<std::uint32_t>(unix_seconds(network.now())) +
                            network.archive().parameters().future_seconds_max + too_early;
        return block;
    }

    const Person self = TestNetwork::person(0);
    const Person other = TestNetwork::person(9);
    TestNetwork network;
    std::shared_ptr<Stranger> peer = new_peer();
};

}  // namespace bezant::test
