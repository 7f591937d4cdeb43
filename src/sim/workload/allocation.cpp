// SPDX-License-Identifier: Apache-2.0
#include "sim/workload/allocation.hpp"

#include <algorithm>
#include <bit>
#include <cmath>

#include <ranges>
#include <set>
#include <utility>
#include "sim/attacks/make_attack.hpp"
#include "sim/links/network_parameters.hpp"
#include "sim/mining/mining.hpp"
#include "sim/scenario_file.hpp"
#include "sim/workload/sized_payments.hpp"

namespace bezant::sim {

namespace {

constexpr double allocated_coins_max = 1e6;
/// A payment with two inputs and two outputs. Once coins have been split, that is the mean.
constexpr double typical_payment_bytes = 360;

/// A workload, counted in blocks.
struct LoadPerBlock {
    double payments = 0;  ///< for each block
    double capacity = 0;  ///< payments that a block has room for
    double blocks = 0;

    /// Returns how many payments wait at the end because blocks are full.
    [[nodiscard]] double backlog() const { return std::max(0.0, payments - capacity) * blocks; }
};

/// How many payments wait at once.
struct WaitingPayments {
    double often = 0;
    double at_most = 0;
};

LoadPerBlock stream_load(const Scenario& scenario, const Parameters& parameters) {
    const auto interval_us = static_cast<double>(expected_block_interval(scenario).microseconds);
    return {.payments = scenario.workload.payments_per_1000_seconds * interval_us / 1e9,
            .capacity = parameters.block_bytes_max / typical_payment_bytes,
            .blocks = expected_blocks(scenario)};
}

double payments_in(Duration span, const WorkloadSettings& workload) {
    return static_cast<double>(span.microseconds) / 1e9 * workload.payments_per_1000_seconds;
}

/// Returns how many payments the faults of a mined network may keep from their blocks: those from
/// the first fault or loss of hash rate until the end, or until the last fault if that is a repair.
/// Churn counts if it can take all of a few miners away.
double payments_in_outage(const Scenario& scenario, const LoadPerBlock& load) {
    const WorkloadSettings& workload = scenario.workload;
    const double all =
        std::max(payments_in(workload.duration, workload), load.payments * load.blocks);
    double first = all;
    double last = 0;
    if (!scenario.faults.empty()) {
        using enum FaultKind;
        // Of several at one moment, the one that is listed last counts.
        const Fault latest = std::ranges::minmax(scenario.faults, {}, &Fault::end).max;
        const bool is_repair = latest.kind == heal || latest.kind == restart ||
                               latest.kind == reconnect || latest.kind == reconnect_all ||
                               latest.duration > Duration{};
        first = payments_in(std::ranges::min(scenario.faults, {}, &Fault::at).at, workload);
        last = is_repair ? payments_in(latest.end(), workload) : all;
    }
    for (const HashRateChange& change : scenario.hash_rate_changes) {
        if (change.factor >= one_million) continue;
        first = std::min(first, payments_in(change.at, workload));
        last = std::max(last, all);
    }
    double payments = std::max(0.0, last - first);
    if (scenario.churn.until > Duration{} &&
        (scenario.mining.miners || !scenario.mining.shares.empty()))
        payments +=
            payments_in(std::min(scenario.churn.until, scenario.churn.offline_mean * 6), workload);
    return payments;
}

WaitingPayments waiting_in_stream(const Scenario& scenario, const Parameters& parameters) {
    const LoadPerBlock load = stream_load(scenario, parameters);
    // The longest of n exponential gaps is above ln n + 4 times their mean in 2 % of all runs.
    const auto bits = std::bit_width(static_cast<std::uint64_t>(load.blocks));
    const double longest_gap = 0.7 * static_cast<double>(bits) + 4;
    // Near the capacity a queue wanders like the number of blocks.
    const double wandering =
        2 * load.payments > load.capacity ? 3 * load.capacity * std::sqrt(load.blocks) : 0;
    const WorkloadSettings& workload = scenario.workload;
    double all = workload.payments_max > 0 ? workload.payments_max : HUGE_VAL;
    const bool is_signed = scenario.network.signers > 0;
    if (workload.duration > Duration{} && (is_signed || scenario.attack.kind == AttackKind::none)) {
        const double mean = payments_in(workload.duration, workload);
        all = std::min(all, mean + 4 * std::sqrt(mean));
    }
    // Signers may wait from the first moment to the last.
    if (is_signed) return {.often = all, .at_most = all};
    // Payments of a set size never join coins, so each may use one up.
    if (has_sized_payments(scenario)) {
        all = std::min(all, load.payments * (load.blocks + 4 * std::sqrt(load.blocks) + 4));
        return {.often = all, .at_most = all};
    }
    const double queued = load.backlog() + wandering + 1.1 * payments_in_outage(scenario, load);
    return {.often = std::min(all, 4 * load.payments + queued),
            .at_most = std::min(all, longest_gap * load.payments + queued)};
}

WaitingPayments waiting_in_rounds(const WorkloadSettings& workload, const Parameters& parameters) {
    if (parameters.is_signed()) {
        const double all = static_cast<double>(workload.rounds) * workload.payments_per_round;
        return {.often = all, .at_most = all};
    }
    const LoadPerBlock load{.payments = static_cast<double>(workload.payments_per_round),
                            .capacity = parameters.block_bytes_max / typical_payment_bytes,
                            .blocks = static_cast<double>(workload.rounds)};
    return {.often = load.payments + load.backlog(), .at_most = 3 * load.payments + load.backlog()};
}

/// Returns how many participants make the payments of an outage. Those that are off make none.
double payers_of(const Scenario& scenario) {
    const std::vector<std::uint32_t> attackers = attackers_of(scenario.attack);
    std::set<std::uint32_t> absent{attackers.begin(), attackers.end()};
    for (const Fault& fault : scenario.faults) {
        if (fault.stops()) absent.insert(fault.participants.begin(), fault.participants.end());
    }
    double payers = scenario.participants - static_cast<double>(absent.size());
    if (const ChurnSettings& churn = scenario.churn;
        scenario.network.signers > 0 && churn.until > Duration{}) {
        const auto offline = static_cast<double>(churn.offline_mean.microseconds);
        const auto cycle = offline + static_cast<double>(churn.online_mean.microseconds);
        payers *= 1 - offline / cycle * churn.share / one_million;
    }
    return std::max(1.0, payers);
}

/// Returns how many coins each participant needs; 0 if nobody pays.
double coins_needed(const Scenario& scenario) {
    const WorkloadSettings& workload = scenario.workload;
    const Parameters parameters = parameters_of(scenario, {});
    if (!runs_as_stream(scenario) && !do_rounds_draw_payments(scenario)) return 0;
    const WaitingPayments waiting = runs_as_stream(scenario)
                                        ? waiting_in_stream(scenario, parameters)
                                        : waiting_in_rounds(workload, parameters);
    if (waiting.often == 0) return 0;
    const double all = scenario.participants;
    const double payers = payers_of(scenario);
    if (waiting.often <= payers) return 1;
    return std::max(
        1.0, std::min(std::ceil(waiting.at_most / payers), std::floor(allocated_coins_max / all)));
}

/// Returns the amount of a coin that is enough for any payment.
double coin_for_payment(const Scenario& scenario) {
    const Amount fee = scenario.network.currency ? Amount{} : scenario.workload.fee_max;
    return static_cast<double>(scenario.workload.amount_max.value) +
           static_cast<double>(fee.value) + static_cast<double>(change_min_of(scenario).value);
}

/// Returns what the payment of an attack costs, if the workload's keys set its amount; otherwise 0.
double cost_of_attacks_payment(const Scenario& scenario) {
    const AttackKind attack = scenario.attack.kind;
    if (attack == AttackKind::none ||
        attack_help(attack).payments != AttackPayments::amount_min_and_fee_max)
        return 0;
    return static_cast<double>(scenario.workload.amount_min.value) +
           static_cast<double>(scenario.workload.fee_max.value) +
           static_cast<double>(change_min_of(scenario).value);
}

}  // namespace

bool runs_as_stream(const Scenario& scenario) {
    const AttackKind attack = scenario.attack.kind;
    return scenario.workload.kind == WorkloadKind::stream &&
           (attack == AttackKind::none || attack_help(attack).workload != AttackWorkload::rounds);
}

bool runs_in_rounds(const Scenario& scenario) {
    const AttackKind attack = scenario.attack.kind;
    return !runs_as_stream(scenario) &&
           (attack == AttackKind::none || attack_help(attack).workload != AttackWorkload::stream);
}

bool do_rounds_draw_payments(const Scenario& scenario) {
    const WorkloadSettings& workload = scenario.workload;
    const auto listed =
        std::ranges::count_if(scenario.rounds | std::views::take(workload.rounds),
                              [](const Round& round) { return round.payments.has_value(); });
    // An attack may add rounds, or turn them into a stream.
    return workload.payments_per_round > 0 &&
           (scenario.attack.kind != AttackKind::none || std::cmp_less(listed, workload.rounds));
}

Duration expected_block_interval(const Scenario& scenario) {
    const Parameters parameters = parameters_of(scenario, {});
    const Duration first =
        mean_time_of_block(parameters.first_target(), sum_of(hash_rates(scenario)));
    if (schedule_of(scenario) == TargetSchedule::fixed) return first;
    return std::max(first, seconds(parameters.block_interval_seconds));
}

double expected_blocks(const Scenario& scenario) {
    const WorkloadSettings& workload = scenario.workload;
    const auto interval_us = static_cast<double>(expected_block_interval(scenario).microseconds);
    const double in_time = static_cast<double>(workload.duration.microseconds) / interval_us;
    const double blocks = std::max<double>(
        workload.blocks, static_cast<double>(workload.duration_min.microseconds) / interval_us);
    return workload.blocks > 0 && (in_time == 0 || blocks < in_time) ? blocks : in_time;
}

void suit_currency(Scenario& scenario) {
    if (!scenario.network.currency) return;
    scenario.workload.fee_min = scenario.workload.fee_max = {};
    scenario.participant.mempool.fee_per_kilobyte_min = {};
    scenario.workload.amount_unit = hundredth;
    for (Action& action : scenario.actions) action.fee = {};
    for (Round& round : scenario.rounds) {
        if (!round.payments) continue;
        for (ListedPayment& payment : *round.payments) payment.fee = {};
    }
}

Duration stall_min_of(const Scenario& scenario) {
    if (scenario.finality.stall_min) return *scenario.finality.stall_min;
    if (scenario.network.signers > 0) return seconds(10);
    // Miners rest while the payments of a round spread.
    const WorkloadSettings& workload = scenario.workload;
    return std::min(expected_block_interval(scenario), scenario.virtual_time_max) * 10 +
           (workload.kind == WorkloadKind::rounds ? workload.spread_time : Duration{});
}

Amount allocation_for_workload(const Scenario& scenario) {
    // The author of an exercise counts on the balances that it states or implies.
    if ((runs_in_rounds(scenario) && !scenario.rounds.empty()) ||
        !scenario.network.balances.empty())
        return scenario.network.allocation;
    const Amount mined =
        checked_maximum_supply(parameters_of(scenario, {})).value_or(Amount{UINT64_MAX});
    // Half of the room that mining leaves, so that no rounding can exceed it.
    const std::uint64_t most = (UINT64_MAX - mined.value) / scenario.participants / 2;
    const double wanted = std::max(coins_needed(scenario) * coin_for_payment(scenario),
                                   cost_of_attacks_payment(scenario));
    const double needed = std::min(wanted, static_cast<double>(most));
    return std::max(scenario.network.allocation, Amount{static_cast<std::uint64_t>(needed)});
}

void allocate_for_workload(Scenario& scenario) {
    NetworkSettings& network = scenario.network;
    if (!is_key_set(scenario, "network.allocation"))
        network.allocation = allocation_for_workload(scenario);
    if (is_key_set(scenario, "network.allocation_coins")) return;
    const double affordable =
        std::floor(static_cast<double>(network.allocation.value) / coin_for_payment(scenario));
    network.allocation_coins =
        static_cast<std::uint32_t>(std::max(1.0, std::min(coins_needed(scenario), affordable)));
}

}  // namespace bezant::sim
