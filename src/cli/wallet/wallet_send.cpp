// SPDX-License-Identifier: Apache-2.0
// `bezant wallet send`, `bump` and `merge`, which let the wallet of a node or a light wallet pay.
#include <fmt/format.h>

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "cli/client/node_answer.hpp"
#include "cli/client/secret_input.hpp"
#include "cli/wallet/club/table_paying.hpp"
#include "cli/wallet/light/light_paying.hpp"
#include "cli/wallet/payment_flags.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/base/hex.hpp"
#include "core/books/payment_plan.hpp"
#include "core/crypto/hash.hpp"
#include "system/entropy.hpp"
#include "system/wall_clock.hpp"

namespace bezant::cli {

namespace {

struct SendOptions {
    PaymentFlags payment;
    std::string idempotency_key;
    std::string comment;
    std::string table;
    bool may_repeat = false;
};

/// The flags of a payment of the wallet to itself.
struct TidyingOptions {
    WalletLocation location;
    FeeFlags fee;
    std::string subject;  ///< the payment to speed up, or the largest amount to merge
};

using Arguments = std::vector<std::string>;

/// Prints amount and fee of the payment, before the password is asked for.
void print_cost(const PaymentCost& cost, const std::string& address) {
    fmt::print(stderr, "paying {} BZT to {}, fee {} BZT\n", to_text(cost.amount), address,
               to_text(cost.fee));
}

void print_paid(const SendOptions& options, const PaymentCost& cost, const Payee& payee,
                const std::string& id, bool is_repeated, bool is_epoch_unknown) {
    if (is_repeated) {
        fmt::print(stderr, "{} was paid before, so nothing more is paid{}:\n",
                   payee.requested > Amount{} ? "this request" : "this idempotency key",
                   payee.requested > Amount{}
                       ? " (to pay it twice, name its address in place of the link)"
                       : "");
    }
    print_result(options.payment.location.is_json,
                 {{"txid", id},
                  {"address", payee.address},
                  {"amount", in_json(cost.amount)},
                  {"fee", in_json(cost.fee)},
                  {"repeated", is_repeated},
                  {"unknown_epoch", is_epoch_unknown}},
                 fmt::format("fee {} BZT\n{} BZT to {}\npayment {}\n", to_text(cost.fee),
                             to_text(cost.amount), payee.address, id));
}

void print_tidied(const TidyingOptions& options, const PaymentCost& cost, std::uint64_t fee_rate,
                  std::size_t coins, const std::string& id) {
    print_result(options.location.is_json,
                 {{"txid", id},
                  {"amount", in_json(cost.amount)},
                  {"fee", in_json(cost.fee)},
                  {"fee_rate", fee_rate},
                  {"coins", coins}},
                 fmt::format("fee {} BZT, for a rate of {} units a byte\n{} BZT from {} coin{} "
                             "back to this wallet\npayment {}\n",
                             to_text(cost.fee), fee_rate, to_text(cost.amount), coins,
                             coins == 1 ? "" : "s", id));
}

Result<void> show_cost(rpc::HttpClient& node, const Arguments& arguments,
                       const std::string& address) {
    const auto answer = call_named(node, "quotepayment", arguments);
    if (!answer) return unexpected{answer.error()};
    const auto cost = cost_in(*answer, "quotepayment");
    if (!cost) return unexpected{cost.error()};
    print_cost(*cost, address);
    return {};
}

/// If the node did not answer, it may have paid: adds the advice how to repeat the payment safely.
Error with_key(Error failure, const std::string& key) {
    if (failure.kind != ErrorKind::environment) return failure;
    failure.advice = fmt::format(
        "the payment may have been made. To repeat it safely, add --idempotency-key {}", key);
    return failure;
}

std::string key_for(const SendOptions& options) {
    if (!options.idempotency_key.empty()) return options.idempotency_key;
    return std::string{random_key_prefix} +
           to_hex(system::random_bytes<Hash256>().view().first(16));
}

Result<void> send_by_node(rpc::HttpClient& node, const SendOptions& options, const Payee& payee) {
    const bool is_epoch_unknown = warn_of_epoch(payee.epoch, node);
    Arguments arguments = arguments_of(options.payment, payee);
    const auto shown = show_cost(node, arguments, payee.address);
    // A repeated payment may have been made already, so that there is no money left to quote for.
    if (!shown && payee.requested == Amount{} && options.idempotency_key.empty()) return shown;
    const auto passwords = passwords_for(node, options.payment.location.password_file);
    if (!passwords) return unexpected{passwords.error()};
    const std::string key = key_for(options);
    arguments.push_back("idempotency_key=" + key);
    arguments.emplace_back("verbose=true");

    arguments.push_back("comment=" + json_text(json::value(payee.note)));
    const auto answer = pay_by_node(node, "sendtoaddress", arguments, *passwords);
    if (!answer) return unexpected{with_key(answer.error(), key)};
    const auto cost = cost_in(*answer, "sendtoaddress");
    if (!cost) return unexpected{cost.error()};
    const json::value made = json_or_null(*answer);
    print_paid(options, *cost, payee, text_in(made, "txid"),
               member_of(made, "repeated") == json::value(true), is_epoch_unknown);
    if (member_of(made, "stuck") != json::value(true)) return {};
    return unexpected{check_error(
        "the payment is neither confirmed nor in the node's mempool",
        fmt::format("give it up with 'bezant wallet abandon {}', and repeat this command",
                    text_in(made, "txid")))};
}

/// Shows the cost, asks for the password, and signs.
Result<Receipt> pay_anew(LightDriver& driver, const SendOrder& order, const std::string& address) {
    const auto plan = driver.wallet().at(system::time_of_day()).quote(order);
    if (!plan) return refusal_of(driver, plan.error(), order);
    print_cost({plan->paid, plan->fee}, address);
    if (auto unlocked = driver.unlock(); !unlocked) return unexpected{unlocked.error()};
    const auto receipt = driver.wallet().pay(order, system::time_of_day());
    if (!receipt) return refusal_of(driver, receipt.error(), order);
    return *receipt;
}

Result<void> send_light(const SendOptions& options, const Payee& payee) {
    if (auto plain = light::check_note(payee.note); !plain) {
        plain.error().where = "--comment";
        return unexpected{as_kind(ErrorKind::usage, plain.error())};
    }
    const auto opened = open_to_pay(options.payment.location.light());
    if (!opened) return unexpected{opened.error()};
    LightDriver& driver = **opened;
    auto order = order_of(options.payment, payee, driver.wallet());
    if (!order) return unexpected{order.error()};
    const bool is_epoch_unknown = warn_of_epoch(payee.epoch, driver.wallet());
    order->idempotency_key = key_for(options);
    order->label = payee.note;
    const auto before = driver.wallet().at(system::time_of_day()).made_before(*order);
    if (!before) return refusal_of(driver, before.error(), *order);
    const auto receipt = *before ? **before : pay_anew(driver, *order, payee.address);
    if (!receipt) return unexpected{receipt.error()};
    const auto report = [&] {
        print_paid(options, {receipt->paid, receipt->fee}, payee,
                   to_hex_reversed(receipt->payment.view()), before->has_value(), is_epoch_unknown);
    };
    return deliver(driver, receipt->payment, report, order->idempotency_key);
}

Result<void> send(const SendOptions& options) {
    if (!options.table.empty())
        return pay_table(options.table, options.payment, options.may_repeat);
    if (options.payment.address.empty())
        return unexpected{
            usage_error("address is required", "name an address or a link, or use --table")};
    auto payee = payee_of(options.payment);
    if (!payee) return unexpected{payee.error()};
    if (!options.comment.empty()) payee->note = options.comment;
    auto node = node_to_pay(options.payment, *payee);
    if (!node) return unexpected{node.error()};
    return *node ? send_by_node(**node, options, *payee) : send_light(options, *payee);
}

/// Calls bumppayment or mergecoins, whose first parameter has this name.
Result<void> pay_itself(rpc::HttpClient& node, const TidyingOptions& options,
                        std::string_view method, std::string_view parameter) {
    Arguments arguments = arguments_of(options.fee);
    if (!options.subject.empty())
        arguments.push_back(fmt::format("{}={}", parameter, options.subject));
    const auto passwords = passwords_for(node, options.location.password_file);
    if (!passwords) return unexpected{passwords.error()};
    const auto answer = pay_by_node(node, method, arguments, *passwords);
    if (!answer) return unexpected{answer.error()};
    const auto cost = cost_in(*answer, method);
    if (!cost) return unexpected{cost.error()};
    const json::value made = json_or_null(*answer);
    print_tidied(options, *cost, static_cast<std::uint64_t>(count_in(made, "fee_rate")),
                 static_cast<std::size_t>(count_in(made, "coins")), text_in(made, "txid"));
    return {};
}

using TidyingPlan = std::function<PaymentPlanner::Plan(const light::LightWallet&, const FeeOrder&)>;

Result<void> pay_itself_light(const TidyingOptions& options, const TidyingPlan& plan) {
    const auto opened = open_to_pay(options.location.light());
    if (!opened) return unexpected{opened.error()};
    LightDriver& driver = **opened;
    light::LightWallet& wallet = driver.wallet();
    const SendOrder order{.outputs = {}, .fee = fee_order_of(options.fee, wallet)};
    if (const auto trial = plan(wallet, order.fee); !trial)
        return refusal_of(driver, trial.error(), order);
    if (auto unlocked = driver.unlock(); !unlocked) return unlocked;
    const auto receipt =
        wallet.apply(wallet.at(system::time_of_day()).sign(plan(wallet, order.fee)));
    if (!receipt) return refusal_of(driver, receipt.error(), order);
    return deliver(driver, receipt->payment, [&] {
        const Transaction& made = wallet.stored().payments.at(receipt->payment).transaction;
        print_tidied(options, {made.outputs.front().amount, receipt->fee}, order.fee.units_per_byte,
                     made.inputs.size(), to_hex_reversed(receipt->payment.view()));
    });
}

Result<void> bump_waiting(const TidyingOptions& options) {
    auto node = options.location.find_node(LightDriver::Use::change);
    if (!node) return unexpected{node.error()};
    if (*node) return pay_itself(**node, options, "bumppayment", "txid");
    const auto id = fixed_from_hex_reversed<TransactionId>(options.subject).value();
    return pay_itself_light(options, [&](const light::LightWallet& wallet, const FeeOrder& fee) {
        return PaymentPlanner{wallet.books()}.bump(id, fee, wallet.keyring());
    });
}

Result<void> merge_small(const TidyingOptions& options) {
    auto node = options.location.find_node(LightDriver::Use::change);
    if (!node) return unexpected{node.error()};
    if (*node) return pay_itself(**node, options, "mergecoins", "max_amount");
    const Amount largest = amount_from_text(options.subject).value_or(Amount{UINT64_MAX});
    return pay_itself_light(options, [&](const light::LightWallet& wallet, const FeeOrder& fee) {
        return PaymentPlanner{wallet.books()}.merge(largest, fee);
    });
}

}  // namespace

Command add_wallet_bump(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("bump", "Speed up a waiting payment, your own or one to you");
    const auto options = std::make_shared<TidyingOptions>();
    app->add_option("payment", options->subject, "Id of the payment, as the history shows it")
        ->required()
        ->check(allow_payment_id());
    add_fee_flags(*app, options->fee);
    add_wallet_location(*app, options->location);
    app->footer(
        "The wallet spends its output of that payment, with a fee that is enough for both.\n"
        "Example: bezant wallet bump 65a6…13a4 --fee-rate 20 --data one");
    return {app, [options] { return exit_code_of(bump_waiting(*options)); }};
}

Command add_wallet_merge(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("merge", "Turn many small coins into one");
    const auto options = std::make_shared<TidyingOptions>();
    add_fee_flags(*app, options->fee);
    add_wallet_location(*app, options->location);
    app->add_option("--max-amount", options->subject,
                    "Largest coin to merge, in BZT (default: any)")
        ->option_text("AMOUNT")
        ->check(allow_amount());
    app->footer(
        "One payment takes the smallest coins, as many as fit. Repeat the command for more.\n"
        "Example: bezant wallet merge --max-amount 0.01 --data one");
    return {app, [options] { return exit_code_of(merge_small(*options)); }};
}

Command add_wallet_send(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("send", "Pay an address, or a link that asks for money");
    const auto options = std::make_shared<SendOptions>();
    add_payment_flags(*app, options->payment);
    app->add_option(
           "--idempotency-key", options->idempotency_key,
           "Any text that identifies this payment: a command that is repeated with the same "
           "text pays only once")
        ->option_text("TEXT");
    app->add_option("--comment", options->comment,
                    "A text to keep with the payment in the wallet (default: the note of the link)")
        ->option_text("TEXT");
    app->get_option("address")->required(false);
    app->add_option(
           "--table", options->table,
           "Pay each row of a CSV file once; its columns are address (or a link), amount and note")
        ->option_text("FILE")
        ->excludes("address", "--idempotency-key", "--comment", "--fee-included");
    app->add_flag("--again", options->may_repeat,
                  "Also pay rows whose address has got that amount or that note before")
        ->needs("--table");
    app->footer(
        "A locked wallet is unlocked for this payment only.\n"
        "Example: bezant wallet send tbzt1example 1.5 --data one\n"
        "Example: bezant wallet send tbzt1example 2.5 --wallet mia.bzw --server http://ada:7434");
    return {app, [options] { return exit_code_of(send(*options)); }};
}

}  // namespace bezant::cli
