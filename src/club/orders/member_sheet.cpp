// SPDX-License-Identifier: Apache-2.0
#include "club/orders/member_sheet.hpp"

#include <algorithm>

#include "core/text/csv.hpp"
#include "core/text/table.hpp"

namespace bezant {

namespace {

using Cells = std::vector<std::string>;

constexpr std::size_t sheet_columns_max = 100;
constexpr std::size_t sheet_titles_max = 20;

/// The usual headings in English, German, Spanish, French and Chinese, in lower case.
constexpr auto sheet_headings = std::to_array<std::pair<SheetColumn, std::string_view>>({
    {SheetColumn::name,
     "|name|full name|last name|surname|member|member name|mitglied|nachname|familienname|nombre "
     "completo|apellido|apellidos|socio|miembro|nom|membre|姓名|名字|成员|会员|"},
    {SheetColumn::first_name, "|first name|given name|vorname|nombre|prénom|"},
    {SheetColumn::balance, "|balance|credit|saldo|guthaben|kontostand|solde|余额|"},
    {SheetColumn::debt, "|debt|debts|owes|schulden|rückstand|deuda|dette|欠款|"},
    {SheetColumn::rate,
     "|rate|dues|fee|monthly fee|annual fee|monthly dues|annual "
     "dues|beitrag|monatsbeitrag|jahresbeitrag|mitgliedsbeitrag|cuota|cotisation|会费|"},
    {SheetColumn::unused, "|no|no.|nr|nr.|id|number|nummer|zip|plz|phone|telefon|age|alter|编号|"},
});

constexpr auto currency_marks =
    std::to_array<std::string_view>({"€", "$", "£", "¥", "Euro", "EUR", "USD", "CHF", "Fr."});

/// "Balance (EUR)", "Saldo in €" and "Balance 31.12." are all the balance. Any other word may turn
/// the meaning round, as in "Dues in arrears".
SheetColumn column_called(const std::string& heading, std::string_view unit) {
    std::string key = folded(heading);
    std::ranges::replace_if(
        key, [](char each) { return std::string_view{"()[]:"}.contains(each); }, ' ');
    key = single_spaced(key);
    for (std::size_t space = key.rfind(' '); space != std::string::npos; space = key.rfind(' ')) {
        const std::string word = key.substr(space + 1);
        const auto is_word = [&](std::string_view mark) { return folded(mark) == word; };
        if (word != "in" && word.find_first_not_of("0123456789./-") != std::string::npos &&
            !is_word(unit) && std::ranges::none_of(currency_marks, is_word))
            break;
        key.resize(space);
    }
    key = '|' + key + '|';
    const auto found = std::ranges::find_if(
        sheet_headings, [&](const auto& each) { return each.second.contains(key); });
    return found == sheet_headings.end() ? SheetColumn::unclear : found->first;
}

std::optional<std::vector<Cells>> cells_of(std::string_view text, const std::string& ends) {
    std::vector<Cells> rows;
    for (Cells row; !text.empty() && row.size() <= sheet_columns_max;) {
        const CsvField field = take_csv_field(text, ends);
        std::string cell = field.text();
        // Two ditto marks would swallow the rows between them.
        if (!field.is_closed || cell.find(ends.front(), cell.find('\n')) != std::string::npos)
            return std::nullopt;
        std::ranges::replace_if(cell, [](char each) { return each == '\r' || each == '\n'; }, ' ');
        row.push_back(single_spaced(cell));
        const bool ends_row = text.size() <= 1 || text.front() == '\n';
        if (!text.empty()) text.remove_prefix(1);
        if (!ends_row) continue;
        while (!row.empty() && row.back().empty()) row.pop_back();
        if (!row.empty()) rows.push_back(std::exchange(row, {}));
    }
    return text.empty() ? std::optional{rows} : std::nullopt;
}

std::ptrdiff_t headings_in(const Cells& row, std::string_view unit) {
    return std::ranges::count_if(row, [&](const std::string& cell) {
        return column_called(cell, unit) != SheetColumn::unclear;
    });
}

/// A spreadsheet copies its cells with tabs. A comma may also be within a name or an amount, so it
/// separates only under a heading that has one.
std::string ends_of_cells(std::string_view text) {
    if (text.contains('\t')) return "\t\n";
    if (text.contains(';')) return ";\n";
    const auto first = cells_of(text.substr(0, text.find('\n')), ",\n");
    return first && !first->empty() && first->front().size() > 1 &&
                   headings_in(first->front(), {}) > 0
               ? ",\n"
               : "\n";
}

bool has_digit(const std::string& cell) { return cell.find_first_of("0123456789") != cell.npos; }

/// Gives each column that has cells its meaning. One that may have amounts is unclear unless its
/// heading is known. Without a heading, so are all others but the first.
void name_columns(MemberSheet& sheet, bool has_known_heading) {
    using enum SheetColumn;
    const auto body = std::span{sheet.rows}.subspan(sheet.heading_rows);
    for (const std::string& cell : sheet.rows[has_known_heading ? sheet.heading_rows - 1 : 0])
        sheet.columns.push_back(has_known_heading ? column_called(cell, sheet.unit) : unclear);
    const std::vector<SheetColumn> headed = sheet.columns;
    for (std::size_t at = 0; at < headed.size(); ++at) {
        const bool is_empty =
            std::ranges::all_of(body, [&](const Cells& row) { return row[at].empty(); });
        // Dates and addresses for e-mail have digits, too.
        const bool has_amounts = std::ranges::any_of(body, [&](const Cells& row) {
            const std::string& cell = row[at];
            return cents_in_cell(cell, sheet.unit).value_or(0) != 0 ||
                   (has_digit(cell) && cell.find_first_of("@/ ") == std::string::npos &&
                    std::ranges::count(cell, '.') < 2 && std::ranges::count(cell, '-') < 2);
        });
        SheetColumn& role = sheet.columns[at];
        if (is_empty || (role == unclear && has_known_heading && !has_amounts))
            role = unused;
        else if (role != unused && std::ranges::count(headed, role) > 1)
            role = unclear;
        if (role == unclear && !has_known_heading && !has_amounts &&
            std::ranges::count(sheet.columns, name) == 0)
            role = name;
    }
}

Error error_in_row(const Cells& row, const Error& why) {
    const auto first = std::ranges::find_if_not(row, &std::string::empty);
    Error error = why;
    error.where = quoted_name(*first);
    return error;
}

Result<Newcomer> newcomer_in(const Cells& row, const MemberSheet& sheet) {
    using enum SheetColumn;
    Newcomer person;
    for (std::size_t at = 0; at < row.size(); ++at) {
        const SheetColumn role = sheet.columns[at];
        if (role == name) person.name += ' ' + row[at];
        if (role == first_name) person.name = row[at] + ' ' + person.name;
        if (role < balance || row[at].empty()) continue;
        const auto amount = cents_in_cell(row[at], sheet.unit);
        if (!amount) return unexpected{amount.error()};
        if (role != balance && *amount < 0)
            return unexpected{
                input_error(phrase("only a balance can be below 0"), phrase("check the amount"))};
        if (role == rate) person.rate = amount_of(*amount);
        if (person.balance < 0 && (role == debt ? *amount > 0 : *amount < 0))
            return unexpected{input_error(phrase("this row has its debt in two columns"),
                                          phrase("choose only one of them above"))};
        if (role != rate) person.balance += role == debt ? -*amount : *amount;
    }
    person.name = single_spaced(person.name);
    return person;
}

}  // namespace

Result<Cents> cents_in_cell(const std::string& cell, std::string_view unit) {
    std::string text = single_spaced(cell);
    const auto drop = [&](std::string_view mark) {
        const bool is_first = text.starts_with(mark);
        if (mark.empty() || (!is_first && !text.ends_with(mark))) return false;
        text = single_spaced(text.erase(is_first ? 0 : text.size() - mark.size(), mark.size()));
        return true;
    };
    bool is_negative = text.starts_with('(') && text.ends_with(')') && drop("(") && drop(")");
    // A sign may stand before or after the currency, and a dash in place of the cents is none.
    for (int pass = 0; pass < 2; ++pass) {
        for (const std::string_view mark : currency_marks) drop(mark);
        for (const std::string_view mark : std::to_array<std::string_view>(
                 {unit, ",--", ".--", ",––", ".––", ",-", ".-", ",–", ".–", "+"}))
            drop(mark);
        const bool may_be_sign = !text.ends_with("--") && !text.ends_with("––");
        is_negative = is_negative || (may_be_sign && (drop("-") || drop("−") || drop("–")));
    }
    if (text.find_first_not_of("0.,") == std::string::npos) return 0;
    const std::vector<Amount> readings = readings_of(text, unit);
    const std::vector<Phrase::Named> values{{"text", quoted_name(cell)}};
    if (readings.size() > 1)
        return unexpected{input_error(phrase("{text} can be read in two ways", values),
                                      phrase("write it with two decimals"))};
    if (readings.empty() || readings[0].value % hundredth.value != 0)
        return unexpected{
            input_error(phrase("{text} is no amount with at most two decimals", values),
                        phrase("write it as 2.50 or 2,50"))};
    return is_negative ? -cents_of(readings[0]) : cents_of(readings[0]);
}

Result<MemberSheet> MemberSheet::of(std::string_view text, std::string unit) {
    if (text.starts_with("\ufeff")) text.remove_prefix(std::string_view{"\ufeff"}.size());
    const std::string ends = ends_of_cells(text);
    auto cells = text.size() <= sheet_bytes_max ? cells_of(text, ends) : std::nullopt;
    if (!cells || cells->empty())
        return unexpected{
            input_error(phrase("this is empty, far too large, or has a stray quotation mark"),
                        phrase("copy only the cells with names, balances and rates"))};
    MemberSheet sheet{std::move(unit), *std::move(cells)};
    const auto top = std::span{sheet.rows}.first(std::min(sheet.rows.size(), sheet_titles_max));
    // A title or a member's row may have such a word, too, so the row with most of them counts.
    const auto known_in = [&](const Cells& row) { return headings_in(row, sheet.unit); };
    auto heading = std::ranges::max_element(top, {}, known_in);
    if (known_in(*heading) == 0) heading = top.end();
    if (heading != top.end())
        sheet.heading_rows = static_cast<std::size_t>(heading - top.begin()) + 1;
    if (heading == top.end() && top.size() > 1 && std::ranges::none_of(top[0], has_digit) &&
        top[0].size() > 1 && std::ranges::any_of(top[1], has_digit))
        sheet.heading_rows = 1;
    const std::size_t width = std::ranges::max(sheet.rows, {}, &Cells::size).size();
    for (const Cells& row : sheet.rows) {
        if (ends == ",\n" && row.size() > top[0].size())
            return unexpected{
                error_in_row(row, input_error(phrase("a comma may have divided an amount"),
                                              phrase("copy the cells from the spreadsheet")))};
    }
    for (Cells& row : sheet.rows) row.resize(width);
    name_columns(sheet, heading != top.end());
    return sheet;
}

Result<std::vector<Newcomer>> MemberSheet::people() const {
    using enum SheetColumn;
    const auto count = [&](SheetColumn role) { return std::ranges::count(columns, role); };
    if (count(unclear) > 0 || count(name) + count(first_name) == 0 || count(rate) > 1 ||
        count(balance) > 1)
        return unexpected{input_error(phrase("it is not clear what each column has"),
                                      phrase("choose that above"))};
    if (rows.size() <= heading_rows || rows.size() - heading_rows > sheet_rows_max)
        return unexpected{input_error(phrase("a sheet has from 1 to {most} members",
                                             {{"most", std::uint64_t{sheet_rows_max}}}),
                                      phrase("paste one part after the other"))};
    std::vector<Newcomer> all;
    Cents sum = 0;
    for (const Cells& row : std::span{rows}.subspan(heading_rows)) {
        auto person = newcomer_in(row, *this);
        if (!person) return unexpected{error_in_row(row, person.error())};
        const bool is_total = person->name.empty() || is_total_label(person->name) ||
                              is_total_label(person->name.substr(0, person->name.find(' ')));
        const bool is_last = &row == &rows.back();
        if (is_total && is_last && !all.empty()) break;
        if (is_last && all.size() > 1 && sum != 0 && person->balance == sum)
            return unexpected{error_in_row(
                row, input_error(phrase("this row has the sum of all others"),
                                 phrase("leave a total out, or move a member's row up")))};
        sum += person->balance;
        if (is_total && !person->name.empty())
            return unexpected{error_in_row(
                row, input_error(phrase("this row looks like a total"), phrase("leave it out")))};
        const auto valid = MemberName::of(person->name);
        if (!valid)
            return unexpected{error_in_row(
                row, input_error(phrase("this row has no member's name"), phrase("change it")))};
        person->name = valid->text();
        all.push_back(*std::move(person));
    }
    return all;
}

std::optional<Warning> MemberSheet::doubt_about_total(std::span<const Newcomer> members) const {
    const auto total = newcomer_in(rows.back(), *this);
    Cents sum = 0;
    for (const Newcomer& each : members) sum += each.balance;
    if (heading_rows + members.size() == rows.size() || !total || total->balance == 0 ||
        total->balance == sum)
        return std::nullopt;
    return Warning{
        phrase("The balances add up to {sum}, and not to the sheet's total. Check that you have "
               "copied all rows.",
               {{"sum", cents_text(sum)}})};
}

}  // namespace bezant
