// SPDX-License-Identifier: Apache-2.0
#include "study/report/population.hpp"

#include <fmt/format.h>

#include "sim/results/wording.hpp"
#include "study/report/plain_numbers.hpp"
#include "study/report/text_style.hpp"

namespace bezant::report {

namespace {

std::string left_out_text(std::uint64_t count, std::string_view reason) {
    return count == 0 ? "" : fmt::format("; {} left out: {}", grouped(count), reason);
}

}  // namespace

std::string population_text(const sim::Summary::Propagation& times) {
    return "of " + counted(times.samples, "arrival", "arrivals") +
           left_out_text(times.offline, "a participant was offline") +
           left_out_text(times.unobserved, "not observed");
}

std::string population_text(const sim::Summary::Confirmation& times) {
    return "of " + counted(times.samples + times.censored, "payment", "payments") +
           (times.censored == 0
                ? ""
                : fmt::format(", {} of them unconfirmed at the end", grouped(times.censored))) +
           left_out_text(times.refused, "invalid or kept secret");
}

std::string quantiles_text(const sim::Summary::Confirmation& times) {
    const auto text = [&](Duration time, double share) {
        return (times.is_bound(share) ? "more than " : "") + sim::span_text(time);
    };
    return fmt::format("median {}, 90th percentile {}", text(times.p50, 0.5), text(times.p90, 0.9));
}

bool has_time_to_show(const sim::Summary::Finality& finality) {
    const sim::Summary::Confirmation& times = finality.times;
    return times.samples + times.censored > 0 &&
           (!finality.confirmations || times.samples > times.censored);
}

std::string finality_words(const sim::Summary::Finality& finality) {
    if (!finality.confirmations) return "time to finality";
    return "time to " + counted(*finality.confirmations, "confirmation", "confirmations");
}

std::string undone_text(const sim::Summary::Finality& finality) {
    return fmt::format("{} final and then undone; {} of them {} lost",
                       counted(finality.undone, "payment was", "payments were"),
                       grouped(finality.lost), finality.lost == 1 ? "is" : "are");
}

std::string stalls_text(const sim::Summary::Stalls& stalls) {
    const std::string longest = sim::span_text(stalls.longest.value_or(Duration{}));
    if (stalls.count == 1) return fmt::format("1 stall without a confirmed payment: {}", longest);
    return fmt::format("{} stalls without a confirmed payment: {} in all, the longest {}",
                       grouped(stalls.count), sim::span_text(stalls.total), longest);
}

std::optional<PopulationMeasures> population_measures(std::string_view measure) {
    const std::size_t dot = measure.rfind('.');
    const std::string group{measure.substr(0, dot)};
    const std::string name{measure.substr(dot + 1)};
    PopulationMeasures names{
        group + ".samples", group + ".censored", {}, group + ".more_than." + name, {}};
    if (group == "confirmation" && name.ends_with("_seconds")) {
        names.left_out = {group + ".left_out.refused"};
        names.explanation =
            "Censored payments were unconfirmed at the end, and count with their wait so far. "
            "Those left out were invalid or kept secret.";
    } else if (group == "finality" && name.ends_with("_seconds")) {
        names.left_out = {group + ".left_out.refused"};
        names.explanation =
            "Censored payments were not final at the end, and count with their wait so far. Those "
            "left out were invalid or kept secret.";
    } else if (group == "propagation" && name.ends_with("_ms")) {
        names.left_out = {group + ".left_out.offline", group + ".left_out.unobserved"};
        names.explanation =
            "An arrival is left out if a participant was offline meanwhile, or if it was not "
            "observed.";
    } else {
        return std::nullopt;
    }
    return names;
}

}  // namespace bezant::report
