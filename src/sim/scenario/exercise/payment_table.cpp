// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/exercise/payment_table.hpp"

#include <fmt/format.h>

#include <charconv>

#include "core/text/table.hpp"
#include "sim/scenario/scenario_values.hpp"
#include "sim/topology/foreign_text.hpp"

namespace bezant::sim {

namespace {

enum Column : std::uint8_t { payer_column, payee_column, amount_column, fee_column, round_column };

Result<Amount> amount_in(const std::string& cell) {
    const std::vector<Amount> readings = readings_of(cell);
    if (readings.size() == 1) return readings.front();
    return unexpected(input_error(
        fmt::format("{} is {}", in_quotes(cell),
                    readings.empty() ? "no amount above 0" : "either a fraction or thousands"),
        "write an amount such as 2.50 or 1000"));
}

Result<Amount> fee_in(const std::string& cell) {
    return cell.find_first_not_of("0.,") == cell.npos ? Amount{} : amount_in(cell);
}

Result<std::size_t> round_in(const std::string& cell) {
    std::size_t round = 0;
    std::from_chars(cell.data(), cell.data() + cell.size(), round);
    if (is_whole_number(cell) && round >= 1 && round <= rounds_max) return round;
    return unexpected(input_error(
        cell.empty() ? "this payment has no round" : in_quotes(cell) + " is no round",
        fmt::format("write a number from 1 to {} in a column named round", rounds_max)));
}

Result<ListedPayment> payment_in(const TableRow& row, const ParticipantLookup& names) {
    const auto payer = names.number_of(row.cells[payer_column]);
    if (!payer) return unexpected(input_error("wrong payer", payer.error().advice));
    const auto payee = names.number_of(row.cells[payee_column]);
    if (!payee) return unexpected(input_error("wrong payee", payee.error().advice));
    if (*payer == *payee)
        return unexpected(input_error("the payer is the payee", "choose two participants"));
    const auto paid = amount_in(row.cells[amount_column]);
    if (!paid) return unexpected(paid.error());
    const auto fee = fee_in(row.cells[fee_column]);
    if (!fee) return unexpected(fee.error());
    return ListedPayment{.payer = *payer, .payee = *payee, .amount = *paid, .fee = *fee};
}

}  // namespace

Result<std::vector<std::string>> add_payments(std::vector<Round>& rounds, const std::string& path,
                                              std::string_view content,
                                              const ParticipantLookup& names) {
    const auto wrong = [&](Error error, std::size_t line) {
        error.where = toml_location(path, line);
        return unexpected(std::move(error));
    };
    auto table = read_table(content, {"payer", "payee", "amount", "fee", "round"});
    if (!table) return wrong(table.error(), table.error().line);
    for (Round& round : rounds)
        if (!round.payments) round.payments.emplace();
    for (const TableRow& row : table->rows) {
        const auto round = round_in(row.cells[round_column]);
        if (!round) return wrong(round.error(), row.line);
        const auto payment = payment_in(row, names);
        if (!payment) return wrong(payment.error(), row.line);
        if (*round > rounds.size())
            rounds.resize(*round, {.payments = std::vector<ListedPayment>{}});
        rounds[*round - 1].payments.value().push_back(*payment);
    }
    for (std::string& remark : table->remarks) remark = fmt::format("{}: {}", path, remark);
    return std::move(table->remarks);
}

}  // namespace bezant::sim
