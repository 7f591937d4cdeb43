// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/json/wallet_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/payment_order.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"

namespace bezant::rpc {

namespace {

boost::asio::awaitable<Answer> quote_payment(const Call& call) {
    const auto wallet = co_await awaited_wallet(call);
    if (!wallet) co_return unexpected{wallet.error()};
    const auto order = order_of(call);
    if (!order) co_return unexpected{order.error()};
    const auto choice = (*wallet)->decider().quote(*order);
    if (!choice) co_return unexpected{payment_error(call, choice.error(), *order)};
    co_return message_json(QuotedPayment{choice->paid, choice->fee});
}

/// What the unsigned payment pays to this owner. Change to the same owner comes later.
Amount paid_to(const PublicKeyHash& owner, const keys::UnsignedPayment& payment) {
    return std::ranges::find(payment.transaction.outputs, owner, &Output::owner)->amount;
}

boost::asio::awaitable<Answer> prepare_payment(const Call& call) {
    const auto wallet = co_await awaited_wallet(call);
    if (!wallet) co_return unexpected{wallet.error()};
    const auto order = order_of(call);
    if (!order) co_return unexpected{order.error()};
    const auto payment = (*wallet)->prepare(*order);
    if (!payment) co_return unexpected{payment_error(call, payment.error(), *order)};
    warn_unless_synced(call, **wallet, "its coins may have been spent");
    co_return message_json(QuotedPayment{paid_to(order->outputs.front().owner, *payment),
                                         keys::fee_of(*payment).value_or(Amount{}),
                                         keys::to_hex_text(*payment)});
}

}  // namespace

std::vector<Method> wallet_preparing_methods() {
    std::vector<Parameter> parameters = payment_parameters();
    parameters.push_back(requested_parameter);
    constexpr std::string_view group = "Wallet";
    return {
        {"preparepayment", group,
         "Makes an unsigned payment, which another machine can sign (`bezant wallet sign`). The "
         "wallet may be locked, or have no secrets",
         parameters,
         "An object: `amount` (paid, in BZT), `fee` (BZT), `payment` in hexadecimal digits "
         "([format](spec/formats.md#unsigned-payment)). Its coins are not reserved: another "
         "payment may "
         "spend them until sendrawtransaction has accepted the signed payment.",
         payment_errors(), "ADDRESS 1.5", prepare_payment},
        {"quotepayment", group,
         "Returns the amount and the fee that sendtoaddress would pay, without paying", parameters,
         "An object: `amount` (paid, in BZT), `fee` (BZT). sendtoaddress pays the same, unless a "
         "block or another payment comes in between.",
         payment_errors(), "ADDRESS all", quote_payment},
    };
}

}  // namespace bezant::rpc
