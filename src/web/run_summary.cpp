// SPDX-License-Identifier: Apache-2.0
#include "web/run_summary.hpp"

#include <fmt/format.h>

#include <algorithm>
#include "sim/attacks/make_attack.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/mining/hash_rate.hpp"
#include "sim/scenario_file.hpp"
#include "study/report/drawing/network_shape.hpp"
#include "study/report/measures.hpp"
#include "study/report/plain_numbers.hpp"
#include "study/report/text_style.hpp"
#include "web/calculation.hpp"
#include "web/recording.hpp"

namespace bezant::web {

namespace {

/// Hashes a second, of all participants together.
double hash_rate_of(const sim::Scenario& scenario) {
    double all = 0;
    for (const sim::HashRate& rate : sim::hash_rates(scenario))
        all += static_cast<double>(rate.per_million_seconds);
    return all / sim::one_million;
}

page::ByParticipant<page::Participant> participants_of(const sim::ObservedWorld& world,
                                                       const sim::Graph& graph,
                                                       const report::People& people) {
    const sim::Scenario& scenario = world.scenario();
    const auto positions = report::network_positions(graph);
    const auto rates = sim::hash_rates(scenario);
    const double all = hash_rate_of(scenario) * sim::one_million;
    page::ByParticipant<page::Participant> participants;
    for (sim::ParticipantId who = 0; who < world.size(); ++who) {
        const auto rate = static_cast<double>(rates[who].per_million_seconds);
        const bool is_attacker = std::ranges::count(sim::attackers_of(scenario.attack), who) > 0;
        participants.push_back({people.name(who), positions[who].x, positions[who].y,
                                all > 0 ? rate / all : 0, is_attacker});
    }
    return participants;
}

page::AttackResult attack_result(const sim::AttackOutcome& attack, const report::People& people) {
    page::AttackResult result{attack.name, attack.succeeded, people.named(attack.detail)};
    for (const auto& [at, what, kind] : attack.story) {
        const std::vector<std::uint32_t> them = what.participants();
        result.story.push_back(
            {at, page::StepKind::of(kind), {them.begin(), them.end()}, people.named(what)});
    }
    for (const report::FigureRow& row : report::attack_figures(attack))
        result.figures.push_back({row.words, row.value, row.theory});
    result.odds = attack.theory_odds;
    if (attack.loss) result.loss = page::Loss{attack.loss->victim, attack.loss->amount};
    return result;
}

}  // namespace

page::World world_of(const sim::ObservedWorld& world, const sim::Graph& graph,
                     const report::People& people) {
    const sim::Scenario& scenario = world.scenario();
    const bool is_attacked = scenario.attack.kind != sim::AttackKind::none;
    const Parameters& parameters = world.archive().parameters();
    page::World shown{.scenario = scenario.name,
                      .description = scenario.description,
                      .seed = scenario.seed,
                      .participants = participants_of(world, graph, people),
                      .hash_rate = hash_rate_of(scenario),
                      .hashes_per_block = hashes_per_block(parameters.first_target()),
                      .is_searched = parameters.proof_of_work == ProofOfWork::searched,
                      .signers = parameters.signers.size(),
                      .attack = std::string{is_attacked ? sim::to_text(scenario.attack.kind) : ""}};
    // Where participants find each other, the graph says only whom they know at first.
    if (!scenario.discovery.on)
        for (const sim::Edge edge : graph.edges()) shown.links.emplace_back(edge.low, edge.high);
    if (scenario.attack.kind == sim::AttackKind::eclipse)
        shown.victim = sim::victim_of(scenario.attack, graph);
    return shown;
}

std::vector<std::string> possible_attacks(sim::Scenario scenario) {
    const bool is_made_for_one = scenario.attack.kind != sim::AttackKind::none &&
                                 scenario.name == sim::to_text(scenario.attack.kind);
    std::vector<std::string> names;
    for (const sim::AttackHelp& attack : sim::attack_help()) {
        if (is_made_for_one && attack.name != scenario.name) continue;
        scenario.attack.kind = attack.kind;
        scenario.attack.hash_share.reset();
        if (sim::check_scenario(scenario)) names.emplace_back(attack.name);
    }
    return names;
}

page::Settings settings_of(const sim::Scenario& chosen, const sim::Scenario& run,
                           const sim::ParticipantLookup& names) {
    const std::vector<std::string> values = sim::key_values(chosen, names);
    const std::vector<std::string> used = sim::key_values(run, names);
    std::vector<page::Setting> keys;
    for (std::size_t i = 0; const sim::ScenarioKey& key : sim::scenario_keys()) {
        keys.push_back({{key.path, std::string{key.meaning}}, key.type, values[i], used[i]});
        ++i;
    }
    return {std::move(keys)};
}

page::Result result_of(const sim::Summary& summary, std::span<const report::Chart> charts,
                       const report::People& people, const report::RunSource& source) {
    const std::vector<Amount>& balances = summary.ledger.by_participant;
    page::Result result{.digest = summary.digest,
                        .command = source.command,
                        .needs_scenario_file = source.needs_scenario_file,
                        .blocks = summary.blocks,
                        .payments = summary.transactions,
                        .balances = {balances.begin(), balances.end()},
                        .is_balanced = summary.ledger.balanced,
                        .tips = summary.agreement.tips,
                        .height = summary.agreement.height};
    for (const report::Chart& chart : charts)
        result.figures.push_back({chart.name, chart.title, chart.caption});
    for (const sim::Deviation& each : summary.deviations)
        result.warnings.push_back(people.named(each.warning));
    if (summary.attack) result.attack = attack_result(*summary.attack, people);
    return result;
}

page::Failure overlong_run() {
    return {fmt::format("The page can show {} events and messages, and this run has more",
                        report::grouped(records_max)),
            "Choose fewer participants or a shorter run."};
}

page::Failure failed_check(const sim::RunFailure& failure, const report::People& people) {
    return {fmt::format("The run failed its check \"{}\" {}", failure.check,
                        people.named(failure.detail)),
            "Change what you did last, or start another run."};
}

}  // namespace bezant::web
