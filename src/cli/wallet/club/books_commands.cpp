// SPDX-License-Identifier: Apache-2.0
// `bezant wallet report`, `journal` and `zone`, on a network with a currency.
#include <fmt/format.h>

#include "cli/common/flag_values.hpp"
#include "cli/wallet/club/club_driver.hpp"
#include "cli/wallet/period_flags.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "cli/wallet/zones.hpp"
#include "club/journal_files.hpp"
#include "core/base/hex.hpp"

namespace bezant::cli {

namespace {

struct BooksFlags {
    WalletLocation location;
    PeriodFlags period;
    std::string zone;
    bool is_for_hledger = false;
};

/// Opens the whole books, and reads the period in the club's time zone.
Result<std::pair<OpenClub, Period>> open_period(const BooksFlags& flags) {
    if (const auto valid = flags.period.read(); !valid) return unexpected{valid.error()};
    auto opened = open_club(flags.location, WalletUse::read, ClubDriver::Use::report);
    if (!opened) return unexpected{opened.error()};
    const Treasury& treasury = opened->club->treasury();
    // Even with no wallet history to compare, `check` fails if the books show an omitted payment.
    if (const auto whole = treasury.check({}); !whole) return unexpected{whole.error()};
    const std::string name = flags.zone.empty() ? treasury.club_register().zone : flags.zone;
    auto zone = zone_named(name.empty() ? "UTC" : name);
    if (!zone && flags.zone.empty()) zone.error().advice += "; or count other days with --zone";
    const auto period = zone ? flags.period.read(*zone) : unexpected{zone.error()};
    if (!period) return unexpected{period.error()};
    if (treasury.club_register().needs_later_version)
        print_warning("a later version has written into the register, so these books lack rows");
    if (treasury.club_register().entries.empty()) {
        print_warning(
            "this club has no register yet, so the books know no member, bar or dues; 'bezant "
            "wallet register' starts one");
    } else if (name.empty()) {
        print_warning(
            "this club has no time zone yet; its treasurer runs 'bezant wallet zone NAME'");
    }
    return std::pair{*std::move(opened), *period};
}

Result<void> print_report(const BooksFlags& flags) {
    const auto begun = open_period(flags);
    if (!begun) return unexpected{begun.error()};
    const auto& [opened, period] = *begun;
    const Treasury& treasury = opened.club->treasury();
    const Currency currency = opened.wallet->currency().value_or(Currency{});
    std::string text = fmt::format("{}, from {} to {} ({}), in {}\n", currency.title,
                                   flags.period.since.empty() ? "its founding" : flags.period.since,
                                   flags.period.until.empty() ? "today" : flags.period.until,
                                   period.zone.name, currency.unit);
    json::object figures{{"zone", period.zone.name}};
    for (const auto& [label, mark, key, amount] : report_of(treasury.books(), period)) {
        if (!key.empty()) figures[key] = cents_in_json(amount);
        if (label.empty()) continue;
        text += key.empty() ? fmt::format("\n{}\n", label)
                            : fmt::format("  {:<38}{:>12}\n", std::string{mark}.append(label),
                                          cents_text(amount));
    }
    for (const auto& [title, key, rows] : lists_of(treasury.books(), period)) {
        if (!rows.empty()) text += fmt::format("\n{}\n", title);
        json::array& list = figures[key].emplace_array();
        for (const auto& [row, amount] : rows) {
            const std::string id = to_hex_reversed(row->coin.transaction.view());
            text += fmt::format("  {}\n", line_of(*row, amount, treasury, period.zone));
            if (row->is_unexplained()) text += fmt::format("    payment {}\n", id);
            list.push_back({{"time", row->time},
                            {"day", statement_time(row->date(period.zone)).substr(0, 10)},
                            {"amount", cents_in_json(amount)},
                            {"note", treasury.text_of(*row)},
                            {"kind", row->name()},
                            {"txid", id}});
        }
    }
    print_result(flags.location.is_json, figures, text);
    return opened.wallet->check_complete("so payments may be missing");
}

Result<void> print_journal(const BooksFlags& flags) {
    const auto begun = open_period(flags);
    if (!begun) return unexpected{begun.error()};
    const auto& [opened, period] = *begun;
    if (auto named = opened.club->read_names(); !named) return named;
    const Treasury& treasury = opened.club->treasury();
    if (treasury.members().has_unread_names())
        print_warning("this journal lacks names; repeat this command with the password");
    if (flags.location.is_json)
        print_result(true, journal_json(treasury, period), {});
    else
        fmt::print("{}", flags.is_for_hledger ? journal_for_hledger(treasury, period)
                                              : journal_csv(treasury, period));
    return opened.wallet->check_complete("so payments may be missing");
}

Result<void> choose_zone(const BooksFlags& flags) {
    const bool only_shows = flags.zone.empty();
    if (const auto known = zone_named(only_shows ? "UTC" : flags.zone); !known)
        return unexpected{known.error()};
    const auto opened = open_club(flags.location, only_shows ? WalletUse::read : WalletUse::pay,
                                  only_shows ? ClubDriver::Use::board : ClubDriver::Use::decide);
    if (!opened) return unexpected{opened.error()};
    if (!only_shows) {
        const auto done =
            opened->club->carry_out({.kind = ClubOrder::Kind::zone, .text = flags.zone});
        if (!done) return unexpected{done.error()};
    }
    const std::string& zone = opened->club->treasury().club_register().zone;
    print_result(flags.location.is_json, json::object{{"zone", zone}},
                 zone.empty() ? "the club has no time zone yet, so its days are those of UTC\n"
                              : fmt::format("the club's days are those of {}\n", zone));
    return {};
}

std::shared_ptr<BooksFlags> add_books_flags(CLI::App& app) {
    auto flags = std::make_shared<BooksFlags>();
    flags->period.add_to(app, "the club's time zone");
    app.add_option("--zone", flags->zone, "Count days in this time zone, and not in the club's")
        ->option_text("NAME")
        ->check(allow("a zone that this system knows, such as Europe/Berlin or UTC",
                      [](const std::string& name) { return zone_named(name).has_value(); }));
    add_wallet_location(app, flags->location);
    return flags;
}

}  // namespace

Command add_wallet_report(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "report", "Print a club's income and spending, and what it holds and owes");
    const auto flags = add_books_flags(*app);
    app->footer(
        "It has no names, and any wallet of the club can make it.\nExample: bezant wallet report "
        "--since 2026-01-01 --until 2026-12-31");
    return {app, [flags] { return exit_code_of(print_report(*flags)); }};
}

Command add_wallet_journal(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("journal", "Print a club's books row by row, as CSV or for hledger");
    const auto flags = add_books_flags(*app);
    app->add_flag("--hledger", flags->is_for_hledger, "Write a journal for hledger")
        ->excludes("--json");
    app->footer(
        "Only the treasurer's has names.\nExample: bezant wallet journal --since 2026-01-01 "
        "--until "
        "2026-12-31");
    return {app, [flags] { return exit_code_of(print_journal(*flags)); }};
}

Command add_wallet_zone(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("zone", "Show or choose the time zone of a club's days");
    const auto flags = std::make_shared<BooksFlags>();
    app->add_option("name", flags->zone, "The new zone, such as Europe/Berlin");
    add_wallet_location(*app, flags->location);
    app->footer("It holds for earlier days, too.\nExample: bezant wallet zone Europe/Berlin");
    return {app, [flags] { return exit_code_of(choose_zone(*flags)); }};
}

}  // namespace bezant::cli
