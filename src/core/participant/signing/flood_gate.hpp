// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/base/time.hpp"
#include "core/chain/local_chain.hpp"
#include "core/mempool/mempool.hpp"
#include "core/rules/flood_price.hpp"

namespace bezant {

/// Bounds what free payments add to the disks, on a network with a currency (docs/design/signed.md,
/// "Floods"). It is a policy of each signer, and no rule of the ledger: a block is valid whatever
/// it says.
///
/// No other payment can delay one that is due (core/rules/flood_price.hpp). Until then it passes
/// only on the signer's budget, which refills slowly. Otherwise it *is held* in the mempool.
class FloodGate {
public:
    /// The budget of all signers together, in weight. Each has an equal share.
    static constexpr std::uint64_t budget_a_day = 4'000'000;
    static constexpr std::uint64_t budget_max = 1'000'000;

    /// What may become of the payments of a mempool now.
    struct Verdict {
        PaymentSet passing;  ///< has the held ancestors of each of its payments
        /// A payment that passes needs no budget, so each signer that has it should propose it.
        bool has_due = false;
        std::size_t held = 0;        ///< how many do not pass
        std::optional<Time> next{};  ///< when a further payment may pass, if nothing else happens
    };

    /// The archive must outlive it. The budget is full at the start.
    FloodGate(const Archive& archive, Time now)
        : archive_(archive), started_at_(now), refilled_at_(now) {}

    /// Notes a new tip. Its coins age from now on, because nothing checks a signed block's time.
    void note_block(BlockIndex block, Time now);
    /// Notes that blocks were undone. Their payments were final once, so they need no budget.
    void note_undone(const TipChange& change);

    /// Judges all payments, oldest first, for one of so many signers. Linear in the mempool.
    [[nodiscard]] Verdict judge(const Mempool& pool, BlockIndex tip, std::size_t signers, Time now);
    /// Takes the weight of those payments from the budget that a block of this signer has, and that
    /// are not due.
    void pay_for(BlockIndex proposed, std::size_t signers, Time now);

private:
    /// Returns when a payment is due; nothing if its coins are worth too little for that.
    [[nodiscard]] std::optional<Time> due_at(TransactionIndex payment, BlockIndex tip,
                                             Time now) const;
    [[nodiscard]] Duration age_of(Height height, BlockIndex tip, Time now) const;
    [[nodiscard]] std::uint64_t cost_of(TransactionIndex payment, std::size_t signers) const;
    void refill(Time now);

    const Archive& archive_;
    Time started_at_;
    /// The blocks that were connected within `coin_age_max`, by rising height.
    std::deque<std::pair<Height, Time>> connected_;
    std::optional<Height> first_connected_;  ///< since the start
    std::set<TransactionId> undone_;         ///< that are not confirmed again
    /// In units of which a weight takes as many as there are signers.
    std::uint64_t budget_ = budget_max;
    Time refilled_at_;
};

}  // namespace bezant
