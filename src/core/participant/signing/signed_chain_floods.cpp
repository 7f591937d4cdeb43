// SPDX-License-Identifier: Apache-2.0
// Which payments a signer may propose on a network without fees.
#include "core/participant/participant_state.hpp"
#include "core/participant/signing/signed_chain.hpp"

namespace bezant {

/// Judges the mempool again if the verdict may have changed. While a payment is due, a block comes
/// anyway, so further ones wait for `make_block`: a busy network pays for one pass over its mempool
/// for each block, and not for each payment.
void SignedChain::watch_floods(Turn& turn, bool is_proposing) {
    if (!self_.archive.parameters().currency) return;
    if (!floods_) floods_.emplace(self_.archive, turn.now);
    Floods& floods = *floods_;
    const BlockIndex tip = self_.chain.tip();
    const std::size_t size = self_.pool.size();
    const auto [tip_before, size_before] = std::exchange(floods.seen, {tip, size});
    const bool is_time = floods.verdict.next && !hold_alarm_.is_set();
    if (!is_proposing && tip == tip_before && size >= size_before &&
        (floods.verdict.has_due || (size == size_before && !is_time)))
        return;
    floods.verdict = floods.gate.judge(self_.pool, tip, epochs_.current().signers.size(), turn.now);
    hold_alarm_.cancel();
    if (floods.verdict.next) hold_alarm_.set(turn, *floods.verdict.next - turn.now);
}

/// Returns the payments that this node may propose; null if that is all of its mempool.
const PaymentSet* SignedChain::passing_payments() const {
    return floods_ ? &floods_->verdict.passing : nullptr;
}

bool SignedChain::has_passing_payment() const {
    return self_.pool.size() > 0 && (!floods_ || !floods_->verdict.passing.empty());
}

/// Signers differ in their budgets, so only a payment that is due can make the chain late.
bool SignedChain::has_due_payment() const {
    return self_.pool.size() > 0 && (!floods_ || floods_->verdict.has_due);
}

}  // namespace bezant
