// SPDX-License-Identifier: Apache-2.0
// A wallet's statement as JSON and as CSV.
#include <fmt/format.h>

#include <charconv>
#include <chrono>

#include "core/base/hex.hpp"
#include "core/text/csv.hpp"
#include "wallet/books/statement.hpp"

namespace bezant {

namespace {

/// An amount that the balance does not include goes into the column "unpaid" in place of "amount".
json::object statement_row_json(const StatementRow& row, std::string_view prefix) {
    json::object cells{{"time", statement_time(row.time)},
                       {"status", status_text(row)},
                       {row.is_counted ? "amount" : "unpaid",
                        fmt::format("{}{}", row.is_outgoing ? "-" : "", to_text(row.amount))},
                       {"fee", row.fee ? to_text(*row.fee) : ""},
                       {"note", row.note},
                       {"txid", to_hex_reversed(row.payment.view())}};
    if (!row.run.empty()) cells["run"] = row.run;
    if (!row.output) return cells;
    cells["address"] = address_of(row.address, prefix);
    cells["output"] = std::to_string(*row.output);
    if (row.is_outgoing || !row.name.empty()) cells["name"] = row.name;
    if (row.payer) cells["from"] = address_of(*row.payer, prefix);
    if (row.coin)
        cells["coin"] =
            fmt::format("{}:{}", to_hex_reversed(row.coin->transaction.view()), row.coin->index);
    if (!row.voucher_name.empty()) cells["voucher"] = row.voucher_name;
    std::string ids;
    for (const OrderId& id : row.ids) ids.append(ids.empty() ? "" : " ").append(to_hex(id.view()));
    if (!ids.empty()) cells["ids"] = ids;
    return cells;
}

std::optional<PaymentStatus> status_from_text(std::string_view text) {
    using enum PaymentStatus;
    for (const PaymentStatus status : {confirmed, waiting, lost, abandoned})
        if (to_text(status) == text) return status;
    return text == "stuck" ? std::optional{waiting} : std::nullopt;
}

std::optional<std::uint32_t> number_from_text(std::string_view text) {
    std::uint32_t number = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
    return read.ec == std::errc{} ? std::optional{number} : std::nullopt;
}

/// Reads "2026-12-31 18:30:00" by the offsets of its numbers, and prints it again to validate it.
std::optional<std::int64_t> time_from_text(std::string_view text) {
    namespace chrono = std::chrono;
    if (text.size() != statement_time(0).size()) return std::nullopt;
    const auto part = [&](std::size_t at) { return number_from_text(text.substr(at)).value_or(0); };
    const chrono::sys_days day{chrono::year{static_cast<int>(part(0))} / chrono::month{part(5)} /
                               chrono::day{part(8)}};
    const std::int64_t time = std::int64_t{day.time_since_epoch().count()} * 86'400 +
                              std::int64_t{part(11)} * 3'600 + std::int64_t{part(14)} * 60 +
                              part(17);
    return statement_time(time) == text ? std::optional{time} : std::nullopt;
}

std::optional<OutPoint> coin_from_text(std::string_view text) {
    const std::size_t colon = text.find(':');
    const auto id = fixed_from_hex_reversed<TransactionId>(text.substr(0, colon));
    const auto index = number_from_text(text.substr(colon + 1));
    return id && index ? std::optional{OutPoint{*id, *index}} : std::nullopt;
}

std::vector<OrderId> ids_from_text(std::string_view text) {
    constexpr std::size_t digits = 2 * OrderId::size();
    std::vector<OrderId> ids;
    for (std::size_t at = 0; at < text.size(); at += digits + 1)
        if (const auto id = fixed_from_hex<OrderId>(text.substr(at, digits))) ids.push_back(*id);
    return ids;
}

std::optional<StatementRow> statement_row_from_json(const json::value& cells) {
    const std::string signed_amount = text_in(cells, "amount") + text_in(cells, "unpaid");
    const bool is_outgoing = signed_amount.starts_with('-');
    const auto amount = amount_from_text(signed_amount.substr(is_outgoing ? 1 : 0));
    const auto id = fixed_from_hex_reversed<TransactionId>(text_in(cells, "txid"));
    const auto status = status_from_text(text_in(cells, "status"));
    const auto time = time_from_text(text_in(cells, "time"));
    if (!amount || !id || !status || !time) return std::nullopt;
    const std::string address = text_in(cells, "address");
    const std::string prefix = prefix_of_address(address);
    const auto paid = address_from_text(address, prefix);
    if (!paid && !address.empty()) return std::nullopt;
    const auto payer = owner_of_address(text_in(cells, "from"), prefix);
    return StatementRow{.payment = *id,
                        .time = *time,
                        .status = *status,
                        .is_stuck = text_in(cells, "status") == "stuck",
                        .is_counted = text_in(cells, "unpaid").empty(),
                        .is_outgoing = is_outgoing,
                        .amount = *amount,
                        .fee = amount_from_text(text_in(cells, "fee")),
                        .note = text_in(cells, "note"),
                        .run = text_in(cells, "run"),
                        .output = number_from_text(text_in(cells, "output")),
                        .address = paid.value_or(Address{}),
                        .name = text_in(cells, "name"),
                        .payer = payer ? std::optional{*payer} : std::nullopt,
                        .ids = ids_from_text(text_in(cells, "ids")),
                        .coin = coin_from_text(text_in(cells, "coin")),
                        .voucher_name = text_in(cells, "voucher")};
}

}  // namespace

std::string statement_time(std::int64_t time) {
    const std::chrono::year_month_day date{std::chrono::sys_days{std::chrono::days{time / 86'400}}};
    return fmt::format("{}-{:02}-{:02} {:02}:{:02}:{:02}", int{date.year()}, unsigned{date.month()},
                       unsigned{date.day()}, time / 3'600 % 24, time / 60 % 60, time % 60);
}

json::array statement_json(const WalletStatement& statement, std::string_view prefix) {
    json::array rows;
    for (const StatementRow& row : statement) rows.emplace_back(statement_row_json(row, prefix));
    return rows;
}

std::optional<WalletStatement> statement_from_json(const json::value& rows) {
    if (array_in(rows) == nullptr) return std::nullopt;
    WalletStatement statement;
    for (const json::value& cells : items_of(rows)) {
        auto row = statement_row_from_json(cells);
        if (!row) return std::nullopt;
        statement.push_back(*std::move(row));
    }
    return statement;
}

std::string statement_csv(const json::value& rows) {
    const std::vector<std::string> columns{"time", "status",  "amount", "fee",  "unpaid", "name",
                                           "note", "address", "from",   "txid", "output", "run"};
    std::string text = "\ufeff" + csv_line(columns);
    for (const json::value& row : items_of(rows)) {
        std::vector<std::string> cells = columns;
        for (std::string& cell : cells)
            cell = cell == "name" || cell == "note" || cell == "run"
                       ? spreadsheet_text(text_in(row, cell))
                       : text_in(row, cell);
        text += csv_line(cells);
    }
    return text;
}

}  // namespace bezant
