// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdio>
#include <memory>
#include <vector>

#include "cli/bench/bench_commands.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/common/memory.hpp"
#include "cli/common/scenario_flags.hpp"
#include "cli/common/terminal.hpp"
#include "core/text/json.hpp"
#include "study/fidelity/check.hpp"
#include "study/fidelity/power.hpp"
#include "study/report/text_style.hpp"
#include "study/report/wrapped_text.hpp"
#include "study/sweep/parallel.hpp"

namespace bezant::cli {

namespace {

using fidelity::Check;
using fidelity::Finding;

constexpr double quick_scale = 0.1;

struct FidelityOptions {
    std::vector<std::string> only;
    std::uint64_t seed = 1;
    unsigned threads = sweep::default_threads();
    bool quick = false;
    Colour colour = Colour::automatic;
};

fidelity::Plan plan_of(const FidelityOptions& options) {
    return {.scale = options.quick ? quick_scale : 1.0,
            .seed = options.seed,
            .runner = [threads = options.threads](std::size_t count,
                                                  const std::function<void(std::size_t)>& job) {
                (void)sweep::parallel_map(count, threads, [&job](std::size_t i) {
                    job(i);
                    return true;
                });
            }};
}

std::vector<std::string> check_names() {
    std::vector<std::string> names;
    for (const Check& check : fidelity::checks()) names.emplace_back(check.name);
    return names;
}

bool is_chosen(const FidelityOptions& options, const Check& check) {
    return options.only.empty() ||
           std::ranges::find(options.only, check.name) != options.only.end();
}

json::object as_json(const Check& check, const Finding& finding) {
    json::object object{{"check", check.name},
                        {"what", finding.what},
                        {"expected", finding.expected},
                        {"simulated", finding.simulated},
                        {"low", finding.interval.low},
                        {"high", finding.interval.high},
                        {"unit", check.unit},
                        {"samples", finding.samples},
                        {"p_value", nullptr},
                        {"agrees", finding.agrees()},
                        {"known_to_differ", finding.known_to_differ}};
    if (finding.p_value) object["p_value"] = *finding.p_value;
    object["tolerance"] = nullptr;
    if (finding.tolerance) object["tolerance"] = *finding.tolerance;
    object["wrong_model"] = nullptr;
    if (finding.wrong) {
        object["wrong_model"] = {{"what", finding.wrong->what},
                                 {"value", finding.wrong->value},
                                 {"chance_to_notice", fidelity::chance_to_notice(finding)}};
    }
    return object;
}

std::string verdict(const report::TextStyle& style, const Finding& finding) {
    if (finding.agrees()) return report::toned(style, report::Tone::good, "agrees");
    if (finding.known_to_differ) return "differs, see docs";
    return report::toned(style, report::Tone::bad, "DISAGREES");
}

void print_row(const report::TextStyle& style, const Check& check, const Finding& finding) {
    std::string fit = fmt::format("{:.4g} to {:.4g}", finding.interval.low, finding.interval.high);
    if (finding.p_value) fit = fmt::format("p = {:.3f}", *finding.p_value);
    if (finding.tolerance)
        fit = fmt::format("{:+.1f} %", 100 * (finding.simulated / finding.expected - 1));
    fmt::print("  {:<36}{:>9.4g} {:<1}{:>10.4g}  {:<18}{}\n", finding.what, finding.expected,
               check.unit, finding.simulated, fit, verdict(style, finding));
}

/// In percent, and never rounded to certainty.
std::string chance_text(double chance) {
    if (chance > 0.999) return "more than 99.9 %";
    return fmt::format("{:.1f} %", 100 * chance);
}

void print_check(const report::TextStyle& style, const Check& check,
                 const std::vector<Finding>& findings) {
    fmt::print("\n{}", report::heading(style, check.title));
    fmt::print("{}", report::wrapped(style, "  Against: ", std::string{check.source}));
    fmt::print("  {:<36}{:>9}  {:>10}  {:<18}\n", "", "expected", "simulated",
               findings.front().tolerance ? "difference" : "99.9 % interval");
    for (const Finding& finding : findings) print_row(style, check, finding);
    if (const auto power = fidelity::power_of(findings)) {
        fmt::print("{}",
                   report::wrapped(
                       style, "  Finds: ",
                       fmt::format("{}, with a chance of {}. Blames a right model with one of {}.",
                                   power->wrong, chance_text(power->wrong_fails),
                                   chance_text(power->right_fails))));
    }
}

ExitCode bench_fidelity(const FidelityOptions& options, bool is_json) {
    use_memory_freely();
    const report::TextStyle style = output_style(options.colour);
    json::array list;
    std::size_t count = 0;
    std::size_t agreeing = 0;
    std::size_t known = 0;  ///< findings that differ as the documentation says
    bool is_good = true;
    for (const Check& check : fidelity::checks()) {
        if (!is_chosen(options, check)) continue;
        const std::vector<Finding> findings = check.run(plan_of(options));
        for (const Finding& finding : findings) list.push_back(as_json(check, finding));
        count += findings.size();
        for (const Finding& finding : findings) {
            if (finding.agrees()) ++agreeing;
            is_good = is_good && (finding.agrees() || finding.known_to_differ);
            if (!finding.agrees() && finding.known_to_differ) ++known;
        }
        if (!is_json) print_check(style, check, findings);
        std::fflush(stdout);
    }
    if (is_json) {
        fmt::print("{}\n", json_text(list));
    } else {
        fmt::print("\n{} of {} agree{}\n", agreeing, count,
                   known == 0 ? std::string{} : fmt::format(", {} differ as documented", known));
    }
    return is_good ? ExitCode::good : ExitCode::check_failed;
}

}  // namespace

Command add_bench_fidelity(CLI::App& bench, std::shared_ptr<const bool> is_json) {
    CLI::App* app = bench.add_subcommand(
        "fidelity", "Compare simulated results with theory and with measurements of real networks");
    const auto options = std::make_shared<FidelityOptions>();
    app->add_option("--only", options->only,
                    fmt::format("Run only this comparison: {}; may be repeated",
                                fmt::join(check_names(), ", ")))
        ->option_text("NAME")
        ->check(allow_one_of(check_names()));
    app->add_option("--seed", options->seed, "Random seed of all runs (default: 1)")
        ->option_text("NUMBER")
        ->check(allow_whole_number(0, UINT64_MAX));
    app->add_option(
           "--threads", options->threads,
           "Number of runs at the same time; does not change the results (default: one per "
           "processor)")
        ->option_text("NUMBER")
        ->check(allow_whole_number(1, 1'024));
    app->add_flag("--quick", options->quick,
                  "Run shorter simulations, and only the comparisons that they can decide: takes "
                  "seconds instead of minutes");
    add_colour_flag(*app, options->colour);
    app->footer("Example: bezant bench fidelity --only revenue --quick");
    return {app,
            [options, is_json = std::move(is_json)] { return bench_fidelity(*options, *is_json); }};
}

}  // namespace bezant::cli
