// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/club_payment.hpp"
#include "club/desk.hpp"
#include "tests/unit/club/club_server.hpp"
#include "tests/unit/club/club_world.hpp"

namespace bezant::test {

/// What the desk and the phones do in a club's years.
class CardYears : public ClubWorld {
public:
    using ClubWorld::ClubWorld;

protected:
    void give_order() {
        using enum DeskOrder::Kind;
        const auto kind =
            std::array{add, replace, top_up, top_up, charge, cash}.at(random_.below(6));
        const auto person = some_member();
        if (kind == add && people_.size() < 8) {
            people_.push_back({fmt::format("Jürgen Ωмега {}", people_.size()), ++wallets_});
            begin({{.kind = add,
                    .text = people_.back().first_name,
                    .card = club_keys(wallets_).owner},
                   people_.size() - 1});
        } else if (kind != add && person) {
            const MemberId id = treasurer().treasury->member_id(name_of(*person));
            if (kind == replace) people_[*person].wallet = ++wallets_;
            begin({{.kind = kind,
                    .members = {id},
                    .text = kind == charge ? some_run() : "",
                    .amount = kind == cash ? 100 : 500,
                    .card = club_keys(people_[*person].wallet).owner},
                   *person});
        }
    }

    void set_price() {
        begin({{.kind = DeskOrder::Kind::price,
                .text = random_.chance(1, 2) ? "Cola" : "Tea",
                .amount = static_cast<Cents>(100 * random_.below(4))}});
        if (orders_.back().order.amount > 0) signs_.push_back(orders_.back().order);
    }

    /// She finds an order in the history of her browser. She has agreed to it back then, or she
    /// agrees again to one that is done.
    void repeat_order() {
        if (orders_.empty()) return;
        Given given = random_.pick(orders_);
        const bool is_done = std::ranges::any_of(chain_.payments, [&](const ChainPayment& each) {
            return order_of_.contains(each.id) && order_of_.at(each.id) == given.order.key;
        });
        const bool is_read_again =
            is_done && given.order.kind != DeskOrder::Kind::price && random_.chance(1, 2);
        if (is_read_again) given.order.head = treasurer().treasury->book().head;
        const bool has_paid = carry_out(given);
        expect(!is_done || !has_paid, "an order is done twice");
        if (is_done) seen.insert("done before");
    }

    /// A member scans any sign that was ever printed. Its link asks for too much.
    void scan_sign() {
        if (signs_.empty()) return;
        const DeskOrder& printed = random_.pick(signs_);
        const std::size_t person = random_.index_below(people_.size());
        ClubSitting at{chain_, device_of(people_[person].wallet)};
        const Address sign{club_keys(bar_wallet).owner,
                           standing_topic(amount_of(printed.amount), printed.text)};
        const auto quantity = static_cast<std::uint32_t>(1 + random_.below(2));
        const auto bill = club_payment(phone_of(at), sign, bezants(9), quantity, *at.wallet, {});
        const std::vector<Cents>& prices = model_.prices[printed.text];
        if (std::ranges::count(prices, printed.amount) == 0)
            return expect(bill && bill->kind == ClubPayment::Kind::other,
                          "a strange sign is the bar's");
        expect(bill.has_value() == (prices.back() == printed.amount), "a sign is misjudged");
        if (!bill) return void(seen.insert("old sign"));
        expect(cents_of(bill->amount) == printed.amount * quantity, "a price is wrong");
        submit(at.sign(order_to(sign, *bill)),
               {{Kind::sale, person, {}, cents_of(bill->amount), bar_wallet}});
    }

    /// A member taps the button of her oldest dues.
    void tap_dues() {
        const auto person = some_member();
        if (!person || !model_.wallets.contains(*person)) return;
        ClubSitting at{chain_, device_of(model_.wallets.at(*person))};
        const auto dues = own_dues(phone_of(at), *at.wallet, [&] { return at.statement; });
        Cents shown = 0;
        for (const auto& [address, each] : dues) shown += cents_of(each.amount);
        expect(shown == std::max<Cents>(model_.debt_of(*person), 0),
               fmt::format("a phone shows dues of {}, and not {}", shown, model_.debt_of(*person)));
        if (dues.empty()) return;
        const auto& [address, bill] = dues.front();
        const auto payment = at.sign(order_to(address, bill));
        expect(payment || balance_of(at.statement) < bill.amount, "dues cannot be paid");
        if (submit(payment, {{Kind::dues,
                              *person,
                              {},
                              cents_of(bill.amount),
                              wallet_with(address.owner),
                              address.topic}}))
            seen.insert("tapped dues");
    }

    /// The desk's reader has followed all reorganisations.
    void audit_phones() {
        const ClubSitting at = treasurer();
        const Treasury& desk = phone_of(at);
        expect(desk.book().head == at.treasury->book().head &&
                   ClubReport::of(desk.books(), {}).owed ==
                       ClubReport::of(at.treasury->books(), {}).owed,
               "the desk and the terminal disagree");
    }

private:
    struct Given {
        DeskOrder order;
        std::size_t person = 0;
    };

    void begin(Given given) {
        given.order.key = fmt::format("random-{}", story_.size());
        given.order.head = treasurer().treasury->book().head;
        orders_.push_back(given);
        if (random_.chance(7, 8)) carry_out(given);
    }

    /// Returns whether it has made a payment.
    bool carry_out(Given given) {
        for (int payments = 0; payments < 2; ++payments) {
            ClubDevice browser{model_.treasurers.back()};
            ClubSitting at{chain_, browser};
            const bool is_stale = given.order.head != at.treasury->book().head;
            const auto step =
                next_desk_step(given.order, {*at.treasury, at.statement, at.keys.seed, at.facts()});
            if (!step && is_stale) seen.insert("stale order");
            if (!step || step->kind == DeskStep::Kind::done) return payments > 0;
            expect(!is_stale || step->kind == DeskStep::Kind::pay, "a stale order is entered");
            const auto payment = at.sign(step->payment);
            if (!payment) return payments > 0;
            order_of_[transaction_id(*payment)] = given.order.key;
            if (!submit(payment, intents_of(given, *payment, step->payment))) return true;
            if (step->kind == DeskStep::Kind::enter)
                given.order.head = Hash256{transaction_id(*payment).bytes};
        }
        expect(false, "an order does not end");
        return true;
    }

    std::vector<Intent> intents_of(const Given& given, const Transaction& payment,
                                   const SendOrder& sent) const {
        using enum DeskOrder::Kind;
        const auto& [order, person] = given;
        if (order.kind == price) return {{Kind::price, 0, order.text, order.amount}};
        if (order.kind == top_up)
            return {{Kind::top_up, person, order.key, order.amount,
                     wallet_with(sent.outputs.at(0).owner)}};
        std::vector<Intent> all;
        if (order.kind == add) all.push_back({Kind::name, person, order.text});
        if (order.kind == add || order.kind == replace)
            all.push_back({Kind::address, person, {}, 0, wallet_with(order.card)});
        for (const RegisterRecord& each : content_of(payment).records) {
            if (const auto* const paid = std::get_if<CashRecord>(&each))
                all.push_back({Kind::cash, person, {}, cents_of(paid->amount), 0, paid->dues});
            if (const auto* const run = std::get_if<ChargeRecord>(&each))
                all.push_back({Kind::charge, person, order.text, order.amount,
                               model_.treasurers.back(), run->lines.at(0).topic});
        }
        return all;
    }

    SendOrder order_to(const Address& payee, const ClubPayment& bill) const {
        SendOrder order{.outputs = {},
                        .fee = {},
                        .idempotency_key = fmt::format("random-{}", story_.size()),
                        .requested = bill.requested};
        order.add_payee(payee, bill.amount);
        return order;
    }

    /// Returns the books as a browser reads them. Now and then it starts again from its cache.
    const Treasury& phone_of(const ClubSitting& at) {
        const ClubIdentity club = chain_.identity(at.keys);
        auto& reader = readers_[at.device.wallet];
        if (!reader || random_.chance(1, 4)) {
            reader = std::make_unique<light::ClubReader>(
                club,
                reader ? BooksCache::from_bytes(BooksCache{reader->chain()}.bytes(club), club).chain
                       : ClubChain{});
        }
        server_.follow(chain_);
        server_.serve(*reader);
        expect(reader->is_at(server_.node.tip().name()), "a phone does not reach the tip");
        return reader->treasury();
    }

    ClubServer server_{chain_};
    std::map<std::size_t, std::unique_ptr<light::ClubReader>> readers_;
    std::vector<Given> orders_;
    std::vector<DeskOrder> signs_;
    std::map<TransactionId, std::string> order_of_;  ///< the key of the order that made a payment
};

}  // namespace bezant::test
