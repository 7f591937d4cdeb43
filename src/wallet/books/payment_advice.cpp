// SPDX-License-Identifier: Apache-2.0
#include "wallet/books/payment_advice.hpp"

#include <algorithm>
#include <array>

#include "core/base/hex.hpp"
#include "core/ledger/currency.hpp"

namespace bezant {

namespace {

/// The wording of one refusal. The user reads "WHAT; ADVICE", so the advice continues `what`,
/// although a row lists it first. Both texts are templates, whose {names} `value_named` fills.
/// `phrase_id` marks a text for translators, and returns it unchanged.
struct Wording {
    SendError error;
    std::optional<FrontEnd> front_end;  ///< without one, the row serves all front ends
    std::string_view advice;
    std::string_view what{};  ///< if it is empty, to_text(error) is shown
};

constexpr std::string_view payable_advice = "at most {amount} {unit} can be paid now";

/// The first row that matches error and front end counts. Without one, the user reads only
/// to_text(error).
constexpr auto wordings = std::to_array<Wording>({
    {SendError::scanning, FrontEnd::phone, phrase_id("try again when it is"),
     phrase_id("the wallet is not up to date")},
    {SendError::insufficient_funds, FrontEnd::phone,
     phrase_id("it can pay at most {amount} {unit} now"),
     phrase_id("this wallet has too little money for the amount and its fee")},
    {SendError::insufficient_funds, {}, payable_advice},
    {SendError::too_many_coins, FrontEnd::phone,
     phrase_id("it can pay at most {amount} {unit} now")},
    // The error's own text ends with "first combine some of them by a payment to yourself".
    {SendError::too_many_coins, FrontEnd::terminal,
     "'bezant wallet merge' does that; at most {amount} {unit} can be paid now"},
    {SendError::too_many_coins, {}, payable_advice},
    {SendError::chain_too_long, FrontEnd::phone, {}},  // keeps the next row's advice off phones
    {SendError::chain_too_long, {}, payable_advice},
    {SendError::change_not_held, FrontEnd::phone,
     phrase_id("wait until that is confirmed, or abandon it"),
     phrase_id("the money is change of a payment that no server holds")},
    {SendError::change_not_held, FrontEnd::terminal, payable_advice,
     "the money is change of a payment that is not in a server's mempool; wait until that is "
     "confirmed, or do what 'bezant wallet balance' advises"},
    {SendError::change_not_held, {}, payable_advice},
    {SendError::not_held,
     FrontEnd::terminal,
     {},
     "no payment with this id waits in a server's mempool, so none can be sped up"},
    {SendError::fee_too_high, FrontEnd::rpc, {}, "{reason} (fee_rate {rate}, max_fee {limit} BZT)"},
    {SendError::fee_too_high, FrontEnd::terminal,
     "--fee-rate is {rate}, and --max-fee {limit} BZT"},
    {SendError::dust, FrontEnd::phone, phrase_id("pay at least {amount} BZT")},
    {SendError::dust, {}, "the payee must get at least {amount} BZT"},
    {SendError::locked, FrontEnd::rpc, {}, "{reason}: call walletpassphrase first"},
    {SendError::lost_key, FrontEnd::phone, phrase_id("scan the code again"),
     phrase_id("this payment is lost, so the payee has nothing")},
    {SendError::may_be_paid, FrontEnd::rpc,
     "if you want a second one, first note what that one was for: 'bezant rpc setcomment {txid} "
     "TEXT'"},
    {SendError::may_be_paid, FrontEnd::terminal,
     "if you want a second one, first note what that one was for: bezant wallet comment {txid} "
     "TEXT {wallet}"},
});

/// The arguments of `explain_refusal`.
struct RefusedOrder {
    SendError why;
    const SendOrder& order;
    const UserWallet& wallet;
    FrontEnd front_end;
    std::string_view wallet_flag;

    /// Returns {amount}: for `dust` the least that a payee must get, and otherwise the most that
    /// the wallet can pay.
    [[nodiscard]] std::optional<Phrase::Value> amount() const {
        if (why == SendError::dust) return wallet.dust_limit();
        if (order.outputs.empty()) return std::nullopt;
        const Amount most = wallet.planner().payable(order);
        // A phone leaves out the advice "at most 0". The other front ends show it.
        if (most == Amount{} && front_end == FrontEnd::phone) return std::nullopt;
        return most;
    }

    /// Returns the value of a {name} in a template; nothing if it makes no sense for this order.
    [[nodiscard]] std::optional<Phrase::Value> value_named(std::string_view name) const {
        if (name == "amount") return amount();
        if (name == "unit") return unit_of(wallet.currency());
        if (name == "reason") return std::string{to_text(why)};
        if (name == "rate") return order.fee.units_per_byte;
        if (name == "limit") return order.fee.fee_max;
        if (name == "wallet") return std::string{wallet_flag};
        // The remaining name is "txid".
        const PaymentFacts* const earlier = wallet.may_have_paid(order);
        if (earlier == nullptr) return std::nullopt;
        return to_hex_reversed(earlier->id.view());
    }

    /// Fills a template. Returns an empty phrase, which is not shown, if a value is missing.
    [[nodiscard]] Phrase filled(std::string_view id) const {
        Phrase message{.id = std::string{id}};
        for (const std::string name :
             {"amount", "unit", "reason", "rate", "limit", "wallet", "txid"}) {
            if (!id.contains('{' + name + '}')) continue;
            const auto value = value_named(name);
            if (!value) return {};
            message.values.push_back({name, *value});
        }
        return message;
    }
};

}  // namespace

Error explain_refusal(SendError why, const SendOrder& order, const UserWallet& wallet,
                      FrontEnd front_end, std::string_view wallet_flag) {
    const auto row = std::ranges::find_if(wordings, [&](const Wording& each) {
        return each.error == why && each.front_end.value_or(front_end) == front_end;
    });
    Wording wording = row == wordings.end() ? Wording{why, {}, {}} : *row;
    if (why == SendError::insufficient_funds && wallet.currency())
        wording.what = phrase_id("this wallet has too little money");
    const RefusedOrder refused{why, order, wallet, front_end, wallet_flag};
    return as_kind(why == SendError::scanning ? ErrorKind::environment : ErrorKind::input,
                   input_error(refused.filled(wording.what.empty() ? to_text(why) : wording.what),
                               refused.filled(wording.advice)));
}

}  // namespace bezant
