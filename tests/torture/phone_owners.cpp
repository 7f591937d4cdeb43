// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/phone_owners.hpp"

#include <fmt/format.h>

namespace bezant::torture {

namespace {

std::optional<PaymentStatus> status_in(const light::LightWallet& wallet, const TransactionId& id) {
    const PaymentFacts* const payment = wallet.books().graph().find(id);
    if (payment == nullptr) return std::nullopt;
    return wallet.books().status_of(payment);
}

std::string troubles_of(const light::LightWallet& wallet) {
    std::string text = fmt::format("is {} at height {}", to_text(wallet.source().state(now())),
                                   wallet.source().progress().checked.value);
    for (const PaymentFacts* payment : wallet.books().waiting())
        text += fmt::format("; {} waits", hash_text(payment->id));
    for (const light::Problem& problem : wallet.source().problems(now()))
        text += "; " + problem.text;
    return text;
}

}  // namespace

PhoneOwners::PhoneOwners(World& world) : world_(world) {
    if (world.plan.phones.empty()) return;
    audit_.emplace(world);
    for (std::size_t i = 0; i < world.plan.phones.size(); ++i) {
        Phone& phone = phones_.emplace_back(world, i, [this](Phone& each) { audit_->note(each); });
        if (world.plan.is_term) {
            world.repeat(world.plan.payment_gap, [this, &phone] { take_out(phone); });
            continue;
        }
        world.repeat(world.plan.payment_gap, [this, &phone] { use(phone); });
        world.repeat(world.plan.payment_gap * 2, [this, &phone] { disturb(phone); });
    }
    world.address_of_phone = [this] { return luck().chance(1, 2) ? draw_address() : std::nullopt; };
}

std::optional<PublicKeyHash> PhoneOwners::draw_address() {
    Phone& phone = luck().pick(phones_);
    // The audit knows only the keys that the words give at once.
    if (phone.wallet() == nullptr || world_.is_healed || addresses_ == keys::reserve_keys)
        return std::nullopt;
    const auto made =
        phone.wallet()->request({.note = fmt::format("sale {}", ++addresses_)}, now());
    phone.drive();
    if (!made || !phone.plan.keyring->path_of(made->owner)) return std::nullopt;
    return made->owner;
}

void PhoneOwners::take_out(Phone& phone) {
    phone.sleep_until({});
    sleep_for(seconds(luck().between(1, 20)));
    use(phone);
    if (luck().chance(1, 2)) disturb(phone);
    sleep_for(seconds(draw_size(luck(), 1, 120)));
    world_.count(Counted::phone_sleep);
    phone.sleep_until(now() + seconds(86'400));
}

void PhoneOwners::use(Phone& phone) {
    if (!orders_.empty() && luck().chance(1, 2)) pay(luck().pick(orders_));
    if (phone.wallet() == nullptr) return;
    const auto draw_output = [](const PublicKeyHash& owner) {
        return Output{Amount{static_cast<std::uint64_t>(draw_size(luck(), 1'000, 300'000))}, owner};
    };
    for (auto count = luck().chance(1, 4) ? luck().between(2, 4) : 1; count > 0; --count) {
        SendOrder order{.outputs = {draw_output(draw_stranger())},
                        .fee = {},
                        .idempotency_key = fmt::format("order {}", orders_.size() + 1)};
        if (const auto other = world_.address_of_phone())
            order.outputs.push_back(draw_output(*other));
        pay(orders_.emplace_back(phone, std::move(order)));
    }
}

void PhoneOwners::pay(Order& order) {
    Phone& phone = order.payer;
    light::LightWallet* const wallet = phone.wallet();
    if (wallet == nullptr || order.is_forgotten) return;
    if (!wallet->keyring().is_unlocked())
        CHECK(wallet->unlock(phone.plan.secret->seed()), "these are its words");
    const auto earlier =
        order.payment ? std::optional{transaction_id(*order.payment)} : std::nullopt;
    const bool is_alive =
        earlier && !has_failed(status_in(*wallet, *earlier).value_or(PaymentStatus::waiting));
    order.order.fee.units_per_byte = wallet->source().fee_rate(now()).value_or(1);
    const auto receipt = wallet->pay(order.order, now());
    const std::string told =
        fmt::format("{}: {}", order.order.idempotency_key,
                    receipt ? hash_text(receipt->payment) : std::string{to_text(receipt.error())});
    say(phone.name, told);
    if (is_alive && (!receipt || receipt->payment != earlier))
        broken(Promise::invoice, fmt::format("{} has paid by {}, and now says {}", phone.name,
                                             hash_text(*earlier), told));
    if (receipt && luck().chance(1, 10)) {
        say(phone.name, "FAULT restarts before it has stored that");
        world_.count(Counted::phone_restart);
        return phone.restart();
    }
    if (receipt) order.payment = wallet->books().graph().find(receipt->payment)->transaction;
    phone.drive();
}

void PhoneOwners::disturb(Phone& phone) {
    if (phone.wallet() == nullptr) return;
    const auto note = [&](Counted fault, std::string_view what) {
        say(phone.name, fmt::format("FAULT {}", what));
        world_.count(fault);
    };
    const std::uint64_t choice = luck().below(9);
    const Duration length = milliseconds(draw_size(luck(), 2'000, 120'000));
    if (choice < 3) {
        note(Counted::phone_sleep, fmt::format("sleeps for {} ms", length.microseconds / 1'000));
        phone.sleep_until(now() + length);
    } else if (choice < 6) {
        note(Counted::phone_restart, "restarts");
        phone.restart();
    } else if (choice == 6) {
        note(Counted::lost_server, "removes or adds a server");
        phone.toggle_server();
    } else if (choice == 7) {
        note(Counted::lost_server,
             fmt::format("is offline for {} ms", length.microseconds / 1'000));
        phone.host.stalled_until = now() + length;
    } else {
        note(Counted::phone_restore, "is restored from its seed phrase");
        for (Order& order : orders_) order.is_forgotten |= &order.payer == &phone;
        phone.restore();
    }
}

void PhoneOwners::wake_all() {
    for (Phone& phone : phones_) phone.sleep_until({});
}

// An owner gives up what has expired, and what servers refuse because a stranger's coin is gone.
void PhoneOwners::follow_advice() {
    for (Phone& phone : phones_) {
        light::LightWallet* const wallet = phone.wallet();
        if (wallet == nullptr) continue;
        const auto problems = wallet->source().problems(now());
        const bool is_told =
            std::ranges::count(problems, light::ProblemKind::undone, &light::Problem::kind) > 0;
        std::vector<TransactionId> stuck;
        for (const PaymentFacts* payment : wallet->books().waiting()) {
            if (has_expired(*payment, now()) ||
                (is_told && !concerns({}, payment->spent, wallet->keyring())))
                stuck.push_back(payment->id);
        }
        for (const TransactionId& id : stuck)
            if (wallet->abandon(id, now())) say(phone.name, "gives up " + hash_text(id));
        if (!stuck.empty()) phone.drive();
    }
    for (Order& order : orders_) {
        if (order.payer.wallet() != nullptr && order.payment &&
            status_in(*order.payer.wallet(), transaction_id(*order.payment)) ==
                PaymentStatus::abandoned)
            pay(order);
    }
}

std::optional<std::string> PhoneOwners::disagreement(const Answer& tip) {
    std::optional<std::string> why;
    for (Phone& phone : phones_) {
        const light::LightWallet* const wallet = phone.wallet();
        if (wallet == nullptr) return phone.name + " has not joined";
        phone.add_all_servers();
        const light::Progress progress = wallet->source().progress();
        if (!tip || hash_text(wallet->stored().chain.tip().name().hash) != tip.text() ||
            wallet->source().state(now()) != WalletState::up_to_date ||
            !wallet->source().is_settled() || progress.scanned != progress.checked ||
            !wallet->books().waiting().empty())
            why = fmt::format("{} {}", phone.name, troubles_of(*wallet));
    }
    if (!why && audit_ && !audit_->is_idle()) return "the audit of light wallets lacks blocks";
    return why;
}

void PhoneOwners::check(const Order& order, const Recount& recount) {
    const std::string about =
        fmt::format("{} of {}", order.order.idempotency_key, order.payer.name);
    const std::size_t times = recount.paid.count(order.order.outputs.front().owner);
    if (times > (order.payment ? 1 : 0))
        broken(Promise::invoice, fmt::format("{} is paid {} times", about, times));
    world_.count(Counted::light_order, times);
    if (!order.payment || order.is_forgotten) return;
    const bool is_abandoned = status_in(*order.payer.wallet(), transaction_id(*order.payment)) ==
                              PaymentStatus::abandoned;
    if (!is_abandoned && std::ranges::all_of(order.payment->inputs, [&](const Input& input) {
            return recount.coins.contains(input.previous);
        }))
        broken(Promise::invoice, about + " is not paid by its payment, although it could be");
    const auto known = order.payer.wallet()->at(now()).made_before(order.order);
    if (!known || known->has_value() != (times == 1))
        broken(Promise::invoice,
               fmt::format("{} is paid {} times, against what its wallet says", about, times));
}

void PhoneOwners::check(const Recount& recount) {
    for (Phone& phone : phones_) audit_->check(phone, recount);
    for (const Order& order : orders_) check(order, recount);
}

}  // namespace bezant::torture
