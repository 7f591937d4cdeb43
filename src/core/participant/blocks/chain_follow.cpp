// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/chain_follow.hpp"

#include <ranges>
#include <utility>

#include "core/participant/blocks/block_announcer.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/payments/payment_intake.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

void store_connected(Turn& turn, const TipChange& change) {
    for (const BlockIndex block : change.connected) {
        if (turn.self.stored.insert(block.value)) turn.effects.store(block);
    }
}

/// Payments that arrived with a block are no longer wanted from any peer.
void forget_confirmed(ParticipantState& self, BlockIndex block) {
    for (const TransactionIndex payment : self.archive.body(block))
        if (self.payment_requests.wanted(payment)) self.payment_requests.forget(payment);
    self.block_requests.take_sender(block);
}

void watch_block(ParticipantState& self, BlockIndex block) {
    for (const TransactionIndex index : self.archive.body(block))
        self.wallet.watch(self.archive.transactions()[index], self.pool);
}

}  // namespace

void start_wallet(ParticipantState& self, std::span<const BlockIndex> stored) {
    self.wallet_lacks_stored_coins = self.archive.has_storage();
    if (self.wallet_lacks_stored_coins) return;
    for (const auto& [transaction, output] : self.archive.genesis_outputs_of(self.wallet.owner()))
        self.wallet.watch_output(self.archive.transactions()[transaction], output, self.pool);
    for (const BlockIndex block : stored)
        if (self.chain.has_body(block) && !self.chain.violation(block)) watch_block(self, block);
    self.wallet.keep_unspent(self.chain);
}

void complete_wallet(ParticipantState& self) {
    if (!std::exchange(self.wallet_lacks_stored_coins, false)) return;
    for (const CoinIndex coin : self.archive.load_coins_of(self.wallet.owner()))
        self.wallet.watch_coin(coin, self.chain, self.archive.coins(), self.pool);
}

void update_wallet(ParticipantState& self, const TipChange& change) {
    const Archive& archive = self.archive;
    for (const BlockIndex block : change.disconnected) {
        for (const TransactionIndex index : std::views::reverse(archive.body(block)))
            self.wallet.unconfirm(archive.transactions()[index], self.chain, archive.coins(),
                                  self.pool);
    }
    for (const BlockIndex block : change.connected) {
        for (const TransactionIndex index : archive.body(block))
            self.wallet.confirm(archive.transactions()[index], archive.coins(), self.pool);
    }
}

void follow_tip(Turn& turn, const TipChange& change) {
    ParticipantState& self = turn.self;
    store_connected(turn, change);
    const PoolChange pool = self.pool.follow(change);
    update_wallet(self, change);
    for (const BlockIndex block : change.connected) forget_confirmed(self, block);
    turn.effects.notice(TipMoved{.change = change, .pool = pool});
    follow_pool(turn, pool);
    if (!self.is_signed) broadcast_tip(turn);
    self.miner.replace_job(turn);
}

}  // namespace bezant
