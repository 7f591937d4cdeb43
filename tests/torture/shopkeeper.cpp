// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/shopkeeper.hpp"

#include <fmt/format.h>

#include "core/ledger/address.hpp"
#include "core/ledger/codec.hpp"
#include "tests/torture/payers.hpp"

namespace bezant::torture {

void Shopkeeper::await(std::string_view failure, const std::function<bool()>& is_so) const {
    const Duration interval = seconds(world_.plan.parameters.block_interval_seconds);
    const Time end = now() + seconds(600) + interval * 200;
    for (Duration gap = milliseconds(10); !is_so(); gap = std::min(gap * 2, interval)) {
        if (now() > end) broken(Promise::wallet, fmt::format("{}: {}", node_.name, failure));
        sleep_for(gap);
    }
}

bool Shopkeeper::is_paid(const std::string& address) {
    const Answer rows = node_.call("listreceivedbyaddress", json::array{3, true});
    return std::ranges::any_of(items_of(rows.value), [&](const json::value& row) {
        return text_in(row, "address") == address &&
               amount_from_json(member_of(row, "amount")) > Amount{};
    });
}

void Shopkeeper::sell() {
    const json::array order{fmt::format("order {} costs 0.01", paid_addresses_.size())};
    Answer address;
    await("its shop takes no order",
          [&] { return bool{address = node_.call("getlabeladdress", order)}; });
    if (!paid_addresses_.insert(address.text()).second)
        broken(Promise::wallet, node_.name + " gives goods for an old payment");
    const Transaction payment =
        test::make_payment({&coin_, 1},
                           {{Amount{1'000'000}, owner_of_address(address.text(), "tbzt").value()},
                            {Amount{coin_.coin.amount.value - 1'100'000}, outsider().owner}},
                           world_.plan.parameters);
    coin_ = test::coin_of(payment, 1, outsider());
    await("an order is never paid", [&] {
        miner_.call("sendrawtransaction", json::array{to_hex(encoded(payment))});
        return is_paid(address.text());
    });
}

void Shopkeeper::restart(std::function<void()> between) {
    node_.switch_off();
    node_.before_start = std::move(between);
    node_.switch_on();
}

void Shopkeeper::restore_from_words() {
    // A new machine knows only the first peer, and cannot know more than that.
    Node& first = world_.nodes.front();
    first.switch_on();
    sell();
    await("the first peer does not catch up", [&] {
        return first.call("getbestblockhash").value == node_.call("getbestblockhash").value;
    });
    say(node_.name, "FAULT is restored from its seed phrase");
    world_.count(Counted::restored_wallet);
    node_.next_loss = Loss::store;
    restart([&] {
        const Bytes file = encoded(node_.plan.wallet->file);
        node_.disk.put("wallet", std::nullopt);
        node_.disk.put("wallet/my.bzw", std::string{file.begin(), file.end()});
    });
    sell();
}

void Shopkeeper::put_backup_back() {
    const std::string backup = fmt::format("backup-{}", paid_addresses_.size());
    const auto recover = [this, backup] { node_.run_on_wallet("recover", backup); };
    std::string copy;
    restart([&] {
        node_.run_on_wallet("backup", backup);
        copy = node_.disk.find("wallet/my.bzw.db")->content();
    });
    sell();
    restart({});
    sleep_for(seconds(world_.plan.parameters.block_interval_seconds) * 4);
    say(node_.name, "FAULT gets an old database back");
    world_.count(Counted::old_backup);
    const std::uint64_t life = node_.lives();
    node_.before_start = [&] {
        if (luck().chance(1, 3)) return recover();
        node_.disk.put("wallet/my.bzw.db", copy);
        node_.after_refusal = recover;
    };
    node_.crash();
    await("it lacks a payment after its backup was put back", [&] {
        return node_.lives() != life && std::ranges::all_of(paid_addresses_, [&](const auto& each) {
                   return is_paid(each);
               });
    });
}

Answer Shopkeeper::pay_dues() {
    return node_.call("sendtoaddress",
                      json::object{{"address", world_.address_of(dues_.back())},
                                   {"amount", "0.1"},
                                   {"idempotency_key", fmt::format("dues {}", dues_.size())},
                                   {"passphrase", password},
                                   {"fee_rate", 200}});
}

void Shopkeeper::pay_and_leave() {
    dues_.push_back({{0xdd, static_cast<Byte>(dues_.size())}});
    Answer paid;
    await("it cannot pay", [&] { return bool{paid = pay_dues()}; });
    last_dues_ = paid.text();
    const Answer payment = node_.call("gettransaction", json::array{last_dues_});
    node_.switch_off();
    await("its payment is never confirmed", [&] {
        miner_.call("sendrawtransaction", json::array{text_in(payment.value, "hex")});
        return miner_.call("gettxout", json::array{last_dues_, 0, false}).value.is_object();
    });
}

void Shopkeeper::return_alone() {
    say(node_.name, "FAULT comes back alone after weeks");
    world_.count(Counted::weeks_away);
    node_.switch_on();
    sleep_for(seconds(20));
    if (!give_up_as_advised(node_) && luck().chance(1, 2))
        node_.call("abandontransaction", json::array{last_dues_});
    pay_dues();
    if (node_.has_warned("PAYMENT EXPIRED: " + last_dues_))
        broken(Promise::state, node_.name + " advises to give up a confirmed payment");
}

void Shopkeeper::check(const Recount& recount) const {
    for (const PublicKeyHash& payee : dues_)
        if (recount.paid.count(payee) > 1)
            broken(Promise::invoice, node_.name + " has paid its dues twice");
}

}  // namespace bezant::torture
