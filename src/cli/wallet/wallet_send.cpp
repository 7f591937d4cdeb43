// SPDX-License-Identifier: Apache-2.0
// `bezant wallet send`, `bump` and `merge`, which let the wallet of a node pay.
#include <fmt/format.h>

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "cli/client/node_answer.hpp"
#include "cli/client/secret_input.hpp"
#include "cli/wallet/payment_flags.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/base/hex.hpp"
#include "core/books/payment_plan.hpp"
#include "core/crypto/hash.hpp"
#include "system/entropy.hpp"

namespace bezant::cli {

namespace {

struct SendOptions {
    PaymentFlags payment;
    std::string password_file;
    std::string idempotency_key;
    std::string comment;
};

/// The flags of a payment of the wallet to itself.
struct TidyingOptions {
    NodeLocation location;
    FeeFlags fee;
    std::string password_file;
    std::string subject;  ///< the payment to speed up, or the largest amount to merge
};

using Arguments = std::vector<std::string>;

/// Prints amount and fee of the payment, before the password is asked for.
Result<void> show_cost(rpc::HttpClient& node, const Arguments& arguments,
                       const std::string& address) {
    const auto answer = call_named(node, "quotepayment", arguments);
    if (!answer) return unexpected{answer.error()};
    const auto cost = cost_in(*answer, "quotepayment");
    if (!cost) return unexpected{cost.error()};
    fmt::print(stderr, "paying {} BZT to {}, fee {} BZT\n", to_text(cost->amount), address,
               to_text(cost->fee));
    return {};
}

/// The passwords to try on the node's wallet; none if it is unlocked.
Result<std::vector<SecretBuffer>> passwords_for(rpc::HttpClient& node, const std::string& file) {
    const auto info = call(node, "getwalletinfo");
    if (!info) return unexpected{info.error()};
    const json::value state = json_or_null(*info);
    if (member_of(state, "private_keys_enabled") != json::value(true)) {
        return unexpected{input_error("the node has a watch-only wallet, which cannot pay",
                                      "write the payment with 'bezant wallet prepare', and "
                                      "sign it on the machine that has the keys")};
    }
    if (member_of(state, "unlocked_until") != json::value(0)) return {};
    return passwords_from(file);
}

/// Pays with the first password that unlocks the wallet. The node unlocks it for this payment only,
/// even if other callers lock or unlock it at the same time.
Result<std::string> pay(rpc::HttpClient& node, std::string_view method, Arguments& arguments,
                        std::span<const SecretBuffer> passwords) {
    if (passwords.empty()) return call_named(node, method, arguments);
    const SecretBuffer& password = passwords.front();
    arguments.push_back("passphrase=" + std::string{password.begin(), password.end()});
    auto answer = call_named(node, method, arguments);
    std::string& word = arguments.back();
    wipe({reinterpret_cast<Byte*>(word.data()), word.size()});
    arguments.pop_back();
    const bool was_refused = !answer && answer.error().kind != ErrorKind::environment;
    if (!was_refused || passwords.size() == 1) return answer;
    return pay(node, method, arguments, passwords.subspan(1));
}

/// If the node did not answer, it may have paid: adds the advice how to repeat the payment safely.
Error with_key(Error failure, const std::string& key) {
    if (failure.kind != ErrorKind::environment) return failure;
    failure.advice = fmt::format(
        "the payment may have been made. To repeat it safely, add --idempotency-key {}", key);
    return failure;
}

Result<void> send(const SendOptions& options) {
    auto arguments = arguments_of(options.payment);
    if (!arguments) return unexpected{arguments.error()};
    auto node = connect_to_node(options.payment.location);
    if (!node) return unexpected{node.error()};
    const std::string& address = options.payment.address;
    const auto shown = show_cost(*node, *arguments, address);
    // A repeated payment may have been made already, so that there is no money left to quote for.
    if (!shown && options.idempotency_key.empty()) return shown;
    const auto passwords = passwords_for(*node, options.password_file);
    if (!passwords) return unexpected{passwords.error()};
    const std::string key = options.idempotency_key.empty()
                                ? std::string{random_key_prefix} +
                                      to_hex(system::random_bytes<Hash256>().view().first(16))
                                : options.idempotency_key;
    arguments->push_back("idempotency_key=" + key);
    arguments->emplace_back("verbose=true");
    arguments->push_back("comment=" + json_text(json::value(options.comment)));
    const auto answer = pay(*node, "sendtoaddress", *arguments, *passwords);
    if (!answer) return unexpected{with_key(answer.error(), key)};
    const auto cost = cost_in(*answer, "sendtoaddress");
    if (!cost) return unexpected{cost.error()};
    if (member_of(json_or_null(*answer), "repeated") == json::value(true))
        fmt::print(stderr, "this idempotency key was paid before, so nothing more is paid:\n");
    fmt::print("fee {} BZT\n{} BZT to {}\npayment {}\n", to_text(cost->fee), to_text(cost->amount),
               address, text_in(json_or_null(*answer), "txid"));
    return {};
}

/// Calls bumppayment or mergecoins, whose first parameter has this name.
Result<void> pay_itself(const TidyingOptions& options, std::string_view method,
                        std::string_view parameter) {
    Arguments arguments = arguments_of(options.fee);
    if (!options.subject.empty())
        arguments.push_back(fmt::format("{}={}", parameter, options.subject));
    auto node = connect_to_node(options.location);
    if (!node) return unexpected{node.error()};
    const auto passwords = passwords_for(*node, options.password_file);
    if (!passwords) return unexpected{passwords.error()};
    const auto answer = pay(*node, method, arguments, *passwords);
    if (!answer) return unexpected{answer.error()};
    const auto cost = cost_in(*answer, method);
    if (!cost) return unexpected{cost.error()};
    const json::value made = json_or_null(*answer);
    const std::int64_t coins = count_in(made, "coins");
    fmt::print(
        "fee {} BZT, for a rate of {} units a byte\n{} BZT from {} coin{} back to this "
        "wallet\npayment {}\n",
        to_text(cost->fee), count_in(made, "fee_rate"), to_text(cost->amount), coins,
        coins == 1 ? "" : "s", text_in(made, "txid"));
    return {};
}

std::shared_ptr<TidyingOptions> add_tidying_flags(CLI::App& app) {
    auto options = std::make_shared<TidyingOptions>();
    add_fee_flags(app, options->fee);
    add_password_file(app, options->password_file);
    add_node_location(app, options->location);
    return options;
}

}  // namespace

Command add_wallet_bump(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("bump", "Speed up a waiting payment, your own or one to you");
    const auto options = add_tidying_flags(*app);
    app->add_option("payment", options->subject, "Id of the payment, as the history shows it")
        ->required();
    app->footer(
        "The wallet spends its output of that payment, with a fee that is enough for both.\n"
        "Example: bezant wallet bump 65a6…13a4 --fee-rate 20 --data one");
    return {app, [options] { return exit_code_of(pay_itself(*options, "bumppayment", "txid")); }};
}

Command add_wallet_merge(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("merge", "Turn many small coins into one");
    const auto options = add_tidying_flags(*app);
    app->add_option("--max-amount", options->subject,
                    "Largest coin to merge, in BZT (default: any)")
        ->option_text("AMOUNT")
        ->check(allow_amount());
    app->footer(
        "One payment takes the smallest coins, as many as fit. Repeat the command for more.\n"
        "Example: bezant wallet merge --max-amount 0.01 --data one");
    return {app,
            [options] { return exit_code_of(pay_itself(*options, "mergecoins", "max_amount")); }};
}

Command add_wallet_send(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("send", "Pay from a node's wallet");
    const auto options = std::make_shared<SendOptions>();
    add_payment_flags(*app, options->payment);
    add_password_file(*app, options->password_file);
    app->add_option(
           "--idempotency-key", options->idempotency_key,
           "Any text that identifies this payment: a command that is repeated with the same "
           "text pays only once")
        ->option_text("TEXT");
    app->add_option("--comment", options->comment, "A text to keep with the payment in the wallet")
        ->option_text("TEXT");
    app->footer(
        "A locked wallet is unlocked for this payment only.\n"
        "Example: bezant wallet send tbzt1example 1.5 --data one");
    return {app, [options] { return exit_code_of(send(*options)); }};
}

}  // namespace bezant::cli
