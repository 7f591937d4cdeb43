// SPDX-License-Identifier: Apache-2.0
// `bezant wallet report`, `take-over` and `hand-over`, on a network with a currency.
#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>

#include "cli/wallet/club/club_wallet.hpp"
#include "cli/wallet/payment_state.hpp"
#include "cli/wallet/period_flags.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

namespace {

struct OfficeFlags {
    WalletLocation location;
    PeriodFlags period;
    std::string code;
    bool is_agreed = false;
};

Result<void> print_report(const OfficeFlags& flags) {
    const auto period = flags.period.read();
    if (!period) return unexpected{period.error()};
    const auto opened = open_club(flags.location, WalletUse::read, ClubWallet::Use::report);
    if (!opened) return unexpected{opened.error()};
    const Treasury& treasury = opened->club->treasury();
    if (const auto whole = treasury.check({}); !whole) return unexpected{whole.error()};
    const Currency currency = opened->wallet->currency().value_or(Currency{});
    std::string text =
        fmt::format("{}, from {} to {}, in {}\n", currency.title,
                    flags.period.since.empty() ? "its founding" : flags.period.since,
                    flags.period.until.empty() ? "today" : flags.period.until, currency.unit);
    json::object figures;
    for (const auto& [label, mark, key, amount] :
         lines_of(ClubReport::of(treasury.books(), *period))) {
        text += key.empty() ? fmt::format("\n{}\n", label)
                            : fmt::format("  {:<38}{:>12}\n", std::string{mark}.append(label),
                                          cents_text(amount));
        if (!key.empty()) figures[key] = cents_in_json(amount);
    }
    json::array entries;
    for (const auto& [cash, time] : other_cash_in(treasury.book(), *period)) {
        const Cents amount = cents_of(cash);
        const std::string note = opened->club->keys().open(cash.id, cash.sealed_note).value_or("");
        text += fmt::format("{}  {}{:>12}  {}\n", entries.empty() ? "\nOther cash\n" : "",
                            statement_time(time), cents_text(amount), note);
        entries.push_back({{"time", time}, {"amount", cents_in_json(amount)}, {"note", note}});
    }
    figures["cash_entries"] = std::move(entries);
    print_result(flags.location.is_json, figures, text);
    if (treasury.book().entries.empty())
        print_warning(
            "this club has no register yet, so the report knows no member, bar or dues; 'bezant "
            "wallet register' starts one");
    return opened->wallet->check_complete("so payments may be missing");
}

// The password proves that the successor can open the wallet that is to get all money.
Result<void> print_code(const OfficeFlags& flags) {
    const auto opened = open_club(flags.location, WalletUse::pay, ClubWallet::Use::glance);
    if (!opened) return unexpected{opened.error()};
    const auto seed = opened->club->unlock();
    if (!seed) return unexpected{seed.error()};
    const Treasury& treasury = opened->club->treasury();
    const ClubIdentity& club = treasury.books().club;
    if (treasury.is_treasurer())
        return unexpected{input_error("this is the treasurer's wallet already",
                                      "run this command with the wallet of the successor")};
    if (!treasury.book().is_free(club.own) && !treasury.has_handed_over()) {
        return unexpected{
            input_error("this is the wallet of a member or of the bar, and the club's money needs "
                        "one of its own",
                        "make a new one with 'bezant wallet create'")};
    }
    const std::string code = successor_code(*seed, club);
    const std::string address = address_of(club.own, club.prefix);
    print_result(flags.location.is_json, {{"code", code}, {"address", address}},
                 fmt::format("This wallet's address is {}\nGive the treasurer this command. The "
                             "code is no secret.\nbezant wallet hand-over {}\n",
                             address, code));
    return {};
}

/// Enters all drafts with the handover, because they would stay behind on this device.
Result<void> enter_handover(const OfficeFlags& flags, const PublicKey& successor,
                            const OpenClub& opened) {
    ClubWallet& club = *opened.club;
    const auto seed = club.unlock();
    auto done = seed ? club.settle() : unexpected{seed.error()};
    if (!done) return done;
    const Treasury& treasury = club.treasury();
    const WalletStatement history = treasury.with_history(club.statement());
    for (const StatementRow& row : history) {
        if (row.is_outgoing && row.status == PaymentStatus::waiting) {
            return unexpected{row.is_stuck
                                  ? error_of_stuck(row)
                                  : environment_error("a payment of this wallet is pending",
                                                      "repeat this command when it is final")};
        }
    }
    VoucherBook vouchers{*seed, treasury.books().club.prefix, opened.wallet->currency()};
    vouchers.inherit(club.keys().vouchers);
    if (auto known = vouchers.read(history); !known) return known;
    auto change = treasury.drafts();
    const auto handover = change ? treasury.hand_over(successor, *seed, vouchers) : change;
    if (!handover) return unexpected{handover.error()};
    change->add(*handover);
    change->description += fmt::format("it gets the {} of this wallet, and can read all names\n",
                                       club.money(balance_of(club.statement())));
    if (flags.is_agreed || !system::is_terminal(system::standard_input))
        say_aside(change->description);
    if (!flags.is_agreed && !system::is_terminal(system::standard_input))
        return unexpected{usage_error("nothing was handed over",
                                      "compare that address with the successor's, and add --yes")};
    return club.enter(
        change, flags.is_agreed ? ClubWallet::Asking::never : ClubWallet::Asking::at_terminal);
}

/// The money follows the entry, and spends its change. So no chain has the money without the entry.
Result<void> hand_over(const OfficeFlags& flags) {
    const auto opened = open_club(flags.location, WalletUse::pay, ClubWallet::Use::glance);
    if (!opened) return unexpected{opened.error()};
    ClubWallet& club = *opened->club;
    const auto successor = key_in_code(flags.code, club.treasury().books().club.genesis);
    if (!successor && (!flags.code.empty() || club.treasury().is_treasurer()))
        return unexpected{
            usage_error("this is no code of a successor in this club",
                        "copy the whole line that 'bezant wallet take-over' prints for her")};
    if (!club.treasury().has_handed_over()) {
        if (!club.treasury().is_treasurer()) return club.prepare_entry();
        club.use_to_decide();
        if (auto entered = enter_handover(flags, successor.value(), *opened); !entered)
            return entered;
    }
    const std::string address =
        address_of(club.treasury().book().treasurer(), club.treasury().books().club.prefix);
    if (successor && public_key_hash(*successor) != club.treasury().book().treasurer())
        return unexpected{
            input_error("this wallet has handed over, and the treasurer is now " + address,
                        "only that wallet can hand over again")};
    WalletBackend& wallet = *opened->wallet;
    if (auto gathered = gather_coins(wallet); !gathered) return gathered;
    const auto money = wallet.balances();
    if (!money) return unexpected{money.error()};
    std::optional<SignedPayment> paid;
    if (money->money.spendable > Amount{} || money->spendable_change > Amount{}) {
        if (auto sent = wallet.send({}, {address, "all", "Handover"}, {},
                                    [&](const SignedPayment& made) { paid = made; });
            !sent)
            return sent;
    }
    const Amount moved = paid ? paid->cost.amount : Amount{};
    print_result(
        flags.location.is_json, {{"treasurer", address}, {"amount", in_json(moved)}},
        fmt::format("The new treasurer gets {}. Old links and signs still pay this wallet, so keep "
                    "it, and pass such money on with 'bezant wallet hand-over'.\n",
                    club.money(moved)));
    if (paid && !flags.location.is_json) say_finality(wallet, {&paid->id, 1});
    return {};
}

}  // namespace

Command add_wallet_report(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "report", "Print what a club owes, has taken, and should have in cash");
    const auto flags = std::make_shared<OfficeFlags>();
    flags->period.add_to(*app);
    add_wallet_location(*app, flags->location);
    app->footer(
        "It has no names, and any wallet of the club can make it.\nExample: bezant wallet report "
        "--since 2026-01-01 --until 2026-12-31");
    return {app, [flags] { return exit_code_of(print_report(*flags)); }};
}

Command add_wallet_take_over(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "take-over", "Print the code with which a treasurer hands over to this wallet");
    const auto flags = std::make_shared<OfficeFlags>();
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet take-over --wallet nora.bzw");
    return {app, [flags] { return exit_code_of(print_code(*flags)); }};
}

Command add_wallet_hand_over(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("hand-over", "Give a club's register and money to a new treasurer");
    const auto flags = std::make_shared<OfficeFlags>();
    app->add_option("code", flags->code, "What 'bezant wallet take-over' has printed for her");
    app->add_flag("--yes", flags->is_agreed, "Do not ask");
    add_wallet_location(*app, flags->location);
    app->footer(
        "It can be repeated, and then passes on the money that has come in since.\nExample: bezant "
        "wallet hand-over 3b6a…91c4");
    return {app, [flags] { return exit_code_of(hand_over(*flags)); }};
}

}  // namespace bezant::cli
