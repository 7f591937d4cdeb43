// SPDX-License-Identifier: Apache-2.0
#include "web/simulated_run.hpp"

#include <utility>

#include "sim/attacks/make_attack.hpp"
#include "sim/attacks/support/honest_twin.hpp"
#include "web/run_summary.hpp"

namespace bezant::web {

std::unique_ptr<sim::Attack> attack_of(const RunSetup& setup) {
    auto attack = sim::make_attack(setup.scenario.attack);
    if (setup.around_attack) return setup.around_attack(std::move(attack));
    if (!attack || !setup.control) return attack;
    return std::make_unique<sim::HonestTwin>(std::move(attack), *setup.control);
}

SimulatedRun::SimulatedRun(RunSetup setup)
    : source_(std::move(setup.source)),
      interruption_(std::move(setup.interruption)),
      chosen_(setup.scenario),
      labels_(sim::labels_of(chosen_.participants, setup.labels)),
      world_(setup.scenario, std::move(setup.graph), attack_of(setup)),
      people_(world_, setup.labels),
      recorder_(recording_, people_),
      orders_(recorder_, world_, people_, std::move(setup.orders)) {
    page::World world = world_of(world_, world_.graph(), people_);
    world.warnings = std::move(setup.warnings);
    world.possible_attacks = possible_attacks(chosen_);
    recording_.set_world(world);
    world_.add_observer(recorder_);
    world_.add_observer(orders_);
    world_.add_observer(payments_);
    world_.keep_history();
    world_.give_up_when([this] { return recording_.is_full(); });
}

bool SimulatedRun::advance() {
    constexpr int events_at_once = 8;
    if (recording_.has_ended()) return false;
    for (int i = 0; i < events_at_once; ++i) {
        const std::uint64_t events = world_.events();
        const bool goes_on = world_.step();
        orders_.update();
        if (const auto reason = interruption_ ? interruption_() : std::nullopt) {
            recording_.end(world_.elapsed(), page::Failure{reason->what, reason->advice});
            return false;
        }
        if (!goes_on) {
            finish();
            return false;
        }
        if (world_.events() == events) break;  // it may have been a long search for a nonce
    }
    return true;
}

void SimulatedRun::finish() {
    auto summary = world_.finish();
    const Duration end = world_.elapsed();
    if (recording_.is_full()) return recording_.end(end, overlong_run());
    if (!summary) return recording_.end(end, failed_check(summary.error(), people_));
    if (world_.scenario().attack.kind == sim::AttackKind::none) summary->attack.reset();
    auto charts = report::charts_of(world_, *summary, payments_);
    finished_.emplace(Finished{.summary = *std::move(summary), .charts = std::move(charts)});
    recording_.end(end, result_of(finished_->summary, finished_->charts, people_, source_));
}

page::Settings SimulatedRun::settings() const {
    return settings_of(chosen_, world_.scenario(), sim::ParticipantLookup{labels_});
}

std::string SimulatedRun::report() const {
    return report::run_document(finished_->summary, people_, finished_->charts, source_);
}

}  // namespace bezant::web
