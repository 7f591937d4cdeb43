// SPDX-License-Identifier: Apache-2.0
#include "rpc/methods/payment_order.hpp"

#include <fmt/format.h>

#include "ledger/address.hpp"
#include "rpc/fee_estimate.hpp"
#include "rpc/methods/wallet_lookup.hpp"
#include "rpc/payment_verdict.hpp"

namespace bezant::rpc {

namespace {

ErrorCode code_of(net::SendError error) {
    using enum net::SendError;
    switch (error) {
        case insufficient_funds:
            return ErrorCode::wallet_insufficient_funds;
        case chain_too_long:
            return ErrorCode::verify_rejected;
        case no_key_for_change:
            return ErrorCode::wallet_keypool_ran_out;
        case key_of_another:
            return ErrorCode::invalid_parameter;
        case locked:
            return ErrorCode::wallet_unlock_needed;
        case scanning:
        case out_of_range:
        case too_many_coins:
        case fee_above_amount:
        case fee_too_high:
        case not_written:
            return ErrorCode::wallet_error;
    }
    return ErrorCode::wallet_error;
}

bool asks_for_too_much(net::SendError error) {
    using enum net::SendError;
    return error == insufficient_funds || error == chain_too_long || error == too_many_coins;
}

wallet::AmountMeaning meaning_of(const Arguments& arguments) {
    if (arguments.is_all(1)) return wallet::AmountMeaning::all;
    return arguments.flag(3) ? wallet::AmountMeaning::spent : wallet::AmountMeaning::paid;
}

}  // namespace

std::vector<Parameter> payment_parameters() {
    using enum ParameterType;
    return {{"address", text, "the address to pay"},
            {"amount", amount_or_all, "amount in BZT; all: everything that can be paid now"},
            {"fee_rate", number, "fee for each byte of the transaction, in units of 0.00000001 BZT",
             "2"},
            {"subtractfeefromamount", boolean, "whether the fee is taken from the amount", "false"},
            {"max_fee", amount, "highest fee allowed, in BZT", "0.1"}};
}

Result<net::SendOrder, RpcError> order_of(const Call& call) {
    const Arguments& arguments = call.arguments;
    const auto owner =
        owner_of_address(arguments.text(0), call.node.archive().parameters().address_prefix);
    if (!owner)
        return fail(ErrorCode::invalid_address_or_key,
                    "parameter 'address': " + owner.error().text);
    const wallet::AmountMeaning meaning = meaning_of(arguments);
    const bool is_all = meaning == wallet::AmountMeaning::all;
    return net::SendOrder{
        .outputs = {{.amount = is_all ? Amount{} : arguments.amount(1), .owner = *owner}},
        .units_per_byte = arguments.number(2),
        .fee_max = arguments.amount(4),
        .meaning = meaning};
}

RpcError send_error(net::NodeWallet& wallet, const net::SendOrder& order, net::SendError error) {
    std::string message{to_text(error)};
    if (error == net::SendError::locked) message += ": call walletpassphrase first";
    if (error == net::SendError::fee_too_high)
        message += fmt::format(" (fee_rate {}, max_fee {} BZT)", order.units_per_byte,
                               to_text(order.fee_max));
    if (asks_for_too_much(error))
        message += fmt::format("; at most {} BZT can be paid now", to_text(wallet.payable(order)));
    return {code_of(error), std::move(message)};
}

std::vector<Parameter> wish_parameters() {
    using enum ParameterType;
    return {{"replaceable", boolean, "only false: no payment can be replaced by another", "false"},
            {"conf_target", number,
             "number of blocks within which the payment should be confirmed: sets `fee_rate` as "
             "estimatesmartfee estimates it",
             "null"},
            {"estimate_mode", text, "ignored; bitcoind has it", "null"}};
}

std::optional<RpcError> apply_wishes(const Call& call, std::size_t first, net::SendOrder& order) {
    if (call.arguments.flag(first)) {
        return RpcError{ErrorCode::invalid_parameter,
                        "parameter 'replaceable': got true, but no payment can be replaced by "
                        "another"};
    }
    if (!call.arguments.has(first + 1)) return std::nullopt;
    const auto rate = fee_rate_within(call.node, call.arguments.number(first + 1));
    if (!rate) return rate.error();
    order.units_per_byte = *rate;
    return std::nullopt;
}

Result<net::Receipt, RpcError> pay(const Call& call, net::NodeWallet& wallet,
                                   const net::SendOrder& order) {
    const auto before = wallet.live().made_before(order);
    if (!before) return unexpected{send_error(wallet, order, before.error())};
    if (*before) return **before;
    const auto receipt = wallet.pay(order, call.node.now());
    if (receipt) return *receipt;
    if (const auto* refusal = std::get_if<Refusal>(&receipt.error()))
        return unexpected{error_for(call.node.archive(), *refusal)};
    return unexpected{send_error(wallet, order, std::get<net::SendError>(receipt.error()))};
}

std::vector<ErrorCase> payment_errors() {
    return {no_wallet,
            {ErrorCode::invalid_address_or_key, "`address` is not an address of this network"},
            {ErrorCode::wallet_insufficient_funds,
             "the wallet cannot pay so much; the message says how much it can pay"},
            {ErrorCode::verify_rejected,
             "the money is change from too long a chain of unconfirmed payments"},
            {ErrorCode::wallet_error,
             "the wallet is still scanning blocks, the payment needs too many coins, or the fee is "
             "above `max_fee`"}};
}

}  // namespace bezant::rpc
