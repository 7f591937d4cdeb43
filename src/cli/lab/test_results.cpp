// SPDX-License-Identifier: Apache-2.0
// The results as text for a person.
#include "cli/lab/test_results.hpp"

#include <fmt/format.h>

#include <algorithm>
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
    return text + fmt::format("\n{}Again: {}\n", indent, command_to_repeat(options, tested.stage));
}

std::string stage_line(const report::TextStyle& style, const TestedStage& tested) {
    using enum TestedStage::Status;
    const std::string lead =
        fmt::format("  {} {:<24}", std::to_underlying(tested.stage), title_of(tested.stage));
    if (tested.status == not_run)
        return report::toned(style, report::Tone::faint, lead + "not run") + '\n';
    if (tested.status == failed)
        return lead + report::toned(style, report::Tone::bad, "FAILED") + '\n';
    return fmt::format("{}{}   {}\n", lead, report::toned(style, report::Tone::good, "passed"),
                       harmless_line(tested.result.summary));
}

std::string closing_text(const report::TextStyle& style, const LabOptions& options,
                         const LabResults& results) {
    return (results.has_seen_crlf ? report::wrapped(style, "Note: ", crlf_note) : "") +
           fmt::format("{} of {} passed with seed {}.\n",
                       results.count(TestedStage::Status::passed),
                       report::counted(results.stages.size(), "stage", "stages"), options.seed);
}

}  // namespace bezant::cli
