// SPDX-License-Identifier: Apache-2.0
// One payment to several addresses.
#include <fmt/format.h>

#include "club/member_name.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "node/rpc/index_lookup.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/payment_order.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"
#include "wallet/books/order_ids.hpp"
#include "wallet/books/statement.hpp"
#include "wallet/light/link_epoch.hpp"

namespace bezant::rpc {

namespace {

/// Whether the fee is taken from the amount, which is possible only with a single payee.
Result<keys::AmountMeaning, RpcError> meaning_of(const Call& call, const json::object& amounts) {
    const std::vector<std::string> payers = call.arguments.texts(4);
    if (payers.empty()) return keys::AmountMeaning::paid;
    if (amounts.size() == 1 && payers.size() == 1 && amounts.contains(payers.front()))
        return keys::AmountMeaning::spent;
    return fail(ErrorCode::invalid_parameter,
                "parameter 'subtractfeefrom': the fee can be taken from an amount only if it is "
                "the only one, and its address is given here");
}

Result<SendOrder, RpcError> order_for_many(const Call& call) {
    if (auto refused = refuse_account(call)) return unexpected{*std::move(refused)};
    const json::object& amounts = call.arguments.object(1);
    SendOrder order;
    if (auto added = add_payees(order, call, "amounts", amounts); !added)
        return unexpected{added.error()};
    const auto meaning = meaning_of(call, amounts);
    if (!meaning) return unexpected{meaning.error()};
    order.meaning = *meaning;
    return order_of(call, std::move(order));
}

boost::asio::awaitable<Answer> send_many(const Call& call) {
    if (const auto wallet = wallet_of(call); !wallet) co_return unexpected{wallet.error()};
    const auto order = order_for_many(call);
    if (!order) co_return unexpected{order.error()};
    co_return co_await pay(call, *order);
}

std::vector<Parameter> parameters_for_many() {
    using enum ParameterType;
    std::vector<Parameter> parameters{
        {"dummy", text, "only \"\", as in bitcoind", "\"\""},
        {"amounts", object,
         "an amount in BZT for each address: {\"ADDRESS\": AMOUNT, …}; each address once"},
        without_effect("minconf", number, "1"),
        comment_parameter,
        {"subtractfeefrom", texts,
         "the address from whose amount the fee is taken; possible only if it is the only one",
         "[]"}};
    for (const Parameter& wish : wish_parameters()) parameters.push_back(wish);
    parameters.insert(parameters.end(), {fee_rate_parameter, verbose_parameter, max_fee_parameter,
                                         idempotency_parameter, passphrase_parameter});
    return parameters;
}

std::vector<ErrorCase> errors_for_many() {
    std::vector<ErrorCase> errors = sending_errors();
    errors.push_back({ErrorCode::invalid_parameter,
                      "there is no address, or the fee cannot be taken from the amounts"});
    errors.push_back(no_accounts);
    return errors;
}

/// Returns an empty text unless the link names an epoch that the node's chain lacks.
std::string epoch_warning_of(const Call& call, const light::Link& link) {
    const SignedChain* const chain = call.node.participant().signed_chain();
    const auto warning =
        chain == nullptr ? std::nullopt : light::epoch_warning(link, chain->epochs());
    return warning ? light::terminal_text(*warning) : "";
}

boost::asio::awaitable<Answer> check_link(const Call& call) {
    const auto link = light::link_from_text(call.arguments.text(0));
    if (!link)
        co_return fail(ErrorCode::invalid_parameter, "parameter 'link': " + to_text(link.error()));
    if (const auto wallet = co_await awaited_wallet(call); !wallet)
        co_return unexpected{wallet.error()};
    co_return json::object{{"warning", epoch_warning_of(call, *link)}};
}

/// On a network with a currency, the rows of a run have the ids of the call, or else those that a
/// whole table of them would have.
Result<void, RpcError> add_ids_of_rows(SendOrder& order, const Call& call) {
    const auto wrong = [](std::string_view what) {
        return fail(ErrorCode::invalid_parameter, fmt::format("parameter 'ids': {}", what));
    };
    const std::vector<std::string> given = call.arguments.texts(7);
    if (!call.node.archive().parameters().currency) {
        if (given.empty()) return {};
        return wrong("it needs a network with a unit of its own");
    }
    if (given.empty() && order.run.empty()) return {};
    if (!order.idempotency_key.empty()) {
        return fail(
            ErrorCode::invalid_parameter,
            "on this network, `run` and `ids` name the order in place of `idempotency_key`; "
            "leave that out");
    }
    if (!given.empty() && given.size() != order.outputs.size())
        return wrong("there must be one for each link");
    // A run that 0.3.0 has paid keeps the ids of its name as it was typed.
    std::vector<OrderId> usual = ids_of_rows(order.run, order.outputs);
    const WalletBooks& books = call.node.wallet()->books();
    if (std::ranges::none_of(usual,
                             [&](const OrderId& id) { return books.payment_with(id) != nullptr; }))
        usual = ids_of_rows(run_spelling(order.run), order.outputs);
    for (std::size_t i = 0; i < usual.size(); ++i) {
        order.purposes[i].id = given.empty() ? usual[i] : fixed_from_hex<OrderId>(given[i]);
        if (!order.purposes[i].id) return wrong("each has 32 hexadecimal digits");
    }
    return {};
}

Result<void, RpcError> add_voucher_names(SendOrder& order, const Call& call) {
    const std::vector<std::string> names = call.arguments.texts(8);
    const auto is_plain = [](const std::string& name) {
        return light::check_note(name).has_value();
    };
    if (!names.empty() &&
        (names.size() != order.outputs.size() || !std::ranges::all_of(names, is_plain)))
        return fail(ErrorCode::invalid_parameter,
                    "parameter 'vouchers': there must be one short line for each link");
    for (std::size_t i = 0; i < names.size(); ++i) order.purposes[i].voucher_name = names[i];
    return {};
}

Result<SendOrder, RpcError> order_for_links(const Call& call) {
    const Parameters& rules = call.node.archive().parameters();
    SendOrder payees;
    std::string warning;
    for (const std::string& text : call.arguments.texts(0)) {
        const light::Link link = light::link_from_text(text).value_or(light::Link{});
        const auto payee = address_on(rules, link.address);
        if (!payee || !link.amount ||
            (!link.network.empty() && link.network != light::fingerprint_of(rules.genesis_hash)))
            return fail(ErrorCode::invalid_address_or_key,
                        fmt::format("link {} lacks an amount, or an address of this network",
                                    payees.outputs.size() + 1));
        payees.add_payee(*payee, *link.amount);
        payees.purposes.back().is_single_request = link.kind == light::Link::Kind::once;
        payees.notes.push_back(link.note);
        if (warning.empty()) warning = epoch_warning_of(call, link);
    }
    if (!warning.empty()) call.afterwards.warn(warning);
    if (payees.outputs.empty())
        return fail(ErrorCode::invalid_parameter, "parameter 'links': the list is empty");
    auto order = order_of(call, std::move(payees));
    if (!order) return order;
    if (const auto plain = light::check_note(order->run); !plain)
        return fail(ErrorCode::invalid_parameter, "parameter 'run': " + to_text(plain.error()));
    if (auto added = add_ids_of_rows(*order, call); !added) return unexpected{added.error()};
    if (auto added = add_voucher_names(*order, call); !added) return unexpected{added.error()};
    return order;
}

boost::asio::awaitable<Answer> send_links(const Call& call) {
    if (const auto wallet = wallet_of(call); !wallet) co_return unexpected{wallet.error()};
    const auto order = order_for_links(call);
    if (!order) co_return unexpected{order.error()};
    co_return co_await pay(call, *order);
}

/// Returns the statement as it is at the call, although the node goes on meanwhile: the rows of
/// unconfirmed payments are made at once, and those of confirmed ones do not change. Returns
/// nothing if one of these leaves the chain, or the node stops.
boost::asio::awaitable<std::optional<json::value>> statement_in_steps(const Call& call) {
    const node::NodeWallet& wallet = *call.node.wallet();
    const auto rows_of = [&](const PaymentFacts* payment) {
        return statement_json(
            statement_of(*payment, wallet.books(), wallet.keyring(), wallet.records()),
            call.node.archive().parameters().address_prefix);
    };
    const auto is_confirmed = [&](const PaymentFacts* payment) {
        return wallet.books().status_of(payment) == PaymentStatus::confirmed;
    };
    const std::vector<WalletBooks::Payment> payments = wallet.books().history();
    std::map<WalletBooks::Payment, json::array> unconfirmed;
    for (const PaymentFacts* payment : payments)
        if (!is_confirmed(payment)) unconfirmed[payment] = rows_of(payment);
    JsonList rows;
    std::size_t yielded_at = 0;
    for (const PaymentFacts* payment : payments) {
        const auto made = unconfirmed.extract(payment);
        if (!made && !is_confirmed(payment)) co_return std::nullopt;
        for (const json::value& row : made ? made.mapped() : rows_of(payment)) rows.add(row);
        if (rows.size() < yielded_at + items_between_yields) continue;
        yielded_at = rows.size();
        const bool is_open = co_await call.watch.yield();
        if (!is_open || !wallet_of(call)) co_return std::nullopt;
    }
    co_return rows.slice(0, rows.size());
}

boost::asio::awaitable<Answer> get_statement(const Call& call) {
    for (bool is_open = true; is_open; is_open = co_await call.watch.yield()) {
        const auto wallet = co_await awaited_wallet(call);
        if (!wallet) co_return unexpected{wallet.error()};
        if ((*wallet)->sync_warning()) co_return unexpected{not_up_to_date(**wallet)};
        auto statement = co_await statement_in_steps(call);
        if (statement) co_return *std::move(statement);
    }
    co_return Answer{};
}

}  // namespace

std::vector<Method> wallet_paying_many_methods() {
    return {
        {"sendmany", "Wallet",
         "Pays several addresses by one payment from the wallet, which must be unlocked",
         parameters_for_many(),
         "As sendtoaddress returns it; `amount` is the sum. If the call returns an error, "
         "nothing is paid.",
         errors_for_many(), R"('""' '{"ADDRESS": 1.5, "OTHER_ADDRESS": 0.25}')", send_many},
        {"sendlinks",
         "Wallet",
         "Pays several links by one payment, and keeps the note of each",
         {{"links", ParameterType::texts,
           "[links](spec/formats.md#links), each with `to` and `amount`; only a [network with a "
           "unit](node-reference.md#a-clubs-own-money) reads their `kind`"},
          fee_rate_parameter,
          max_fee_parameter,
          idempotency_parameter,
          passphrase_parameter,
          verbose_parameter,
          {"run", ParameterType::text,
           "a name for the statement's column `run`; on a network with a unit, the ids of the rows "
           "follow from it",
           "null"},
          {"ids", ParameterType::texts,
           "on such a network, the [id](spec/formats.md#ids-and-topics) of each link, as for a "
           "part of "
           "a run",
           "[]"},
          {"vouchers", ParameterType::texts,
           "for each link, the name of the member whose voucher it funds, or an empty text", "[]"}},
         "As sendmany returns it. It pays, and warns, where checklink has a warning.",
         errors_for_many(),
         R"('["#to=ADDRESS&amount=1.5&note=cake"]')",
         send_links},
        {"checklink",
         "Wallet",
         "Checks, before a link is paid, whether it names signers that this node does not follow",
         {{"link", ParameterType::text, "a [link](spec/formats.md#links)"}},
         "An object: `warning` (for the payer; empty unless the link names an epoch that the "
         "node's chain lacks).",
         {no_wallet, {ErrorCode::invalid_parameter, "the link is malformed"}},
         "'#to=ADDRESS&epoch=000000000000000000000000000000ff'",
         check_link},
        {"getstatement",
         "Wallet",
         "Lists the wallet's payments with a row for each payee, oldest first",
         {},
         "A list of objects with the [columns of a statement](wallet-reference.md#statements) as "
         "strings. Empty ones may be missing.",
         {no_wallet, {ErrorCode::wallet_error, "the wallet is not up to date"}},
         "",
         get_statement}};
}

}  // namespace bezant::rpc
