// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/payment_flags.hpp"

#include <fmt/format.h>

#include "cli/client/node_answer.hpp"
#include "cli/client/secret_input.hpp"
#include "core/base/hex.hpp"
#include "core/light/link_epoch.hpp"
#include "system/wall_clock.hpp"

namespace bezant::cli {

namespace {

bool is_amount(std::string_view text) {
    return amount_from_text(text).value_or(Amount{}) > Amount{};
}

/// An amount on the command line overrules that of the link.
Result<Payee> payee_in_link(const PaymentFlags& flags) {
    const auto link = light::link_from_text(flags.address);
    if (!link) return unexpected{link.error()};
    if (link->address.empty()) {
        return unexpected{input_error("this link has no address to pay; it may be an invitation",
                                      "ask for the link that the payee's wallet shows to receive")};
    }
    Payee payee{link->address, flags.amount, link->note, link->network, {}, link->epoch};
    if (!link->amount) return payee;
    if (payee.amount.empty()) payee.amount = to_text(*link->amount);
    if (link->kind == light::Link::Kind::once) payee.requested = *link->amount;
    if (amount_from_text(payee.amount) != link->amount)
        print_warning(fmt::format("the link asks for {} BZT", to_text(*link->amount)));
    return payee;
}

}  // namespace

ValueCheck allow_amount() {
    return allow("an amount of BZT above 0 with at most eight decimals, such as 0.1", is_amount);
}

ValueCheck allow_payment_id() {
    return allow("64 hexadecimal digits, as the history shows them", [](const std::string& text) {
        return fixed_from_hex_reversed<TransactionId>(text).has_value();
    });
}

void add_fee_flags(CLI::App& app, FeeFlags& flags) {
    app.add_option("--fee-rate", flags.fee_rate,
                   "Fee for each byte, in units of 0.00000001 BZT (default: the estimate of node "
                   "or servers "
                   "for the next block, at least 2)")
        ->option_text("NUMBER")
        ->check(allow_whole_number(0, UINT32_MAX));
    app.add_option("--max-fee", flags.max_fee,
                   "Refuse the payment if its fee is higher, in BZT (default: 0.1)")
        ->option_text("AMOUNT")
        ->check(allow_amount());
}

std::vector<std::string> arguments_of(const FeeFlags& flags) {
    std::vector<std::string> arguments;
    if (flags.fee_rate) arguments.push_back(fmt::format("fee_rate={}", *flags.fee_rate));
    if (!flags.max_fee.empty()) arguments.push_back("max_fee=" + flags.max_fee);
    return arguments;
}

void add_payment_flags(CLI::App& app, PaymentFlags& flags) {
    app.add_option("address", flags.address,
                   "Address to pay to; or, in quotes, a link that asks for a payment")
        ->required();
    app.add_option("amount", flags.amount,
                   "Amount in BZT, such as 1.5; or 'all', for everything that can be spent now");
    add_fee_flags(app, flags.fee);
    app.add_flag("--fee-included", flags.fee_included,
                 "Take the fee from the amount, so that the payee gets less");
    add_wallet_location(app, flags.location);
}

Result<Payee> payee_of(const PaymentFlags& flags) {
    const bool is_link = flags.address.find_first_of("#/") != std::string::npos;
    auto payee = is_link ? payee_in_link(flags) : Payee{flags.address, flags.amount};
    if (!payee || payee->amount == "all" || is_amount(payee->amount)) return payee;
    return unexpected{
        usage_error(payee->amount.empty()
                        ? "amount is required"
                        : fmt::format("'{}' is not an amount that can be paid", payee->amount),
                    "write a number with at most eight decimals, such as 1.5, or 'all'")};
}

Result<void> check_network(const Payee& payee, const BlockHash& genesis) {
    if (payee.network.empty() || payee.network == light::fingerprint_of(genesis)) return {};
    return unexpected{input_error("the link asks for money of another network",
                                  "pay it from a wallet of that network")};
}

Result<std::optional<rpc::HttpClient>> node_to_pay(const PaymentFlags& flags, const Payee& payee) {
    auto node = flags.location.find_node(LightDriver::Use::change);
    if (!node || !*node || payee.network.empty()) return node;
    const auto answer = call(**node, "getblockhash", std::array{std::string{"0"}});
    if (!answer) return unexpected{answer.error()};
    const auto genesis = fixed_from_hex_reversed<BlockHash>(*answer);
    if (!genesis) return not_understood("getblockhash");
    if (auto fits = check_network(payee, *genesis); !fits) return unexpected{fits.error()};
    return node;
}

bool warn_of_epoch(const light::Fingerprint& epoch, const light::LightWallet& wallet) {
    const auto warning =
        light::epoch_warning({.server = {}, .epoch = epoch}, wallet, system::time_of_day());
    if (warning) print_warning(light::terminal_text(*warning));
    return warning.has_value();
}

bool warn_of_epoch(const light::Fingerprint& epoch, rpc::HttpClient& node) {
    if (epoch.empty()) return false;
    const auto answer = call(node, "checklink", std::array{"#epoch=" + epoch});
    // A released node lacks the method, and still pays.
    if (!answer)
        print_warning("the node has not checked the link's signers: " + answer.error().what);
    const std::string warning = answer ? text_in(json_or_null(*answer), "warning") : "";
    if (!warning.empty()) print_warning(warning);
    return !warning.empty();
}

Error watch_only_error(const std::string& subject) {
    return input_error(subject + " a watch-only wallet, which cannot pay",
                       "write the payment with 'bezant wallet prepare', and sign it on the machine "
                       "that has the keys");
}

std::vector<std::string> arguments_of(const PaymentFlags& flags, const Payee& payee) {
    std::vector<std::string> arguments = arguments_of(flags.fee);
    arguments.insert(arguments.end(),
                     {"address=" + payee.address, "amount=" + payee.amount,
                      fmt::format("subtractfeefromamount={}", flags.fee_included)});
    if (payee.requested > Amount{}) arguments.push_back("requested=" + to_text(payee.requested));
    return arguments;
}

Result<PaymentCost> cost_in(std::string_view answer, std::string_view method) {
    const json::value object = json_or_null(answer);
    const auto amount = amount_in(object, "amount");
    const auto fee = amount_in(object, "fee");
    if (!amount || !fee) return not_understood(method);
    return PaymentCost{.amount = *amount, .fee = *fee};
}

Result<std::vector<SecretBuffer>> passwords_for(rpc::HttpClient& node, const std::string& file) {
    const auto info = call(node, "getwalletinfo");
    if (!info) return unexpected{info.error()};
    const json::value state = json_or_null(*info);
    if (member_of(state, "private_keys_enabled") != json::value(true))
        return unexpected{watch_only_error("the node has")};
    if (member_of(state, "unlocked_until") != json::value(0)) return {};
    return passwords_from(file);
}

Result<std::string> pay_by_node(rpc::HttpClient& node, std::string_view method,
                                std::vector<std::string>& arguments,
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
    return pay_by_node(node, method, arguments, passwords.subspan(1));
}

}  // namespace bezant::cli
