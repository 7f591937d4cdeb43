// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/cell_population.hpp"

#include <fmt/format.h>

#include "study/report/plain_numbers.hpp"
#include "study/report/population.hpp"
#include "study/report/text_style.hpp"

namespace bezant::sweep {

CellPopulation Population::sum() const {
    CellPopulation all;
    for (const CellPopulation& cell : cells) {
        all = {all.samples + cell.samples, all.censored + cell.censored,
               all.left_out + cell.left_out, all.more_than + cell.more_than};
    }
    return all;
}

std::vector<std::string> Population::fields(std::size_t cell) const {
    if (cells.empty()) return std::vector<std::string>(3);
    return {fmt::to_string(cells[cell].samples), fmt::to_string(cells[cell].censored),
            fmt::to_string(cells[cell].left_out)};
}

Population population_in(sqlite::Database& database, const Plan& plan, const std::string& measure) {
    const auto names = report::population_measures(measure);
    if (!names) return {};
    std::vector<CellPopulation> cells(plan.cells.size());
    bool is_stored = false;
    const auto add = [&](std::string_view name, std::uint64_t CellPopulation::* count) {
        auto rows = database.prepare(
            "SELECT cell, CAST(total(value) AS INTEGER) FROM measures WHERE measure = ? GROUP BY "
            "cell");
        rows.bind(name);
        while (rows.step()) {
            const auto cell = static_cast<std::size_t>(rows.integer(0));
            if (cell < cells.size())
                cells[cell].*count += static_cast<std::uint64_t>(rows.integer(1));
            is_stored = true;
        }
    };
    for (const std::string& name : names->left_out) add(name, &CellPopulation::left_out);
    if (!is_stored) return {};
    add(names->samples, &CellPopulation::samples);
    add(names->censored, &CellPopulation::censored);
    add(names->more_than, &CellPopulation::more_than);
    return {std::move(cells)};
}

std::string population_note(const Population& population, const std::string& measure) {
    const CellPopulation all = population.sum();
    const std::string samples =
        "Together the runs have " + report::counted(all.samples, "sample", "samples");
    if (!population.is_partial()) return samples + ", and leave none out.";
    return fmt::format("{}, {} censored and {} left out. {}", samples,
                       report::grouped(all.censored), report::grouped(all.left_out),
                       report::population_measures(measure).value().explanation);
}

}  // namespace bezant::sweep
