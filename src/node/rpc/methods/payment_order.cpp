// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/methods/payment_order.hpp"

#include <fmt/format.h>

#include "core/ledger/address.hpp"
#include "node/rpc/fee_estimate.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"
#include "node/rpc/payment_verdict.hpp"

namespace bezant::rpc {

namespace {

ErrorCode code_of(node::SendError error) {
    using enum node::SendError;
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

bool asks_for_too_much(node::SendError error) {
    using enum node::SendError;
    return error == insufficient_funds || error == chain_too_long || error == too_many_coins;
}

keys::AmountMeaning meaning_of(const Arguments& arguments) {
    if (arguments.is_all(1)) return keys::AmountMeaning::all;
    return arguments.flag(3) ? keys::AmountMeaning::spent : keys::AmountMeaning::paid;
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

Result<node::SendOrder, RpcError> order_of(const Call& call) {
    const Arguments& arguments = call.arguments;
    const auto owner =
        owner_of_address(arguments.text(0), call.node.archive().parameters().address_prefix);
    if (!owner)
        return fail(ErrorCode::invalid_address_or_key,
                    "parameter 'address': " + owner.error().text);
    const keys::AmountMeaning meaning = meaning_of(arguments);
    const bool is_all = meaning == keys::AmountMeaning::all;
    return node::SendOrder{
        .outputs = {{.amount = is_all ? Amount{} : arguments.amount(1), .owner = *owner}},
        .units_per_byte = arguments.number(2),
        .fee_max = arguments.amount(4),
        .meaning = meaning};
}

RpcError send_error(node::NodeWallet& wallet, const node::SendOrder& order, node::SendError error) {
    std::string message{to_text(error)};
    if (error == node::SendError::locked) message += ": call walletpassphrase first";
    if (error == node::SendError::fee_too_high)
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

std::optional<RpcError> apply_wishes(const Call& call, std::size_t first, node::SendOrder& order) {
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

Result<node::Receipt, RpcError> pay(const Call& call, node::NodeWallet& wallet,
                                    const node::SendOrder& order) {
    const auto before = wallet.live().made_before(order);
    if (!before) return unexpected{send_error(wallet, order, before.error())};
    if (*before) return **before;
    const auto receipt = wallet.pay(order, call.node.now());
    if (receipt) return *receipt;
    if (const auto* refusal = std::get_if<Refusal>(&receipt.error()))
        return unexpected{error_for(call.node.archive(), *refusal)};
    return unexpected{send_error(wallet, order, std::get<node::SendError>(receipt.error()))};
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
