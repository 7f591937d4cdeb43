// SPDX-License-Identifier: Apache-2.0
#include "core/light/statement.hpp"

#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/text/csv.hpp"

namespace bezant::light {

namespace {

std::string statement_time(std::int64_t time) {
    std::int64_t day = time / 86'400;
    for (int year = 1970;; ++year) {
        const bool is_leap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
        int month = 1;
        for (const int length : {31, is_leap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31}) {
            if (day < length)
                return fmt::format("{}-{:02}-{:02} {:02}:{:02}:{:02}", year, month, day + 1,
                                   time / 3'600 % 24, time / 60 % 60, time % 60);
            day -= length;
            ++month;
        }
    }
}

void add_statement_rows(json::array& rows, const PaymentFacts& payment, const WalletBooks& books,
                        const keys::Keyring& keyring, const WalletRecords& records) {
    const HistoryItem item = books.item_of(&payment).value();
    const std::string& prefix = books.ledger().parameters().address_prefix;
    const bool is_outgoing = item.payment.kind == PaymentKind::ours;
    const bool counts = books.counts(&payment);
    const bool is_stuck =
        item.status == PaymentStatus::waiting && !books.ledger().holds(payment.id);
    std::string comment = records.label({LabelKind::payment, payment.id.bytes});
    if (comment.empty() && payment.transaction.is_coinbase())
        comment = payment.transaction.lock_height == Height{0} ? "as a first owner"
                                                               : "for making a block";
    const std::size_t first = rows.size();
    const auto add_row = [&](const std::string& amount) -> json::object& {
        const bool has_fee = is_outgoing && counts && rows.size() == first;
        return rows
            .emplace_back(json::object{{"time", statement_time(item.time)},
                                       {"status", is_stuck ? "stuck" : to_text(item.status)},
                                       {counts ? "amount" : "unpaid", amount},
                                       {"fee", has_fee ? to_text(item.payment.fee) : ""},
                                       {"note", comment},
                                       {"txid", to_hex_reversed(payment.id.view())}})
            .as_object();
    };
    const std::vector<Output>& outputs = payment.transaction.outputs;
    for (std::uint32_t i = 0; i < outputs.size(); ++i) {
        if (is_ours(outputs[i], keyring) == is_outgoing) continue;
        json::object& row = add_row((is_outgoing ? "-" : "") + to_text(outputs[i].amount));
        row["address"] = address_of(outputs[i].owner, prefix);
        row["output"] = std::to_string(i);
        const std::string label = records.label_in(payment, outputs[i].owner);
        if (is_outgoing)
            row["name"] =
                label.empty() ? records.label({LabelKind::payee, payment.id.bytes}) : label;
        if (const std::string note =
                is_outgoing ? records.label(subject_of({payment.id, i})) : label;
            !note.empty())
            row["note"] = note;
        if (item.payment.kind == PaymentKind::others)
            row["from"] =
                address_of(public_key_hash(payment.transaction.inputs.front().public_key), prefix);
    }
    // These are a payment that was made together with others, and one to the wallet itself.
    if (!is_outgoing && item.payment.sent > Amount{}) add_row("-" + to_text(item.payment.sent));
    if (rows.size() == first) add_row(to_text(Amount{}));
}

}  // namespace

json::array statement_of(const WalletBooks& books, const keys::Keyring& keyring,
                         const WalletRecords& records) {
    std::vector<const PaymentFacts*> payments;
    books.visit_history(nullptr, [&](const PaymentFacts* payment) {
        payments.push_back(payment);
        return true;
    });
    std::ranges::reverse(payments);
    json::array rows;
    for (const PaymentFacts* payment : payments)
        add_statement_rows(rows, *payment, books, keyring, records);
    return rows;
}

std::string statement_csv(const json::value& rows) {
    const std::vector<std::string> columns{"time", "status",  "amount", "fee",  "unpaid", "name",
                                           "note", "address", "from",   "txid", "output"};
    std::string text = "\ufeff" + csv_line(columns);
    for (const json::value& row : items_of(rows)) {
        std::vector<std::string> cells = columns;
        for (std::string& cell : cells)
            cell = cell == "name" || cell == "note" ? spreadsheet_text(text_in(row, cell))
                                                    : text_in(row, cell);
        text += csv_line(cells);
    }
    return text;
}

}  // namespace bezant::light
