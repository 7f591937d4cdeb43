// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>
#include "core/base/amount.hpp"
#include "core/base/error.hpp"
#include "core/base/result.hpp"

namespace bezant {

// Reads tables and amounts as people and spreadsheets write them.

inline constexpr std::size_t table_bytes_max = 10'000'000;
inline constexpr std::size_t table_rows_max = 20'000;

struct TableRow {
    std::size_t line = 0;
    std::vector<std::string> cells;  ///< of the wanted columns, in their order, and trimmed
};

struct Table {
    std::vector<TableRow> rows;
    std::vector<std::string> remarks;  ///< on what was guessed or left out
};

/// Reads a CSV file with commas, semicolons, tabs or bars, as `decoded_text` decodes it. Its
/// header is the first row that names the first of these columns; the others may be missing. A
/// column may have a usual name in another language. `encoding` is the value of --encoding, or null
/// for a command without that flag. Errors have a `line`.
[[nodiscard]] Result<Table> read_table(std::string_view file,
                                       const std::vector<std::string>& columns,
                                       std::string_view unit = "BZT",
                                       const std::string* encoding = nullptr);

/// Returns the amounts above 0 that a text may mean: one for "2,50" or "1,000.5", and two for
/// "1,000".
[[nodiscard]] std::vector<Amount> readings_of(std::string_view text, std::string_view unit = "BZT");

/// Returns what is left of a name without spaces, the case of A to Z, and the difference between
/// Latin letters with accents, however Unicode composes them.
/// Ids of orders depend on the result, so it must never change.
[[nodiscard]] std::string likeness_of(std::string_view name);

}  // namespace bezant
