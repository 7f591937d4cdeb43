// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/withholding.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/participant/forwarding_effects.hpp"
#include "sim/attacks/support/figure.hpp"
#include "sim/attacks/support/miner_share.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

constexpr PartsPerMillion withholding_share_default = 200'000;
constexpr std::uint32_t withholding_blocks_default = 30;

/// A participant that is honest, but does not send the contents of its own blocks.
class Withholder final : public Actor {
public:
    explicit Withholder(const Seat& seat)
        : participant_(seat.archive, seat.key, seat.options, seat.random, seat.stored) {}

    void handle(const Event& event, Time now, Effects& effects) override {
        HeadersOnly kept{effects, withheld_};
        participant_.handle(event, now, kept);
    }
    [[nodiscard]] const Participant* participant() const override { return &participant_; }
    [[nodiscard]] bool is_honest() const override { return false; }

private:
    class HeadersOnly final : public ForwardingEffects {
    public:
        HeadersOnly(Effects& target, std::set<BlockIndex>& withheld)
            : ForwardingEffects(target), withheld_(withheld) {}

        void notice(const Notice& notice) override {
            if (const auto* mined = std::get_if<BlockMined>(&notice))
                withheld_.insert(mined->block);
            target().notice(notice);
        }
        void send(PeerId peer, Message message) override {
            const auto* body = std::get_if<BlockMessage>(&message);
            if (body != nullptr && withheld_.contains(body->block)) return;
            const auto* compact = std::get_if<CompactBlock>(&message);
            if (compact != nullptr && withheld_.contains(compact->block))
                message = Headers{.headers = {compact->block}};
            target().send(peer, std::move(message));
        }

    private:
        std::set<BlockIndex>& withheld_;
    };

    Participant participant_;
    std::set<BlockIndex> withheld_;
};

}  // namespace

void Withholding::prepare(Scenario& scenario, Graph& /*graph*/) {
    timeout_ = scenario.participant.request_timeout;
    give_share(scenario, settings_.attacker,
               settings_.hash_share.value_or(withholding_share_default));
    make_stream(scenario.workload, withholding_blocks_default);
}

std::unique_ptr<Actor> Withholding::take(Seat& seat, AttackControl& /*control*/) {
    if (seat.id != settings_.attacker) return nullptr;
    return std::make_unique<Withholder>(seat);
}

void Withholding::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    const World& world = control.world();
    const auto* mined = std::get_if<BlockMined>(&notice);
    const auto* dropped = std::get_if<PeerDropped>(&notice);
    if (mined != nullptr && who == settings_.attacker && blocks_++ == 0) {
        first_found_ = world.elapsed();
        story_.tell(StepKind::move, world.elapsed(),
                    sentence("{} finds block {} and announces its header, but does not send the "
                             "block to peers that ask for it",
                             named(who), world.archive().blocks()[mined->block].height.value));
    }
    if (dropped == nullptr || dropped->misconduct != Misconduct::withheld_data) return;
    if (!world.graph().has_edge(who, settings_.attacker)) return;
    if (drops_++ == 0) waited_ = world.elapsed() - first_found_;
    if (by_.insert(who).second)
        story_.tell(StepKind::refusal, world.elapsed(),
                    sentence("{} has waited long enough, and disconnects {}", named(who),
                             named(settings_.attacker)));
}

AttackOutcome Withholding::outcome(const World& world) const {
    const MinerShare share = share_of_miner(world, settings_.attacker);
    AttackOutcome outcome{.name = "withholding",
                          .succeeded = share.own > 0,
                          .detail = {},
                          .story = story_.steps(),
                          .theory_odds = 0.0,
                          .figures = {}};
    outcome.figures = {
        figure_named("blocks_withheld", blocks_), figure_named("blocks_taken", share.own, 0.0),
        figure_named("blocks_of_others", share.others), figure_named("drops", drops_),
        figure_named("waited_seconds", static_cast<double>(waited_.microseconds) / 1e6,
                     2 * static_cast<double>(timeout_.microseconds) / 1e6)};
    outcome.detail = sentence(
        "Nobody builds on a block that it cannot check. So the others went on without {0}, and "
        "their chain grew by {1}. They lost nothing but the time of a request. {0} lost the work "
        "and the rewards of {2}.",
        named(settings_.attacker), counted(share.others, "block"), counted(blocks_, "block"));
    if (outcome.succeeded) {
        outcome.detail = sentence("{} has {} in the main chain, although it meant to send none.",
                                  named(settings_.attacker), counted(share.own, "block"));
    }
    return outcome;
}

}  // namespace bezant::sim
