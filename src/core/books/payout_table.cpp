// SPDX-License-Identifier: Apache-2.0
#include "core/books/payout_table.hpp"

#include <fmt/format.h>

#include <map>
#include <tuple>

#include "core/base/hex.hpp"
#include "core/crypto/hash.hpp"
#include "core/text/table.hpp"

namespace bezant {

namespace {

/// Rows of the statement, by address, amount and the likeness of the note.
using EarlierPayouts =
    std::multimap<std::tuple<std::string, Amount, std::string>, const StatementRow*>;

// The wallet itself keeps a failed payment and its repeat from both being confirmed.
EarlierPayouts earlier_payouts(const WalletStatement& statement) {
    EarlierPayouts earlier;
    for (const StatementRow& row : statement) {
        if (row.is_outgoing && !has_failed(row.status))
            earlier.insert({{row.address, row.amount, likeness_of(row.note)}, &row});
    }
    return earlier;
}

/// Refuses an unpaid row that may be an edit of one that was paid.
Result<void> check_novelty(std::span<const ListedPayout> table, const TablePlan& plan,
                           const EarlierPayouts& unmatched, bool may_repeat) {
    EarlierPayouts alike;
    for (const auto& [key, each] : unmatched) {
        const auto& [address, amount, note] = key;
        alike.insert({{{address, {}, ""}, each},
                      {{address, amount, ""}, each},
                      {{address, {}, note}, each}});
    }
    for (const std::size_t position : plan.rows) {
        const auto& [where, payout, is_single] = table[position];
        auto like = alike.find({payout.address, is_single ? Amount{} : payout.amount, ""});
        if (like == alike.end() && !payout.note.empty())
            like = alike.find({payout.address, {}, likeness_of(payout.note)});
        if (like == alike.end() || (may_repeat && !is_single)) continue;
        const StatementRow& paid = *like->second;
        return unexpected{Error{
            .where = where,
            .what = fmt::format("this address got {} BZT on {}, with the note {}",
                                to_text(paid.amount), paid.time, json_text(json::value(paid.note))),
            .advice = is_single
                          ? "the link asks for one payment, so remove the row"
                          : "remove the row or, if all such rows are new payments, add --again"}};
    }
    return {};
}

}  // namespace

// Wallets have stored such keys, so neither this hash nor the identities may change.
std::string TablePlan::idempotency_key(std::size_t first, std::size_t count) const {
    Sha256 key;
    for (const std::string& identity : std::span{identities}.subspan(first, count))
        key.update(as_bytes(identity));
    return "table-" + to_hex(key.finish().view());
}

Result<TablePlan> plan_table(std::span<const ListedPayout> table, const WalletStatement& statement,
                             bool may_repeat) {
    EarlierPayouts earlier = earlier_payouts(statement);
    TablePlan plan;
    std::map<std::string, std::size_t> times;
    for (std::size_t position = 0; position < table.size(); ++position) {
        const std::string& where = table[position].where;
        const Payout& payout = table[position].payout;
        const std::string note = likeness_of(payout.note);
        const std::string content =
            fmt::format("{} {} {}\n", payout.address, payout.amount.value, note);
        const std::size_t number = ++times[content];
        if (const auto found = earlier.find({payout.address, payout.amount, note});
            found != earlier.end()) {
            const StatementRow& paid = *found->second;
            if (paid.is_stuck) return unexpected{error_of_stuck(paid)};
            plan.remarks +=
                fmt::format("{}: paid on {}, {}\n", where, paid.time, status_text(paid));
            earlier.erase(found);
            continue;
        }
        if (number > 1)
            plan.remarks += where + ": this row equals an earlier one, and is paid, too\n";
        plan.rows.push_back(position);
        plan.identities.push_back(fmt::format("{} {}", number, content));
        add(plan.sum, payout.amount);
    }
    if (auto novel = check_novelty(table, plan, earlier, may_repeat); !novel)
        return unexpected{novel.error()};
    if (plan.sum <= balance_of(statement)) return plan;
    return unexpected{input_error(fmt::format("the table asks for {} BZT, and the wallet has {}",
                                              to_text(plan.sum), to_text(balance_of(statement))))};
}

}  // namespace bezant
