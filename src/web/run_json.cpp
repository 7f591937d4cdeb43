// SPDX-License-Identifier: Apache-2.0
#include "web/run_json.hpp"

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

json::array participants_of(const sim::ObservedWorld& world, const sim::Graph& graph,
                            const report::People& people) {
    const sim::Scenario& scenario = world.scenario();
    const auto positions = report::network_positions(graph);
    const auto rates = sim::hash_rates(scenario);
    const double all = hash_rate_of(scenario) * sim::one_million;
    json::array participants;
    for (sim::ParticipantId who = 0; who < world.size(); ++who) {
        const auto rate = static_cast<double>(rates[who].per_million_seconds);
        participants.push_back(json::object{
            {"name", people.name(who)},
            {"x", positions[who].x},
            {"y", positions[who].y},
            {"hashShare", all > 0 ? rate / all : 0},
            {"isAttacker", std::ranges::count(sim::attackers_of(scenario.attack), who) > 0}});
    }
    return participants;
}

/// Where participants find each other, the graph says only whom they know at first.
json::array links_of(const sim::Scenario& scenario, const sim::Graph& graph) {
    json::array links;
    if (scenario.discovery.on) return links;
    for (const sim::Edge edge : graph.edges()) links.push_back(json::array{edge.low, edge.high});
    return links;
}

json::object attack_of(const sim::AttackOutcome& attack, const report::People& people) {
    json::array story;
    for (const auto& [at, what, kind] : attack.story) {
        const std::vector<std::uint32_t> them = what.participants();
        story.push_back(
            json::object{{"at", report::seconds_of(at)},
                         {"kind", sim::step_kind_names.at(static_cast<std::size_t>(kind))},
                         {"participants", json::array(them.begin(), them.end())},
                         {"what", people.named(what)}});
    }
    json::array figures;
    for (const report::FigureRow& row : report::attack_figures(attack))
        figures.push_back(
            json::object{{"meaning", row.words}, {"value", row.value}, {"theory", row.theory}});
    json::object object{{"name", attack.name},
                        {"succeeded", attack.succeeded},
                        {"detail", people.named(attack.detail)},
                        {"story", std::move(story)},
                        {"figures", std::move(figures)}};
    if (attack.theory_odds) object["odds"] = *attack.theory_odds;
    if (attack.loss)
        object["loss"] = {{"victim", attack.loss->victim}, {"amount", attack.loss->amount.value}};
    return object;
}

}  // namespace

json::object world_in_json(const sim::ObservedWorld& world, const sim::Graph& graph,
                           const report::People& people) {
    const sim::Scenario& scenario = world.scenario();
    const bool is_attacked = scenario.attack.kind != sim::AttackKind::none;
    const Parameters& parameters = world.archive().parameters();
    json::object object{{"scenario", scenario.name},
                        {"description", scenario.description},
                        {"seed", scenario.seed},
                        {"participants", participants_of(world, graph, people)},
                        {"links", links_of(scenario, graph)},
                        {"hashRate", hash_rate_of(scenario)},
                        {"hashesPerBlock", hashes_per_block(parameters.first_target())},
                        {"signers", parameters.signers.size()},
                        {"isSearched", parameters.proof_of_work == ProofOfWork::searched},
                        {"attack", is_attacked ? sim::to_text(scenario.attack.kind) : ""}};
    if (scenario.attack.kind == sim::AttackKind::eclipse)
        object["victim"] = sim::victim_of(scenario.attack, graph);
    return object;
}

json::array possible_attacks_in_json(sim::Scenario scenario) {
    const bool is_made_for_one = scenario.attack.kind != sim::AttackKind::none &&
                                 scenario.name == sim::to_text(scenario.attack.kind);
    json::array names;
    for (const sim::AttackHelp& attack : sim::attack_help()) {
        if (is_made_for_one && attack.name != scenario.name) continue;
        scenario.attack.kind = attack.kind;
        scenario.attack.hash_share.reset();
        if (sim::check_scenario(scenario)) names.emplace_back(attack.name);
    }
    return names;
}

json::object settings_in_json(const sim::Scenario& chosen, const sim::Scenario& run,
                              const sim::ParticipantLookup& names) {
    const std::vector<std::string> values = sim::key_values(chosen, names);
    const std::vector<std::string> used = sim::key_values(run, names);
    json::array keys;
    for (std::size_t i = 0; const sim::ScenarioKey& key : sim::scenario_keys()) {
        keys.push_back(json::object{{"name", key.path},
                                    {"type", key.type},
                                    {"meaning", key.meaning},
                                    {"value", values[i]},
                                    {"used", used[i]}});
        ++i;
    }
    return {{"keys", std::move(keys)}};
}

json::object result_in_json(const sim::Summary& summary, std::span<const report::Chart> charts,
                            const report::People& people, const report::RunSource& source) {
    json::array balances;
    for (const Amount amount : summary.ledger.by_participant) balances.push_back(amount.value);
    json::array figures;
    for (const report::Chart& chart : charts)
        figures.push_back(
            json::object{{"name", chart.name}, {"title", chart.title}, {"caption", chart.caption}});
    json::array warnings;
    for (const sim::Deviation& each : summary.deviations)
        warnings.emplace_back(people.named(each.warning));
    json::object object{{"digest", summary.digest},
                        {"command", source.command},
                        {"needsScenarioFile", source.needs_scenario_file},
                        {"warnings", std::move(warnings)},
                        {"blocks",
                         {{"mined", summary.blocks.mined},
                          {"mainChain", summary.blocks.main_chain},
                          {"stale", summary.blocks.stale}}},
                        {"payments",
                         {{"created", summary.transactions.created},
                          {"confirmed", summary.transactions.confirmed},
                          {"rejected", summary.transactions.rejected},
                          {"pending", summary.transactions.pending}}},
                        {"balances", std::move(balances)},
                        {"isBalanced", summary.ledger.balanced},
                        {"tips", summary.agreement.tips},
                        {"height", summary.agreement.height.value},
                        {"figures", std::move(figures)}};
    if (summary.attack) object["attack"] = attack_of(*summary.attack, people);
    return {{"result", object}};
}

json::object failure_in_json(const Error& reason) {
    return {{"failure", json::object{{"what", reason.what}, {"advice", reason.advice}}}};
}

json::object overlong_run_in_json() {
    return failure_in_json(
        input_error(fmt::format("The page can show {} events and messages, and this run has more",
                                report::grouped(records_max)),
                    "Choose fewer participants or a shorter run."));
}

json::object failure_in_json(const sim::RunFailure& failure, const report::People& people) {
    return failure_in_json(check_error(fmt::format("The run failed its check \"{}\" {}",
                                                   failure.check, people.named(failure.detail)),
                                       "Change what you did last, or start another run."));
}

}  // namespace bezant::web
