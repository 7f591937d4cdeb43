// SPDX-License-Identifier: Apache-2.0
// The results as text for a person.
#include "cli/lab/test_results.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "cli/lab/harmless_text.hpp"
#include "study/report/wrapped_text.hpp"

namespace bezant::cli {

namespace {

/// Wraps a line. Its own indentation is kept for all its parts.
std::string lab_paragraph(const report::TextStyle& style, std::string_view indent,
                          std::string_view text) {
    const std::size_t spaces = text.find_first_not_of(' ');
    if (spaces == text.npos) return {};
    return report::wrapped(style, std::string{indent}.append(spaces, ' '), harmless_line(text));
}

std::string lead_of_stage(lab::Stage stage) {
    return fmt::format("  {} {:<24}", std::to_underlying(stage), title_of(stage));
}

/// Names the rules that have earned nothing.
std::string lost_rules_text(const report::TextStyle& style, std::string_view indent,
                            const lab::StageResult& result) {
    std::vector<std::string_view> failed;
    std::vector<std::string_view> untested;
    for (const lab::RuleResult& rule : result.rules) {
        if (!rule.has_passed()) (rule.failed > 0 ? failed : untested).push_back(rule.name);
    }
    const auto list = [&](std::string_view title, const std::vector<std::string_view>& names) {
        return names.empty() ? ""
                             : lab_paragraph(style, indent,
                                             fmt::format("{}: {}.", title, fmt::join(names, ", ")));
    };
    return list("Rules that failed", failed) + list("Rules that could not be tested", untested);
}

}  // namespace

std::size_t LabResults::count(TestedStage::Status status) const {
    return static_cast<std::size_t>(std::ranges::count(stages, status, &TestedStage::status));
}

std::string_view title_of(lab::Stage stage) {
    return lab::stage_titles.at(std::to_underlying(stage) - 1U);
}

std::string command_to_repeat(const LabOptions& options, lab::Stage stage) {
    const std::string timeout =
        options.timeout_seconds ? fmt::format(" --timeout {:g}", *options.timeout_seconds) : "";
    return fmt::format("bezant lab test --stage {} --seed {}{} -- {}", std::to_underlying(stage),
                       options.seed, timeout, harmless_command(options.command));
}

std::vector<std::string> lines_of_log(std::string_view log) {
    std::vector<std::string> lines;
    while (!log.empty()) {
        const std::string_view line = log.substr(0, log.find('\n'));
        lines.push_back(harmless_line(line));
        log.remove_prefix(std::min(line.size() + 1, log.size()));
    }
    return lines;
}

std::string failure_text(const report::TextStyle& style, std::string_view indent,
                         const LabOptions& options, const TestedStage& tested) {
    const lab::Failure& failure = tested.result.failure.value();
    std::string text;
    for (const std::string& line : failure.history) text += lab_paragraph(style, indent, line);
    if (!text.empty()) text += '\n';
    text += report::toned(style, report::Tone::strong,
                          lab_paragraph(style, indent, failure.mistake.what));
    text += lab_paragraph(style, indent, failure.mistake.rule);
    if (!failure.log.empty()) text += fmt::format("\n{}The end of your node's log:\n", indent);
    for (const std::string& line : lines_of_log(failure.log))
        text +=
            fmt::format("{}{} {}\n", indent, report::toned(style, report::Tone::faint, "|"), line);
    text += '\n';
    if (options.keeps_going) text += lost_rules_text(style, indent, tested.result);
    return text + fmt::format("{}Again: {}\n", indent, command_to_repeat(options, tested.stage));
}

double score_of(const LabOptions& options, const TestedStage& tested) {
    if (tested.status == TestedStage::Status::passed) return 1;
    return options.keeps_going ? std::floor(tested.result.score() * 100 + 1e-9) / 100 : 0;
}

std::string progress_line(lab::Stage stage, const lab::StageResult& so_far) {
    const auto is_done = [](const lab::RuleResult& rule) {
        return rule.failed > 0 || rule.passed == rule.cases;
    };
    return fmt::format("{}{} of {} tested", lead_of_stage(stage),
                       std::ranges::count_if(so_far.rules, is_done),
                       report::counted(so_far.rules.size(), "rule", "rules"));
}

std::string stage_line(const report::TextStyle& style, const LabOptions& options,
                       const TestedStage& tested) {
    using enum TestedStage::Status;
    const std::string lead = lead_of_stage(tested.stage);
    if (tested.status == not_run)
        return report::toned(style, report::Tone::faint, lead + "not run") + '\n';
    if (tested.status == failed) {
        const std::string score = fmt::format("   score {:.2f}", score_of(options, tested));
        return lead + report::toned(style, report::Tone::bad, "FAILED") +
               (options.keeps_going ? score : "") + '\n';
    }
    return fmt::format("{}{}   {}\n", lead, report::toned(style, report::Tone::good, "passed"),
                       harmless_line(tested.result.summary));
}

std::string closing_text(const report::TextStyle& style, const LabOptions& options,
                         const LabResults& results) {
    double score = 0;
    for (const TestedStage& tested : results.stages) score += score_of(options, tested);
    return (results.has_seen_crlf ? report::wrapped(style, "Note: ", crlf_note) : "") +
           (options.keeps_going
                ? fmt::format("Score: {:.2f} of {}.\n", score, results.stages.size())
                : "") +
           fmt::format("{} of {} passed with seed {}.\n",
                       results.count(TestedStage::Status::passed),
                       report::counted(results.stages.size(), "stage", "stages"), options.seed);
}

}  // namespace bezant::cli
