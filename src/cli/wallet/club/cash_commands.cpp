// SPDX-License-Identifier: Apache-2.0
// `bezant wallet refund`, `top-up`, `cash-out` and `cash-box`, on a network with a currency.
#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>
#include <thread>

#include "cli/client/qr_code.hpp"
#include "cli/common/terminal.hpp"
#include "cli/wallet/club/club_wallet.hpp"
#include "cli/wallet/payment_state.hpp"
#include "cli/wallet/typed_amount.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/base/hex.hpp"
#include "node/wallet/random_key.hpp"
#include "system/os/terminal.hpp"
#include "system/wall_clock.hpp"

namespace bezant::cli {

namespace {

struct CashFlags {
    WalletLocation location;
    std::string subject;  ///< a member, the id of a payment, or `add` or `take`
    std::string amount;
    std::string member;
    std::string note;
    std::string key;
    std::optional<std::uint32_t> output;
    bool only_prints = false;
};

/// Opens the books, and reads the amount, which is 0 if the flags have none.
Result<std::pair<OpenClub, Amount>> open_with_amount(const CashFlags& flags, WalletUse use) {
    auto opened = open_club(flags.location, use, ClubWallet::Use::decide);
    if (!opened) return unexpected{opened.error()};
    const auto amount =
        flags.amount.empty() ? Amount{} : typed_cents(flags.amount, opened->wallet->currency());
    if (!amount) return unexpected{amount.error()};
    return std::pair{*std::move(opened), *amount};
}

/// Pays what a plan lacks. `done` and `doing` are the verbs for its line, such as "goes back".
Result<void> pay_once(SinglePayout plan, const OpenClub& opened, bool is_json,
                      std::string_view doing, std::string_view done) {
    const bool is_repeated = plan.payout.amount == Amount{};
    const Amount amount = is_repeated ? plan.earlier_sum : plan.payout.amount;
    if (!light::check_note(plan.payout.note)) plan.payout.note = refund_note({});
    if (!is_repeated)
        say_aside(fmt::format("paying {} to {}\n", opened.club->money(amount), plan.payee));
    const auto paid = is_repeated ? plan.earlier.value().payment
                                  : opened.wallet->send_many({&plan.payout, 1}, {}, {}, {});
    if (!paid) return unexpected{paid.error()};
    const std::string id = to_hex_reversed(paid->view());
    print_result(is_json, {{"txid", id}, {"amount", in_json(amount)}, {"repeated", is_repeated}},
                 fmt::format("{} {} to {}\npayment {}\n", opened.club->money(amount),
                             is_repeated ? done : doing, plan.payee, id));
    if (!is_json) say_finality(*opened.wallet, {&*paid, 1});
    return {};
}

/// Returns the one row of a payment that another wallet has paid to this one.
Result<StatementRow> sale_in(const WalletStatement& statement, const CashFlags& flags) {
    const auto id = fixed_from_hex_reversed<TransactionId>(flags.subject).value();
    WalletStatement rows;
    std::ranges::copy_if(statement, std::back_inserter(rows), [&](const StatementRow& row) {
        return row.payment == id && !row.payer.empty() &&
               (!flags.output || row.output == flags.output);
    });
    if (rows.empty() || rows.front().status != PaymentStatus::confirmed)
        return unexpected{input_error("this wallet has got no confirmed payment with this id",
                                      "copy the id from 'bezant wallet history'")};
    if (rows.size() == 1) return rows.front();
    return unexpected{usage_error("this payment has several sales",
                                  "choose one with --output, as the statement numbers them")};
}

Result<void> refund_sale(const CashFlags& flags) {
    const auto begun = open_with_amount(flags, WalletUse::pay);
    if (!begun) return unexpected{begun.error()};
    const auto& [opened, total] = *begun;
    const Treasury& treasury = opened.club->treasury();
    const WalletStatement history = treasury.with_history(opened.club->statement());
    const auto sale = sale_in(history, flags);
    if (!sale) return unexpected{sale.error()};
    const auto plan =
        treasury.refund(*sale, total > Amount{} ? std::optional{total} : std::nullopt, history);
    if (!plan) return unexpected{plan.error()};
    if (plan->earlier && plan->payout.amount > Amount{})
        say_aside(opened.club->money(plan->earlier_sum) +
                  " of this payment has gone back before\n");
    return pay_once(*plan, opened, flags.location.is_json, "goes back", "has already gone back");
}

/// Returns the member whom the treasurer is to pay, once her address is confirmed. A top-up
/// whose key has paid already has no doubt.
Result<const KnownMember*> member_to_pay(const std::string& name, const std::string& key,
                                         ClubWallet& club) {
    if (auto ready = club.prepare_entry(); !ready) return unexpected{ready.error()};
    const auto member = club.treasury().members().payee(name);
    if (!member || (!key.empty() &&
                    has_paid(club.treasury().with_history(club.statement()), id_of_top_up(key))))
        return member;
    if (auto confirmed = club.confirm_addresses({&*member, 1}); !confirmed)
        return unexpected{confirmed.error()};
    return club.treasury().members().payee(name);
}

Result<void> top_up(const CashFlags& flags) {
    const auto begun = open_with_amount(flags, WalletUse::pay);
    if (!begun) return unexpected{begun.error()};
    const auto& [opened, amount] = *begun;
    const auto member = member_to_pay(flags.subject, flags.key, *opened.club);
    if (!member) return unexpected{member.error()};
    const WalletStatement history = opened.club->treasury().with_history(opened.club->statement());
    const std::string key = node::key_or_random(flags.key);
    const auto plan = opened.club->treasury().top_up(**member, amount, key, history);
    if (!plan) return unexpected{plan.error()};
    const StatementRow* const twin = twin_of(plan->payout, history, system::time_of_day());
    if (twin != nullptr && flags.key.empty()) {
        if (auto agreed = flags.location.doubts.settle(
                Doubt::repeat,
                fmt::format("{} has got an equal top-up on {} UTC", plan->payee, twin->time),
                "Pay another one?");
            !agreed)
            return agreed;
    }
    auto paid =
        pay_once(*plan, opened, flags.location.is_json, "for the cash goes", "has already gone");
    if (!paid && paid.error().kind == ErrorKind::environment)
        paid.error().advice =
            "the payment may have been made. To repeat it safely, add --idempotency-key " + key;
    return paid;
}

/// Returns when a payment to an address is final.
Result<void> await_payment(WalletBackend& wallet, const std::string& address, Amount amount) {
    constexpr std::size_t newest = 100;
    for (;; std::this_thread::sleep_for(std::chrono::milliseconds{500})) {
        wallet.fetch_news(std::chrono::steady_clock::now() + std::chrono::seconds{5});
        const auto page = wallet.history({.count = newest});
        if (!page) return unexpected{page.error()};
        Amount paid;
        for (const ListedPayment& each : *page)
            for (const ListedPayment::Party& own : each.addresses)
                if (own.address == address && each.item.is_final) add(paid, own.amount);
        if (paid >= amount) return {};
    }
}

Result<void> cash_out(const CashFlags& flags) {
    const auto begun = open_with_amount(flags, WalletUse::write);
    if (!begun) return unexpected{begun.error()};
    const auto& [opened, amount] = *begun;
    ClubWallet& club = *opened.club;
    if (!club.treasury().is_treasurer()) return club.prepare_entry();
    const light::Link link =
        club.listed(club.treasury().cash_out(amount, node::key_or_random({}))).link;
    print_result(flags.location.is_json,
                 {{"address", link.address}, {"link", to_text(link)}, {"amount", in_json(amount)}},
                 to_text(link) + '\n');
    if (flags.only_prints || flags.location.is_json ||
        !system::is_terminal(system::standard_output))
        return {};
    if (!link.server.empty())
        fmt::print("{}", qr_code_text(to_text(link), output_style(Colour::automatic)));
    say("Let the member pay this. Waiting; Ctrl+C stops.\n");
    std::fflush(stdout);
    if (auto paid = await_payment(*opened.wallet, link.address, amount); !paid) return paid;
    say(fmt::format("The payment is final. Give her {} in cash.\n", to_text(amount)));
    return {};
}

Result<void> note_cash(const CashFlags& flags) {
    if (auto plain = light::check_note(flags.note); !plain) return plain;
    const auto begun = open_with_amount(flags, WalletUse::pay);
    if (!begun) return unexpected{begun.error()};
    const auto& [opened, amount] = *begun;
    ClubWallet& club = *opened.club;
    if (auto ready = club.prepare_entry(); !ready) return ready;
    const auto member =
        flags.member.empty() ? nullptr : club.treasury().members().known(flags.member);
    if (!member) return unexpected{member.error()};
    const bool is_out = flags.subject == "take";
    const Cents cash = is_out ? -cents_of(amount) : cents_of(amount);
    const std::string key = node::key_or_random(flags.key);
    const auto change = club.treasury().note_cash(cash, *member, flags.note, key);
    if (!change) return unexpected{change.error()};
    const Doubts& doubts = flags.location.doubts;
    Result<void> done;
    if (flags.key.empty() && club.treasury().has_cash_twin(cash, *member, system::time_of_day()))
        done = doubts.settle(Doubt::repeat,
                             "the register has got an entry of this amount within the last hour",
                             "Is this other cash?");
    if (const Cents box = ClubReport::of(club.treasury().books(), {}).cash_box;
        done && is_out && cents_of(amount) > box && !change->records.empty())
        done = doubts.settle(Doubt::cash_box,
                             "by the books, the cash box holds only " + cents_text(box),
                             "Is the amount right?");
    if (!done) return done;
    const Hash256 head = club.treasury().book().head;
    done = club.enter(change);
    // After another device's entry, a repeat without the key asks whether that was the same cash.
    if (!done && done.error().kind != ErrorKind::usage && club.treasury().book().head == head)
        done.error().advice += ". So that the cash counts once, add --idempotency-key " + key;
    if (!done) return done;
    const Cents box = ClubReport::of(club.treasury().books(), {}).cash_box;
    print_result(flags.location.is_json,
                 {{"cash_box", cents_in_json(box)}, {"repeated", change->records.empty()}},
                 fmt::format("the cash box should hold {}\n", cents_text(box)));
    return {};
}

void add_amount(CLI::App& app, CashFlags& flags) {
    app.add_option("amount", flags.amount, "Amount, such as 12.50")
        ->required()
        ->check(allow_typed_amount());
}

}  // namespace

Command add_wallet_refund(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("refund", "Give a payment back to its payer, once");
    const auto flags = std::make_shared<CashFlags>();
    app->add_option("payment", flags->subject, "Id of the payment, as the history shows it")
        ->required()
        ->check(allow_payment_id());
    app->add_option("--amount", flags->amount,
                    "How much of it goes back in all, with earlier refunds (default: all of it)")
        ->option_text("AMOUNT")
        ->check(allow_typed_amount());
    app->add_option("--output", flags->output,
                    "Which of its outputs, if it has paid several things")
        ->option_text("NUMBER")
        ->check(allow_whole_number(0, UINT32_MAX));
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet refund 65a6…13a4");
    return {app, [flags] { return exit_code_of(refund_sale(*flags)); }};
}

Command add_wallet_top_up(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("top-up", "Pay a member for cash that she has given you");
    const auto flags = std::make_shared<CashFlags>();
    app->add_option("member", flags->subject, "Her name")->required();
    add_amount(*app, *flags);
    add_idempotency_flag(*app, flags->key);
    flags->location.doubts.add_flag(*app, {Doubt::repeat, Doubt::unconfirmed, Doubt::left});
    add_wallet_location(*app, flags->location);
    app->footer("The report counts it for the cash box.\nExample: bezant wallet top-up Mia 10");
    return {app, [flags] { return exit_code_of(top_up(*flags)); }};
}

Command add_wallet_cash_out(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand(
        "cash-out", "Print a link with which a member turns her money into cash");
    const auto flags = std::make_shared<CashFlags>();
    add_amount(*app, *flags);
    app->add_flag("--no-wait", flags->only_prints, "Only print the link, to send it to her");
    add_wallet_location(*app, flags->location);
    app->footer(
        "In a terminal it waits until she has paid. The report then takes that from the cash "
        "box.\nExample: bezant wallet cash-out 10");
    return {app, [flags] { return exit_code_of(cash_out(*flags)); }};
}

Command add_wallet_cash_box(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("cash-box", "Note cash that no payment shows, such as dues in cash");
    const auto flags = std::make_shared<CashFlags>();
    app->add_option("direction", flags->subject, "'add' for cash that goes into the box, or 'take'")
        ->required()
        ->check(allow("add or take",
                      [](const std::string& word) { return word == "add" || word == "take"; }));
    add_amount(*app, *flags);
    app->add_option("--dues-of", flags->member,
                    "The member whose dues the cash pays, or who gets hers back")
        ->option_text("NAME");
    app->add_option("--note", flags->note, "What the cash is for; only treasurers can read it")
        ->option_text("TEXT");
    add_idempotency_flag(*app, flags->key);
    flags->location.doubts.add_flag(*app, {Doubt::repeat, Doubt::cash_box});
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet cash-box add 5 --dues-of Mia");
    return {app, [flags] { return exit_code_of(note_cash(*flags)); }};
}

}  // namespace bezant::cli
