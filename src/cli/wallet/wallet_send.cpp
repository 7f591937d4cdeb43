// SPDX-License-Identifier: Apache-2.0
// `bezant wallet send`, `bump` and `merge`.
#include <fmt/format.h>

#include <memory>
#include <string>

#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/club/club_driver.hpp"
#include "cli/wallet/club/club_payee.hpp"
#include "cli/wallet/club/table_file.hpp"
#include "cli/wallet/club/table_paying.hpp"
#include "cli/wallet/payment_state.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/base/hex.hpp"
#include "core/base/text_encoding.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

namespace {

struct SendOptions {
    PaymentFlags payment;
    std::string idempotency_key;
    std::string comment;
    std::string table;
    RunTerms run;
};

/// The flags of `bump` and `merge`, in which the wallet pays itself.
struct TidyingOptions {
    WalletLocation location;
    FeeFlags fee;
    std::string subject;  ///< the payment to speed up, or the largest amount to merge
};

/// Prints a payment as soon as the wallet has stored it, so that its id survives an interruption.
/// For a new payment a terminal gets only the id, because it has just shown amount and fee.
void print_paid(const MadePayment& paid, const Payee& payee,
                const std::optional<Currency>& currency, bool is_json) {
    const std::string amount = money_text(paid.amount, currency);
    const bool is_repeated = paid.repeated.value_or(false);
    if (is_repeated) {
        const bool is_request = payee.requested > Amount{};
        say_aside(fmt::format(
            "{} was paid before, so nothing more is paid{}\n",
            is_request ? "this request" : "this idempotency key",
            is_request ? " (to pay it twice, name its address in place of the link)" : ""));
    }
    const std::string id = to_hex_reversed(paid.txid.view());
    const std::string fee = currency ? "" : fmt::format("fee {} BZT\n", to_text(paid.fee));
    const bool is_cost_shown = system::is_terminal(system::standard_output) && !is_repeated;
    print_result(is_json,
                 {{"txid", id},
                  {"address", payee.address},
                  {"amount", in_json(paid.amount)},
                  {"fee", in_json(paid.fee)},
                  {"repeated", is_repeated},
                  {"unknown_epoch", payee.is_epoch_unknown}},
                 (is_cost_shown ? "" : fmt::format("{}{} to {}\n", fee, amount, payee.address)) +
                     "payment " + id + '\n');
}

void print_tidied(const MadePayment& paid, const std::optional<Currency>& currency, bool is_json) {
    const std::string fee = fmt::format("fee {} BZT, for a rate of {} units a byte\n",
                                        to_text(paid.fee), paid.fee_rate.value_or(0));
    const std::size_t coins = paid.coins.value_or(0);
    print_result(is_json, message_json(paid),
                 fmt::format("{}{} from {} coin{} back to this wallet\npayment {}\n",
                             currency ? "" : fee, money_text(paid.amount, currency), coins,
                             coins == 1 ? "" : "s", to_hex_reversed(paid.txid.view())));
}

/// On a signed network, raises a doubt if one of the 25 newest payments is pending and gives this
/// address the same amount, with or without its fee. Signers confirm within seconds, so they are
/// probably offline, and the user may think that the earlier payment has failed. An order for all
/// that a one-time payment link asks (`requested`) is exempt: the wallet pays that only once.
Result<void> check_not_retyped(WalletBackend& wallet, const Payee& payee,
                               const PaymentFlags& flags) {
    constexpr std::size_t newest = 25;
    const auto typed = amount_from_text(payee.amount);
    if (payee.requested > Amount{} && typed.value_or(payee.requested) >= payee.requested) return {};
    const auto chain = wallet.chain();
    if (!chain) return unexpected{chain.error()};
    if (!chain->is_signed) return {};
    const auto history = wallet.history({.count = newest});
    if (!history) return unexpected{history.error()};
    const ListedPayment* equal = nullptr;
    for (const ListedPayment& each : *history) {
        if (each.status != PaymentStatus::waiting || each.category != rpc::Category::send) continue;
        for (const rpc::Party& paid : each.counterparts) {
            if (paid.address != ascii_lower_case(payee.address)) continue;
            // A payment without change also gives the excess of its coins as a fee, so an amount
            // with --fee-included may hold only a part of the fee.
            const Amount with_fee{paid.amount.value + each.fee.value_or(Amount{}).value};
            if (typed == paid.amount || typed == with_fee ||
                (flags.fee_included && typed > paid.amount && typed < with_fee))
                equal = &each;
        }
    }
    if (equal == nullptr) return {};
    return flags.location.doubts.settle(
        Doubt::repeat,
        fmt::format(
            "an equal payment of {} UTC is pending, and counts as soon as the signers sign it",
            statement_time(equal->time)),
        "Pay a second time?");
}

/// Warns if a payment of `all` has left spendable money in the wallet.
void warn_of_rest(WalletBackend& wallet) {
    const auto money = wallet.balances();
    if (!money || money->mine.trusted == Amount{}) return;
    print_warning(fmt::format(
        "the wallet still has {}; coins that are worth less than their fee stay, and for small "
        "ones that did not fit, repeat the command",
        money_text(money->mine.trusted, wallet.currency())));
}

/// Runs `bezant wallet send`. With a currency, `all` first merges coins so that one payment can
/// spend them, and the note of a treasurer's payment is entered in the register afterwards.
Result<void> send(const SendOptions& options) {
    const PaymentFlags& flags = options.payment;
    if (!options.table.empty()) return pay_table(options.table, flags, options.run);
    if (flags.address.empty())
        return unexpected{usage_error("no payee is named",
                                      "name an address, a member or a link, or use --table")};
    auto payee = payee_of(flags);
    if (!payee) return unexpected{payee.error()};
    if (!options.comment.empty()) payee->note = options.comment;
    const auto wallet = open_to_pay(flags.location.with_link(flags.address), WalletUse::pay, *payee,
                                    options.idempotency_key);
    if (!wallet) return unexpected{wallet.error()};
    const auto currency = (*wallet)->currency();
    if (options.idempotency_key.empty())
        if (auto meant = check_not_retyped(**wallet, *payee, flags); !meant) return meant;
    if (currency && payee->amount == "all")
        if (auto gathered = gather_coins(**wallet); !gathered) return gathered;
    std::optional<MadePayment> paid;
    auto sent =
        (*wallet)->send(flags, *payee, options.idempotency_key, [&](const MadePayment& made) {
            paid = made;
            print_paid(made, *payee, currency, flags.location.is_json);
        });
    if (!sent || !paid) return sent;
    if (!paid->repeated.value_or(false) && !amount_from_text(payee->amount)) warn_of_rest(**wallet);
    if (!flags.location.is_json) say_finality(**wallet, {&paid->txid, 1});
    if (currency && !payee->note.empty())
        enter_purposes({&paid->txid, 1}, **wallet, flags.location);
    return {};
}

Result<void> pay_itself(const WalletLocation& location, const OwnPayment& payment) {
    const auto wallet = open_backend(location, WalletUse::pay);
    if (!wallet) return unexpected{wallet.error()};
    return (*wallet)->pay_itself(payment, [&](const MadePayment& paid) {
        print_tidied(paid, (*wallet)->currency(), location.is_json);
    });
}

}  // namespace

Command add_wallet_bump(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("bump", "Speed up a pending payment, your own or one to you (CPFP)");
    const auto options = std::make_shared<TidyingOptions>();
    app->add_option("payment", options->subject, "Id of the payment, as the history shows it")
        ->required()
        ->check(allow_payment_id());
    add_fee_flags(*app, options->fee);
    add_wallet_location(*app, options->location);
    app->footer(
        "The wallet spends its output of that payment, with a fee that is enough for both.\n"
        "Example: bezant wallet bump 65a6…13a4 --fee-rate 20 --data one");
    return {app, [options] {
                const auto id = fixed_from_hex_reversed<TransactionId>(options->subject).value();
                return exit_code_of(
                    pay_itself(options->location, {.pending = id, .fee = options->fee}));
            }};
}

Command add_wallet_merge(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("merge", "Turn many small coins into one");
    const auto options = std::make_shared<TidyingOptions>();
    add_fee_flags(*app, options->fee);
    add_wallet_location(*app, options->location);
    app->add_option("--max-amount", options->subject, "Largest coin to merge (default: any)")
        ->option_text("AMOUNT")
        ->check(allow_amount());
    app->footer(
        "One payment takes the smallest coins, as many as fit. Repeat the command for more.\n"
        "Example: bezant wallet merge --max-amount 0.01 --data one");
    return {app, [options] {
                return exit_code_of(pay_itself(
                    options->location,
                    {.largest_coin = amount_from_text(options->subject), .fee = options->fee}));
            }};
}

Command add_wallet_send(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("send", "Pay an address, or a link that asks for money");
    const auto options = std::make_shared<SendOptions>();
    add_payment_flags(*app, options->payment);
    add_idempotency_flag(*app, options->idempotency_key);
    options->payment.location.doubts.add_flag(
        *app, {Doubt::repeat, Doubt::old_run, Doubt::sum_row, Doubt::unconfirmed, Doubt::left,
               Doubt::lost_wallet, Doubt::other_signers, Doubt::unread_books});
    app->add_option("--note", options->comment,
                    "What the payment is for; only your wallet keeps it, or a club's books for its "
                    "treasurers (default: the link's note)")
        ->option_text("TEXT");
    app->get_option("address")->required(false);
    app->add_option("--table", options->table,
                    "Pay each row of a CSV file once; its columns are address (or a link, or the "
                    "name of a member), amount and note")
        ->option_text("FILE")
        ->excludes("address", "--idempotency-key", "--note", "--fee-included");
    add_encoding_flag(*app, options->payment.location);
    add_run_flag(*app, options->run,
                 "Name of this use of the table, such as June. A repeat pays what is missing, and "
                 "a new name pays all");
    app->add_flag("--again", options->run.may_repeat,
                  "Also pay rows that were refused because they resemble a paid one")
        ->needs("--table");
    app->require_option(1, 0);
    app->footer(
        "A locked wallet is unlocked for this payment only. On a signed network the command waits "
        "up to three seconds, and says whether the payment is final. With --json it waits only to "
        "enter a treasurer's note.\n"
        "Example: bezant wallet send ADDRESS 1.5 --data one\n"
        "Example: bezant wallet send ADDRESS 2.5 --wallet mia.bzw");
    return {app, [options] { return exit_code_of(send(*options)); }};
}

}  // namespace bezant::cli
