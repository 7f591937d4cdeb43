// SPDX-License-Identifier: Apache-2.0
#include "club/payout_table.hpp"

#include <fmt/format.h>

#include <map>
#include <ranges>
#include <tuple>

#include <set>
#include "club/member_name.hpp"
#include "core/base/hex.hpp"
#include "core/crypto/hash.hpp"
#include "core/ledger/currency.hpp"
#include "core/text/table.hpp"
#include "wallet/books/order_ids.hpp"

namespace bezant {

namespace {

/// Rows of the statement, by address, amount and the likeness of the note.
using EarlierPayouts = std::multimap<std::tuple<Address, Amount, std::string>, const StatementRow*>;

constexpr std::string_view naming_advice =
    "if these are new payments, name their run, such as --run June, which pays all rows";

/// Returns what identifies a payout. No chain has its note.
EarlierPayouts::key_type key_of(const Address& address, Amount amount, const std::string& note,
                                const RunFacts& facts) {
    return {address, amount, facts.currency ? "" : likeness_of(note)};
}

/// Returns the payouts of a run, or all if its name is empty. The wallet itself keeps a failed
/// payment and its repeat from both being confirmed.
EarlierPayouts earlier_payouts(const WalletStatement& statement, const std::string& run,
                               const RunFacts& facts) {
    const std::string spelling = run_spelling(run);
    const std::string name = likeness_of(spelling);
    // The ids of 0.3.0 follow from the name as it was typed.
    const auto is_in_run = [&](const StatementRow& row) {
        if (!row.run.empty() && likeness_of(run_spelling(row.run)) == name) return true;
        return !row.ids.empty() && (is_of_run(row.ids.front(), spelling) ||
                                    (row.run.empty() && is_of_run(row.ids.front(), run)));
    };
    EarlierPayouts earlier;
    // Of equal ones, the newest comes first.
    for (const StatementRow& row : std::views::reverse(statement)) {
        if (row.is_outgoing && !has_failed(row.status) && (run.empty() || is_in_run(row)))
            earlier.insert({key_of(row.address, row.amount, row.note, facts), &row});
    }
    return earlier;
}

EarlierPayouts::const_iterator newest_like(const Payout& payout, const EarlierPayouts& earlier,
                                           const RunFacts& facts) {
    const auto [first, end] =
        earlier.equal_range(key_of(payout.payee(), payout.amount, payout.note, facts));
    // With a currency, a payout whose note this device lacks may be that of any row.
    for (const std::string& note : {likeness_of(payout.note), std::string{}}) {
        const auto found = std::find_if(first, end, [&](const auto& each) {
            const StatementRow& paid = *each.second;
            if (!facts.currency) return true;
            return likeness_of(paid.note) == note &&
                   (note == likeness_of(payout.note) || paid.run.empty());
        });
        if (found != end) return found;
    }
    return earlier.end();
}

std::string text_of_payout(const StatementRow& paid, const RunFacts& facts) {
    return fmt::format("{} on {}, with the note {}", money_text(paid.amount, facts.currency),
                       statement_time(paid.time), json_text(json::value(paid.note)));
}

/// Returns the ids of the unpaid rows: the first ones of their payees that no payout has.
std::vector<OrderId> ids_of_unpaid(std::span<const ListedPayout> table, const TablePlan& plan,
                                   const WalletStatement& statement, const std::string& run) {
    std::vector<Output> rows;
    for (const std::size_t position : plan.rows) {
        const Payout& payout = table[position].payout;
        rows.push_back({payout.amount, payout.payee().owner});
    }
    return ids_of_rows(run_spelling(run), rows, used_ids(statement));
}

/// Refuses an unpaid row that may be an edit of one that was paid. If it `may_repeat`, only a row
/// for a single request is refused.
Result<void> check_novelty(std::span<const ListedPayout> table, const TablePlan& plan,
                           const EarlierPayouts& unmatched, bool may_repeat,
                           const RunFacts& facts) {
    EarlierPayouts alike;
    for (const auto& [key, each] : unmatched) {
        const auto& [address, amount, note] = key;
        alike.insert({{{address, {}, ""}, each},
                      {{address, amount, ""}, each},
                      {{address, {}, note}, each}});
    }
    for (const std::size_t position : plan.rows) {
        const auto& [where, payout] = table[position];
        const bool is_single = payout.is_single_request;
        const Address payee = payout.payee();
        auto like = alike.find({payee, is_single ? Amount{} : payout.amount, ""});
        if (like == alike.end() && !payout.note.empty())
            like = alike.find({payee, {}, likeness_of(payout.note)});
        if (like == alike.end() || (may_repeat && !is_single)) continue;
        return unexpected{Error{
            .where = where,
            .what = "this address got " + text_of_payout(*like->second, facts),
            .advice = is_single ? "the link asks for one payment, so remove the row, or name the "
                                  "payee's address in place of the link"
                                : fmt::format("remove the row, or pay it too with --again; {}",
                                              naming_advice)}};
    }
    return {};
}

Error error_of_old_match(const std::string& where, const StatementRow& paid) {
    return {.where = where,
            .what = fmt::format("this row was paid on {}, so the wallet cannot tell a repeat from "
                                "a new month",
                                statement_time(paid.time)),
            .advice = fmt::format("{}; otherwise remove the rows that were paid", naming_advice)};
}

/// Refuses an unpaid row whose amount its address got lately outside any known run: by a command
/// without a name, on another device, or before the wallet was restored. A signed block may be
/// misdated, so there all payouts since the last named one count, too.
Result<void> check_nameless_payouts(std::span<const ListedPayout> table, const TablePlan& plan,
                                    const EarlierPayouts& all, const RunFacts& facts) {
    const std::int64_t recent = unix_seconds(RunTerms{}.earliest(facts.now));
    std::map<std::pair<Address, Amount>, const StatementRow*> nameless;
    const StatementRow* last_named = nullptr;  // the rows are in one statement, oldest first
    for (const auto& [key, each] : all)
        if (!each->run.empty()) last_named = std::max(last_named, each, std::less{});
    for (const auto& [key, each] : all)
        if (each->run.empty() &&
            (each->time >= recent || (facts.has_signed_blocks && std::less{}(last_named, each))))
            nameless.insert({{each->address, each->amount}, each});
    for (const std::size_t position : plan.rows) {
        const auto& [where, payout] = table[position];
        const auto like = nameless.find({payout.payee(), payout.amount});
        if (like == nameless.end()) continue;
        return unexpected{Error{
            .where = where,
            .what = fmt::format("this address got {}, outside any run that this wallet knows",
                                text_of_payout(*like->second, facts)),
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
        const std::string address =
            address_of(paid.address, prefix_of_address(table.front().payout.address));
        return unexpected{input_error(
            fmt::format("this run has paid {} {}, which the table lacks",
                        paid.name.empty() ? address : paid.name + " at " + address,
                        text_of_payout(paid, facts)),
            "if it is the same table, put that row back as it was paid, with that address, and "
            "give a correction a "
            "row of its own; another table or year needs another name")};
    }
    const EarlierPayouts all = earlier_payouts(statement, {}, facts);
    if (auto novel = check_novelty(table, plan, all, true, facts);
        !novel || may_repeat || facts.currency)
        return novel;
    return check_nameless_payouts(table, plan, all, facts);
}

/// Returns a row of a recent run that has paid these rows, or two or more of them and no others;
/// nothing if there is none, or if a part of the table is paid.
std::optional<StatementRow> equal_run_of(std::span<const ListedPayout> table, const TablePlan& plan,
                                         const WalletStatement& statement, const RunFacts& facts) {
    constexpr std::size_t run_id_bytes = 8;
    using Rows = std::multiset<std::pair<Address, Amount>>;
    if (plan.rows.size() < table.size()) return std::nullopt;
    const std::int64_t recent = unix_seconds(RunTerms{}.earliest(facts.now));
    std::map<std::string, std::pair<Rows, const StatementRow*>> runs;
    for (const StatementRow& row : statement) {
        if (!row.is_outgoing || has_failed(row.status) || row.time < recent) continue;
        auto& [rows, newest] =
            runs[row.ids.empty() ? row.run : to_hex(row.ids.front().view().first(run_id_bytes))];
        rows.emplace(row.address, row.amount);
        newest = &row;
    }
    Rows wanted;
    for (const ListedPayout& each : table) wanted.emplace(each.payout.payee(), each.payout.amount);
    for (const auto& [name, run] : runs)
        if (!name.empty() && (run.first == wanted ||
                              (run.first.size() > 1 && std::ranges::includes(wanted, run.first))))
            return *run.second;
    return std::nullopt;
}

/// Returns a row of a run whose name is merely similar to this one; nothing if there is none.
std::optional<StatementRow> similar_run_of(const std::string& name,
                                           const WalletStatement& statement) {
    std::set<std::string_view> seen{""};
    for (const StatementRow& row : std::views::reverse(statement))
        if (row.is_outgoing && !has_failed(row.status) && seen.insert(row.run).second &&
            are_similar_runs(row.run, name))
            return row;
    return std::nullopt;
}

void sort_for_paying(TablePlan& plan, std::span<const ListedPayout> table, const RunFacts& facts) {
    std::vector<std::tuple<Amount, PublicKeyHash, Amount, std::string, std::size_t>> sorted;
    for (std::size_t i = 0; i < plan.rows.size(); ++i) {
        const Payout& payout = table[plan.rows[i]].payout;
        sorted.emplace_back(facts.currency ? Amount{} : payout.amount, payout.payee().owner,
                            payout.amount, std::move(plan.identities[i]), plan.rows[i]);
    }
    std::ranges::sort(sorted);
    for (std::size_t i = 0; i < sorted.size(); ++i)
        std::tie(std::ignore, std::ignore, std::ignore, plan.identities[i], plan.rows[i]) =
            std::move(sorted[i]);
}

Result<void> check_unnamed(std::span<const ListedPayout> table, const EarlierPayouts& unmatched,
                           bool may_repeat, const RunFacts& facts, const TablePlan& plan) {
    if (!facts.has_undone_blocks) return check_novelty(table, plan, unmatched, may_repeat, facts);
    return unexpected{input_error(
        "a forced handover has undone blocks, so the wallet cannot know whether this table was "
        "paid in them; such a payment comes back when a payee opens her wallet",
        "if it may have been, first ask the payees to open their wallets; then name the run, such "
        "as --run June")};
}

}  // namespace

SendOrder order_for(std::span<const Payout> payouts, std::string_view prefix) {
    SendOrder order{.outputs = {}, .fee = {}};
    for (const Payout& each : payouts) {
        order.add_payee(address_from_text(each.address, prefix).value(), each.amount);
        order.purposes.back().id = each.id;
        order.purposes.back().is_single_request = each.is_single_request;
        order.purposes.back().voucher_name = each.voucher_name;
        order.notes.push_back(each.note);
    }
    return order;
}

// The key only stops two commands that pay at once. The statement tells which rows were paid.
std::string TablePlan::idempotency_key(std::size_t first, std::size_t count) const {
    Sha256 key;
    for (const std::string& identity : std::span{identities}.subspan(first, count))
        key.update(as_bytes(identity));
    return "table-" + to_hex(key.finish().view());
}

Result<TablePlan> plan_table(std::span<const ListedPayout> table, const WalletStatement& statement,
                             const RunTerms& run, const RunFacts& facts) {
    if (facts.currency && run.name.empty())
        return unexpected{usage_error("on this network, each table needs the name of a run",
                                      "add one, such as --run June")};
    EarlierPayouts earlier = earlier_payouts(statement, run.name, facts);
    const std::int64_t earliest = unix_seconds(run.earliest(facts.now));
    const std::int64_t yesterday = unix_seconds(facts.now - seconds(86'400));
    const std::string of_run = run.name.empty() ? "" : likeness_of(run.name) + '\n';
    TablePlan plan;
    std::map<std::string, std::size_t> times;
    for (std::size_t position = 0; position < table.size(); ++position) {
        const std::string& where = table[position].where;
        const Payout& payout = table[position].payout;
        const std::string content = fmt::format("{} {} {}\n", payout.address, payout.amount.value,
                                                likeness_of(payout.note));
        const std::size_t number = ++times[content];
        if (const auto found = newest_like(payout, earlier, facts); found != earlier.end()) {
            const StatementRow& paid = *found->second;
            if (paid.is_stuck) return unexpected{error_of_stuck(paid)};
            if (paid.time < earliest && run.name.empty())
                return unexpected{error_of_old_match(where, paid)};
            if (paid.time < (run.name.empty() ? yesterday : earliest))
                plan.old_time = statement_time(paid.time);
            const bool is_blind = paid.note.empty() && !payout.note.empty();
            plan.remarks += fmt::format("{}: paid on {}, {}{}\n", where, statement_time(paid.time),
                                        status_text(paid),
                                        is_blind ? "; this device cannot see with which note" : "");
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
    const bool is_new_run = plan.rows.size() == table.size() && !run.name.empty();
    if (is_new_run) plan.similar_run = similar_run_of(run.name, statement);
    plan.is_similar_by_name = plan.similar_run.has_value();
    if (!plan.similar_run) plan.similar_run = equal_run_of(table, plan, statement, facts);
    sort_for_paying(plan, table, facts);
    if (facts.currency) plan.ids = ids_of_unpaid(table, plan, statement, run.name);
    if (facts.has_undone_blocks && !facts.currency)
        plan.remarks +=
            "after a forced handover, a wallet from a backup does not know what it paid in the "
            "undone blocks\n";
    if (plan.sum <= balance_of(statement)) return plan;
    return unexpected{input_error(fmt::format("the table asks for {}, and the wallet has {}",
                                              money_text(plan.sum, facts.currency),
                                              to_text(balance_of(statement))))};
}

}  // namespace bezant
