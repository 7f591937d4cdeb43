// SPDX-License-Identifier: Apache-2.0
#include "core/text/table.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <algorithm>
#include <array>
#include "core/base/text_encoding.hpp"
#include "core/text/csv.hpp"

namespace bezant {

namespace {

constexpr std::string_view decimal_digits = "0123456789";

/// Turns each run of line breaks and spaces of any kind into one space, and drops those at the
/// ends.
std::string with_plain_spaces(std::string_view text) {
    constexpr std::array<std::string_view, 6> spaces{" ", "\t", "\r", "\n", "\u00a0", "\u202f"};
    std::string plain;
    for (bool is_after_space = false; !text.empty();) {
        const auto space = std::ranges::find_if(
            spaces, [&](std::string_view each) { return text.starts_with(each); });
        const bool is_space = space != spaces.end();
        if (std::exchange(is_after_space, is_space) && !is_space && !plain.empty()) plain += ' ';
        if (!is_space) plain += text.front();
        text.remove_prefix(is_space ? space->size() : 1);
    }
    return plain;
}

Error error_in_line(std::size_t line, std::string what, std::string advice) {
    return {.what = std::move(what), .advice = std::move(advice), .line = line};
}

/// Splits a text as RFC 4180 says, one row at a time.
struct RowReader {
    std::string_view rest;
    char separator = ',';
    std::size_t line = 1;
    bool is_quoted = false;     ///< stays set if the text ends within quotes
    bool may_hide_row = false;  ///< within quotes, a separator has followed a line break
    std::size_t width = 0;      ///< the cells of the last row, with the empty ones at its end

    TableRow next() {
        TableRow row{line, {}};
        may_hide_row = false;
        const std::string ends{separator, '\n'};
        for (bool has_more = true; has_more;) {
            const CsvField field = take_csv_field(rest, ends);
            const std::size_t below = line > row.line ? 0 : field.written.find('\n');
            may_hide_row = may_hide_row || field.written.find(separator, below) != rest.npos;
            line += static_cast<std::size_t>(std::ranges::count(field.written, '\n'));
            is_quoted = !field.is_closed;
            row.cells.push_back(with_plain_spaces(field.text()));
            has_more = rest.starts_with(separator);
            if (!rest.empty()) rest.remove_prefix(1);
        }
        ++line;
        width = row.cells.size();
        while (!row.cells.empty() && row.cells.back().empty()) row.cells.pop_back();
        return row;
    }
};

std::string in_small_letters(std::string text) {
    for (char& letter : text)
        if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
    return text;
}

/// "Amount (BZT)" names the column "amount".
std::string column_name(const std::string& cell, std::string_view unit) {
    std::string name = in_small_letters(cell);
    const std::string own = in_small_letters(std::string{unit});
    for (const auto& ending :
         {fmt::format(" ({})", own), fmt::format(" [{}]", own), fmt::format(" in {}", own)})
        if (name.ends_with(ending)) name.resize(name.size() - ending.size());
    return name;
}

/// Other names of the columns, in English, German, Spanish, French and Chinese. Only A to Z are in
/// lower case.
constexpr auto column_synonyms = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"name",
     "|full name|member|member name|mitglied|nombre|nombre completo|socio|miembro|nom|nom "
     "complet|membre|姓名|名字|名称|成员|会员|"},
    {"amount", "|betrag|summe|importe|monto|cantidad|montant|金额|数额|"},
    {"payer", "|from|sender|"},
    {"fee", "|fees|"},
    {"payee", "|to|receiver|recipient|"},
    {"address", "|adresse|dirección|direccion|地址|"},
    {"note", "|notes|comment|notiz|zweck|verwendungszweck|bemerkung|nota|concepto|motif|备注|"},
});

bool may_mean(std::string_view cell, std::string_view column) {
    return cell == column || std::ranges::any_of(column_synonyms, [&](const auto& each) {
               return each.first == column && !cell.contains('|') &&
                      each.second.contains(fmt::format("|{}|", cell));
           });
}

/// Gives the wanted columns their usual names. A header that has those for the payee and the amount
/// stays as it is, because a note that counted only from now on would make a paid row look new.
void rename_synonyms(std::vector<std::string>& header, const std::vector<std::string>& columns) {
    const auto has = [&](std::string_view column) {
        return std::ranges::count(header, column) > 0;
    };
    if ((has("name") || has("address")) && has("amount")) return;
    for (const std::string& column : columns) {
        if (has(column)) continue;
        for (std::string& cell : header)
            if (may_mean(cell, column)) cell = column;
    }
}

/// Whether a comma has divided an amount such as 2,50 between two cells.
bool is_divided(const TableRow& row, std::size_t at) {
    if (at + 1 >= row.cells.size() || row.cells[at].empty() ||
        row.cells[at].find_first_not_of(decimal_digits) != std::string::npos)
        return false;
    const std::string& rest = row.cells[at + 1];
    return std::min(rest.find_first_not_of(decimal_digits), rest.size()) <= 3 &&
           !readings_of(row.cells[at] + "," + rest).empty();
}

/// Whether this cell is a whole number in a column that is for such numbers. Under
/// any other name it may be the cents of a row that leaves that column out, and before a further
/// number that one may be the column's.
bool is_own_number(const TableRow& row, std::size_t at, const std::vector<std::string>& names) {
    constexpr std::string_view columns_of_numbers =
        "|age|alter|edad|âge|年龄|number|no|no.|nr|nr.|id|member number|member no|member id|nummer|"
        "mitgliedsnummer|número|numéro|编号|year|jahr|año|année|class|grade|klasse|clase|classe|"
        "group|gruppe|grupo|groupe|team|room|table|seat|size|rank|points|score|count|quantity|"
        "round|fee|";
    const auto has_number = [&](std::size_t i) {
        return i < row.cells.size() && !row.cells[i].empty() &&
               row.cells[i].find_first_not_of(decimal_digits) == std::string::npos;
    };
    return at < names.size() && !names[at].contains('|') &&
           columns_of_numbers.contains(fmt::format("|{}|", names[at])) &&
           !row.cells[at].starts_with('0') && has_number(at) && !has_number(at + 1);
}

/// Whether all further rows have as many cells as the last one. Empty rows do not count.
bool is_rectangular(RowReader reader) {
    for (const std::size_t width = reader.width; !reader.rest.empty();)
        if (!reader.next().cells.empty() && reader.width != width) return false;
    return true;
}

Result<Table> rows_below(const TableRow& header, RowReader reader,
                         const std::vector<std::string>& columns) {
    const std::vector<std::string>& names = header.cells;
    const auto place_of = [&](std::string_view column) {
        return static_cast<std::size_t>(std::ranges::find(names, column) - names.begin());
    };
    Table table;
    std::vector<std::size_t> places;
    for (const std::string& column : columns) {
        if (std::ranges::count(names, column) > 1)
            return unexpected{
                error_in_line(header.line, "two columns are named " + column, "rename one")};
        places.push_back(place_of(column));
    }
    for (std::size_t i = 0; i < names.size(); ++i)
        if (!names[i].empty() && std::ranges::count(places, i) == 0)
            table.remarks.push_back(fmt::format("column {} is not used", i + 1));
    if (header.line > 1)
        table.remarks.push_back(
            fmt::format("the lines above line {} are taken as a title", header.line));
    const bool has_full_rows = is_rectangular(reader);
    bool has_told_of_number = false;
    for (const std::size_t amount = place_of("amount"); !reader.rest.empty();) {
        const TableRow row = reader.next();
        if (reader.is_quoted)
            return unexpected{
                error_in_line(row.line, "a quotation mark is not closed", "close or remove it")};
        if (row.cells.empty()) continue;
        if (reader.may_hide_row)
            return unexpected{
                error_in_line(row.line, "a cell in quotes has further lines that look like rows",
                              "remove its quotation marks or its line breaks")};
        if (reader.separator == ',' && is_divided(row, amount)) {
            if (!has_full_rows || !is_own_number(row, amount + 1, names))
                return unexpected{error_in_line(row.line, "a comma may have divided the amount",
                                                "write it with a point and decimals, as in 2.50")};
            if (!std::exchange(has_told_of_number, true))
                table.remarks.push_back(
                    fmt::format("line {} is read as the amount {} and the {} {}", row.line,
                                row.cells[amount], names[amount + 1], row.cells[amount + 1]));
        }
        if (row.cells.size() > names.size())
            return unexpected{error_in_line(row.line, "this row has more cells than the header",
                                            "put a cell that has the separator in quotes")};
        if (table.rows.size() == table_rows_max)
            return unexpected{error_in_line(
                row.line, fmt::format("a table has at most {} rows", table_rows_max), "split it")};
        table.rows.push_back({row.line, {}});
        for (const std::size_t at : places)
            table.rows.back().cells.push_back(at < row.cells.size() ? row.cells[at] : "");
    }
    if (table.rows.empty())
        return unexpected{error_in_line(header.line, "no row follows the header", "add one")};
    return table;
}

/// Before the decimal mark, groups of three digits may have one other mark between them.
std::optional<Amount> amount_with_mark(const std::string& text, char mark) {
    const std::size_t end = std::min(text.find(mark), text.size());
    const std::size_t first = std::min(text.find_first_not_of(decimal_digits), end);
    if (first < end && (first == 0 || first > 3 || text[0] == '0' || (end - first) % 4 != 0 ||
                        !std::string_view{".,' "}.contains(text[first])))
        return std::nullopt;
    std::string plain = end == 0 ? "0" : text.substr(0, first);
    for (std::size_t at = first; at < end; at += 4) {
        if (text[at] != text[first]) return std::nullopt;
        plain += text.substr(at + 1, 3);
    }
    if (plain.contains('.')) return std::nullopt;
    return amount_from_text(end < text.size() ? plain + "." + text.substr(end + 1) : plain);
}

Result<std::string> text_of_table(std::string_view file, const std::string* encoding) {
    if (file.starts_with("PK\3\4") || file.starts_with("\xd0\xcf\x11\xe0"))
        return unexpected{error_in_line(1, "this is a spreadsheet's own format", "save it as CSV")};
    if (encoding == nullptr || !mark_of(file).bytes.empty()) return decoded_text(file);
    auto text = decoded_text(file, *encoding);
    if (!text) text.error().advice += ", or name its encoding, as in --encoding windows-1252";
    // A script may name an encoding while the file is now saved as UTF-8, which it would garble.
    if (const auto plain = decoded_text(file); text && plain && *plain != *text)
        return unexpected{error_in_line(1, "this text is in UTF-8 as well as in " + *encoding,
                                        "save it as UTF-8, and leave out --encoding")};
    return text;
}

}  // namespace

Result<Table> read_table(std::string_view file, const std::vector<std::string>& columns,
                         std::string_view unit, const std::string* encoding) {
    constexpr std::size_t title_lines_max = 20;
    const auto text = text_of_table(file, encoding);
    if (!text) return unexpected{text.error()};
    // A title may name a column, too, so the row that names most of them counts.
    std::optional<std::pair<TableRow, RowReader>> best;
    std::ptrdiff_t most = 0;
    for (const char separator : {';', ',', '\t', '|'}) {
        for (RowReader reader{*text, separator};
             !reader.rest.empty() && reader.line <= title_lines_max;) {
            TableRow row = reader.next();
            for (std::string& cell : row.cells) cell = column_name(cell, unit);
            rename_synonyms(row.cells, columns);
            const auto is_named = [&](const std::string& column) {
                return std::ranges::count(row.cells, column) > 0;
            };
            const std::ptrdiff_t named = std::ranges::count_if(columns, is_named);
            if (!is_named(columns.front()) || named <= most) continue;
            most = named;
            best = {std::move(row), reader};
        }
    }
    if (!best)
        return unexpected{error_in_line(
            1, "no row names the column " + columns.front(),
            fmt::format("begin the table with the row: {}", fmt::join(columns, ",")))};
    return rows_below(best->first, best->second, columns);
}

std::string likeness_of(std::string_view name) {
    const std::string plain = with_plain_spaces(name);
    std::string left;
    for (std::string_view rest = plain; !rest.empty();) {
        const auto [bytes, code] = take_character(rest);
        const bool is_accent = code >= 0x300 && code < 0x370;
        if (is_accent && !left.empty()) left.pop_back();
        if (is_accent || (code >= 0xc0 && code < 0x250) || (code >= 0x1e00 && code < 0x1f00)) {
            left += '?';
        } else if (code >= 'A' && code <= 'Z') {
            left += static_cast<char>(code - 'A' + 'a');
        } else if (code >= 0 && code != ' ') {
            left += bytes;
        }
    }
    return left;
}

std::vector<Amount> readings_of(std::string_view text, std::string_view unit) {
    std::string plain = with_plain_spaces(text);
    if (plain.ends_with(unit))
        plain = with_plain_spaces(plain.substr(0, plain.size() - unit.size()));
    std::vector<Amount> readings;
    for (const char mark : {'.', ','}) {
        const Amount amount = amount_with_mark(plain, mark).value_or(Amount{});
        if (amount > Amount{} && std::ranges::count(readings, amount) == 0)
            readings.push_back(amount);
    }
    std::ranges::sort(readings);
    return readings;
}

}  // namespace bezant
