// SPDX-License-Identifier: Apache-2.0
// A wallet's statement as JSON and as CSV.
#include <fmt/format.h>

#include <charconv>

#include "core/base/hex.hpp"
#include "core/text/csv.hpp"
#include "wallet/books/statement.hpp"

namespace bezant {

namespace {

json::object statement_row_json(const StatementRow& row) {
    json::object cells{{"time", row.time},
                       {"status", status_text(row)},
                       {row.is_counted ? "amount" : "unpaid",
                        fmt::format("{}{}", row.is_outgoing ? "-" : "", to_text(row.amount))},
                       {"fee", row.fee ? to_text(*row.fee) : ""},
                       {"note", row.note},
                       {"txid", to_hex_reversed(row.payment.view())}};
    if (!row.run.empty()) cells["run"] = row.run;
    if (!row.output) return cells;
    cells["address"] = row.address;
    cells["output"] = std::to_string(*row.output);
    if (row.is_outgoing || !row.name.empty()) cells["name"] = row.name;
    if (!row.payer.empty()) cells["from"] = row.payer;
    if (!row.coin.empty()) cells["coin"] = row.coin;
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

std::optional<std::uint32_t> output_from_text(const std::string& text) {
    std::uint32_t index = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), index);
    return read.ec == std::errc{} ? std::optional{index} : std::nullopt;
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
    if (!amount || !id || !status) return std::nullopt;
    return StatementRow{.payment = *id,
                        .time = text_in(cells, "time"),
                        .status = *status,
                        .is_stuck = text_in(cells, "status") == "stuck",
                        .is_counted = text_in(cells, "unpaid").empty(),
                        .is_outgoing = is_outgoing,
                        .amount = *amount,
                        .fee = amount_from_text(text_in(cells, "fee")),
                        .note = text_in(cells, "note"),
                        .run = text_in(cells, "run"),
                        .output = output_from_text(text_in(cells, "output")),
                        .address = text_in(cells, "address"),
                        .name = text_in(cells, "name"),
                        .payer = text_in(cells, "from"),
                        .ids = ids_from_text(text_in(cells, "ids")),
                        .coin = text_in(cells, "coin")};
}

}  // namespace

json::array statement_json(const WalletStatement& statement) {
    json::array rows;
    for (const StatementRow& row : statement) rows.emplace_back(statement_row_json(row));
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

std::string statement_csv(const WalletStatement& statement) {
    const std::vector<std::string> columns{"time", "status",  "amount", "fee",  "unpaid", "name",
                                           "note", "address", "from",   "txid", "output", "run"};
    std::string text = "\ufeff" + csv_line(columns);
    for (const StatementRow& each : statement) {
        const json::value row(statement_row_json(each));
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
