// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/club_payment.hpp"
#include "club/orders/order.hpp"
#include "tests/unit/club/club_server.hpp"
#include "tests/unit/club/club_world.hpp"

namespace bezant::test {

/// What the treasurer orders, and what the phones do in a club's years.
class CardYears : public ClubWorld {
public:
    using ClubWorld::ClubWorld;

protected:
    void give_order() {
        using enum ClubOrder::Kind;
        const auto kind =
            std::array{add, replace, rename, top_up, top_up, expense, charge, withdraw}.at(
                random_.below(8));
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
            ClubOrder order{.kind = kind,
                            .members = {id},
                            .amount = 500,
                            .card = club_keys(people_[*person].wallet).owner};
            if (kind == charge || kind == withdraw) order.text = some_run();
            if (kind == rename) order.text = fmt::format("=Zoë; Берг | #{}: (a)", story_.size());
            if (kind == expense)
                std::tie(order.text, order.amount) = std::pair{"Crates", explained_expense};
            if (kind == top_up && random_.chance(1, 2))
                order.key = fmt::format("{} {}", *person, some_run());
            begin({order, *person});
        }
    }

    /// She books anything for any day, ticks off a run, or cancels a booking.
    void book_money() {
        using enum RowKind;
        const auto person = some_member();
        if (!person) return;
        const ClubSitting at = treasurer();
        const RowKind kind = std::array{dues_in_cash, dues_by_bank, dues_by_bank, write_off,
                                        other_charge, cash_in,      bank_spent,   deposit}
                                 .at(random_.below(8));
        ClubOrder order{.kind = ClubOrder::Kind::book,
                        .amount = std::array<Cents, 4>{100, 100, 700, -100}.at(random_.below(4)),
                        .booking = kind};
        if (rule_of(kind).has(Account::dues_owed))
            order.members = {at.treasury->member_id(name_of(*person))};
        if (random_.chance(1, 3))
            order.day =
                static_cast<std::uint16_t>(chain_.time_at(chain_.height() / 2) / seconds_per_day);
        if (kind == dues_by_bank && random_.chance(1, 3))
            std::tie(order.kind, order.text, order.rates) =
                std::tuple{ClubOrder::Kind::tick_off, some_run(), std::vector{bezants(5)}};
        if (const auto& all = at.treasury->club_register().bookings;
            !all.empty() && random_.chance(1, 5)) {
            order = {.kind = ClubOrder::Kind::cancel,
                     .cancelled = std::next(all.begin(),
                                            static_cast<std::ptrdiff_t>(random_.below(all.size())))
                                      ->first};
        }
        begin({order, *person});
    }

    /// She pastes a row of her sheet, perhaps again and with another balance.
    void move_in() {
        auto person = some_member();
        Newcomer row{.name = {},
                     .balance = std::array<Cents, 3>{-500, 300, 900}.at(random_.below(3)),
                     .rate = bezants(5)};
        if (!person || (people_.size() < 8 && random_.chance(1, 3))) {
            person = people_.size();
            people_.push_back({fmt::format("Jürgen Ωмега {}", *person), ++wallets_});
            row.card = club_keys(wallets_).owner;
        }
        row.name = name_of(*person);
        begin({{.kind = ClubOrder::Kind::move_in, .people = {row}}, *person});
    }

    /// She pays cash for any payment that asks for it, perhaps once more.
    void pay_cash_out() {
        if (model_.asking.empty()) return;
        const auto& [id, intent] =
            *std::next(model_.asking.begin(),
                       static_cast<std::ptrdiff_t>(random_.below(model_.asking.size())));
        begin({{.kind = ClubOrder::Kind::cash_out, .sale = {id, 0}}, intent.person});
    }

    void set_price() {
        begin({{.kind = ClubOrder::Kind::price,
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
        const bool is_read_again = is_done && given.order.kind != ClubOrder::Kind::price &&
                                   given.order.kind != ClubOrder::Kind::rename &&
                                   given.order.kind != ClubOrder::Kind::withdraw &&
                                   given.order.kind != ClubOrder::Kind::move_in &&
                                   random_.chance(1, 2);
        if (is_read_again) given.order.head = treasurer().treasury->club_register().head;
        const bool has_paid = carry_out(given);
        expect(!is_done || !has_paid || given.order.kind == ClubOrder::Kind::move_in,
               "an order is done twice");
        if (is_done) seen.insert("done before");
    }

    /// A member scans any sign that was ever printed. Its link asks for too much.
    void scan_sign() {
        if (signs_.empty()) return;
        const ClubOrder& printed = random_.pick(signs_);
        const std::size_t person = random_.index_below(people_.size());
        ClubSitting at{chain_, device_of(people_[person].wallet)};
        const Address sign{club_keys(bar_wallet).owner,
                           standing_topic(amount_of(printed.amount), printed.text)};
        const auto quantity = static_cast<std::uint32_t>(1 + random_.below(2));
        const auto bill = club_payment(phone_of(at), sign, bezants(9), quantity, {});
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
        const auto dues = own_dues(phone_of(at), [&] { return at.statement; });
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
        expect(desk.club_register().head == at.treasury->club_register().head &&
                   figures_of(desk, {}) == figures_of(*at.treasury, {}),
               "the desk and the terminal disagree");
    }

    SendOrder order_to(const Address& payee, const ClubPayment& bill) const {
        SendOrder order{.outputs = {},
                        .fee = {},
                        .idempotency_key = fmt::format("random-{}", story_.size()),
                        .requested = bill.requested};
        order.add_payee(payee, bill.amount);
        return order;
    }

private:
    struct Given {
        ClubOrder order;
        std::size_t person = 0;
    };

    void begin(Given given) {
        if (given.order.key.empty()) given.order.key = fmt::format("random-{}", story_.size());
        given.order.head = treasurer().treasury->club_register().head;
        orders_.push_back(given);
        if (random_.chance(7, 8)) carry_out(given);
    }

    /// The desk names a member by her id, and its browser knows only the chain. The terminal gets
    /// her name as it is typed, on a device with labels and requests.
    ClubOrder typed_in_terminal(const Given& given) {
        ClubOrder order = given.order;
        if (order.members.empty()) return order;
        order.name = typed(name_of(given.person));
        order.members.clear();
        return order;
    }

    /// Takes the steps of an order at the desk or in the terminal. Unless the terminal has drafts,
    /// both must pay the same, or refuse. Returns whether it has made a payment.
    bool carry_out(Given given) {
        for (int payments = 0; payments < 3; ++payments) {
            ClubDevice browser{model_.treasurers.back()};
            ClubSitting desk{chain_, browser};
            ClubSitting terminal = treasurer();
            const std::array steps{desk.step_of(given.order),
                                   terminal.step_of(typed_in_terminal(given))};
            const auto drafts = terminal.treasury->drafts({});
            const auto of_desk = desk.treasury->drafts({});
            const bool is_alike = drafts && of_desk &&
                                  drafts->description == of_desk->description &&
                                  is_known(given, desk) && is_known(given, terminal);
            if (is_alike) {
                expect(effect_of(steps[0]) == effect_of(steps[1]),
                       fmt::format("desk and terminal differ on order {}: {}; {}",
                                   std::to_underlying(given.order.kind),
                                   steps[0] ? "paid" : steps[0].error().what,
                                   steps[1] ? "paid" : steps[1].error().what));
                seen.insert(steps[0] ? "same payment" : "same refusal");
            }
            const bool is_typed = is_alike && random_.chance(1, 2);
            const auto& step = steps.at(is_typed ? 1 : 0);
            const bool is_stale = given.order.head != desk.treasury->club_register().head;
            if (!step && is_stale) seen.insert("stale order");
            if (step && step->kind == OrderStep::Kind::done && is_known(given, desk)) {
                for (const auto& [topic, due] : model_.charges)
                    expect(given.order.kind != ClubOrder::Kind::withdraw || due.amount == 0 ||
                               due.person != given.person || due.run != given.order.text,
                           "cancelled dues stay");
            }
            if (!step || step->kind == OrderStep::Kind::done) return payments > 0;
            expect(!is_stale || step->kind == OrderStep::Kind::pay, "a stale order is entered");
            const auto payment = (is_typed ? terminal : desk).sign(step->payouts);
            if (!payment) return payments > 0;
            if (given.order.kind != ClubOrder::Kind::expense || step->kind == OrderStep::Kind::pay)
                order_of_[transaction_id(*payment)] = given.order.key;
            if (!submit(payment, intents_of(given, *payment, *desk.treasury))) return true;
            if (step->kind == OrderStep::Kind::enter)
                given.order.head = Hash256{transaction_id(*payment).bytes};
        }
        expect(false, "an order does not end");
        return true;
    }

    /// Whether the order's id and name still mean one member. Undone blocks may have changed that.
    bool is_known(const Given& given, const ClubSitting& at) const {
        const KnownMember* const member =
            at.treasury->members().find(name_of(given.person)).value_or(nullptr);
        return given.order.members.empty() ||
               (member != nullptr && member->id == given.order.members.front());
    }

    static std::string effect_of(const Result<OrderStep>& step) {
        if (!step) return "refusal";
        std::string text;
        for (const Payout& each : step->payouts)
            text += fmt::format("{} {} {}\n", each.address, each.amount.value,
                                to_hex(each.id.value().view()));
        return text;
    }

    /// The model takes from the records only how a booking is divided among a member's debts.
    std::vector<Intent> bookings_in(const Transaction& payment, std::size_t person,
                                    const Treasury& treasury) {
        std::vector<Intent> all;
        for (const RegisterRecord& each : content_of(payment).records) {
            const auto* const record = std::get_if<BookingRecord>(&each);
            if (record == nullptr) continue;
            for (const auto& [other, name] : model_.names)
                if (treasury.name_of(record->member) == name) person = other;
            const bool is_debt = rule_of(record->kind).debit == Account::dues_owed;
            all.push_back({Kind::booking,
                           person,
                           {},
                           (record->is_reversal ? -1 : 1) * cents_of(record->amount),
                           model_.treasurers.back(),
                           is_debt ? topic_of_booking(record->id) : record->dues,
                           {},
                           record->kind});
            if (record->kind == RowKind::opening_debt) all.push_back({Kind::opening, person});
            if (record->is_reversal) seen.insert("reversal");
            if (record->kind == RowKind::dues_by_bank && record->dues.is_zero())
                seen.insert("paid ahead");
        }
        return all;
    }

    std::vector<Intent> intents_of(const Given& given, const Transaction& payment,
                                   const Treasury& treasury) {
        using enum ClubOrder::Kind;
        const auto& [order, person] = given;
        if (order.kind == cash_out)
            return {{.kind = Kind::cash_out, .sale = order.sale.transaction}};
        if (order.kind == rename) return {{Kind::name, person, order.text}};
        if (order.kind == expense) return {};
        std::vector<Intent> all = bookings_in(payment, person, treasury);
        if (order.kind == move_in &&
            payment.outputs.at(0).owner != treasury.club_register().board) {
            seen.insert("opening credit");
            return {{Kind::opening,
                     person,
                     {},
                     order.people[0].balance,
                     wallet_with(payment.outputs.at(0).owner)}};
        }
        if (order.kind == withdraw) {
            for (const auto& [topic, due] : model_.charges)
                if (due.person == person && due.run == order.text)
                    all.push_back({.kind = Kind::withdrawal, .topic = topic});
            return all;
        }
        if (order.kind == price) return {{Kind::price, 0, order.text, order.amount}};
        if (order.kind == top_up)
            return {{Kind::top_up, person, order.key, order.amount,
                     wallet_with(payment.outputs.at(0).owner)}};
        if (order.kind == add) all.push_back({Kind::name, person, order.text});
        if (order.kind == add || order.kind == replace)
            all.push_back({Kind::address, person, {}, 0, wallet_with(order.card)});
        Cents booked = 0;
        for (const Intent& each : all) booked += each.kind == Kind::booking ? each.amount : 0;
        expect(order.kind != book || booked == order.amount, "another amount is booked");
        for (const RegisterRecord& each : content_of(payment).records) {
            if (order.kind == move_in && std::holds_alternative<NameRecord>(each))
                all.push_back({Kind::name, person, order.people[0].name});
            if (order.kind == move_in && std::holds_alternative<PayeeRecord>(each))
                all.push_back({Kind::address, person, {}, 0, wallet_with(order.people[0].card)});
            if (const auto* const run = std::get_if<ChargeRecord>(&each))
                all.push_back({Kind::charge, person, order.text, order.amount,
                               model_.treasurers.back(), run->lines.at(0).topic});
        }
        return all;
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
        const ClubBooks& books = reader->treasury().books();
        expect(books.journal == ClubBooks{club, reader->chain()}.journal,
               "the journal differs from a recount");
        expect_no_row_vanishes(books, shown_rows_[at.device.wallet]);
        return reader->treasury();
    }

    using Identities = std::set<decltype(JournalRow{}.identity())>;

    /// Each row that a treasurer's desk has shown is in its journal, or is listed as undone.
    void expect_no_row_vanishes(const ClubBooks& books, Identities& shown) {
        Identities known;
        for (const JournalRow& row : books.journal)
            known.insert({row.identity(), row.identity(false)});
        for (const JournalRow& row : books.undone) {
            expect(!known.contains(row.identity()), "a row is both undone and counted");
            seen.insert("undone row");
        }
        for (const JournalRow& row : books.undone) {
            known.insert({row.identity(), row.identity(false)});
            expect(row.refunds == 0, "an undone row points into another journal");
        }
        expect(std::ranges::includes(known, shown), "a row has vanished");
        shown.clear();
        for (const JournalRow& row : books.journal)
            if (row.kind != RowKind::transfer && books.book.is_office(books.club.own))
                shown.insert(row.identity());
    }

    ClubServer server_{chain_};
    std::map<std::size_t, Identities> shown_rows_;
    std::map<std::size_t, std::unique_ptr<light::ClubReader>> readers_;
    std::vector<Given> orders_;
    std::vector<ClubOrder> signs_;
    std::map<TransactionId, std::string> order_of_;  ///< the key of the order that made a payment
};

}  // namespace bezant::test
