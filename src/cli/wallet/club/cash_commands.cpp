// SPDX-License-Identifier: Apache-2.0
// `bezant wallet refund`, `top-up`, `cash-out`, `cash-box` and `book`, for a club's money.
#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>
#include <thread>

#include "cli/client/qr_code.hpp"
#include "cli/common/terminal.hpp"
#include "cli/wallet/club/club_driver.hpp"
#include "cli/wallet/payment_state.hpp"
#include "cli/wallet/period_flags.hpp"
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
    std::string payment_id;
    std::string action;  ///< `add` or `take` for `cash-box`; the kind of booking for `book`
    std::string amount;
    std::string member;
    std::string note;
    std::string key;
    std::string day;
    std::optional<std::uint32_t> output;
    bool is_bank = false;
    bool is_reversal = false;
    bool only_prints = false;
};

/// Opens the books, and reads the amount, which is 0 if the flags have none.
Result<std::pair<OpenClub, Amount>> open_with_amount(const CashFlags& flags, WalletUse use) {
    auto opened = open_club(flags.location, use, ClubDriver::Use::decide);
    if (!opened) return unexpected{opened.error()};
    const auto amount =
        flags.amount.empty() ? Amount{} : typed_cents(flags.amount, opened->wallet->currency());
    if (!amount) return unexpected{amount.error()};
    return std::pair{*std::move(opened), *amount};
}

/// Carries out a refund or a top-up without a confirmation prompt; doubts still stop it. If it was
/// paid before, this pays nothing, and prints the earlier payment with `verb_if_repeated`.
Result<void> pay_once(const ClubOrder& order, const OpenClub& opened, bool is_json,
                      std::string_view verb, std::string_view verb_if_repeated) {
    const auto outcome = opened.club->carry_out(order, ClubDriver::Asking::never);
    if (!outcome) return unexpected{outcome.error()};
    const SinglePayout& plan = outcome->single.value();
    const bool is_repeated = !outcome->paid;
    const Amount amount = is_repeated ? plan.earlier_sum : plan.payout.amount;
    const TransactionId paid = is_repeated ? plan.earlier.value().payment : outcome->paid->txid;
    if (plan.earlier && !is_repeated)
        say_aside(opened.club->money(plan.earlier_sum) + " of this payment has gone back before\n");
    const std::string id = to_hex_reversed(paid.view());
    print_result(is_json, {{"txid", id}, {"amount", in_json(amount)}, {"repeated", is_repeated}},
                 fmt::format("{} {} to {}\npayment {}\n", opened.club->money(amount),
                             is_repeated ? verb_if_repeated : verb, plan.payee, id));
    if (!is_json) say_finality(*opened.wallet, {&paid, 1});
    return {};
}

/// Returns the confirmed output by which `flags.payment_id` pays this wallet: the *sale*. If there
/// are several, --output must choose one. For the treasurer, sales of former treasurers count, too.
Result<OutPoint> sale_in(const ClubDriver& club, const CashFlags& flags) {
    const auto id = fixed_from_hex_reversed<TransactionId>(flags.payment_id).value();
    std::vector<OutPoint> sales;
    for (const StatementRow& row : club.treasury().with_history(club.statement())) {
        if (row.payment == id && row.payer && row.status == PaymentStatus::confirmed &&
            (!flags.output || row.output == flags.output))
            sales.push_back({id, row.output.value()});
    }
    if (sales.empty())
        return unexpected{input_error("this wallet has got no confirmed payment with this id",
                                      "copy the id from 'bezant wallet history'")};
    if (sales.size() == 1) return sales.front();
    return unexpected{usage_error("this payment has several sales",
                                  "choose one with --output, as the statement numbers them")};
}

/// Refunds a payment to its payer. --amount is the total, including earlier refunds, so a repeat
/// pays nothing. The default is the whole payment.
Result<void> refund_sale(const CashFlags& flags) {
    const auto club_and_amount = open_with_amount(flags, WalletUse::pay);
    const auto sale = club_and_amount ? sale_in(*club_and_amount->first.club, flags)
                                      : unexpected{club_and_amount.error()};
    if (!sale) return unexpected{sale.error()};
    const auto& [opened, total] = *club_and_amount;
    return pay_once({.kind = ClubOrder::Kind::refund, .amount = cents_of(total), .sale = *sale},
                    opened, flags.location.is_json, "goes back", "has already gone back");
}

/// Pays a member club money for her cash, once per idempotency key. The default key is random.
Result<void> top_up(const CashFlags& flags) {
    const auto club_and_amount = open_with_amount(flags, WalletUse::pay);
    if (!club_and_amount) return unexpected{club_and_amount.error()};
    const auto& [opened, amount] = *club_and_amount;
    if (auto confirmed = opened.club->confirm_addresses({flags.member}); !confirmed)
        return confirmed;
    return pay_once({.kind = ClubOrder::Kind::top_up,
                     .name = flags.member,
                     .amount = cents_of(amount),
                     .key = node::key_or_random(flags.key)},
                    opened, flags.location.is_json, "for the cash goes", "has already gone");
}

/// Waits without a time limit until a request has more than `count` final payments, and returns the
/// one after the first `count`.
Result<OutPoint> await_payment(const OpenClub& opened, const Address& request, std::size_t count) {
    for (;; std::this_thread::sleep_for(std::chrono::milliseconds{500})) {
        opened.wallet->fetch_news(std::chrono::steady_clock::now() + std::chrono::seconds{5});
        if (auto read = opened.club->settle(); !read) return unexpected{read.error()};
        const auto paid = opened.club->treasury().books().paid_to(request);
        if (paid.size() > count) return paid[count]->coin;
    }
}

/// Books a member's payment as a cash-out, and returns its amount. The treasurer is told to give
/// cash only after the entry is final, so that no payment is exchanged for cash twice.
Result<Cents> book_cash_out(const Result<OutPoint>& payment, ClubDriver& club,
                            const CashFlags& flags) {
    if (!payment) return unexpected{payment.error()};
    const std::size_t undone_before = club.treasury().books().undone.size();
    auto outcome =
        club.carry_out({.kind = ClubOrder::Kind::cash_out, .name = flags.member, .sale = *payment});
    if (!outcome && flags.payment_id.empty()) {
        outcome.error().advice += fmt::format(
            "; the payment is {}, which 'bezant wallet refund' gives back and --payment books",
            to_hex_reversed(payment->transaction.view()));
    }
    if (!outcome) return unexpected{outcome.error()};
    const ClubBooks& books = club.treasury().books();
    const JournalRow& row = *books.row_of(*payment);
    // If a forced handover has undone this cash-out, the member may have got her cash already.
    const bool restores_undone_row = books.undone.size() < undone_before;
    const bool is_repeated = !outcome->has_entered || restores_undone_row;
    std::string text =
        fmt::format("The books have it. Now give her {} in cash.\n", cents_text(row.amount));
    if (row.kind == RowKind::top_up)
        text = "The top-up is taken back. Give her only cash that she has given you for it.\n";
    if (is_repeated) text = "This was booked before. Give the cash only if you have not.\n";
    print_result(flags.location.is_json,
                 {{"amount", cents_in_json(row.amount)}, {"repeated", is_repeated}}, text);
    return row.amount;
}

void warn_of_unbooked_cash_outs(const Treasury& treasury) {
    for (const JournalRow& row : treasury.books().journal) {
        if (!row.asks_for_cash() || !row.is_unexplained()) continue;
        print_warning(fmt::format("{} has paid {} for cash already; book that with --payment {}",
                                  row.member.is_zero() ? "a wallet" : treasury.name_of(row.member),
                                  cents_text(row.amount),
                                  to_hex_reversed(row.coin.transaction.view())));
    }
}

/// Prints a link by which a member pays club money to get cash. At a terminal, unless --no-wait or
/// --json is given, it then books each payment until the amount is reached. With --payment, it only
/// books that payment.
Result<void> cash_out(const CashFlags& flags) {
    if (flags.amount.empty() == flags.payment_id.empty())
        return unexpected{
            usage_error("which cash is meant?", "give either an amount, or --payment with an id")};
    const bool waits = !flags.only_prints && !flags.location.is_json &&
                       system::is_terminal(system::standard_output);
    const bool only_books = flags.amount.empty();
    const bool signs_entries = waits || only_books;
    const auto club_and_amount =
        open_with_amount(flags, signs_entries ? WalletUse::pay : WalletUse::write);
    if (!club_and_amount) return unexpected{club_and_amount.error()};
    const auto& [opened, amount] = *club_and_amount;
    ClubDriver& club = *opened.club;
    if (only_books) {
        const auto paid = book_cash_out(sale_in(club, flags), club, flags);
        return paid ? Result<void>{} : unexpected{paid.error()};
    }
    // `prepare_entry` gets the keys to book the payments, and refuses anyone but the treasurer.
    auto ready = waits || !club.treasury().is_treasurer() ? club.prepare_entry() : Result<void>{};
    if (ready && waits) ready = club.ask_for_zone();
    if (!ready) return ready;
    warn_of_unbooked_cash_outs(club.treasury());
    const RequestReport request = club.treasury().cash_out(amount, node::key_or_random({}));
    const light::Link link = club.listed(request).link;
    print_result(flags.location.is_json,
                 {{"address", link.address}, {"link", to_text(link)}, {"amount", in_json(amount)}},
                 to_text(link) + '\n');
    if (!waits) {
        say_aside("When she has paid, book the cash with 'bezant wallet cash-out --payment ID'.\n");
        return {};
    }
    if (!link.server.empty())
        fmt::print("{}", qr_code_text(to_text(link), output_style(Colour::automatic)));
    say("Let the member pay this. Waiting; Ctrl+C stops.\n");
    std::fflush(stdout);
    std::size_t count = 0;
    for (Cents left = cents_of(amount); left > 0; std::fflush(stdout)) {
        const auto paid =
            book_cash_out(await_payment(opened, request.address(), count++), club, flags);
        if (!paid) return unexpected{paid.error()};
        left -= *paid;
    }
    return {};
}

/// Returns a date (YYYY-MM-DD) as days since 1970; nothing for other text, or up to 1970-01-01.
std::optional<std::uint16_t> day_in(const std::string& text) {
    const auto moment = text.size() == 10 ? moment_from_text(text, false) : std::nullopt;
    if (!moment || *moment == 0) return std::nullopt;
    return static_cast<std::uint16_t>(*moment / seconds_per_day);
}

/// Returns the kinds of booking by their command-line words, which have dashes for spaces.
std::map<std::string, RowKind> booking_words() {
    std::map<std::string, RowKind> words;
    for (const RowRule& rule : row_rules) {
        std::string word{rule.name};
        std::ranges::replace(word, ' ', '-');
        if (const auto kind = booking_called(rule.name)) words[word] = *kind;
    }
    return words;
}

/// Writes a booking: a row of the double-entry journal that moves no coins, such as cash spent or a
/// write-off. The same idempotency key books only once.
Result<void> book(const CashFlags& flags, RowKind kind, bool is_reversal) {
    if (auto plain = light::check_note(flags.note); !plain) return plain;
    const bool needs_member = rule_of(kind).has(Account::dues_owed);
    const bool has_member = !flags.member.empty();
    if (needs_member != has_member) {
        return unexpected{
            needs_member ? usage_error("this kind of booking needs a member", "add --member NAME")
                         : usage_error("this kind of booking has no member", "leave --member out")};
    }
    if (is_reversal && rule_of(kind).debit == Account::dues_owed)
        return unexpected{
            usage_error("a debt is withdrawn, not reversed",
                        "give 'bezant wallet withdraw' its link from 'bezant wallet requests'")};
    const auto club_and_amount = open_with_amount(flags, WalletUse::pay);
    if (!club_and_amount) return unexpected{club_and_amount.error()};
    const auto& [opened, amount] = *club_and_amount;
    const auto outcome =
        opened.club->carry_out({.kind = ClubOrder::Kind::book,
                                .name = flags.member,
                                .text = flags.note,
                                .amount = is_reversal ? -cents_of(amount) : cents_of(amount),
                                .booking = kind,
                                .day = day_in(flags.day).value_or(0),
                                .key = node::key_or_random(flags.key)});
    if (!outcome) return unexpected{outcome.error()};
    const JournalSums sums = sums_of(opened.club->treasury().books());
    std::string text;
    for (const auto& [account, name] :
         {std::pair{Account::cash_box, "cash box"}, {Account::bank, "bank account"}})
        if (rule_of(kind).has(account))
            text += fmt::format("the {} should hold {}\n", name, cents_text(sums[account]));
    print_result(flags.location.is_json,
                 {{"cash_box", cents_in_json(sums[Account::cash_box])},
                  {"bank", cents_in_json(sums[Account::bank])},
                  {"repeated", !outcome->has_entered}},
                 text.empty() ? "the books have it\n" : text);
    return {};
}

/// Books money that enters or leaves the cash box or the bank account. With a member it is her
/// dues, which `take` gives back.
Result<void> book_cash_box(const CashFlags& flags) {
    using enum RowKind;
    const bool is_out = flags.action == "take";
    if (!flags.member.empty())
        return book(flags, flags.is_bank ? dues_by_bank : dues_in_cash, is_out);
    if (flags.is_bank) return book(flags, is_out ? bank_spent : bank_in, false);
    return book(flags, is_out ? cash_spent : cash_in, false);
}

void add_booking_flags(CLI::App& app, CashFlags& flags) {
    app.add_option("--note", flags.note, "What the money is for; only treasurers can read it")
        ->option_text("TEXT");
    app.add_option("--date", flags.day, "The day for which it counts (default: today)")
        ->option_text("DAY")
        ->check(allow("a day, such as 2026-12-31",
                      [](const std::string& text) { return day_in(text).has_value(); }));
    add_idempotency_flag(app, flags.key);
    flags.location.doubts.add_flag(app, {Doubt::repeat, Doubt::paid_ahead, Doubt::cash_box});
    add_wallet_location(app, flags.location);
}

void add_output_flag(CLI::App& app, CashFlags& flags) {
    app.add_option("--output", flags.output, "Which of its outputs, if it has paid several things")
        ->option_text("NUMBER")
        ->check(allow_whole_number(0, UINT32_MAX));
}

CLI::Option* add_amount(CLI::App& app, CashFlags& flags) {
    return app.add_option("amount", flags.amount, "Amount, such as 12.50")
        ->required()
        ->check(allow_typed_amount());
}

}  // namespace

Command add_wallet_refund(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("refund", "Give a payment back to its payer, once");
    const auto flags = std::make_shared<CashFlags>();
    app->add_option("payment", flags->payment_id, "Id of the payment, as the history shows it")
        ->required()
        ->check(allow_payment_id());
    app->add_option("--amount", flags->amount,
                    "How much of it goes back in all, with earlier refunds (default: all of it)")
        ->option_text("AMOUNT")
        ->check(allow_typed_amount());
    add_output_flag(*app, *flags);
    flags->location.doubts.add_flag(*app, {Doubt::cash_box});
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet refund 65a6…13a4");
    return {app, [flags] { return exit_code_of(refund_sale(*flags)); }};
}

Command add_wallet_top_up(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("top-up", "Pay a member for cash that she has given you");
    const auto flags = std::make_shared<CashFlags>();
    app->add_option("member", flags->member, "Her name")->required();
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
    add_amount(*app, *flags)->required(false);
    app->add_option("--member", flags->member, "Give cash only if this member's wallet has paid")
        ->option_text("NAME");
    app->add_flag("--no-wait", flags->only_prints, "Only print the link, to send it to her");
    app->add_option("--payment", flags->payment_id, "Book the cash for a payment that has come")
        ->option_text("ID")
        ->check(allow_payment_id());
    add_output_flag(*app, *flags);
    flags->location.doubts.add_flag(*app,
                                    {Doubt::unconfirmed, Doubt::lost_wallet, Doubt::cash_box});
    add_wallet_location(*app, flags->location);
    app->footer(
        "In a terminal it waits until she has paid, and then books the cash. Until that is booked, "
        "the report lists her payment as unexplained.\nExample: bezant wallet cash-out 10");
    return {app, [flags] { return exit_code_of(cash_out(*flags)); }};
}

Command add_wallet_cash_box(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("cash-box", "Book cash or a bank transfer that no payment shows");
    const auto flags = std::make_shared<CashFlags>();
    app->add_option("direction", flags->action, "'add' for cash that goes into the box, or 'take'")
        ->required()
        ->check(allow("add or take",
                      [](const std::string& word) { return word == "add" || word == "take"; }));
    add_amount(*app, *flags);
    app->add_option("--dues-of", flags->member,
                    "The member whose dues the cash pays, or who gets hers back")
        ->option_text("NAME");
    app->add_flag("--bank", flags->is_bank,
                  "The money is in the bank account, not in the cash box");
    add_booking_flags(*app, *flags);
    app->footer("Example: bezant wallet cash-box add 5 --dues-of Mia");
    return {app, [flags] { return exit_code_of(book_cash_box(*flags)); }};
}

Command add_wallet_book(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("book", "Book a charge, a write-off or a correction");
    const auto flags = std::make_shared<CashFlags>();
    std::string words;
    for (const auto& [word, kind] : booking_words()) words += (words.empty() ? "" : ", ") + word;
    app->add_option("kind", flags->action, "One of " + words)
        ->required()
        ->check(allow("one of " + words,
                      [](const std::string& word) { return booking_words().contains(word); }));
    add_amount(*app, *flags);
    app->add_option("--member", flags->member, "The member whose account it concerns")
        ->option_text("NAME");
    app->add_flag("--reverse", flags->is_reversal, "Take such a booking back");
    add_booking_flags(*app, *flags);
    app->footer(
        "It moves no member's money.\nExample: bezant wallet book charge 12 --member Mia --note "
        "Key");
    return {app, [flags] {
                return exit_code_of(
                    book(*flags, booking_words().at(flags->action), flags->is_reversal));
            }};
}

}  // namespace bezant::cli
