// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/empty_blocks.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/ledger/codec.hpp"
#include "sim/attacks/support/figure.hpp"
#include "sim/attacks/support/miner_share.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/attacks/theory/assumptions.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

constexpr PartsPerMillion empty_blocks_share_default = 400'000;
constexpr std::uint32_t empty_blocks_blocks_default = 100;

/// A participant that is honest, but has no room in its pool. So there are no payments to put into
/// a block.
class EmptyMiner final : public Actor {
public:
    explicit EmptyMiner(const Seat& seat)
        : participant_(seat.archive, seat.key, without_room(seat.options), seat.random,
                       seat.stored) {}

    void handle(const Event& event, Time now, Effects& effects) override {
        participant_.handle(event, now, effects);
    }
    [[nodiscard]] const Participant* participant() const override { return &participant_; }
    [[nodiscard]] bool is_honest() const override { return false; }

private:
    static ParticipantOptions without_room(ParticipantOptions options) {
        options.mempool.bytes_max = 0;
        options.mempool.orphans_max = 0;
        return options;
    }

    Participant participant_;
};

/// Whether a block has no room for one more payment of the mean size of its transactions.
bool is_full(const Archive& archive, BlockIndex block) {
    std::size_t bytes = header_bytes;
    for (const TransactionIndex each : archive.body(block))
        bytes += encoded_size(archive.transactions()[each].transaction);
    return bytes + bytes / archive.body(block).size() > archive.parameters().block_bytes_max;
}

}  // namespace

void EmptyBlocks::prepare(Scenario& scenario, Graph& /*graph*/) {
    hash_share_ = settings_.hash_share.value_or(empty_blocks_share_default);
    give_share(scenario, settings_.attacker, hash_share_);
    make_stream(scenario.workload, empty_blocks_blocks_default);
}

std::unique_ptr<Actor> EmptyBlocks::take(Seat& seat, AttackControl& /*control*/) {
    if (seat.id != settings_.attacker) return nullptr;
    return std::make_unique<EmptyMiner>(seat);
}

void EmptyBlocks::noticed(AttackControl& control, ParticipantId /*who*/, const Notice& notice) {
    const World& world = control.world();
    const Archive& archive = world.archive();
    if (const auto* accepted = std::get_if<PaymentAccepted>(&notice); accepted != nullptr)
        waiting_.try_emplace(accepted->payment, best_height_);
    const auto* moved = std::get_if<TipMoved>(&notice);
    if (moved == nullptr || archive.blocks()[moved->change.to].height <= best_height_) return;
    for (const BlockIndex block : moved->change.connected) {
        const Height height = archive.blocks()[block].height;
        if (height <= best_height_) continue;
        best_height_ = height;
        if (is_full(archive, block)) ++full_blocks_;
        for (const TransactionIndex payment : archive.body(block)) {
            const auto waited = waiting_.find(payment);
            // Participants announce a payment again if its block is undone, so it may already have
            // been counted.
            if (waited == waiting_.end() || waited->second == Height{UINT32_MAX}) continue;
            ++confirmed_;
            waited_blocks_ += height.value - waited->second.value;
            waited->second = Height{UINT32_MAX};
        }
        if (archive.body(block).size() == 1 && story_.steps().empty()) {
            story_.tell(StepKind::observation, world.elapsed(),
                        fmt::format("Block {} has no payments, although {} wait", height.value,
                                    std::ranges::count_if(waiting_, [](const auto& entry) {
                                        return entry.second != Height{UINT32_MAX};
                                    })));
        }
    }
}

AttackOutcome EmptyBlocks::outcome(const World& world) const {
    const MinerShare found = share_of_miner(world, settings_.attacker);
    const double share = static_cast<double>(hash_share_) / one_million;
    const double waited =
        confirmed_ == 0 ? 0.0
                        : static_cast<double>(waited_blocks_) / static_cast<double>(confirmed_);
    AttackOutcome outcome{.name = "empty-blocks",
                          .succeeded = found.own > 0,
                          .detail = {},
                          .story = story_.steps(),
                          .theory_odds = {},
                          .figures = {}};
    outcome.figures = {figure_named("empty_share", found.revenue(), share),
                       figure_named("waited_blocks", waited, 1 / (1 - share))};
    outcome.detail = sentence(
        "{0} of {1} blocks have no payments, which breaks no rule. Payments waited for {2:.2f} "
        "blocks on average, instead of 1, and then the other miners confirmed them. {3} lost all "
        "fees.",
        found.own, found.main_chain(), waited, named(settings_.attacker));
    if (!outcome.succeeded)
        outcome.detail = sentence("{} has no block in the main chain.", named(settings_.attacker));
    Sentence broken = broken_assumption(world, {.first_seen_rule = false});
    if (broken.empty() && full_blocks_ > 0) {
        broken = "it assumes that blocks have room for all payments, but " +
                 counted(full_blocks_, "block") + " had not";
    }
    state_theory(outcome, broken);
    return outcome;
}

}  // namespace bezant::sim
