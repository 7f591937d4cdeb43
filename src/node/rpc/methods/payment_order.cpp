// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/methods/payment_order.hpp"

#include <fmt/format.h>

#include <boost/json.hpp>

#include "core/ledger/address.hpp"
#include "node/rpc/fee_estimate.hpp"
#include "node/rpc/index_lookup.hpp"
#include "node/rpc/json/wallet_json.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"
#include "node/rpc/payment_verdict.hpp"
#include "wallet/books/payment_advice.hpp"

namespace bezant::rpc {

namespace {

ErrorCode code_of(SendError error) {
    using enum SendError;
    switch (error) {
        case insufficient_funds:
            return ErrorCode::wallet_insufficient_funds;
        case chain_too_long:
        case change_not_held:
        case dust:
            return ErrorCode::verify_rejected;
        case no_key_for_change:
            return ErrorCode::wallet_keypool_ran_out;
        case key_of_another:
        case fractional_amount:
            return ErrorCode::invalid_parameter;
        case not_held:
        case voucher_address:
            return ErrorCode::invalid_address_or_key;
        case locked:
            return ErrorCode::wallet_unlock_needed;
        case scanning:
        case out_of_range:
        case too_many_coins:
        case fee_above_amount:
        case fee_too_high:
        case no_coin_to_bump:
        case fee_is_enough:
        case nothing_to_merge:
        case not_relayed:
        case cannot_exclude:
        case lost_key:
        case above_request:
        case paid_by_rival:
        case may_be_paid:
        case request_is_paid:
        case needs_sweep:
        case no_fees:
        case database_locked:
            return ErrorCode::wallet_error;
    }
    return ErrorCode::wallet_error;
}

keys::AmountMeaning meaning_of(const Arguments& arguments) {
    if (arguments.is_all(1)) return keys::AmountMeaning::all;
    return arguments.flag(3) ? keys::AmountMeaning::spent : keys::AmountMeaning::paid;
}

std::string text_named(const Arguments& arguments, std::string_view name) {
    const auto position = arguments.find(name);
    return position ? arguments.text(*position) : std::string{};
}

bool is_set(const Arguments& arguments, std::string_view name) {
    const auto position = arguments.find(name);
    return position && arguments.flag(*position);
}

/// The id of the payment, or, if `verbose` is set, an object with amount and fee, too.
Answer receipt_in_json(const Call& call, const node::NodeWallet& wallet, const Receipt& receipt,
                       bool is_repeated) {
    const PaymentFacts* const payment = wallet.scanner().graph().find(receipt.payment);
    const PaymentStatus status = wallet.books().status_of(payment);
    const bool is_stuck = status != PaymentStatus::confirmed &&
                          wallet.state() == WalletState::up_to_date &&
                          !call.node.participant().mempool().find(payment->id);
    if (const auto obstacle = wallet.obstacle_of(payment->id)) {
        call.afterwards.warn(advice_on(payment->id, *obstacle));
    } else if (is_stuck) {
        call.afterwards.warn(fmt::format(
            "the payment of this idempotency key is {}, and not in the node's mempool; to "
            "pay again with the key, abandon it with abandontransaction",
            to_text(status)));
    }
    if (status != PaymentStatus::confirmed && wallet.has_held_payment())
        call.afterwards.warn(std::string{held_payment_warning});
    if (status != PaymentStatus::confirmed)
        warn_unless_synced(call, wallet, "this payment's status is not known yet");
    if (const auto warning = wallet.database_warning(); warning &&
                                                        call.arguments.find("idempotency_key") &&
                                                        !call.node.archive().parameters().currency)
        call.afterwards.warn(*warning);
    if (const SignedChain* const signing = call.node.participant().signed_chain();
        signing != nullptr && signing->disputes().has_second_chain())
        call.afterwards.warn(call.node.status().advice);
    if (!is_set(call.arguments, "verbose")) return message_json(receipt.payment);
    return message_json(MadePayment{.txid = receipt.payment,
                                    .amount = receipt.paid,
                                    .fee = receipt.fee,
                                    .repeated = is_repeated,
                                    .stuck = is_stuck});
}

}  // namespace

std::vector<Parameter> payment_parameters() {
    using enum ParameterType;
    return {{"address", text, "the address to pay"},
            {"amount", amount_or_all, "amount in BZT; all: everything that can be paid now"},
            fee_rate_parameter,
            {"subtractfeefromamount", boolean, "whether the fee is taken from the amount", "false"},
            max_fee_parameter};
}

std::vector<Parameter> wish_parameters() {
    using enum ParameterType;
    return {{"replaceable", boolean, "only false: no payment can be replaced by another", "false"},
            {"conf_target", number,
             "instead of `fee_rate`: number of blocks within which the payment should be "
             "confirmed, as for estimatesmartfee",
             "null"},
            without_effect("estimate_mode", text, "\"unset\"")};
}

Answer refuse_password(node::NodeWallet& wallet, const Error& error) {
    wallet.report_wrong_password();
    return fail(ErrorCode::wallet_passphrase_incorrect, error.what);
}

Result<void, RpcError> add_payees(SendOrder& order, const Call& call, std::string_view parameter,
                                  const json::object& amounts) {
    for (const auto& [address, value] : amounts) {
        const auto payee = address_named(call.node, address);
        if (!payee) {
            return fail(ErrorCode::invalid_address_or_key,
                        fmt::format("parameter '{}': {}", parameter, payee.error().message));
        }
        const auto amount = payable_amount(value);
        if (!amount) {
            return fail(ErrorCode::type_error,
                        fmt::format("parameter '{}': the amount for {} is not {}", parameter,
                                    std::string_view{address}, to_text(ParameterType::amount)));
        }
        order.add_payee(*payee, *amount);
    }
    if (!amounts.empty()) return {};
    return fail(ErrorCode::invalid_parameter,
                fmt::format("parameter '{}': got no address", parameter));
}

Result<FeeOrder, RpcError> fee_order_of(const Call& call) {
    const Arguments& arguments = call.arguments;
    const auto given = arguments.find("fee_rate");
    const auto target = arguments.find("conf_target");
    if (given && target) {
        return fail(ErrorCode::invalid_parameter,
                    "parameters 'fee_rate' and 'conf_target' both set the fee; give one of them");
    }
    const Amount fee_max = arguments.amount(*arguments.find("max_fee"));
    if (given) return FeeOrder{arguments.rate(*given), fee_max};
    const auto rate = fee_rate_within(call.node, target ? arguments.number(*target) : 1);
    if (!rate) return unexpected{rate.error()};
    return FeeOrder{std::max(*rate, call.node.wallet()->missed_fee_rate()), fee_max};
}

Result<SendOrder, RpcError> order_of(const Call& call, SendOrder order) {
    const Arguments& arguments = call.arguments;
    if (is_set(arguments, "replaceable")) {
        return fail(ErrorCode::invalid_parameter,
                    "parameter 'replaceable': got true, but no payment can be replaced by another");
    }
    const auto fee = fee_order_of(call);
    if (!fee) return unexpected{fee.error()};
    order.fee = *fee;
    order.idempotency_key = text_named(arguments, "idempotency_key");
    order.label = text_named(arguments, "comment");
    order.payee = text_named(arguments, "comment_to");
    order.run = text_named(arguments, "run");
    if (const auto requested = arguments.find("requested"))
        order.requested = arguments.amount(*requested);
    if (arguments.find("idempotency_key") && order.idempotency_key.empty())
        return fail(ErrorCode::invalid_parameter,
                    "parameter 'idempotency_key': got an empty string");
    return order;
}

Result<SendOrder, RpcError> order_of(const Call& call) {
    const Arguments& arguments = call.arguments;
    const auto payee = address_on(call.node.archive().parameters(), arguments.text(0));
    if (!payee)
        return fail(ErrorCode::invalid_address_or_key,
                    "parameter 'address': " + payee.error().text);
    SendOrder order{.outputs = {}, .fee = {}, .meaning = meaning_of(arguments)};
    order.add_payee(*payee, arguments.is_all(1) ? Amount{} : arguments.amount(1));
    return order_of(call, std::move(order));
}

/// Unlocks and pays in one step, so this neither uses nor changes what other callers have unlocked.
/// Only if unlocking adds keys, for which blocks must be read, does it lock again, and wait.
boost::asio::awaitable<Answer> with_passphrase(const Call& call, const Paying& paying) {
    auto found = wallet_of(call);
    if (!found) co_return unexpected{found.error()};
    node::NodeWallet& wallet = **found;
    std::optional<Result<SecretBytes<64>>> seed;
    if (call.arguments.find("passphrase") && wallet.keyring().is_unlocked()) {
        call.afterwards.warn("'passphrase' was not checked, because the wallet is unlocked");
    } else if (call.arguments.find("passphrase")) {
        const keys::WalletFile file = wallet.file();
        const std::string password = text_named(call.arguments, "passphrase");
        seed = co_await call.watch.run_in_background(
            [&] { return node::unsealed_seed(file, password); });
        if (!seed) co_return json::value(nullptr);
        if (!*seed) co_return refuse_password(wallet, seed->error());
    }
    for (;;) {
        found = co_await awaited_wallet(call);
        if (!found) co_return unexpected{found.error()};
        if (!seed || wallet.keyring().is_unlocked()) co_return paying(wallet);
        const std::size_t key_count = wallet.keyring().key_count();
        const auto unlocked = wallet.unlock(**seed, seconds(60));
        if (!unlocked)
            co_return fail(ErrorCode::wallet_passphrase_incorrect, unlocked.error().what);
        std::optional<Answer> answer;
        if (wallet.state() != WalletState::scanning || wallet.keyring().key_count() == key_count)
            answer = paying(wallet);
        wallet.lock();
        if (answer) co_return *std::move(answer);
    }
}

boost::asio::awaitable<Answer> pay(const Call& call, const SendOrder& order) {
    const Paying paying = [&](node::NodeWallet& wallet) -> Answer {
        // Peers may have told their least fees while the call waited.
        SendOrder present = order;
        present.fee = fee_order_of(call).value_or(order.fee);
        const std::size_t known = wallet.scanner().graph().all().size();
        const auto receipt = wallet.pay(present);
        if (!receipt) return unexpected{payment_error(call, receipt.error(), present)};
        return receipt_in_json(call, wallet, *receipt,
                               known == wallet.scanner().graph().all().size());
    };
    co_return co_await with_passphrase(call, paying);
}

RpcError payment_error(const Call& call, const node::PaymentError& error, const SendOrder& order) {
    if (const auto* refusal = std::get_if<Refusal>(&error))
        return error_for(call.node.archive(), *refusal);
    const SendError why = std::get<SendError>(error);
    node::NodeWallet& wallet = *call.node.wallet();
    if (why == SendError::scanning) return not_up_to_date(wallet);
    if (why == SendError::locked && !wallet.has_secret()) {
        return {code_of(why),
                fmt::format("{}, because it only watches; preparepayment makes a payment to sign "
                            "elsewhere",
                            to_text(why))};
    }
    return {code_of(why), to_text(explain_refusal(why, order, wallet.decider(), FrontEnd::rpc))};
}

std::vector<ErrorCase> sending_errors() {
    std::vector<ErrorCase> errors = payment_errors();
    errors.insert(errors.end(),
                  {wallet_is_locked,
                   wrong_password,
                   {ErrorCode::invalid_parameter,
                    "the idempotency key was used for a different payment, both `fee_rate` and "
                    "`conf_target` are given, or `replaceable` is true"}});
    return errors;
}

std::vector<ErrorCase> payment_errors() {
    return {no_wallet,
            {ErrorCode::invalid_address_or_key, "`address` is not an address of this network"},
            {ErrorCode::wallet_insufficient_funds,
             "the wallet cannot pay so much; the message says how much it can pay"},
            {ErrorCode::verify_rejected,
             "the money is change from too long a chain of unconfirmed payments, or from one that "
             "is not in the mempool"},
            {ErrorCode::wallet_error,
             "the node is catching up, the payment [could pay "
             "twice](wallet-reference.md#stuck-and-lost-payments), the "
             "database is locked, the payment needs too many coins, or the fee is "
             "above `max_fee`"}};
}

}  // namespace bezant::rpc
