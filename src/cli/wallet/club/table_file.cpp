// SPDX-License-Identifier: Apache-2.0
// Reads a user's CSV file of payees or members. `read_rows` parses it, deals with a row of totals,
// and turns each row into a `light::Link`, which holds an address or name, an amount and a note.
#include "cli/wallet/club/table_file.hpp"

#include <fmt/format.h>
#include <set>
#include "cli/client/secret_input.hpp"
#include "cli/common/fitted_text.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/wallet/typed_amount.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "club/member_name.hpp"
#include "core/base/text_encoding.hpp"
#include "core/ledger/currency.hpp"
#include "core/text/json.hpp"
#include "core/text/table.hpp"
#include "system/files.hpp"
#include "system/os/terminal.hpp"
#include "wallet/books/payment_plan.hpp"

namespace bezant::cli {

namespace {

using Cells = std::vector<std::string>;

// The positions in a row's cells, whatever the order of the file's columns.
constexpr std::size_t person_cell = 0;  ///< an address or a name
constexpr std::size_t amount_cell = 1;
constexpr std::size_t note_cell = 2;  ///< only for payees
constexpr std::size_t name_cell = 3;  ///< only for a club's payees

/// Whether the last row has a name, and as its amount the sum of the two or more rows above it.
bool ends_with_sum(const std::vector<TableRow>& rows, std::string_view unit) {
    if (rows.size() < 3 || rows.back().cells[person_cell].empty() ||
        !looks_like_name(rows.back().cells[person_cell]))
        return false;
    Amount sum;
    for (const TableRow& row : rows) {
        const std::vector<Amount> readings = readings_of(row.cells[amount_cell], unit);
        if (readings.size() != 1) return false;
        if (&row == &rows.back()) return readings[0] == sum;
        if (readings[0].value > UINT64_MAX - sum.value) return false;
        sum.value += readings[0].value;
    }
    return false;
}

/// Handles a last row that may be a total, and returns whether the user has called it a member.
/// - With --despite, the row stays. The caller still refuses a label such as "Total".
/// - Otherwise, at a terminal, the user is asked, and the row is removed if it is no member.
/// - Otherwise the table is refused, here or by the caller.
Result<bool> ask_about_sum_row(std::vector<TableRow>& rows, const std::string& path,
                               std::string_view unit, const Doubts& doubts) {
    if (!ends_with_sum(rows, unit)) return false;
    const std::string& label = rows.back().cells[person_cell];
    const std::string what = fmt::format("{}:{}: {} has the sum of all other rows", path,
                                         rows.back().line, json_text(json::value(label)));
    if (doubts.accepts(Doubt::sum_row) || !system::is_terminal(system::standard_input)) {
        if (is_total_label(label)) return false;
        const auto meant =
            doubts.settle(Doubt::sum_row, what + ", but would count as a member", {});
        return meant ? Result<bool>{false} : unexpected{meant.error()};
    }
    say_aside(what + ".\n");
    if (confirm("Is that a member? [y/N] ")) return true;
    say_aside("That row is left out.\n");
    rows.pop_back();
    return false;
}

/// Removes a sign such as € from the amounts: a club's money often stands for an ordinary currency.
void drop_money_signs(Table& table, std::string_view unit) {
    constexpr std::array<std::string_view, 4> signs{"€", "$", "£", "¥"};
    std::set<std::string_view> dropped;
    for (TableRow& row : table.rows) {
        std::string& cell = row.cells[amount_cell];
        if (cell.ends_with(unit)) continue;
        const auto sign = std::ranges::find_if(signs, [&](std::string_view each) {
            return cell.starts_with(each) || cell.ends_with(each);
        });
        // Two signs are two currencies, so the second one stays, and its row is refused.
        if (sign == signs.end() || (!dropped.empty() && !dropped.contains(*sign))) continue;
        cell.erase(cell.starts_with(*sign) ? 0 : cell.size() - sign->size(), sign->size());
        if (dropped.insert(*sign).second)
            table.remarks.push_back(fmt::format("{} is taken for the club's money", *sign));
    }
}

/// Parses the table, and leaves each row's payee in its first cell. A club's table may have a
/// column of names and none of addresses. If both attempts fail, the error in the later line is
/// returned, because a missing column is reported for line 1.
Result<Table> parse_table(const std::string& text, const std::string& encoding,
                          const Cells& columns, const std::optional<Currency>& currency) {
    auto table = read_table(text, columns, unit_of(currency), &encoding);
    if (!table && currency && columns.front() == "address") {
        auto by_name = read_table(text, {"name", "amount", "note"}, unit_of(currency), &encoding);
        if (by_name || by_name.error().line > table.error().line) table = std::move(by_name);
    }
    if (!table) return table;
    if (currency) drop_money_signs(*table, currency->unit);
    bool has_streets = false;
    for (TableRow& row : table->rows) {
        // The name replaces an address that is empty, or is a postal one such as "12 High Street".
        if (row.cells.size() <= name_cell || row.cells[name_cell].empty()) continue;
        std::string& payee = row.cells[person_cell];
        const bool is_street = payee.contains(' ') &&
                               payee.find_first_of("0123456789") != std::string::npos &&
                               looks_like_name(payee);
        if (payee.empty() || is_street) payee = row.cells[name_cell];
        if (is_street && !std::exchange(has_streets, true))
            table->remarks.emplace_back("a row with a postal address is paid by its name");
    }
    return table;
}

/// Reads the file, and turns each row into a link with `read`, which must set its amount.
Result<std::vector<ListedRow>> read_rows(
    const std::string& path, const Cells& columns, const std::optional<Currency>& currency,
    const WalletLocation& flags, const std::function<Result<light::Link>(const Cells&)>& read) {
    const auto file = system::read_file(path, table_bytes_max);
    if (!file) return unexpected{file.error()};
    const auto row_at = [&](std::size_t line) {
        return ListedRow{fmt::format("{}:{}", path, line), {}};
    };
    const std::string text{file->begin(), file->end()};
    auto table = parse_table(text, flags.encoding, columns, currency);
    if (!table) return row_at(table.error().line).refusal(table.error().what, table.error().advice);
    for (const std::string& remark : table->remarks)
        print_warning(fmt::format("{}: {}", path, remark));
    const auto is_last_a_member =
        ask_about_sum_row(table->rows, path, unit_of(currency), flags.doubts);
    if (!is_last_a_member) return unexpected{is_last_a_member.error()};
    std::vector<ListedRow> rows;
    for (const TableRow& each : table->rows) {
        ListedRow& row = rows.emplace_back(row_at(each.line));
        const bool is_confirmed_member = *is_last_a_member && &each == &table->rows.back();
        if (is_total_label(each.cells[person_cell]) && !is_confirmed_member)
            return row.refusal("this row is a total", "remove it");
        const auto link = read(each.cells);
        if (!link) return row.refusal(link.error().what, link.error().advice);
        if (is_fractional(link->amount.value(), currency))
            return row.refusal(std::string{to_text(SendError::fractional_amount)},
                               fmt::format("round {}", to_text(*link->amount)));
        row.link = *link;
        if (link->address.empty()) row.member = link->name;
    }
    return rows;
}

Result<Amount> amount_in_cell(const std::string& cell, const std::optional<Currency>& currency) {
    if (!cell.empty()) return written_amount(cell, currency);
    return unexpected{input_error("this row has no amount", "write it in a column named amount")};
}

/// The first cell has an address, a payment link or, in a club, a member's name. A link's amount
/// must agree with the row's, and the row's note replaces the link's.
Result<light::Link> payee_in_cells(const Cells& cells, const std::optional<Currency>& currency) {
    const bool is_link = looks_like_link(cells[person_cell]);
    auto link = is_link ? light::link_from_text(cells[person_cell])
                        : light::Link{.server = {}, .address = cells[person_cell]};
    if (!link) return link;
    if (link->address.empty())
        return unexpected{input_error("this row has no address", "add one, or remove the row")};
    if (currency && !is_link && looks_like_name(link->address)) {
        const auto name = MemberName::of(std::exchange(link->address, {}));
        if (!name) return unexpected{name.error()};
        link->name = name->text();
    }
    link->address = ascii_lower_case(link->address);
    if (!cells[note_cell].empty()) link->note = cells[note_cell];
    if (auto plain = light::check_note(link->note); !plain) return unexpected{plain.error()};
    if (cells[amount_cell].empty() && link->amount) return link;
    const auto amount = amount_in_cell(cells[amount_cell], currency);
    if (!amount) return unexpected{amount.error()};
    if (link->amount.value_or(*amount) != *amount)
        return unexpected{input_error(
            fmt::format("the link asks for {}", money_text(link->amount.value(), currency)),
            "leave the amount empty, or give the address in place of the link")};
    link->amount = *amount;
    return link;
}

}  // namespace

void add_encoding_flag(CLI::App& app, WalletLocation& flags) {
    app.add_option("--encoding", flags.encoding,
                   "Encoding of the CSV file if it is not UTF-8, such as windows-1252 or gbk")
        ->option_text("NAME")
        ->check(allow("the name of an encoding, such as windows-1252",
                      [](const std::string& name) { return decoded_text({}, name).has_value(); }));
}

Result<std::vector<ListedRow>> read_payees(const std::string& path,
                                           const std::optional<Currency>& currency,
                                           const WalletLocation& flags) {
    Cells columns{"address", "amount", "note"};
    if (currency) columns.emplace_back("name");
    return read_rows(path, columns, currency, flags,
                     [&](const Cells& cells) { return payee_in_cells(cells, currency); });
}

Result<std::vector<ListedRow>> read_members(const std::string& path, std::optional<Amount> amount,
                                            const std::optional<Currency>& currency,
                                            const WalletLocation& flags) {
    std::set<std::string> names;
    return read_rows(
        path, {"name", "amount"}, currency, flags, [&](const Cells& cells) -> Result<light::Link> {
            const auto read = MemberName::of(cells[person_cell]);
            if (!read) return unexpected{read.error()};
            const std::string& name = read->text();
            if (!names.insert(read->key()).second)
                return unexpected{
                    input_error(name + " is in the list twice", "give each a name of her own")};
            if (names.size() > payees_max)
                return unexpected{input_error(
                    fmt::format("a list has at most {} names", payees_max), "split it")};
            const auto own = amount ? *amount : amount_in_cell(cells[amount_cell], currency);
            if (!own) return unexpected{own.error()};
            return light::Link{.server = {}, .amount = *own, .name = name};
        });
}

}  // namespace bezant::cli
