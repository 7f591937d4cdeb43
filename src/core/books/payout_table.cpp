// SPDX-License-Identifier: Apache-2.0
#include "core/books/payout_table.hpp"

#include <fmt/format.h>

#include <map>
#include <ranges>
#include <tuple>

#include "core/base/hex.hpp"
#include "core/crypto/hash.hpp"
#include "core/text/table.hpp"

namespace bezant {

namespace {

/// Rows of the statement, by address, amount and the likeness of the note.
using EarlierPayouts =
    std::multimap<std::tuple<std::string, Amount, std::string>, const StatementRow*>;

constexpr std::string_view naming_advice =
    "if these are new payments, name their run, such as --run June, which pays all rows";

/// Returns the payouts of a run, or all if its name is empty. The wallet itself keeps a failed
/// payment and its repeat from both being confirmed.
EarlierPayouts earlier_payouts(const WalletStatement& statement, const std::string& run) {
    const std::string name = likeness_of(run);
    EarlierPayouts earlier;
    // Of equal ones, the newest comes first.
    for (const StatementRow& row : std::views::reverse(statement)) {
        if (row.is_outgoing && !has_failed(row.status) &&
            (run.empty() || likeness_of(row.run) == name))
            earlier.insert({{row.address, row.amount, likeness_of(row.note)}, &row});
    }
    return earlier;
}

EarlierPayouts::const_iterator newest_like(const Payout& payout, const EarlierPayouts& earlier) {
    const auto [first, end] =
        earlier.equal_range({payout.address, payout.amount, likeness_of(payout.note)});
    return first == end ? earlier.end() : first;
}

std::string text_of_payout(const StatementRow& paid) {
    return fmt::format("{} BZT on {}, with the note {}", to_text(paid.amount), paid.time,
                       json_text(json::value(paid.note)));
}

/// Refuses an unpaid row that may be an edit of one that was paid. If it `may_repeat`, only a row
/// for a single request is refused.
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
        return unexpected{Error{
            .where = where,
            .what = "this address got " + text_of_payout(*like->second),
            .advice = is_single ? "the link asks for one payment, so remove the row, or name the "
                                  "payee's address in place of the link"
                                : fmt::format("remove the row, or pay it too with --again; {}",
                                              naming_advice)}};
    }
    return {};
}

Error error_of_old_match(const std::string& where, const StatementRow& paid, const RunTerms& run) {
    if (!run.name.empty()) {
        return {.where = where,
                .what = fmt::format("a run of this name has paid this row on {}", paid.time),
                .advice = "for a new year, add the year to the name"};
    }
    return {.where = where,
            .what = fmt::format("this row was paid on {}, so the wallet cannot tell a repeat from "
                                "a new month",
                                paid.time),
            .advice = fmt::format("{}; otherwise remove the rows that were paid", naming_advice)};
}

/// Refuses an unpaid row whose amount its address got lately outside any known run: by a command
/// without a name, on another device, or before the wallet was restored.
Result<void> check_nameless_payouts(std::span<const ListedPayout> table, const TablePlan& plan,
                                    const EarlierPayouts& all, Time now) {
    const std::string recent = statement_time(unix_seconds(RunTerms{}.earliest(now)));
    std::map<std::pair<std::string, Amount>, const StatementRow*> nameless;
    for (const auto& [key, each] : all)
        if (each->run.empty() && each->time >= recent)
            nameless.insert({{each->address, each->amount}, each});
    for (const std::size_t position : plan.rows) {
        const auto& [where, payout, is_single] = table[position];
        const auto like = nameless.find({payout.address, payout.amount});
        if (like == nameless.end()) continue;
        return unexpected{Error{
            .where = where,
            .what = fmt::format("this address got {}, outside any run that this wallet knows",
                                text_of_payout(*like->second)),
            .advice = "remove the rows that were paid or, if all are new payments, add --again"}};
    }
    return {};
}

/// Checks the unpaid rows of a run with a name. `unmatched` are the other payouts of the run.
Result<void> check_named(std::span<const ListedPayout> table, const WalletStatement& statement,
                         const EarlierPayouts& unmatched, bool may_repeat, const RunFacts& facts,
                         const TablePlan& plan) {
    if (!unmatched.empty()) {
        const StatementRow& paid = *unmatched.begin()->second;
        return unexpected{input_error(
            fmt::format("this run has paid {} {}, which the table lacks", paid.address,
                        text_of_payout(paid)),
            "if it is the same table, put that row back as it was paid, and give a correction a "
            "row of its own; another table or year needs another name")};
    }
    const EarlierPayouts all = earlier_payouts(statement, {});
    if (auto novel = check_novelty(table, plan, all, true); !novel || may_repeat) return novel;
    return check_nameless_payouts(table, plan, all, facts.now);
}

Result<void> check_unnamed(std::span<const ListedPayout> table, const EarlierPayouts& unmatched,
                           bool may_repeat, const RunFacts& facts, const TablePlan& plan) {
    if (!facts.has_undone_blocks) return check_novelty(table, plan, unmatched, may_repeat);
    return unexpected{input_error(
        "a forced handover has undone blocks, so the wallet cannot know whether this table was "
        "paid in them; such a payment comes back when a payee opens her wallet",
        "if it may have been, first ask the payees to open their wallets; then name the run, such "
        "as --run June")};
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
                             const RunTerms& run, const RunFacts& facts) {
    EarlierPayouts earlier = earlier_payouts(statement, run.name);
    const std::string earliest = statement_time(unix_seconds(run.earliest(facts.now)));
    const std::string of_run = run.name.empty() ? "" : likeness_of(run.name) + '\n';
    TablePlan plan;
    std::map<std::string, std::size_t> times;
    for (std::size_t position = 0; position < table.size(); ++position) {
        const std::string& where = table[position].where;
        const Payout& payout = table[position].payout;
        const std::string content = fmt::format("{} {} {}\n", payout.address, payout.amount.value,
                                                likeness_of(payout.note));
        const std::size_t number = ++times[content];
        if (const auto found = newest_like(payout, earlier); found != earlier.end()) {
            const StatementRow& paid = *found->second;
            if (paid.is_stuck) return unexpected{error_of_stuck(paid)};
            if (paid.time < earliest) return unexpected{error_of_old_match(where, paid, run)};
            plan.remarks +=
                fmt::format("{}: paid on {}, {}\n", where, paid.time, status_text(paid));
            earlier.erase(found);
            continue;
        }
        if (number > 1)
            plan.remarks += where + ": this row equals an earlier one, and is paid, too\n";
        plan.rows.push_back(position);
        plan.identities.push_back(fmt::format("{}{} {}", of_run, number, content));
        add(plan.sum, payout.amount);
    }
    if (run.name.empty() && plan.rows.size() < table.size())
        plan.remarks += fmt::format("paid rows are skipped; {}\n", naming_advice);
    if (plan.rows.empty()) return plan;
    const auto checked = run.name.empty()
                             ? check_unnamed(table, earlier, run.may_repeat, facts, plan)
                             : check_named(table, statement, earlier, run.may_repeat, facts, plan);
    if (!checked) return unexpected{checked.error()};
    if (facts.has_undone_blocks)
        plan.remarks +=
            "after a forced handover, a wallet from a backup does not know what it paid in the "
            "undone blocks\n";
    if (plan.sum <= balance_of(statement)) return plan;
    return unexpected{input_error(fmt::format("the table asks for {} BZT, and the wallet has {}",
                                              to_text(plan.sum), to_text(balance_of(statement))))};
}

}  // namespace bezant
