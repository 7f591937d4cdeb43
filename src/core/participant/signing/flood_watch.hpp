// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/participant/signing/alarm.hpp"
#include "core/participant/signing/certified_chain.hpp"
#include "core/participant/signing/flood_gate.hpp"

namespace bezant {

/// Knows which payments of the mempool a signer may propose. On a network with a currency it keeps
/// the verdict of a FloodGate fresh; on any other, all payments pass.
class FloodWatch {
public:
    FloodWatch(const ParticipantState& self, const CertifiedChain& chain)
        : self_(self), chain_(chain) {}

    /// Judges the mempool again if the verdict may have changed. While a payment is due, a block
    /// comes anyway, so further ones wait for `judge`: a busy network pays for one pass over its
    /// mempool for each block, and not for each payment.
    void advance(Turn& turn);
    /// Judges the mempool now. Linear in its size.
    void judge(Turn& turn);
    void on_timer(const Timer& timer) { (void)alarm_.rings(timer); }

    // These three inform the gate, as its methods of the same names say.
    void note_block(BlockIndex block, Time now);
    void note_undone(const TipChange& change);
    void pay_for(BlockIndex proposed, Time now);

    /// Returns the payments that this node may propose; null if that is all of its mempool.
    [[nodiscard]] const PaymentSet* passing() const { return gate_ ? &verdict_.passing : nullptr; }
    [[nodiscard]] bool has_passing() const;
    /// Signers differ in their budgets, so only a payment that is due can make the chain late.
    [[nodiscard]] bool has_due() const;
    /// Whether a held payment may pass at some time, without any news.
    [[nodiscard]] bool will_pass_more() const { return held() > 0 && alarm_.is_set(); }
    /// Returns how many payments this node holds back, because too many free ones are made.
    [[nodiscard]] std::size_t held() const { return verdict_.held; }

private:
    const ParticipantState& self_;
    const CertifiedChain& chain_;
    std::optional<FloodGate> gate_;  ///< from the first event on
    FloodGate::Verdict verdict_;
    std::pair<BlockIndex, std::size_t> seen_{no_block, 0};  ///< tip, and size of the mempool
    Alarm alarm_{TimerKind::end_hold};
};

}  // namespace bezant
