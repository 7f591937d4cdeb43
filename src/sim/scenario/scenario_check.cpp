// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <numeric>

#include <array>
#include <set>
#include "core/base/wide.hpp"
#include "sim/attacks/strategies/strategists.hpp"
#include "sim/attacks/support/tie_network.hpp"
#include "sim/faults/churn.hpp"
#include "sim/links/latency_law.hpp"
#include "sim/links/network_parameters.hpp"
#include "sim/mining/mining.hpp"
#include "sim/results/wording.hpp"
#include "sim/scenario_file.hpp"
#include "sim/workload/allocation.hpp"
#include "sim/workload/sized_payments.hpp"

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

void need_participants(Checks& checks, const Scenario& scenario,
                       std::span<const std::uint32_t> them, std::string_view key) {
    for (const std::uint32_t number : them) {
        checks.need(is_participant(scenario, number), key,
                    fmt::format("there is no participant {}", number),
                    participants_advice(scenario));
    }
}

void check_dishonest_signers(Checks& checks, const Scenario& scenario) {
    const AttackSettings& attack = scenario.attack;
    if (!is_attack_of_signers(attack.kind)) return;
    const std::uint32_t all = scenario.network.signers;
    checks.need(all > 0, "attack.kind", "this attack needs signers, but the blocks are mined",
                "set network.signers, for example to 4");
    checks.need(attack.attacker < all, "attack.attacker", "the attacker is no signer",
                fmt::format("choose one from 0 to {}", all - 1));
    checks.need(attack.attacker + attack.signers <= all, "attack.signers",
                fmt::format("from attack.attacker on, the network has only {}",
                            counted(all - attack.attacker, "signer")),
                "lower it, or raise network.signers");
    checks.need(attack.signers + 2 <= scenario.participants, "attack.signers",
                "fewer than two participants would be honest", "lower it, or add participants");
    checks.need(!attack.victim || std::ranges::count(attackers_of(attack), *attack.victim) == 0,
                "attack.victim", "the victim is one of the dishonest signers",
                "choose another one");
}

void check_currency(Checks& checks, const Scenario& scenario) {
    checks.need(scenario.network.signers > 0, "network.currency",
                "a club's own money needs signers", "set network.signers, for example to 4");
    checks.need(scenario.attack.kind == AttackKind::none, "network.currency",
                "the attacks pay fees, which a club's own money forbids",
                "leave it out, or run no attack");
    const auto need_hundredths = [&](Amount amount, std::string_view key) {
        checks.need(amount.value % hundredth.value == 0, key,
                    "network.currency has only two decimals", "round it to a multiple of 0.01");
    };
    need_hundredths(scenario.network.allocation, "network.allocation");
    need_hundredths(scenario.workload.amount_min, "workload.amount_min");
    need_hundredths(scenario.workload.amount_max, "workload.amount_max");
    for (const Action& action : scenario.actions) need_hundredths(action.amount, "action");
    for (const auto& [who, balance] : scenario.network.balances)
        need_hundredths(balance, "balances");
    for (const Round& round : scenario.rounds)
        for (const ListedPayment& payment : round.payments.value_or(std::vector<ListedPayment>{}))
            need_hundredths(payment.amount, "round");
}

void check_signers(Checks& checks, const Scenario& scenario) {
    if (scenario.network.currency) check_currency(checks, scenario);
    if (scenario.network.signers == 0) return;
    checks.need(scenario.network.signers <= scenario.participants, "network.signers",
                fmt::format("there are only {} participants", scenario.participants),
                "lower it, or raise participants");
    const auto refuse = [&](bool is_so, std::string_view key) {
        checks.need(!is_so, key, "this needs mining, but network.signers lets blocks be signed",
                    "leave it out, as the scenario 'signed' does, or set network.signers = 0");
    };
    const AttackKind attack = scenario.attack.kind;
    checks.need(attack == AttackKind::none || is_attack_of_signers(attack), "attack.kind",
                "this attack needs mining, but network.signers lets blocks be signed",
                R"(choose "double-sign" or "censor", or set network.signers = 0)");
    refuse(scenario.model == Model::relay, "model");
    refuse(!scenario.hash_rate_changes.empty(), "hash_rate");
    refuse(std::ranges::count(scenario.actions, ActionKind::mine, &Action::kind) > 0, "action");
    refuse(scenario.own.fork_choice || scenario.participant.fork_choice != nullptr, "fork_choice");
    checks.need(
        scenario.workload.kind == WorkloadKind::rounds || scenario.workload.duration > Duration{},
        "workload.duration", "signers make no block without a payment, so the stream may never end",
        "set workload.duration");
}

bool searches_nonces(const Scenario& scenario) {
    return scenario.model == Model::ledger &&
           scenario.network.proof_of_work == ProofOfWork::searched;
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
    const std::vector<std::uint32_t>& named = scenario.mining.named_miners;
    need_participants(checks, scenario, named, "mining.miners");
    checks.need(std::set(named.begin(), named.end()).size() == named.size(), "mining.miners",
                "it names a participant twice", "remove one");
}

/// Checks that a scenario with the model "relay" uses nothing that needs complete participants.
void check_relay(Checks& checks, const Scenario& scenario) {
    if (scenario.model != Model::relay) return;
    const auto& relay = scenario.relay;
    checks.need(scenario.workload.kind == WorkloadKind::stream, "workload.kind",
                "the relay model has no rounds", "set workload.kind = \"stream\"");
    checks.need(
        scenario.attack.kind == AttackKind::none || is_mining_strategy(scenario.attack.kind),
        "attack.kind", "the relay model has no attacks but selfish mining and its variants",
        "write model = \"ledger\"");
    checks.need(scenario.hash_rate_changes.empty(), "model",
                "in the relay model no hash rate changes", "write model = \"ledger\"");
    checks.need(
        static_cast<std::uint64_t>(scenario.link.latency_max.microseconds) <= latency_us_max,
        "link.latency_max", "in the relay model a latency is at most 30 min",
        "reduce it, or write model = \"ledger\"");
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
        "remove discovery.on, or set attack.kind = \"eclipse\"");
}

void check_workload(Checks& checks, const Scenario& scenario) {
    const auto& workload = scenario.workload;
    checks.need(workload.amount_min <= workload.amount_max && workload.amount_min > Amount{},
                "workload.amount_min", "it is 0, or above amount_max",
                "make it more than 0 and at most amount_max");
    checks.need(workload.fee_min <= workload.fee_max, "workload.fee_min", "it is above fee_max",
                "make it at most fee_max");
    const bool ends =
        !runs_as_stream(scenario) || workload.blocks > 0 || workload.duration > Duration{};
    checks.need(ends, "workload.kind", "the stream has no end",
                "set workload.blocks or workload.duration");
    checks.need(!runs_as_stream(scenario) || workload.duration == Duration{} ||
                    workload.warm_up < workload.duration,
                "workload.warm_up", "it leaves no time to measure",
                "make it shorter than workload.duration");
}

void check_payment_bytes(Checks& checks, const Scenario& scenario) {
    const std::uint32_t bytes = scenario.workload.payment_bytes;
    if (bytes == 0) return;
    const std::uint32_t most = payment_bytes_max(parameters_of(scenario, {}));
    const std::uint32_t steps =
        (std::clamp(bytes, payment_bytes_min, most) - payment_bytes_min + payment_bytes_step / 2) /
        payment_bytes_step;
    const std::uint32_t nearest = payment_bytes_min + steps * payment_bytes_step;
    checks.need(bytes == nearest, "workload.payment_bytes",
                fmt::format("on this network, sizes go from {} to {} bytes in steps of {}",
                            payment_bytes_min, most, payment_bytes_step),
                fmt::format("the nearest is {}", nearest));
}

void check_fault(Checks& checks, const Scenario& scenario, const Fault& fault,
                 const std::string& name) {
    const std::string participants = name + ".participants";
    const std::string neighbour = name + ".neighbour";
    need_participants(checks, scenario, fault.participants, participants);
    checks.need(fault.is_for_whole_network() || !fault.participants.empty(), participants,
                "the fault affects no participant", "write participants = [NUMBER, …]");
    const bool can_end =
        fault.stops() || fault.kind == FaultKind::partition || fault.kind == FaultKind::disconnect;
    checks.need(can_end || fault.duration == Duration{}, name + ".duration",
                "only partition, crash, leave and disconnect have a duration", "remove this key");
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
        checks.need(!action.owner || action.kind == ActionKind::hand, name + ".owner",
                    "this kind of action has no owner", "remove it, or set kind = \"hand\"");
        checks.need(is_participant(scenario, action.owner.value_or(0)), name + ".owner",
                    "there is no such participant", participants_advice(scenario));
        if (action.kind == ActionKind::mine) continue;
        checks.need(is_participant(scenario, action.payee), name + ".payee",
                    fmt::format("there is no participant {}", action.payee),
                    participants_advice(scenario));
        checks.need(action.payee != action.participant || action.kind == ActionKind::hand,
                    name + ".payee", "it would pay itself", "choose two participants");
        checks.need(action.amount > Amount{}, name + ".amount", "it is 0", "make it more than 0");
    }
}

void check_rounds(Checks& checks, const Scenario& scenario) {
    for (std::size_t i = 0; i < scenario.rounds.size(); ++i) {
        const Round& round = scenario.rounds[i];
        const std::string name = fmt::format("round[{}]", i);
        need_participants(checks, scenario, std::array{round.miner.value_or(0)}, name + ".miner");
        if (!round.payments) continue;
        for (std::size_t at = 0; at < round.payments->size(); ++at) {
            const ListedPayment& payment = (*round.payments)[at];
            const std::string key = fmt::format("{}.payments[{}]", name, at);
            need_participants(checks, scenario, std::array{payment.payer, payment.payee}, key);
            checks.need(payment.payer != payment.payee, key, "the payer is the payee",
                        "choose two participants");
            checks.need(payment.amount > Amount{}, key, "the amount is 0", "make it more than 0");
        }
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
                participants_advice(scenario) + "; set attack.attacker to one of them");
    checks.need(is_participant(scenario, attack.victim.value_or(0)), "attack.victim",
                "there is no such participant", participants_advice(scenario));
    checks.need(attack.victim != attack.attacker, "attack.victim", "the attacker is its own victim",
                "choose two participants");
    const bool is_strategy = is_mining_strategy(attack.kind);
    checks.need(!is_strategy || attack.hash_share.value_or(0) < one_million / 2,
                "attack.hash_share", "an attacker with half of the hash rate needs no strategy",
                "make it less than 0.5");
    checks.need(attack.kind != AttackKind::eclipse || scenario.discovery.on, "discovery.on",
                "this attack works only with discovery",
                "run 'bezant simulate eclipse', or begin with a copy of scenarios/eclipse.toml");
    const bool changes_network = does_attack_replace_network(scenario);
    checks.need(!changes_network || scenario.participants >= tie_network_min, "participants",
                "too few for this attack", fmt::format("use at least {}", tie_network_min));
    const bool has_links = !changes_network && !scenario.discovery.on;
    checks.need(!attack.connections || has_links, "attack.connections",
                "here the attacker's links follow from something else",
                "remove this key, or attack.gamma, or discovery.on");
}

void check_further_attackers(Checks& checks, const Scenario& scenario) {
    const AttackSettings& attack = scenario.attack;
    if (attack.further.empty() || attack.kind == AttackKind::none) return;
    checks.need(is_mining_strategy(attack.kind), "attack.kind",
                "only mining strategies can have several attackers",
                "choose one, such as \"selfish\", or remove the [[attacker]] tables");
    checks.need(!does_attack_replace_network(scenario), "attack.gamma",
                "with full nodes it is for one attacker only",
                "write gamma = \"none\", or model = \"relay\"");
    const std::vector<GivenShare> shares = strategists_shares(attack);
    std::set<std::uint32_t> seen{attack.attacker};
    std::uint64_t sum = shares.front().share;
    for (std::size_t i = 0; i < attack.further.size(); ++i) {
        const auto [who, share] = shares[i + 1];
        const std::string name = fmt::format("attacker[{}]", i);
        need_participants(checks, scenario, std::array{who}, name + ".participant");
        checks.need(seen.insert(who).second, name + ".participant",
                    fmt::format("participant {} is an attacker already", who),
                    "choose another one");
        checks.need(is_mining_strategy(attack.further[i].kind.value_or(attack.kind)),
                    name + ".kind", "it is no mining strategy", "choose one, such as \"selfish\"");
        checks.need(share < one_million / 2, name + ".hash_share",
                    "an attacker with half of the hash rate needs no strategy",
                    "make it less than 0.5");
        sum += share;
    }
    checks.need(sum < one_million && seen.size() < scenario.participants, "attack.hash_share",
                "the attackers leave no hash rate to honest miners",
                "give them less, or have fewer of them");
    const PartsPerMillion largest = std::ranges::max(shares, {}, &GivenShare::share).share;
    checks.need(attack.branch_max || sum + largest < one_million, "attack.hash_share",
                "an attacker has as much hash rate as all honest miners, so its branch may stay "
                "secret for ever",
                "give the attackers less, or set attack.branch_max");
}

void check_changing_rates(Checks& checks, const Scenario& scenario) {
    const MiningSettings& mining = scenario.mining;
    for (std::size_t i = 0; i < scenario.hash_rate_changes.size(); ++i) {
        const HashRateChange& change = scenario.hash_rate_changes[i];
        need_participants(checks, scenario, change.participants,
                          fmt::format("hash_rate[{}].participants", i));
        checks.need(Wide{mining.hash_rate} * change.factor <= Wide{hash_rate_max} * one_million,
                    fmt::format("hash_rate[{}].factor", i),
                    fmt::format("it gives more than {} hashes a second", hash_rate_max),
                    "reduce mining.hash_rate");
    }
    need_participants(checks, scenario, mining.switchers, "mining.switchers");
    checks.need(mining.switch_on_below <= mining.switch_off_above, "mining.switch_on_below",
                "it is above switch_off_above", "make it at most switch_off_above");
    const bool do_rates_change = !scenario.hash_rate_changes.empty() || !mining.switchers.empty();
    checks.need(!do_rates_change || !searches_nonces(scenario), "network.proof_of_work",
                "hash rates can change only with sampled proof of work",
                "set network.proof_of_work = \"sampled\"");
}

void check_money(Checks& checks, const Scenario& scenario) {
    const auto mined = checked_maximum_supply(parameters_of(scenario, {}));
    const std::string too_much = "the network would have more than 184 billion BZT";
    checks.need(mined.has_value(),
                scenario.network.subsidy ? "network.subsidy" : "network.halving_blocks", too_much,
                "reduce network.subsidy or network.halving_blocks");
    Wide allocated = Wide{scenario.network.allocation.value} * scenario.participants;
    for (const auto& [who, balance] : scenario.network.balances) {
        need_participants(checks, scenario, std::array{who}, "balances");
        allocated += balance.value;
    }
    checks.need(
        scenario.model == Model::relay || allocated + mined.value_or(Amount{}).value <= UINT64_MAX,
        "network.allocation", too_much, "reduce it");
}

void check_pace(Checks& checks, const Scenario& scenario) {
    std::vector<HashRate> rates = hash_rates(scenario);
    const HashRate all = sum_of(rates);
    for (const std::uint32_t who : attackers_of(scenario.attack)) rates[who] = {};
    checks.need(sum_of(rates).per_million_seconds > 0 ||
                    !is_mining_strategy(scenario.attack.kind) ||
                    does_attack_replace_network(scenario),
                "attack.attacker", "no honest participant has a hash rate",
                "choose another attacker, or more miners");
    checks.need(all.per_million_seconds > 0, "mining.miners", "none of the miners has a hash rate",
                "raise it, or give the first participants a share");
    if (all.per_million_seconds == 0) return;
    const CompactTarget target = parameters_of(scenario, {}).first_target();
    // Times are rounded to microseconds, which changes this one by less than 1 %.
    constexpr Duration interval_min = microseconds(100);
    const Duration interval = mean_time_of_block(target, all);
    checks.need(interval >= interval_min, "mining.hash_rate",
                "blocks would come faster than one in 100 us",
                "reduce it, or set network.block_interval_seconds");
}

}  // namespace

Result<void> check_topology_settings(const Scenario& scenario) {
    Checks checks{scenario};
    const TopologySettings& topology = scenario.topology;
    const bool has_source = !topology.generator.empty() || !topology.file.empty();
    checks.need(has_source || !topology.neighbours.empty(), "topology", "no network is given",
                "add a table [neighbours], or set topology.generator or topology.file");
    checks.need(topology.generator.empty() || topology.file.empty(), "topology",
                "both a generator and a file are given",
                "set either topology.generator or topology.file");
    checks.need(!has_source || topology.neighbours.empty(), "topology",
                "[neighbours] gives the network already", "remove one of them");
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
    check_signers(checks, scenario);
    check_dishonest_signers(checks, scenario);
    const bool is_mined = scenario.network.signers == 0;
    if (is_mined) check_mining(checks, scenario);
    check_relay(checks, scenario);
    check_discovery(checks, scenario);
    check_workload(checks, scenario);
    check_faults(checks, scenario);
    check_actions(checks, scenario);
    check_rounds(checks, scenario);
    check_churn(checks, scenario);
    check_attack(checks, scenario);
    check_further_attackers(checks, scenario);
    if (is_mined) check_changing_rates(checks, scenario);
    // These compute with the values that the others have checked.
    if (checks.outcome()) check_payment_bytes(checks, scenario);
    if (checks.outcome()) check_money(checks, scenario);
    if (checks.outcome() && is_mined) check_pace(checks, scenario);
    return checks.outcome();
}

}  // namespace bezant::sim
