// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <fmt/format.h>

#include "club/club_books.hpp"

namespace bezant::test {

inline constexpr std::size_t bar_wallet = 1;

/// What a person has meant by a payment. The model knows nothing of records, ids or labels.
struct Intent {
    enum class Kind : std::uint8_t {
        name,
        address,
        voucher,
        charge,
        dues,
        booking,
        opening,
        row,
        top_up,
        withdrawal,
        asks_for_cash,
        cash_out,
        sale,
        refund,
        price,
        handover
    };
    Kind kind{};
    std::size_t person = 0;
    std::string text{};  ///< her name, a run, a drink, or an idempotency key
    Cents amount = 0;
    std::size_t wallet = 0;  ///< that is named or paid. Wallets are numbered as they are made
    PaymentTopic topic{};    ///< of dues
    TransactionId sale{};    ///< that is refunded, or for which cash is paid out
    RowKind booked{};        ///< a negative `amount` reverses it
};

/// People and debts, as the intents of a chain's payments say.
struct ClubModel {
    struct Charge {
        std::size_t person = 0;
        std::size_t wallet = 0;  ///< that its link pays
        Cents amount = 0;        ///< 0 once it is withdrawn
        std::string run{};
    };
    struct Sale {
        Intent intent;
        Cents refunded = 0;
    };

    std::vector<std::size_t> treasurers{0};
    std::map<std::size_t, std::string> names{};
    std::map<std::size_t, std::size_t> wallets{};  ///< that the treasurer has confirmed
    std::map<PaymentTopic, Charge> charges{};
    std::map<PaymentTopic, Cents> paid{};
    std::map<TransactionId, Sale> sales{};
    std::map<TransactionId, Intent> asking{};            ///< for cash
    std::map<std::string, std::vector<Cents>> prices{};  ///< of each drink; the present one is last
    std::map<Intent::Kind, Cents> sums{};
    std::map<std::size_t, Cents> ahead{};  ///< what each has paid without a charge
    Cents booked_cash = 0;
    Cents bank = 0;
    std::string breach{};

    /// Adds the intents of the chain's next payment.
    void add(const TransactionId& id, const Intent& intent) {
        using enum Intent::Kind;
        if (intent.kind == name) names[intent.person] = intent.text;
        if (intent.kind == address) wallets[intent.person] = intent.wallet;
        if (intent.kind == handover) treasurers.push_back(intent.wallet);
        if (intent.kind == charge)
            charges[intent.topic] = {intent.person, intent.wallet, intent.amount, intent.text};
        if (intent.kind == withdrawal && charges.contains(intent.topic)) {
            charges[intent.topic].amount = 0;
            paid[intent.topic] -= std::exchange(written_off_[intent.topic], 0);
        }
        if (intent.kind == asks_for_cash) asking[id] = intent;
        if (intent.kind == price) prices[intent.text].push_back(intent.amount);
        if (intent.kind == booking) add_booking(intent);
        if (intent.kind == sale || intent.kind == dues) sales[id] = {intent};
        if (intent.kind == refund || intent.kind == cash_out) late_.push_back(intent);
        if (intent.kind == opening || intent.kind == top_up || intent.kind == voucher)
            sums[intent.kind] += intent.amount;
        const bool is_once = intent.kind == voucher || intent.kind == charge ||
                             intent.kind == row || intent.kind == top_up || intent.kind == opening;
        if (is_once && !done_.emplace(intent.kind, intent.person, intent.text).second)
            breach = fmt::format("{} twice", intent.kind == voucher  ? "a voucher"
                                             : intent.kind == charge ? "dues"
                                                                     : "an order");
        const auto confirmed = wallets.find(intent.person);
        if ((intent.kind == row || intent.kind == top_up ||
             (intent.kind == opening && intent.amount > 0)) &&
            confirmed != wallets.end() && intent.wallet < confirmed->second)
            breach = "a replaced wallet is paid";
    }

    /// Call it after the last payment: a refund may come back before its sale.
    void close() {
        using enum Intent::Kind;
        for (const Intent& each : late_) {
            if (each.kind == cash_out && asking.contains(each.sale) &&
                is_office(asking[each.sale].wallet))
                sums[cash_out] += asking[each.sale].amount;
            if (each.kind == refund && sales.contains(each.sale))
                sales[each.sale].refunded += each.amount;
        }
        for (const auto& [id, each] : sales) {
            const Cents kept = each.intent.amount - each.refunded;
            if (kept < 0) breach = "refunds exceed their sale";
            if (each.intent.wallet != bar_wallet && !is_office(each.intent.wallet)) continue;
            if (each.intent.kind == dues) paid[each.intent.topic] += kept;
            if (each.intent.kind == sale || charges.contains(each.intent.topic))
                sums[each.intent.kind] += kept;
        }
    }

    [[nodiscard]] bool is_office(std::size_t wallet) const {
        return std::ranges::count(treasurers, wallet) > 0;
    }

    /// Returns what was charged, less what was paid, plus what was refunded.
    [[nodiscard]] Cents debt_of(std::size_t person) const {
        Cents debt = ahead.contains(person) ? -ahead.at(person) : 0;
        for (const auto& [topic, each] : charges)
            if (each.person == person)
                debt += each.amount - (paid.contains(topic) ? paid.at(topic) : 0);
        return debt;
    }

private:
    void add_booking(const Intent& intent) {
        using enum RowKind;
        const RowKind kind = intent.booked;
        if (kind == dues_in_cash || kind == cash_in) booked_cash += intent.amount;
        if (kind == cash_spent || kind == deposit) booked_cash -= intent.amount;
        if (kind == dues_by_bank || kind == deposit) bank += intent.amount;
        if (kind == bank_spent) bank -= intent.amount;
        others_[kind] += intent.amount;
        if ((kind == cash_in || kind == bank_spent) && others_[kind] < 0)
            breach = "more is taken back than was booked";
        if (kind == other_charge || kind == opening_debt)
            charges[intent.topic] = {intent.person, intent.wallet, intent.amount};
        if (kind != dues_in_cash && kind != dues_by_bank && kind != write_off) return;
        if (kind == write_off) written_off_[intent.topic] += intent.amount;
        Cents& settled = intent.topic.is_zero() ? ahead[intent.person] : paid[intent.topic];
        settled += intent.amount;
        if (settled < 0) breach = "more is taken back than was booked";
    }

    std::set<std::tuple<Intent::Kind, std::size_t, std::string>> done_;
    std::vector<Intent> late_;
    std::map<PaymentTopic, Cents> written_off_;
    std::map<RowKind, Cents> others_;
};

}  // namespace bezant::test
