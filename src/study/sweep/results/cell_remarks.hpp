// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "study/sweep/plan.hpp"
#include "system/sqlite/database.hpp"

namespace bezant::sweep {

/// Something that some runs of a cell say of themselves.
struct Remark {
    std::uint32_t runs = 0;
    std::int64_t seed = 0;  ///< of the first of these runs
    std::string example{};  ///< what that run says
};

/// In what the runs of a cell were not as asked, and why it has no theory.
struct CellRemarks {
    std::uint32_t good_runs = 0;  ///< those that have not failed
    /// How many of them have a deviation. Nothing if their release did not look for any.
    std::optional<std::uint32_t> not_as_asked{};
    std::map<std::string, Remark> deviations{};  ///< by the name of their kind
    std::optional<Remark> no_theory{};  ///< set if the attack's theory held in too few runs
};

using Remarks = std::vector<CellRemarks>;  ///< by cell

/// Reads the remarks from a result file of any release, which `read_stored_sweep` has checked.
[[nodiscard]] Remarks remarks_in(sqlite::Database& database, const Plan& plan);

/// Returns "Not as asked in 12 of 60 runs: gamma, load", or an empty text if no run deviates.
[[nodiscard]] std::string deviations_line(const Remarks& remarks);

/// Returns a warning of several lines for each kind of deviation: its runs, cells and an example.
[[nodiscard]] std::vector<std::string> deviation_warnings(const Plan& plan, const Remarks& remarks);

/// Returns notes on the cells without theory: one for each of the first reasons.
[[nodiscard]] std::vector<std::string> theory_notes(const Plan& plan, const Remarks& remarks);

}  // namespace bezant::sweep
