// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <numeric>

#include "sim/attacks/support/tie_network.hpp"
#include "sim/faults/churn.hpp"
#include "sim/results/wording.hpp"
#include "sim/scenario_file.hpp"

namespace bezant::sim {

namespace {

using Outcome = Result<void>;

/// Remembers the first check that fails, and ignores all later ones.
class Checks {
public:
    explicit Checks(const Scenario& scenario) : scenario_(scenario) {}

    void need(bool holds, std::string_view key, std::string what, std::string advice) {
        if (holds || !outcome_) return;
        outcome_ = unexpected(
            Error{.where = fmt::format("scenario {}, {}",
                                       scenario_.name.empty() ? "(no name)" : scenario_.name, key),
                  .what = std::move(what),
                  .advice = std::move(advice),
                  .key = std::string{key}});
    }

    [[nodiscard]] Outcome outcome() const { return outcome_; }

private:
    const Scenario& scenario_;
    Outcome outcome_;
};

bool is_participant(const Scenario& scenario, std::uint32_t number) {
    return number < scenario.participants;
}

std::string participants_advice(const Scenario& scenario) {
    return fmt::format("participants are numbered from 0 to {}", scenario.participants - 1);
}

void check_mining(Checks& checks, const Scenario& scenario) {
    const auto& shares = scenario.mining.shares;
    const auto sum = std::accumulate(shares.begin(), shares.end(), std::uint64_t{0});
    const bool is_whole = sum > one_million - 1'000 && sum < one_million + 1'000;
    const bool fits = shares.size() == scenario.participants ||
                      (shares.size() < scenario.participants && is_whole);
    checks.need(shares.empty() || fits, "mining.shares",
                fmt::format("{} for {} participants", counted(shares.size(), "share"),
                            scenario.participants),
                "write one for each participant, or fewer that add up to 1");
    checks.need(shares.empty() || is_whole, "mining.shares",
                fmt::format("the shares add up to {}", static_cast<double>(sum) / one_million),
                "they must add up to 1");
    checks.need(scenario.mining.miners.value_or(1) <= scenario.participants, "mining.miners",
                "more miners than participants", participants_advice(scenario));
}

/// Checks that a scenario with the model "relay" uses nothing that needs complete participants.
void check_relay(Checks& checks, const Scenario& scenario) {
    if (scenario.model != Model::relay) return;
    const auto& relay = scenario.relay;
    checks.need(scenario.workload.kind == WorkloadKind::stream, "workload.kind",
                "the relay model has no rounds", "write kind = \"stream\"");
    checks.need(scenario.attack.kind == AttackKind::none, "attack.kind",
                "the relay model has no attacks", "write model = \"ledger\"");
    checks.need(scenario.faults.empty() && scenario.chaos.until == Duration{}, "model",
                "the relay model has no faults", "write model = \"ledger\"");
    checks.need(scenario.actions.empty(), "model", "the relay model has no actions",
                "write model = \"ledger\"");
    checks.need(scenario.churn.until == Duration{}, "churn.until",
                "in the relay model no participant leaves",
                "write model = \"ledger\", or set relay.churning_share");
    checks.need(!relay.missing_staying.empty(), "relay.missing_staying", "an empty list",
                "write at least one share");
    checks.need(!relay.missing_churning.empty(), "relay.missing_churning", "an empty list",
                "write at least one share");
}

void check_discovery(Checks& checks, const Scenario& scenario) {
    const bool dials = scenario.participant.outbound_slots > 0;
    checks.need(scenario.discovery.on || !dials, "participant.outbound_slots",
                "participants dial others only with discovery",
                "write discovery.on = true, or remove this key");
    if (!scenario.discovery.on) return;
    checks.need(dials, "participant.outbound_slots",
                "with discovery, participants must dial others",
                "write a number above 0, such as 8");
    checks.need(scenario.model == Model::ledger, "discovery.on", "the relay model has no discovery",
                "write model = \"ledger\"");
    checks.need(
        scenario.attack.kind == AttackKind::none || scenario.attack.kind == AttackKind::eclipse,
        "attack.kind", "this attack does not work with discovery",
        "remove discovery.on, or write kind = \"eclipse\"");
}

void check_workload(Checks& checks, const Scenario& scenario) {
    const auto& workload = scenario.workload;
    checks.need(workload.amount_min <= workload.amount_max && workload.amount_min > Amount{},
                "workload.amount_min", "it is 0, or above amount_max",
                "make it more than 0 and at most amount_max");
    checks.need(workload.fee_min <= workload.fee_max, "workload.fee_min", "it is above fee_max",
                "make it at most fee_max");
    const bool ends = workload.kind == WorkloadKind::rounds || workload.blocks > 0 ||
                      workload.duration > Duration{};
    checks.need(ends, "workload.kind", "the stream has no end",
                "set workload.blocks or workload.duration");
}

void check_fault(Checks& checks, const Scenario& scenario, const Fault& fault,
                 const std::string& name) {
    const std::string participants = name + ".participants";
    const std::string neighbour = name + ".neighbour";
    for (const std::uint32_t number : fault.participants) {
        checks.need(is_participant(scenario, number), participants,
                    fmt::format("there is no participant {}", number),
                    participants_advice(scenario));
    }
    const bool affects_someone = fault.kind == FaultKind::heal || !fault.participants.empty();
    checks.need(affects_someone, participants, "the fault affects no participant",
                "write participants = [NUMBER, …]");
    const bool is_link = fault.kind == FaultKind::disconnect || fault.kind == FaultKind::reconnect;
    checks.need(!is_link || (fault.neighbour && fault.participants.size() == 1), neighbour,
                "a link has two ends", "write participants = [ONE] and neighbour = THE_OTHER");
    checks.need(is_participant(scenario, fault.neighbour.value_or(0)), neighbour,
                "there is no such participant", participants_advice(scenario));
}

void check_faults(Checks& checks, const Scenario& scenario) {
    for (std::size_t i = 0; i < scenario.faults.size(); ++i)
        check_fault(checks, scenario, scenario.faults[i], fmt::format("fault[{}]", i));
}

void check_actions(Checks& checks, const Scenario& scenario) {
    for (std::size_t i = 0; i < scenario.actions.size(); ++i) {
        const Action& action = scenario.actions[i];
        const std::string name = fmt::format("action[{}]", i);
        checks.need(is_participant(scenario, action.participant), name + ".participant",
                    fmt::format("there is no participant {}", action.participant),
                    participants_advice(scenario));
        if (action.kind != ActionKind::pay) continue;
        checks.need(is_participant(scenario, action.payee), name + ".payee",
                    fmt::format("there is no participant {}", action.payee),
                    participants_advice(scenario));
        checks.need(action.payee != action.participant, name + ".payee", "it would pay itself",
                    "choose two participants");
        checks.need(action.amount > Amount{}, name + ".amount", "it is 0", "make it more than 0");
    }
}

void check_churn(Checks& checks, const Scenario& scenario) {
    if (scenario.churn.until == Duration{}) return;
    const std::uint64_t expected = churn_faults_expected(scenario);
    checks.need(expected <= churn_faults_max, "churn.until",
                fmt::format("about {} departures and returns, more than the limit of {}", expected,
                            churn_faults_max),
                "reduce it, or increase churn.online_mean and churn.offline_mean");
}

void check_attack(Checks& checks, const Scenario& scenario) {
    const auto& attack = scenario.attack;
    if (attack.kind == AttackKind::none) return;
    checks.need(is_participant(scenario, attack.attacker), "attack.attacker",
                fmt::format("there is no participant {}", attack.attacker),
                participants_advice(scenario));
    checks.need(is_participant(scenario, attack.victim.value_or(0)), "attack.victim",
                "there is no such participant", participants_advice(scenario));
    checks.need(attack.victim != attack.attacker, "attack.victim", "the attacker is its own victim",
                "choose two participants");
    const bool is_strategy =
        attack.kind >= AttackKind::selfish && attack.kind <= AttackKind::optimal_selfish;
    checks.need(!is_strategy || attack.hash_share.value_or(0) < one_million / 2,
                "attack.hash_share", "an attacker with half of the hash rate needs no strategy",
                "make it less than 0.5");
    checks.need(attack.kind != AttackKind::eclipse || scenario.discovery.on, "discovery.on",
                "this attack works only with discovery",
                "run 'bezant simulate eclipse', or begin with a copy of scenarios/eclipse.toml");
    const bool changes_network =
        (is_strategy && attack.gamma) || attack.kind == AttackKind::vector76;
    checks.need(!changes_network || scenario.participants >= tie_network_min, "participants",
                "too few for this attack", fmt::format("use at least {}", tie_network_min));
    const bool has_links = !changes_network && !scenario.discovery.on;
    checks.need(!attack.connections || has_links, "attack.connections",
                "here the attacker's links follow from something else",
                "remove this key, or attack.gamma, or discovery.on");
}

}  // namespace

Result<void> check_topology_settings(const Scenario& scenario) {
    Checks checks{scenario};
    const std::string& generator = scenario.topology.generator;
    const std::string& file = scenario.topology.file;
    checks.need(generator.empty() != file.empty(), "topology",
                file.empty() ? "no network is given" : "both a generator and a file are given",
                "set either topology.generator or topology.file");
    return checks.outcome();
}

Result<void> check_scenario(const Scenario& scenario) {
    if (auto outcome = check_topology_settings(scenario); !outcome) return outcome;
    Checks checks{scenario};
    checks.need(scenario.link.latency_min <= scenario.link.latency_max, "link.latency_min",
                "it is above latency_max", "make it at most latency_max");
    checks.need(scenario.link.loss < one_million, "link.loss", "no message would ever arrive",
                "make it less than 1");
    checks.need(scenario.cost.disk_sync_min <= scenario.cost.disk_sync_max, "cost.disk_sync_min",
                "it is above disk_sync_max", "make it at most disk_sync_max");
    check_mining(checks, scenario);
    check_relay(checks, scenario);
    check_discovery(checks, scenario);
    check_workload(checks, scenario);
    check_faults(checks, scenario);
    check_actions(checks, scenario);
    check_churn(checks, scenario);
    check_attack(checks, scenario);
    return checks.outcome();
}

}  // namespace bezant::sim
