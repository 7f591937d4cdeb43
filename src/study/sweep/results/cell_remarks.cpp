// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/cell_remarks.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "study/report/deviation_words.hpp"
#include "study/report/text_style.hpp"
#include "study/sweep/results/stored_sweep.hpp"

namespace bezant::sweep {

namespace {

constexpr std::size_t cells_named_max = 6;
/// A deviation in at most one of so many runs may be a false alarm.
constexpr std::uint64_t runs_of_false_alarm = 500;

/// Visits the rows of a query, each with the remarks of the cell in its first column.
template <class Visit>
void for_each_cell_row(sqlite::Database& database, const std::string& query, Remarks& remarks,
                       const Visit& visit) {
    auto rows = database.prepare(query);
    while (rows.step()) visit(remarks.at(static_cast<std::size_t>(rows.integer(0))), rows);
}

std::uint32_t runs_in(const sqlite::Statement& row) {
    return static_cast<std::uint32_t>(row.integer(1));
}

Remark remark_in(const sqlite::Statement& row) {
    return {.runs = runs_in(row), .seed = row.integer(2), .example = row.text(3)};
}

// Beside a single min(), SQLite takes plain columns from the row that has the minimum.
void read_deviations(sqlite::Database& database, Remarks& remarks) {
    for (CellRemarks& cell : remarks) cell.not_as_asked = 0;
    for_each_cell_row(database, "SELECT cell, count(DISTINCT number) FROM deviations GROUP BY cell",
                      remarks,
                      [](CellRemarks& cell, const auto& row) { cell.not_as_asked = runs_in(row); });
    for_each_cell_row(
        database,
        "SELECT cell, count(*), seed, warning, kind, min(number) FROM (SELECT cell, number, kind,"
        " warning, min(position) FROM deviations GROUP BY cell, number, kind)"
        " JOIN runs USING (cell, number) GROUP BY cell, kind",
        remarks,
        [](CellRemarks& cell, const auto& row) { cell.deviations[row.text(4)] = remark_in(row); });
}

void read_no_theory(sqlite::Database& database, Remarks& remarks) {
    for_each_cell_row(
        database,
        "SELECT cell, count(*), seed, reason, min(number) FROM no_theory"
        " JOIN runs USING (cell, number) GROUP BY cell",
        remarks, [](CellRemarks& cell, const auto& row) {
            if (!report::did_theory_hold(cell.good_runs - runs_in(row), cell.good_runs))
                cell.no_theory = remark_in(row);
        });
}

/// A kind of a later release keeps its name.
std::string_view words_for_kind(std::string_view name) {
    for (unsigned i = 0; i <= std::to_underlying(sim::DeviationKind::order); ++i) {
        const auto kind = static_cast<sim::DeviationKind>(i);
        if (to_text(kind) == name) return report::words_for(kind);
    }
    return name;
}

std::set<std::string> kinds_in(const Remarks& remarks) {
    std::set<std::string> kinds;
    for (const CellRemarks& cell : remarks)
        for (const auto& [kind, remark] : cell.deviations) kinds.insert(kind);
    return kinds;
}

std::uint64_t good_runs_in(const Remarks& remarks) {
    std::uint64_t runs = 0;
    for (const CellRemarks& cell : remarks) runs += cell.good_runs;
    return runs;
}

std::string part_of_runs(std::uint64_t part, std::uint64_t runs) {
    return fmt::format("{} of {}", report::grouped(part), report::counted(runs, "run", "runs"));
}

std::string more_cells(std::size_t cells) {
    return report::counted(cells, "more cell", "more cells");
}

std::string warning_of_kind(const Plan& plan, const Remarks& remarks, const std::string& kind) {
    std::vector<std::uint32_t> cells;
    for (std::uint32_t cell = 0; cell < remarks.size(); ++cell)
        if (remarks[cell].deviations.contains(kind)) cells.push_back(cell);
    const auto runs_of = [&](std::uint32_t cell) { return remarks[cell].deviations.at(kind).runs; };
    std::ranges::stable_sort(cells, std::greater{}, runs_of);
    std::uint64_t runs = 0;
    for (const std::uint32_t cell : cells) runs += runs_of(cell);
    const std::uint64_t all = good_runs_in(remarks);
    const std::uint32_t worst = cells.front();
    std::string text =
        fmt::format("not as asked in {}: {}", part_of_runs(runs, all), words_for_kind(kind));
    if (runs * runs_of_false_alarm <= all && runs_of(worst) < remarks[worst].good_runs)
        text += "; so few may be chance";
    for (std::size_t i = 0; remarks.size() > 1 && i < std::min(cells.size(), cells_named_max);
         ++i) {
        text += fmt::format("\n  {} of {}",
                            part_of_runs(runs_of(cells[i]), remarks[cells[i]].good_runs),
                            cell_text(plan, cells[i]));
    }
    if (cells.size() > cells_named_max)
        text += "\n  and runs of " + more_cells(cells.size() - cells_named_max);
    const Remark& first = remarks[worst].deviations.at(kind);
    return fmt::format("{}\n  in cell {} with seed {}, {}", text, worst, first.seed, first.example);
}

}  // namespace

Remarks remarks_in(sqlite::Database& database, const Plan& plan) {
    Remarks remarks(plan.cells.size());
    for_each_cell_row(database, "SELECT cell, count(*) FROM runs WHERE error IS NULL GROUP BY cell",
                      remarks,
                      [](CellRemarks& cell, const auto& row) { cell.good_runs = runs_in(row); });
    if (has_table(database, "deviations")) read_deviations(database, remarks);
    if (has_table(database, "no_theory")) read_no_theory(database, remarks);
    return remarks;
}

std::string deviations_line(const Remarks& remarks) {
    std::uint64_t runs = 0;
    for (const CellRemarks& cell : remarks) runs += cell.not_as_asked.value_or(0);
    if (runs == 0) return {};
    std::vector<std::string> words;
    for (const std::string& kind : kinds_in(remarks)) words.emplace_back(words_for_kind(kind));
    return fmt::format("Not as asked in {}: {}", part_of_runs(runs, good_runs_in(remarks)),
                       fmt::join(words, ", "));
}

std::vector<std::string> deviation_warnings(const Plan& plan, const Remarks& remarks) {
    std::vector<std::string> warnings;
    for (const std::string& kind : kinds_in(remarks))
        warnings.push_back(warning_of_kind(plan, remarks, kind));
    return warnings;
}

std::vector<std::string> theory_notes(const Plan& plan, const Remarks& remarks) {
    std::map<std::string_view, std::size_t> cells_by_reason;
    for (const CellRemarks& cell : remarks)
        if (cell.no_theory) ++cells_by_reason[cell.no_theory->example];
    std::vector<std::string> notes;
    for (std::uint32_t cell = 0; cell < remarks.size() && notes.size() < cells_named_max; ++cell) {
        const auto& remark = remarks[cell].no_theory;
        if (!remark || !cells_by_reason.contains(remark->example)) continue;
        const std::size_t others = cells_by_reason.extract(remark->example).mapped() - 1;
        notes.push_back(
            fmt::format("No theory for {}. An assumption failed in {}; with seed {}, {}.",
                        cell_text(plan, cell), part_of_runs(remark->runs, remarks[cell].good_runs),
                        remark->seed, remark->example));
        if (others > 0)
            notes.back() += fmt::format(" The same reason holds for {}.", more_cells(others));
    }
    std::size_t rest = 0;
    for (const auto& [reason, cells] : cells_by_reason) rest += cells;
    if (rest > 0) notes.push_back(fmt::format("No theory for {}.", more_cells(rest)));
    return notes;
}

}  // namespace bezant::sweep
