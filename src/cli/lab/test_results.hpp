// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/lab/test_options.hpp"
#include "lab/stages.hpp"
#include "study/report/text_style.hpp"

// What `bezant lab test` has found, and the forms in which it tells that (docs/lab.md). All of them
// make harmless whatever the student's program wrote.
namespace bezant::cli {

struct TestedStage {
    enum class Status : std::uint8_t { passed, failed, not_run };

    lab::Stage stage = lab::Stage::hashes;
    Status status = Status::not_run;
    lab::StageResult result{};  ///< has a failure if the stage has failed
    double seconds = 0;
};

struct LabResults {
    std::vector<TestedStage> stages;
    /// Why the node could not be started. That stage has failed with the mistake `not_started`.
    std::optional<Error> start_error;
    bool has_seen_crlf = false;

    [[nodiscard]] std::size_t count(TestedStage::Status status) const;
};

inline constexpr std::string_view not_started_name = "not_started";
inline constexpr std::string_view crlf_note =
    "Your node ends its lines with CRLF, as on Windows. The lab accepts that, but a line feed "
    "(\\n) alone is enough.";

/// Returns "blocks".
[[nodiscard]] std::string_view title_of(lab::Stage stage);
/// Returns the command that repeats one stage with the same cases.
[[nodiscard]] std::string command_to_repeat(const LabOptions& options, lab::Stage stage);
/// Returns the harmless lines of a log.
[[nodiscard]] std::vector<std::string> lines_of_log(std::string_view log);

/// Explains a stage that has failed: history, mistake, rule, log, and how to repeat it.
[[nodiscard]] std::string failure_text(const report::TextStyle& style, std::string_view indent,
                                       const LabOptions& options, const TestedStage& tested);
/// Returns the line of a stage, without the explanation of a failure.
[[nodiscard]] std::string stage_line(const report::TextStyle& style, const LabOptions& options,
                                     const TestedStage& tested);

/// Returns the line of a stage that is running, without its end.
[[nodiscard]] std::string progress_line(lab::Stage stage, const lab::StageResult& so_far);

/// Returns the share of its points that a stage earns, rounded down to hundredths. A stage that
/// has failed earns some only if the test goes on after a failure.
[[nodiscard]] double score_of(const LabOptions& options, const TestedStage& tested);
/// Returns the note on CRLF if there is one, and how many stages have passed.
[[nodiscard]] std::string closing_text(const report::TextStyle& style, const LabOptions& options,
                                       const LabResults& results);

[[nodiscard]] std::string results_as_json(const LabOptions& options, const LabResults& results);
[[nodiscard]] std::string results_as_junit(const LabOptions& options, const LabResults& results);
[[nodiscard]] std::string results_for_gradescope(const LabOptions& options,
                                                 const LabResults& results);

}  // namespace bezant::cli
