// SPDX-License-Identifier: Apache-2.0
// Compares the payments that were made with those that were asked for.
#include <cmath>

#include <utility>

#include "core/base/check.hpp"
#include "sim/deviations/chance.hpp"
#include "sim/deviations/comparison.hpp"
#include "sim/results/wording.hpp"

namespace bezant::sim {

namespace {

/// A workload may lack this share of its payments without a warning.
constexpr double missing_share_max = 0.01;

std::string_view cause_of_unpaid(Unpaid reason) {
    switch (reason) {
        case Unpaid::no_funds:
            return "payers had too little confirmed money";
        case Unpaid::no_payee:
            return "payers had nobody to pay within workload.hops_max, other than attackers";
        case Unpaid::refused:
            return "the payers' own mempools refused them (see participant.mempool_bytes_max, "
                   "participant.fee_per_kilobyte_min and network.block_bytes_max)";
        case Unpaid::invalid:
            return "their amounts were 0 or too large";
        case Unpaid::no_payer:
            return "payers were offline or were attackers";
    }
    CHECK(false, "every reason has a cause");
}

/// Whether a reason explains a tenth or more of the payments that were not made.
bool is_frequent(const LoadCensus::Tally& tally, Unpaid reason) {
    return 10 * tally.unpaid.at(std::to_underlying(reason)) >= tally.due - tally.made;
}

std::string causes_in(const LoadCensus::Tally& tally) {
    std::string causes;
    for (std::size_t i = 0; i < tally.unpaid.size(); ++i) {
        if (const auto reason = static_cast<Unpaid>(i); is_frequent(tally, reason))
            causes.append(causes.empty() ? "" : ", or ").append(cause_of_unpaid(reason));
    }
    return causes;
}

Deviation load_deviation(double asked, std::uint64_t made, std::string_view cause) {
    return {.kind = DeviationKind::load,
            .asked = asked,
            .happened = static_cast<double>(made),
            .warning = sentence("only {} of the workload's {:.0f} payments were sent: {}", made,
                                asked, cause)};
}

/// Compares the stream that an attack has made of rounds with the payments of these rounds.
std::optional<Deviation> compare_with_rounds(const EndedRun& run, std::uint64_t made) {
    const double asked = run.scenario.workload.payments_max;
    if (!is_beyond_chance(static_cast<double>(made), asked)) return std::nullopt;
    return load_deviation(asked, made,
                          "the attack has turned the rounds into a stream of a payment a second, "
                          "which ended first; set workload.kind = \"stream\" with a rate");
}

}  // namespace

std::optional<Deviation> compare_workload_payments(const EndedRun& run) {
    LoadCensus::Tally tally = run.census.load.tally();
    // Nothing is due from payers whom the scenario has stopped.
    if (!run.census.faults.first_disturbance().empty())
        tally.due -= std::exchange(tally.unpaid.at(std::to_underlying(Unpaid::no_payer)), 0);
    const bool is_stream = run.scenario.workload.kind == WorkloadKind::stream;
    if (is_stream && run.wishes.workload.kind == WorkloadKind::rounds)
        return compare_with_rounds(run, tally.made);
    const auto due = static_cast<double>(tally.due);
    const auto missing = static_cast<double>(tally.due - tally.made);
    // The number of payments in a stream varies by its square root anyway.
    if (missing <= std::fmax(missing_share_max * due, is_stream ? std::sqrt(due) : 0))
        return std::nullopt;
    std::string cause = causes_in(tally);
    if (is_frequent(tally, Unpaid::no_funds)) {
        cause +=
            "; raise network.allocation and network.allocation_coins, which follow the "
            "workload only if they are left out";
    }
    Deviation deviation = load_deviation(due, tally.made, cause);
    if (is_stream && tally.made == run.scenario.workload.payments_max && tally.made > 0) {
        deviation.warning =
            sentence("the workload skipped {:.0f} payments before it had sent its {}: {}", missing,
                     tally.made, cause);
    }
    return deviation;
}

/// A round waits until a stall is over, so each stall meets the payments of only one round. Warns
/// if those are too few for the 90th percentile, although the stalls took more than a tenth of the
/// run.
std::optional<Deviation> compare_payments_in_stalls(const EndedRun& run) {
    const auto stalled =
        ratio(static_cast<std::uint64_t>(run.stalls.total.microseconds),
              static_cast<std::uint64_t>(run.census.hash_rates.span().microseconds));
    const double met = ratio(run.stalls.count, run.census.rounds);
    if (run.scenario.workload.kind != WorkloadKind::rounds || stalled <= 0.1 || met > 0.1)
        return std::nullopt;
    return Deviation{
        .kind = DeviationKind::load,
        .asked = stalled,
        .happened = met,
        .warning = sentence("the chain stalled for {:.0f} % of the run, but only {:.0f} % of the "
                            "payments met a stall, because a round waits for the repair; "
                            "set workload.kind = \"stream\" with a rate and a duration",
                            100 * stalled, 100 * met)};
}

}  // namespace bezant::sim
