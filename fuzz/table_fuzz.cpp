// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are either refused with a line, or are rows of UTF-8 with each wanted
// column.
#include "core/base/check.hpp"
#include "core/base/text_encoding.hpp"
#include "core/text/table.hpp"

namespace bezant {

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const auto table = read_table(std::string(data, data + size), {"address", "amount", "note"});
    CHECK(table || table.error().line > 0, "an error has a line");
    if (!table) return 0;
    for (const TableRow& row : table->rows) {
        CHECK(row.cells.size() == 3 && !first_line_not_in_utf8(row.cells[2]), "a row is whole");
        const std::vector<Amount> readings = readings_of(row.cells[1]);
        CHECK(readings.size() < 2 || readings[1].value == 1'000 * readings[0].value,
              "only a mark for thousands is in doubt");
    }
    return 0;
}

}  // namespace bezant
