// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/flood_watch.hpp"

#include "core/participant/participant_state.hpp"

namespace bezant {

void FloodWatch::advance(Turn& turn) {
    const BlockIndex tip = self_.chain.tip();
    const std::size_t size = self_.pool.size();
    const auto [tip_before, size_before] = std::exchange(seen_, {tip, size});
    const bool is_time = verdict_.next && !alarm_.is_set();
    if (tip != tip_before || size < size_before ||
        (!verdict_.has_due && (size != size_before || is_time)))
        judge(turn);
}

void FloodWatch::judge(Turn& turn) {
    if (!self_.archive.parameters().currency) return;
    FloodGate& gate = gate_ ? *gate_ : gate_.emplace(self_.archive, turn.now);
    seen_ = {self_.chain.tip(), self_.pool.size()};
    verdict_ = gate.judge(self_.pool, self_.chain.tip(), chain_.signers().size(), turn.now);
    alarm_.cancel();
    if (verdict_.next) alarm_.set(turn, *verdict_.next - turn.now);
}

void FloodWatch::note_block(BlockIndex block, Time now) {
    if (gate_) gate_->note_block(block, now);
}

void FloodWatch::note_undone(const TipChange& change) {
    if (gate_) gate_->note_undone(change);
}

void FloodWatch::pay_for(BlockIndex proposed, Time now) {
    if (gate_) gate_->pay_for(proposed, chain_.signers().size(), now);
}

bool FloodWatch::has_passing() const {
    return self_.pool.size() > 0 && (!gate_ || !verdict_.passing.empty());
}

bool FloodWatch::has_due() const { return self_.pool.size() > 0 && (!gate_ || verdict_.has_due); }

}  // namespace bezant
