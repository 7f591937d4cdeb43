// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/idle_keys.hpp"

#include <algorithm>
#include <array>

#include "sim/attacks/make_attack.hpp"
#include "sim/attacks/support/tie_network.hpp"
#include "sim/links/network_parameters.hpp"
#include "sim/scenario/exercise/difficulty.hpp"
#include "sim/scenario/resolved_network.hpp"
#include "sim/workload/allocation.hpp"

namespace bezant::sim {

namespace {

struct Situation {
    const Scenario& scenario;
    const Topology& topology;
    Runner runner;
};

bool is_under_attack(const Situation& at) { return at.scenario.attack.kind != AttackKind::none; }
const AttackHelp& attack_row(const Situation& at) { return attack_help(at.scenario.attack.kind); }

bool is_relay(const Situation& at) { return at.scenario.model == Model::relay; }
bool has_signers(const Situation& at) { return at.scenario.network.signers > 0; }
bool has_currency(const Situation& at) { return at.scenario.network.currency; }
bool has_real_nodes(const Situation& at) { return at.runner == Runner::real_nodes; }
bool is_ledger(const Situation& at) { return !is_relay(at); }
bool is_stream(const Situation& at) { return runs_as_stream(at.scenario); }

template <class Wanted>
bool all_links(const Situation& at, Wanted wanted) {
    const Graph& graph = at.topology.graph;
    for (std::size_t i = 0; i < graph.edges().size(); ++i)
        if (!wanted(own_traits(at.topology, i, at.scenario))) return false;
    return !at.scenario.discovery.on && !at.scenario.attack.connections;  // both add links
}

bool has_own_latencies(const Situation& at) {
    return all_links(at, [](const LinkTraits& link) { return link.latency.has_value(); });
}

bool has_unlimited_bandwidth(const Situation& at) {
    for (std::size_t i = 0; i < at.topology.graph.edges().size(); ++i)
        if (own_traits(at.topology, i, at.scenario).bandwidth) return false;
    return at.scenario.link.bandwidth_bps == 0 && at.topology.bandwidths.empty() &&
           !regional_values(at.topology, at.scenario).bandwidth;
}

bool has_no_restart(const Situation& at) {
    const Scenario& scenario = at.scenario;
    return at.runner != Runner::program && scenario.chaos.until == Duration{} &&
           scenario.churn.until == Duration{} && scenario.attack.kind == AttackKind::none &&
           std::ranges::none_of(scenario.faults, &Fault::restarts);
}

bool is_strategy(const Situation& at) { return is_mining_strategy(at.scenario.attack.kind); }

/// Whether the attack turns rounds into a stream with as many payments.
bool are_rounds_replaced(const Situation& at) {
    return !is_stream(at) && is_under_attack(at) &&
           attack_row(at).workload == AttackWorkload::stream;
}

bool has_tie_network(const Situation& at) {
    return is_strategy(at) && does_attack_replace_network(at.scenario);
}

bool is_vector76(const Situation& at) { return at.scenario.attack.kind == AttackKind::vector76; }

template <TargetSchedule schedule>
bool lacks_schedule(const Situation& at) {
    return schedule_of(at.scenario) != schedule;
}

bool has_fixed_target(const Situation& at) { return !lacks_schedule<TargetSchedule::fixed>(at); }

bool makes_payments(const Situation& at) {
    const WorkloadSettings& workload = at.scenario.workload;
    return is_ledger(at) && (is_stream(at) ? workload.payments_per_1000_seconds > 0
                                           : do_rounds_draw_payments(at.scenario));
}

AttackPayments payments_of_attack(const Situation& at) {
    return is_under_attack(at) ? attack_row(at).payments : AttackPayments::none;
}

/// Whether nobody pays, not even a program or the user of an [[action]] table.
bool has_no_payment_at_all(const Situation& at) {
    return !makes_payments(at) && payments_of_attack(at) == AttackPayments::none &&
           at.scenario.actions.empty() && at.scenario.rounds.empty() &&
           at.runner != Runner::program;
}

bool is_amount_min_unused(const Situation& at) {
    return !makes_payments(at) && payments_of_attack(at) != AttackPayments::amount_min_and_fee_max;
}

bool is_fee_max_unused(const Situation& at) {
    return is_amount_min_unused(at) && payments_of_attack(at) != AttackPayments::fee_max;
}

/// Whether nothing asks any wallet to pay. An attack does so only with the workload's amount.
bool are_wallets_idle(const Situation& at) {
    return is_amount_min_unused(at) && at.runner != Runner::program &&
           std::ranges::count(at.scenario.actions, ActionKind::pay, &Action::kind) == 0;
}

bool has_no_compact_blocks(const Situation& at) { return at.scenario.relay.compact_share == 0; }

/// Keys that do not count where `is_idle` holds. A name that ends with a point or an underscore
/// stands for all keys that begin with it.
struct Rule {
    std::string_view keys;
    bool (*is_idle)(const Situation&);
    std::string_view reason;
};

constexpr std::string_view only_ledger = "it counts only with model = \"ledger\"";
constexpr std::string_view only_mined = "nobody mines, because network.signers is not 0";
constexpr std::string_view only_relay = "it counts only with model = \"relay\"";
constexpr std::string_view only_stream = "it counts only with workload.kind = \"stream\"";
constexpr std::string_view only_rounds = "it counts only with workload.kind = \"rounds\"";
constexpr std::string_view no_file = "it counts only with topology.file";
constexpr std::string_view only_discovery = "it counts only with discovery.on = true";
constexpr std::string_view only_simulated = "it counts only in a simulation";
constexpr std::string_view own_latencies = "every link of this network has its own latency";
constexpr std::string_view unlimited_links = "no link has a limited bandwidth";
constexpr std::string_view no_payments = "no payments are made";
constexpr std::string_view no_workload = "the workload makes no payments";
constexpr std::string_view no_fees = "network.currency has no fees";
constexpr std::string_view no_compact_blocks =
    "no compact blocks are sent without relay.compact_share";
constexpr std::string_view not_this_attack = "the attack does not use it";

constexpr std::string_view tie_network =
    "attack.gamma replaces the network and the others' hash rates; attack.gamma=none keeps them";
constexpr std::string_view own_network = "this attack makes its own network";
constexpr std::string_view fixed_target = "the difficulty never changes without network.schedule";

bool has_no_file(const Situation& at) { return at.scenario.topology.file.empty(); }
bool has_no_discovery(const Situation& at) { return !at.scenario.discovery.on; }
bool has_rounds(const Situation& at) { return !is_stream(at); }
bool has_no_payments(const Situation& at) { return !makes_payments(at); }

/// A mining attack that turns rounds into a stream chooses the number of blocks, and keeps the
/// limits in time. An attack of signers chooses the duration, too.
bool are_durations_unused(const Situation& at) {
    return has_rounds(at) && (!are_rounds_replaced(at) || has_signers(at));
}

// The first rule that holds gives the reason.
constexpr std::array rules{
    Rule{"link.", has_real_nodes, only_simulated},
    Rule{"cost.", has_real_nodes, only_simulated},
    Rule{"participant.", has_real_nodes, only_simulated},
    Rule{"workload.spread_time",
         [](const Situation& at) { return has_real_nodes(at) && at.scenario.faults.empty(); },
         only_simulated},
    Rule{"encode_messages", has_real_nodes, only_simulated},
    Rule{"checkers", has_real_nodes, only_simulated},
    Rule{"network.proof_of_work", has_signers, only_mined},
    Rule{"network.hashes_per_block", has_signers, only_mined},
    Rule{"difficulty", has_signers, only_mined},
    Rule{"network.schedule", has_signers, only_mined},
    Rule{"network.block_interval_seconds", has_signers, only_mined},
    Rule{"network.half_life_seconds", has_signers, only_mined},
    Rule{"network.retarget_blocks", has_signers, only_mined},
    Rule{"network.subsidy", has_signers, only_mined},
    Rule{"network.halving_blocks", has_signers, only_mined},
    Rule{"network.coinbase_maturity", has_signers, only_mined},
    Rule{"mining.", has_signers, only_mined},
    Rule{"topology.hash_rate_attribute", has_signers, only_mined},
    Rule{"participant.template_interval", has_signers, only_mined},
    Rule{"participant.block_relay", has_signers, only_mined},
    Rule{"participant.round_timeout",
         [](const Situation& at) { return at.scenario.network.signers < 2; },
         "only two or more signers have rounds"},
    Rule{"workload.fee_", has_currency, no_fees},
    Rule{"participant.fee_", has_currency, no_fees},
    Rule{"finality.confirmations", has_signers, "with signers, a certificate makes a block final"},
    Rule{"finality.", is_relay, only_ledger},
    Rule{"finality.", has_no_payment_at_all, no_payments},

    Rule{"link.", has_tie_network, tie_network},
    Rule{"topology.generator",  // a scenario needs some network, and the attack's is a star
         [](const Situation& at) {
             return has_tie_network(at) && at.scenario.topology.generator != "star";
         },
         tie_network},
    Rule{"topology.file", has_tie_network, tie_network},
    Rule{"neighbours", has_tie_network, tie_network},
    Rule{"topology.regions", has_tie_network, tie_network},
    Rule{"participant.block_relay", has_tie_network, tie_network},
    Rule{"mining.shares", has_tie_network, tie_network},
    Rule{"mining.law", has_tie_network, tie_network},
    Rule{"mining.miners", has_tie_network, tie_network},
    Rule{"link.", is_vector76, own_network},
    Rule{"participant.block_relay", is_vector76, own_network},
    Rule{"relay.", is_ledger, only_relay},
    Rule{"relay.compact_bytes", has_no_compact_blocks, no_compact_blocks},
    Rule{"relay.churning_share", has_no_compact_blocks, no_compact_blocks},
    Rule{"relay.failure_", has_no_compact_blocks, no_compact_blocks},
    Rule{"relay.missing_", has_no_compact_blocks, no_compact_blocks},
    Rule{"relay.missing_staying",
         [](const Situation& at) { return at.scenario.relay.failure_staying == 0; },
         "nothing is missing without relay.failure_staying"},
    Rule{"relay.missing_churning",
         [](const Situation& at) { return at.scenario.relay.failure_churning == 0; },
         "nothing is missing without relay.failure_churning"},
    Rule{"encode_messages", is_relay, only_ledger},
    Rule{"checkers", is_relay, only_ledger},
    Rule{"network.schedule", is_relay, only_ledger},
    Rule{"network.schedule",
         [](const Situation& at) {
             return at.scenario.network.schedule != schedule_of(at.scenario);
         },
         "this attack has the schedule \"asert\", unless it is \"realtime\" or \"bounded\""},
    Rule{"network.half_life_seconds",
         [](const Situation& at) {
             return lacks_schedule<TargetSchedule::asert>(at) &&
                    lacks_schedule<TargetSchedule::realtime>(at) &&
                    lacks_schedule<TargetSchedule::bounded>(at);
         },
         "it counts only with network.schedule = \"asert\", \"realtime\" or \"bounded\", and model "
         "= \"ledger\""},
    Rule{"network.retarget_blocks", lacks_schedule<TargetSchedule::retarget>,
         "it counts only with network.schedule = \"retarget\" and model = \"ledger\""},
    Rule{"mining.switchers", has_fixed_target, fixed_target},
    Rule{"mining.switch_", has_fixed_target, fixed_target},
    Rule{"mining.switch_", [](const Situation& at) { return at.scenario.mining.switchers.empty(); },
         "no miner switches without mining.switchers"},
    Rule{"network.coinbase_maturity", is_relay, only_ledger},
    Rule{"network.block_bytes_max", is_relay,
         "it counts only with model = \"ledger\"; relay.block_bytes sets the size of blocks"},
    Rule{"network.rules",
         [](const Situation& at) {
             const NetworkSettings& network = at.scenario.network;
             return is_relay(at) && (network.hashes_per_block || network.block_interval_seconds);
         },
         "with model = \"relay\" it sets only the difficulty, which another key gives"},
    Rule{"network.allocation", is_relay, only_ledger},
    Rule{"balances", is_relay, only_ledger},
    Rule{"network.allocation_coins", is_relay, only_ledger},
    Rule{"network.proof_of_work",
         [](const Situation& at) {
             return is_relay(at) && at.scenario.network.proof_of_work == ProofOfWork::searched;
         },
         "with model = \"relay\" the time of a block is always drawn"},
    Rule{"network.hashes_per_block",
         [](const Situation& at) {
             return at.scenario.network.hashes_per_block && interval_sets_target(at.scenario);
         },
         "network.block_interval_seconds sets the difficulty"},

    Rule{"difficulty",
         [](const Situation& at) {
             return at.scenario.network.difficulty && interval_sets_target(at.scenario);
         },
         "network.block_interval_seconds sets the difficulty"},
    Rule{"difficulty",
         [](const Situation& at) {
             return at.scenario.network.difficulty && !does_difficulty_count(at.scenario.network);
         },
         "network.hashes_per_block overrides it"},
    Rule{"topology.latency_attribute", has_no_file, no_file},
    Rule{"topology.bandwidth_attribute", has_no_file, no_file},
    Rule{"topology.hash_rate_attribute", has_no_file, no_file},
    Rule{"topology.largest_part", has_no_file, no_file},
    Rule{"topology.regions",
         [](const Situation& at) {
             return at.scenario.topology.generator != "geographic" &&
                    !needs_regions(at.topology, at.scenario);
         },
         "no link takes its latency or bandwidth from regions"},
    Rule{"discovery.anchors", has_no_discovery, only_discovery},
    Rule{"discovery.anchors", has_no_restart, "no participant restarts"},

    Rule{"link.latency", has_own_latencies, own_latencies},
    Rule{"link.latency_min", has_own_latencies, own_latencies},
    Rule{"link.latency_max", has_own_latencies, own_latencies},
    Rule{"link.bandwidth_bps",
         [](const Situation& at) {
             return all_links(at,
                              [](const LinkTraits& link) { return link.bandwidth.has_value(); });
         },
         "every link of this network has its own bandwidth"},
    Rule{"link.retransmit_after", [](const Situation& at) { return at.scenario.link.loss == 0; },
         "no message is lost without link.loss"},
    Rule{"link.shared_upload", is_relay,
         "with model = \"relay\" each participant has one upload for all peers"},
    Rule{"link.shared_upload", has_unlimited_bandwidth, unlimited_links},
    Rule{"link.overhead_bytes", is_relay, only_ledger},
    Rule{"link.overhead_bytes", has_unlimited_bandwidth, unlimited_links},
    Rule{"relay.block_bytes", has_unlimited_bandwidth, unlimited_links},
    Rule{"relay.block_bytes_last", has_unlimited_bandwidth, unlimited_links},
    Rule{"relay.compact_bytes", has_unlimited_bandwidth, unlimited_links},
    Rule{"relay.message_bytes", has_unlimited_bandwidth, unlimited_links},

    Rule{"mining.law", [](const Situation& at) { return !at.scenario.mining.shares.empty(); },
         "mining.shares gives every participant its hash rate"},

    Rule{"mining.miners",
         [](const Situation& at) {
             const MiningSettings& mining = at.scenario.mining;
             return !mining.shares.empty() && mining.named_miners.empty() &&
                    mining.miners > mining.shares.size();
         },
         "mining.shares gives a hash rate to fewer participants"},

    Rule{"workload.rounds", is_stream, only_rounds},
    Rule{"workload.payments_per_round", is_stream, only_rounds},
    Rule{"workload.payments_per_round",
         [](const Situation& at) {
             return at.scenario.workload.payments_per_round > 0 && has_no_payments(at);
         },
         "no round draws its payments"},
    Rule{"workload.spread_time",
         [](const Situation& at) {
             return is_stream(at) && at.scenario.attack.kind != AttackKind::double_spend;
         },
         only_rounds},
    Rule{"workload.spread_time", are_rounds_replaced, "this attack turns the rounds into a stream"},
    Rule{"workload.kind",
         [](const Situation& at) {
             return at.scenario.workload.kind == WorkloadKind::stream && !is_stream(at);
         },
         "this attack always runs in rounds"},
    Rule{"workload.payments_per_1000_seconds", has_rounds, only_stream},
    Rule{"workload.payments_max", has_rounds, only_stream},
    Rule{"workload.blocks", has_rounds, only_stream},
    Rule{"workload.duration", are_durations_unused, only_stream},
    Rule{"workload.duration_min", are_durations_unused, only_stream},
    Rule{"workload.duration_min", is_relay, only_ledger},
    Rule{"workload.duration_min",
         [](const Situation& at) { return is_stream(at) && at.scenario.workload.blocks == 0; },
         "it counts only with workload.blocks"},
    Rule{"workload.payments_per_1000_seconds", is_relay, only_ledger},
    Rule{"workload.payments_max", has_no_payments, no_workload},
    Rule{"workload.payment_bytes",
         [](const Situation& at) { return has_rounds(at) && !are_rounds_replaced(at); },
         only_stream},
    Rule{"workload.payment_bytes", is_relay, only_ledger},
    Rule{"workload.payment_bytes", are_wallets_idle, no_workload},
    Rule{"workload.warm_up", is_relay, only_ledger},
    Rule{"workload.warm_up", has_no_payment_at_all, no_payments},
    Rule{"workload.hops_max", has_no_payments, no_workload},
    Rule{"workload.amount_min", is_amount_min_unused, no_workload},
    Rule{"workload.amount_max", is_amount_min_unused, no_workload},
    Rule{"workload.amount_max", has_no_payments,
         "the workload makes no payments, so it only bounds workload.amount_min"},
    Rule{"workload.fee_min", is_fee_max_unused, no_workload},
    Rule{"workload.fee_min", has_no_payments,
         "the workload makes no payments, so it only bounds workload.fee_max"},
    Rule{"workload.fee_max", is_fee_max_unused, no_workload},

    Rule{"participant.", is_relay, only_ledger},
    Rule{"network.coinbase_maturity", has_no_payment_at_all, no_payments},
    Rule{"participant.mempool_bytes_max", has_no_payment_at_all, no_payments},
    Rule{"participant.announce_interval", has_no_payment_at_all, no_payments},
    Rule{"participant.template_interval",
         [](const Situation& at) {
             return at.scenario.network.proof_of_work == ProofOfWork::sampled;
         },
         "with sampled proof of work a block has all payments that its miner has when it is found"},
    Rule{"participant.feeler_interval", has_no_discovery, only_discovery},
    Rule{"participant.new_buckets", has_no_discovery, only_discovery},
    Rule{"participant.tried_buckets", has_no_discovery, only_discovery},
    Rule{"participant.bucket_places", has_no_discovery, only_discovery},
    Rule{"participant.new_buckets_per_source_group", has_no_discovery, only_discovery},
    Rule{"participant.tried_buckets_per_group", has_no_discovery, only_discovery},

    Rule{"cost.", is_relay, only_ledger},
    Rule{"chaos.", [](const Situation& at) { return at.scenario.chaos.until == Duration{}; },
         "nothing fails without chaos.until"},
    Rule{"churn.", [](const Situation& at) { return at.scenario.churn.until == Duration{}; },
         "nobody leaves without churn.until"},

    Rule{"attack.", [](const Situation& at) { return at.scenario.attack.kind == AttackKind::none; },
         "there is no attack without attack.kind"},
    Rule{"attacker",
         [](const Situation& at) {
             return at.scenario.attack.kind == AttackKind::none &&
                    !at.scenario.attack.further.empty();
         },
         "there is no attack without attack.kind"},
};

/// Whether some attack lists the key as its own, but the scenario's attack does not.
bool is_for_other_attacks(const Situation& at, std::string_view key) {
    return is_under_attack(at) && !attack_row(at).uses(key) &&
           std::ranges::any_of(attack_help(), [&](const AttackHelp& row) { return row.uses(key); });
}

bool concerns(const Rule& rule, std::string_view key) {
    return rule.keys.ends_with('.') || rule.keys.ends_with('_') ? key.starts_with(rule.keys)
                                                                : key == rule.keys;
}

/// A key that switches something off is not idle, although nothing is on.
bool is_switch(std::string_view key) {
    return key == "chaos.until" || key == "churn.until" || key == "attack.kind";
}

}  // namespace

std::string_view reason_for_idleness(std::string_view key, const Scenario& scenario,
                                     const Topology& topology, Runner runner) {
    if (is_switch(key)) return {};
    const Situation at{scenario, topology, runner};
    for (const Rule& rule : rules)
        if (concerns(rule, key) && rule.is_idle(at)) return rule.reason;
    if (is_for_other_attacks(at, key)) return not_this_attack;
    return {};
}

std::vector<IdleKey> idle_keys(const Scenario& scenario, const Topology& topology, Runner runner) {
    std::vector<IdleKey> idle;
    for (const std::string_view key : scenario.keys_given) {
        const std::string_view reason = reason_for_idleness(key, scenario, topology, runner);
        const IdleKey found{key, reason};
        if (!reason.empty() && std::ranges::find(idle, found) == idle.end()) idle.push_back(found);
    }
    return idle;
}

}  // namespace bezant::sim
