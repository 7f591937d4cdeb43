// SPDX-License-Identifier: Apache-2.0
// Pays the rows of a CSV table. `pay_table` compares them with the wallet's payments to find the
// unpaid ones (the *plan*), asks the user, and pays them in as many payments as they need.
#include "cli/wallet/club/table_paying.hpp"

#include <fmt/format.h>

#include <map>

#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/club/club_driver.hpp"
#include "cli/wallet/club/table_file.hpp"
#include "cli/wallet/payment_state.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/text/table.hpp"

namespace bezant::cli {

namespace {

PublicKeyHash owner_in(const std::string& address) {
    return address_from_text(address, prefix_of_address(address)).value().owner;
}

/// Gives each row that has only a member's name her address.
Result<void> look_up_members(std::vector<ListedRow>& rows, ClubDriver& club) {
    for (ListedRow& row : rows) {
        if (row.member.empty()) continue;
        const auto member = club.treasury().members().payee(row.member);
        if (!member) return row.refusal(member.error().what, member.error().advice);
        row.link.address =
            address_of((*member)->address.value(), club.treasury().books().club.prefix);
    }
    return {};
}

/// Checks only the payees of unpaid rows, so that a doubt about a paid row cannot stop a retry.
Result<void> confirm_members(const std::vector<ListedRow>& rows, const TablePlan& plan,
                             ClubDriver& club) {
    std::vector<std::string> names;
    for (const std::size_t position : plan.rows)
        if (!rows[position].member.empty()) names.push_back(rows[position].member);
    return club.check_payees(names);
}

/// Checks each row's network and address, and returns the rows that do not pay this wallet itself.
Result<std::vector<ListedRow>> foreign_rows(const std::vector<ListedRow>& rows,
                                            WalletBackend& wallet) {
    const auto genesis = wallet.genesis();
    if (!genesis) return unexpected{genesis.error()};
    std::vector<ListedRow> foreign;
    std::map<std::string, std::size_t> rows_per_address;
    for (const ListedRow& row : rows) ++rows_per_address[row.link.address];
    for (const ListedRow& row : rows) {
        if (auto fits = check_network(row.link.network, *genesis); !fits)
            return row.refusal(fits.error().what, fits.error().advice);
        if (row.link.kind == light::Link::Kind::once && rows_per_address[row.link.address] > 1)
            return row.refusal("this link asks for one payment, but another row has its address",
                               "remove one");
        const auto is_own = wallet.owns(row.link.address);
        if (!is_own)
            return is_own.error().kind == ErrorKind::environment
                       ? unexpected{is_own.error()}
                       : row.refusal(is_own.error().what, "copy the whole address");
        if (*is_own)
            print_warning(row.where + ": this is the wallet's own address, so the money stays");
        if (!*is_own) foreign.push_back(row);
    }
    return foreign;
}

Payout payout_of(const ListedRow& row) {
    return {.address = row.link.address,
            .amount = row.link.amount.value(),
            .note = row.link.note,
            .is_single_request = row.link.kind == light::Link::Kind::once};
}

/// Compares the rows with the wallet's statement as it is now.
Result<TablePlan> plan_rows(const std::vector<ListedRow>& rows, WalletBackend& wallet,
                            ClubDriver* club, const RunTerms& run) {
    if (auto settled = club != nullptr ? club->settle() : Result<void>{}; !settled)
        return unexpected{settled.error()};
    const auto statement = club != nullptr ? club->statement() : wallet.statement();
    if (!statement) return unexpected{statement.error()};
    const auto facts = wallet.run_facts();
    if (!facts) return unexpected{facts.error()};
    std::vector<ListedPayout> table;
    table.reserve(rows.size());
    for (const ListedRow& row : rows) table.push_back({row.where, payout_of(row)});
    return club != nullptr ? club->treasury().plan_rows(table, *statement, run, *facts)
                           : plan_table(table, *statement, run, *facts);
}

/// Returns how many rows go into the next payment. Rows with order ids are larger, so fewer fit.
std::size_t rows_in_next_payment(std::span<const Payout> rest) {
    const std::size_t most = rest.front().id ? payees_max / 2 : payees_max;
    if (rest.size() <= most || !rest.front().id) return std::min(most, rest.size());
    // Keep one payee's rows together if they fit, so that she is not paid twice. Editing the table
    // can shift ids between her rows. A payment with only some of them might then share no id with
    // an undone payment from before the edit, and the ledger could confirm both.
    std::size_t count = most;
    while (count > 0 && owner_in(rest[count - 1].address) == owner_in(rest[most].address)) --count;
    return count == 0 ? most : count;
}

/// Has the user accept each doubt: rows that were paid long ago, a similar run, and the warning
/// `other_signers`, which is empty unless a link names an epoch that the wallet does not know.
Result<void> settle_doubts(const TablePlan& plan, const std::string& other_signers,
                           const Doubts& doubts) {
    Result<void> settled;
    if (!plan.old_time.empty()) {
        settled = doubts.settle(
            Doubt::old_run,
            fmt::format("rows of this table were paid on {} UTC, and would be skipped; for new "
                        "payments, give their run a new name, such as --run \"June 2027\"",
                        plan.old_time),
            "Is this still that run?");
    }
    if (settled && plan.similar_run) {
        const std::string run = plan.similar_run->run.empty()
                                    ? "another run"
                                    : "the run " + json_text(json::value(plan.similar_run->run));
        settled = doubts.settle(Doubt::repeat,
                                fmt::format("{} has {} on {} UTC", run,
                                            plan.is_similar_by_name ? "a similar name, and has paid"
                                                                    : "paid these rows",
                                            statement_time(plan.similar_run->time)),
                                "Is this a new run?");
    }
    if (settled && !other_signers.empty())
        settled = doubts.settle(Doubt::other_signers, other_signers, "Pay anyway?");
    return settled;
}

Result<void> confirm_plan(const TablePlan& plan, WalletBackend& wallet,
                          const std::function<Result<TablePlan>()>& replan) {
    if (auto agreed = ask_to_go_on("Pay?"); !agreed) return agreed;
    if (auto unlocked = wallet.unlock(); !unlocked) return unlocked;
    // Another device may have paid while the user has read and typed.
    const auto now = replan();
    if (!now) return unexpected{now.error()};
    if (now->identities == plan.identities && now->ids == plan.ids) return {};
    return unexpected{
        environment_error("the wallet's payments have changed meanwhile", "repeat this command")};
}

Result<std::vector<TransactionId>> pay_in_parts(std::span<const Payout> payouts,
                                                const TablePlan& plan, WalletBackend& wallet,
                                                const PaymentFlags& flags, const RunTerms& run) {
    std::vector<TransactionId> ids;
    for (std::size_t at = 0, count = 0; at < payouts.size(); at += count) {
        count = rows_in_next_payment(payouts.subspan(at));
        auto id = wallet.send_many(payouts.subspan(at, count), flags.fee,
                                   plan.idempotency_key(at, count), run.name);
        if (!id) {
            id.error().advice += fmt::format("{}this command can be repeated: it pays no row twice",
                                             id.error().advice.empty() ? "" : "; ");
            return unexpected{id.error()};
        }
        if (!flags.location.is_json) fmt::print("payment {}\n", to_hex_reversed(id->view()));
        ids.push_back(*id);
    }
    return ids;
}

}  // namespace

CLI::Option* add_run_flag(CLI::App& app, RunTerms& run, const std::string& help) {
    const auto check = [](const std::string& name) -> std::string {
        if (light::check_note(name) && !likeness_of(name).empty()) return {};
        return "write a short name, such as June";
    };
    return app.add_option("--run", run.name, help)
        ->option_text("NAME")
        ->check(check)
        ->needs("--table");
}

Result<void> pay_table(const std::string& path, const PaymentFlags& flags, const RunTerms& run) {
    const auto opened = open_backend(flags.location, WalletUse::pay);
    const auto currency = opened ? (*opened)->currency() : std::nullopt;
    auto table = read_payees(path, currency, flags.location);
    if (!table) return unexpected{table.error()};
    if (!opened) return unexpected{opened.error()};
    WalletBackend& wallet = **opened;
    const auto club =
        currency ? ClubDriver::open(wallet, flags.location, ClubDriver::Use::decide) : nullptr;
    if (!club) return unexpected{club.error()};
    if (auto found = currency ? look_up_members(*table, **club) : Result<void>{}; !found)
        return found;
    const auto rows = foreign_rows(*table, wallet);
    if (!rows) return unexpected{rows.error()};
    const auto replan = [&] { return plan_rows(*rows, wallet, club->get(), run); };
    const auto plan = replan();
    if (!plan) return unexpected{plan.error()};
    if (auto accepted = currency ? confirm_members(*rows, *plan, **club) : Result<void>{};
        !accepted)
        return accepted;
    std::vector<Payout> payouts;
    std::map<std::size_t, std::string> lines;  // in the order of the table
    std::string other_signers;
    for (const std::size_t position : plan->rows) {
        const ListedRow& row = (*rows)[position];
        if (other_signers.empty()) other_signers = wallet.epoch_warning(row.link.epoch);
        Payout& payout = payouts.emplace_back(payout_of(row));
        if (!plan->ids.empty()) payout.id = plan->ids[payouts.size() - 1];
        lines[position] =
            fmt::format("{:>12} {} to {}  {}\n", to_text(payout.amount), unit_of(currency),
                        row.member.empty() ? payout.address : row.member, payout.note);
    }
    for (const auto& [position, line] : lines) say_aside(line);
    const std::string summary = fmt::format("{} for {} of {} rows", money_text(plan->sum, currency),
                                            payouts.size(), table->size());
    say_aside(fmt::format("{}paying {}\n", plan->remarks, summary));
    if (auto accepted = settle_doubts(*plan, other_signers, flags.location.doubts); !accepted)
        return accepted;
    if (auto agreed = payouts.empty() ? Result<void>{} : confirm_plan(*plan, wallet, replan);
        !agreed)
        return agreed;
    const auto ids = pay_in_parts(payouts, *plan, wallet, flags, run);
    if (!ids) return unexpected{ids.error()};
    json::array txids;
    for (const TransactionId& id : *ids) txids.emplace_back(to_hex_reversed(id.view()));
    print_result(flags.location.is_json,
                 {{"txids", txids},
                  {"amount", in_json(plan->sum)},
                  {"rows", payouts.size()},
                  {"skipped", table->size() - payouts.size()},
                  {"unknown_epoch", !other_signers.empty()}},
                 "paid " + summary + '\n');
    if (!flags.location.is_json) say_finality(wallet, *ids);
    const auto has_note = [](const Payout& each) { return !each.note.empty(); };
    if (currency && std::ranges::any_of(payouts, has_note))
        enter_purposes(*ids, wallet, flags.location);
    return {};
}

}  // namespace bezant::cli
