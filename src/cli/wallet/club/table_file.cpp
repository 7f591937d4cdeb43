// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/club/table_file.hpp"

#include <fmt/format.h>
#include <set>
#include "cli/wallet/club/members.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/books/payment_plan.hpp"
#include "core/ledger/currency.hpp"
#include "core/text/json.hpp"
#include "core/text/table.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

std::string in_lower_case(std::string text) {
    for (char& letter : text)
        if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
    return text;
}

using Cells = std::vector<std::string>;

Result<std::vector<ListedRow>> read_rows(
    const std::string& path, const Cells& columns, const std::optional<Currency>& currency,
    const std::function<Result<light::Link>(const Cells&)>& read) {
    const auto file = system::read_file(path, table_bytes_max);
    if (!file) return unexpected{file.error()};
    const auto row_at = [&](std::size_t line) {
        return ListedRow{fmt::format("{}:{}", path, line), {}};
    };
    const std::string text{file->begin(), file->end()};
    auto table = read_table(text, columns, unit_of(currency));
    if (!table && currency && columns.front() == "address") {
        // Members may stand in a column of names. An error there counts only if it has that column.
        auto by_name = read_table(text, {"name", "amount", "note"}, unit_of(currency));
        if (by_name || by_name.error().line > table.error().line) table = std::move(by_name);
    }
    if (!table) return row_at(table.error().line).refusal(table.error().what, table.error().advice);
    for (const std::string& remark : table->remarks)
        print_warning(fmt::format("{}: {}", path, remark));
    std::vector<ListedRow> rows;
    for (TableRow& each : table->rows) {
        ListedRow& row = rows.emplace_back(row_at(each.line));
        if (each.cells[0].empty() && each.cells.size() > 3) each.cells[0] = each.cells[3];
        if (std::set<std::string>{"total", "total:", "sum", "sum:", "summe", "gesamt"}.contains(
                in_lower_case(each.cells[0])))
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
    const std::vector<Amount> readings = readings_of(cell, unit_of(currency));
    if (readings.size() == 1) return readings[0];
    if (cell.empty())
        return unexpected{
            input_error("this row has no amount", "write it in a column named amount")};
    if (readings.empty()) {
        return unexpected{
            input_error(fmt::format("{} is no amount above 0 with at most {} decimals",
                                    json_text(json::value(cell)), currency ? "two" : "eight"),
                        "write it as 2.50 or 2,50")};
    }
    return unexpected{input_error(
        fmt::format("{} may mean {} or {}", cell, to_text(readings[0]), to_text(readings[1])),
        "write it without a mark for thousands, or with four decimals")};
}

Result<light::Link> payee_in_cells(const Cells& cells, const std::optional<Currency>& currency) {
    const bool is_link = cells[0].find_first_of("#/") != std::string::npos;
    auto link =
        is_link ? light::link_from_text(cells[0]) : light::Link{.server = {}, .address = cells[0]};
    if (!link) return link;
    if (link->address.empty())
        return unexpected{input_error("this row has no address", "add one, or remove the row")};
    if (currency && !is_link && is_name(link->address))
        link->name = std::exchange(link->address, {});
    link->address = in_lower_case(link->address);
    if (!cells[2].empty()) link->note = cells[2];
    if (auto plain = light::check_note(link->note); !plain) return unexpected{plain.error()};
    if (cells[1].empty() && link->amount) return link;
    const auto amount = amount_in_cell(cells[1], currency);
    if (!amount) return unexpected{amount.error()};
    if (link->amount.value_or(*amount) != *amount)
        return unexpected{input_error(
            fmt::format("the link asks for {}", money_text(link->amount.value(), currency)),
            "leave the amount empty, or give the address in place of the link")};
    link->amount = *amount;
    return link;
}

}  // namespace

Result<std::vector<ListedRow>> read_payees(const std::string& path,
                                           const std::optional<Currency>& currency) {
    Cells columns{"address", "amount", "note"};
    if (currency) columns.emplace_back("name");
    return read_rows(path, columns, currency,
                     [&](const Cells& cells) { return payee_in_cells(cells, currency); });
}

Result<std::vector<ListedRow>> read_members(const std::string& path, std::optional<Amount> amount,
                                            const std::optional<Currency>& currency) {
    constexpr std::size_t name_bytes_max = 100;
    std::set<std::string> names;
    return read_rows(
        path, {"name", "amount"}, currency, [&](const Cells& cells) -> Result<light::Link> {
            const std::string& name = cells[0];
            if (name.empty() || name.size() > name_bytes_max || !light::check_note(name))
                return unexpected{input_error("this row has no plain name of 1 to 100 bytes",
                                              "correct it, or remove the row")};
            if (!names.insert(name).second)
                return unexpected{
                    input_error(name + " is in the list twice", "give each a name of her own")};
            if (names.size() > payees_max)
                return unexpected{input_error(
                    fmt::format("a list has at most {} names", payees_max), "split it")};
            const auto own = amount ? *amount : amount_in_cell(cells[1], currency);
            if (!own) return unexpected{own.error()};
            return light::Link{.server = {}, .amount = *own, .name = name};
        });
}

}  // namespace bezant::cli
