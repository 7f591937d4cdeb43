// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/payers.hpp"

#include <fmt/format.h>

#include "core/ledger/codec.hpp"

namespace bezant::torture {

namespace {

Amount draw_amount(std::int64_t low, std::int64_t high) {
    return Amount{static_cast<std::uint64_t>(draw_size(luck(), low, high))};
}

/// Calls a method that needs the wallet's secret.
Answer call_unlocked(Node& node, std::string_view method, const json::object& arguments) {
    constexpr int locked = -13;
    Answer answer = node.call(method, arguments);
    if (answer.error != locked) return answer;
    if (luck().chance(1, 4)) {
        json::object with_password = arguments;
        with_password["passphrase"] = password;
        return node.call(method, with_password);
    }
    node.call("walletpassphrase", json::array{password, 10'000});
    return node.call(method, arguments);
}

}  // namespace

Payers::Payers(World& world, Shops& shops)
    : world_(world), shops_(shops), loose_coins_(world.plan.loose_coins) {
    // To try the password of a released wallet takes longer than a run.
    for (Node& node : world.nodes) {
        if (node.plan.wallet && !node.plan.sample && !node.plan.has_shopkeeper)
            world.repeat(world.plan.payment_gap, [this, &node] { use_wallet(node); });
    }
    world.repeat(world.plan.payment_gap, [this] { pay_raw(); });
}

PublicKeyHash Payers::draw_payee() {
    const auto shop = luck().chance(2, 3) ? shops_.new_address() : std::nullopt;
    return shop ? *shop : draw_stranger();
}

Payers::Invoice& Payers::draw_invoice(Node& payer) {
    const PublicKeyHash payee = draw_payee();
    Invoice& invoice = invoices_.emplace_back(payer, payee);
    const std::string key = fmt::format("invoice {}", invoices_.size());
    json::object& arguments = invoice.arguments = {{"idempotency_key", key}, {"comment", key}};
    if (luck().chance(1, 2)) arguments["fee_rate"] = draw_size(luck(), 1, 60);
    const json::value amount = in_json(draw_amount(100'000, 1'500'000'000));
    if (luck().chance(5, 6)) {
        invoice.method = "sendtoaddress";
        arguments["address"] = world_.address_of(payee);
        arguments["amount"] = luck().chance(1, 20) ? "all" : amount;
        return invoice;
    }
    json::object amounts{{world_.address_of(payee), amount}};
    for (auto more = draw_size(luck(), 1, luck().chance(1, 10) ? 2'400 : 60); more > 0; --more)
        amounts[world_.address_of(draw_stranger())] = in_json(draw_amount(1'000, 100'000));
    invoice.method = "sendmany";
    arguments["amounts"] = std::move(amounts);
    return invoice;
}

Answer Payers::pay(Invoice& invoice) {
    Answer answer = call_unlocked(invoice.payer, invoice.method, invoice.arguments);
    invoice.may_be_paid |= answer.error == 0;
    if (!answer) return answer;
    if (!invoice.id.empty() && invoice.id != answer.text() && !invoice.may_be_given_up) {
        broken(Promise::invoice, fmt::format("{} pays one by {} and by {}", invoice.payer.name,
                                             invoice.id, answer.text()));
    }
    invoice.id = answer.text();
    return answer;
}

bool give_up_as_advised(Node& node) {
    const Answer wallet = node.call("getwalletinfo");
    for (const json::value& stuck : items_of(wallet["stuck"]))
        node.call("abandontransaction", json::array{text_in(stuck, "txid")});
    return !items_of(wallet["stuck"]).empty();
}

void Payers::follow_advice(Node& node) {
    if (!node.plan.wallet || items_of(node.call("getwalletinfo")["stuck"]).empty()) return;
    std::vector<Invoice*> open;
    for (std::size_t i = 0; i < invoices_.size(); ++i) {
        Invoice& invoice = invoices_[i];
        if (&invoice.payer != &node || invoice.id.empty() ||
            node.call("gettransaction", json::array{invoice.id})["status"] == "confirmed")
            continue;
        invoice.may_be_given_up = true;
        open.push_back(&invoice);
    }
    give_up_as_advised(node);
    for (Invoice* const invoice : open) pay(*invoice);
}

void Payers::use_wallet(Node& node) {
    if (!node.is_up()) return;
    if (world_.plan.is_term) follow_advice(node);
    const std::uint64_t choice = luck().below(12);
    if (choice == 0) return void(call_unlocked(node, "mergecoins", {}));
    if (choice <= 2 && !invoices_.empty()) {
        Invoice& earlier = luck().pick(invoices_);
        if (choice == 1) return void(pay(earlier));
        if (earlier.id.empty()) return;
        return void(
            call_unlocked(earlier.payer, "bumppayment", {{"txid", earlier.id}, {"fee_rate", 80}}));
    }
    for (auto count = luck().chance(1, 8) ? luck().between(2, 8) : 1; count > 0; --count) {
        Invoice& invoice = draw_invoice(node);
        while (!pay(invoice).has_come && !world_.is_healed) {
            sleep_for(seconds(2));
            world_.await_meeting();
        }
    }
}

void Payers::submit(Node& node, const Transaction& payment) {
    node.call("sendrawtransaction", json::array{to_hex(encoded(payment))});
}

/// Submits a chain of payments to one node, and sometimes a rival of its first to another.
void Payers::pay_raw() {
    if (loose_coins_.empty()) return;
    test::Spend coin = loose_coins_.back();
    loose_coins_.pop_back();
    const auto spend = [&] {
        const Amount amount = draw_amount(10'000, 1'000'000);
        const Amount change{coin.coin.amount.value - amount.value - draw_amount(500, 20'000).value};
        const auto phone = world_.address_of_phone();
        return test::make_payment(
            {&coin, 1}, {{amount, phone ? *phone : draw_payee()}, {change, outsider().owner}},
            world_.plan.parameters);
    };
    if (luck().chance(1, 3)) submit(world_.any_node(), spend());
    Node& node = world_.any_node();
    for (auto length = luck().chance(1, 5) ? draw_size(luck(), 2, 30) : 1; length > 0; --length) {
        const Transaction payment = spend();
        submit(node, payment);
        coin = test::coin_of(payment, 1, outsider());
    }
}

void Payers::check(Invoice& invoice, const Recount& recount) {
    const std::string about = fmt::format("{} of {} ({})", text_in(invoice.arguments, "comment"),
                                          invoice.payer.name, invoice.id);
    const std::size_t times = recount.paid.count(invoice.payee);
    if (times > (invoice.may_be_paid ? 1 : 0))
        broken(Promise::invoice, fmt::format("{} is paid {} times", about, times));
    if ((invoice.id.empty() || invoice.may_be_given_up) && times == 0) return;
    if (static_cast<bool>(pay(invoice)) != (times == 1))
        broken(Promise::invoice, about + " gets the wrong answer when it is ordered again");
    const Answer known = invoice.payer.call("gettransaction", json::array{invoice.id});
    if (!known || known["comment"] != invoice.arguments.at("comment"))
        broken(Promise::loss, about + " is forgotten");
    const Transaction payment =
        transaction_from_bytes(from_hex(text_in(known.value, "hex")).value()).value();
    const bool is_confirmed = recount.payments.contains(transaction_id(payment));
    const bool is_possible = std::ranges::all_of(
        payment.inputs, [&](const Input& input) { return recount.coins.contains(input.previous); });
    if (is_possible || times != (is_confirmed ? 1 : 0))
        broken(Promise::invoice, about + " is not paid by that payment, although it could be");
    // A wallet may use a coin again only if its first payment has lost another one.
    if (!is_confirmed && payment.inputs.size() == 1 &&
        recount.spent_alone.contains(payment.inputs[0].previous))
        broken(Promise::invoice, about + " has lost its coin to another payment of its wallet");
    world_.count(Counted::invoice, times);
    if (text_in(known.value, "status") != (is_confirmed ? "confirmed" : "lost"))
        broken(Promise::wallet, about + " has the status " + text_in(known.value, "status"));
}

void Payers::check(const Recount& recount) {
    for (Invoice& invoice : invoices_) check(invoice, recount);
}

}  // namespace bezant::torture
