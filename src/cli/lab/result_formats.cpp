// SPDX-License-Identifier: Apache-2.0
// The results for programs: JSON, JUnit's XML, and Gradescope's results.json.
#include <fmt/format.h>

#include <cmath>
#include <utility>

#include "cli/lab/harmless_text.hpp"
#include "cli/lab/test_results.hpp"
#include "core/text/json.hpp"
#include "core/version/version.hpp"
#include "study/report/document/markup.hpp"

namespace bezant::cli {

namespace {

constexpr int lab_results_format = 1;
constexpr report::TextStyle style_of_lab_files{.colour = false, .unicode = true, .columns = 100};
constexpr std::string_view why_not_run = "Not run, because an earlier stage has failed.";

std::string_view name_of_stage_status(TestedStage::Status status) {
    if (status == TestedStage::Status::not_run) return "not_run";
    return status == TestedStage::Status::passed ? "passed" : "failed";
}

double seconds_of_all_stages(const LabResults& results) {
    double seconds = 0;
    for (const TestedStage& tested : results.stages) seconds += tested.seconds;
    return seconds;
}

json::array harmless_json_lines(const std::vector<std::string>& lines) {
    json::array array;
    for (const std::string& line : lines) array.emplace_back(harmless_line(line));
    return array;
}

json::object lab_failure_in_json(const LabOptions& options, lab::Stage stage,
                                 const lab::Failure& failure) {
    return {{"name", harmless_line(failure.mistake.name)},
            {"what", harmless_line(failure.mistake.what)},
            {"rule", harmless_line(failure.mistake.rule)},
            {"history", harmless_json_lines(failure.history)},
            {"log", harmless_json_lines(lines_of_log(failure.log))},
            {"again", command_to_repeat(options, stage)}};
}

json::object tested_rule_in_json(const LabOptions& options, lab::Stage stage,
                                 const lab::RuleResult& rule) {
    using enum TestedStage::Status;
    const TestedStage::Status otherwise = rule.failure ? failed : not_run;
    json::object object{{"name", rule.name},
                        {"status", name_of_stage_status(rule.has_passed() ? passed : otherwise)},
                        {"of_earlier_stage", rule.is_of_earlier_stage}};
    if (rule.failure) object["failure"] = lab_failure_in_json(options, stage, *rule.failure);
    return object;
}

json::object tested_stage_in_json(const LabOptions& options, const TestedStage& tested) {
    json::object object{{"stage", static_cast<int>(tested.stage)},
                        {"title", title_of(tested.stage)},
                        {"status", name_of_stage_status(tested.status)},
                        {"score", score_of(options, tested)},
                        {"wall_seconds", tested.seconds}};
    if (tested.status == TestedStage::Status::passed)
        object["summary"] = harmless_line(tested.result.summary);
    if (tested.result.failure)
        object["failure"] = lab_failure_in_json(options, tested.stage, *tested.result.failure);
    json::array rules;
    for (const lab::RuleResult& rule : tested.result.rules)
        rules.emplace_back(tested_rule_in_json(options, tested.stage, rule));
    object["rules"] = std::move(rules);
    return object;
}

/// Returns what a grader shows under a stage.
std::string graded_output_of(const LabOptions& options, const TestedStage& tested) {
    if (tested.status == TestedStage::Status::not_run) return std::string{why_not_run};
    if (tested.status == TestedStage::Status::passed) return harmless_line(tested.result.summary);
    return failure_text(style_of_lab_files, "", options, tested);
}

std::string junit_verdict_of(const LabOptions& options, const TestedStage& tested) {
    const std::string output = report::escaped(graded_output_of(options, tested));
    if (tested.status == TestedStage::Status::not_run)
        return fmt::format("<skipped message=\"{}\"/>", output);
    if (tested.status == TestedStage::Status::passed)
        return fmt::format("<system-out>{}</system-out>", output);
    const lab::Mistake& mistake = tested.result.failure.value().mistake;
    return fmt::format(R"(<{0} type="{1}" message="{2}">{3}</{0}>)",
                       mistake.name == not_started_name ? "error" : "failure",
                       report::escaped(harmless_line(mistake.name)),
                       report::escaped(harmless_line(mistake.what)), output);
}

}  // namespace

std::string results_as_json(const LabOptions& options, const LabResults& results) {
    json::array stages;
    for (const TestedStage& tested : results.stages)
        stages.emplace_back(tested_stage_in_json(options, tested));
    json::array notes;
    if (results.has_seen_crlf)
        notes.emplace_back(json::object{{"name", "crlf"}, {"what", crlf_note}});
    const bool has_passed = results.count(TestedStage::Status::passed) == results.stages.size();
    return indented_json_text(json::object{{"format", lab_results_format},
                                           {"version", program_version()},
                                           {"seed", options.seed},
                                           {"command", harmless_command(options.command)},
                                           {"passed", has_passed},
                                           {"stages", std::move(stages)},
                                           {"notes", std::move(notes)}}) +
           '\n';
}

std::string results_as_junit(const LabOptions& options, const LabResults& results) {
    const std::size_t errors = results.start_error ? 1 : 0;
    std::string text = fmt::format(
        R"(<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
  <testsuite name="bezant lab" tests="{}" failures="{}" errors="{}" skipped="{}" time="{:.3f}">
    <properties>
      <property name="version" value="{}"/>
      <property name="seed" value="{}"/>
    </properties>
)",
        results.stages.size(), results.count(TestedStage::Status::failed) - errors, errors,
        results.count(TestedStage::Status::not_run), seconds_of_all_stages(results),
        program_version(), options.seed);
    for (const TestedStage& tested : results.stages) {
        text += fmt::format(
            "    <testcase classname=\"bezant.lab\" name=\"{} {}\" time=\"{:.3f}\">\n"
            "      {}\n    </testcase>\n",
            std::to_underlying(tested.stage), title_of(tested.stage), tested.seconds,
            junit_verdict_of(options, tested));
    }
    return text + "  </testsuite>\n</testsuites>\n";
}

// Gradescope, "Autograder Specifications", section "Output format". It adds up the tests' scores.
std::string results_for_gradescope(const LabOptions& options, const LabResults& results) {
    json::array tests;
    for (const TestedStage& tested : results.stages) {
        const bool has_passed = tested.status == TestedStage::Status::passed;
        tests.emplace_back(json::object{
            {"number", fmt::to_string(static_cast<int>(tested.stage))},
            {"name", title_of(tested.stage)},
            {"status", has_passed ? "passed" : "failed"},
            {"score", has_passed
                          ? options.points
                          : std::round(options.points * score_of(options, tested) * 1e6) / 1e6},
            {"max_score", options.points},
            {"output", graded_output_of(options, tested)}});
    }
    const json::object all{
        {"execution_time", std::lround(seconds_of_all_stages(results))},
        {"output", closing_text(style_of_lab_files, options, results)},
        {"output_format", "text"},
        {"test_output_format", "text"},
        {"extra_data", json::object{{"version", program_version()}, {"seed", options.seed}}},
        {"tests", std::move(tests)}};
    return json_text(all, Doubles::shortest) + '\n';
}

}  // namespace bezant::cli
