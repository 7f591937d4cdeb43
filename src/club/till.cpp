// SPDX-License-Identifier: Apache-2.0
#include "club/till.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>

#include "core/ledger/reference.hpp"
#include "wallet/books/refunds.hpp"

namespace bezant {

namespace {

/// The history is in the order of the chain, whose times need not rise. So the search ends only
/// after this number of payments in a row from before yesterday.
constexpr std::size_t old_payments_max = 200;

class TillReader {
public:
    TillReader(const WalletBooks& books, const keys::Keyring& keyring, const WalletRecords& records,
               const Register& book)
        : books_(books), keyring_(keyring), records_(records), book_(book) {}

    /// Returns the sales of a payment, without their notes. Its outputs to one code are one sale.
    [[nodiscard]] std::vector<Sale> sales_in(const PaymentFacts& payment) const {
        std::vector<Sale> sales;
        if (payment.transaction.is_coinbase() || books_.own_payments().contains(&payment) ||
            !books_.counts(&payment))
            return sales;
        for (std::size_t i = 0; i < payment.transaction.outputs.size(); ++i) {
            const auto code = books_.income_at(&payment, i);
            const auto price = code ? price_of_code(*code, payment) : std::nullopt;
            if (!price) continue;
            const Amount amount = payment.transaction.outputs[i].amount;
            if (!sales.empty() && !code->has_topic() &&
                address_paid_by(payment.transaction, sales.back().output) == *code) {
                add(sales.back().amount, amount);
                continue;
            }
            sales.push_back({&payment, i, amount, *price, {}, unix_seconds(payment.seen_at)});
            note_refunds(sales.back());
        }
        return sales;
    }

    /// Adds what the register, or else the records, know of a sale's code.
    void describe(Sale& sale) const {
        const std::map<Address, Register::Sign>& signs = book_.signs;
        const Address code = address_paid_by(sale.payment->transaction, sale.output);
        if (const auto sign = signs.find(code); sign != signs.end()) {
            const Sighting* const block = books_.on_chain(sale.payment);
            sale.note = sign->second.record.note;
            sale.is_outdated = sign->second.is_withdrawn &&
                               (block == nullptr || block->height > sign->second.withdrawn_in);
            return;
        }
        const auto is_own = [&](const auto& each) { return each.first.owner == code.owner; };
        const auto is_standing = [](const auto& each) { return each.second.is_standing; };
        sale.note = records_.label({LabelKind::address, code.key().bytes});
        sale.is_foreign = !records_.requests.contains(code.key()) &&
                          (std::ranges::any_of(signs, is_own) ||
                           std::ranges::any_of(records_.requests, is_standing));
    }

private:
    void note_refunds(Sale& sale) const {
        const auto next = refund_for(*sale.payment, sale.output, books_, true);
        if (!next) return;
        sale.refunded = std::min(next->earlier, sale.amount);
        if (sale.refunded == sale.amount) {
            sale.refund = PaymentState::final;
        } else if (const PaymentFacts* const pending = books_.payment_with(next->id)) {
            sale.refund = payment_state(books_, *pending);
        } else {
            const OutPoint id_coin = id_coin_of(lasting_key_of(keyring_), next->id);
            for (const PaymentFacts* tried : books_.graph().spenders(id_coin))
                if (sale.refund != PaymentState::abandoned)
                    sale.refund = payment_state(books_, *tried);
            sale.can_refund = payment_state(books_, *sale.payment) == PaymentState::final;
        }
    }

    /// Returns nothing unless the payment is a sale for this address. Crumbs are a prank, unless
    /// the code asks for so little.
    [[nodiscard]] std::optional<Amount> price_of_code(const Address& code,
                                                      const PaymentFacts& payment) const {
        if (is_kind(code.topic, TopicKind::request) && book_.is_bar(code.owner) &&
            !book_.is_club(public_key_hash(payment.transaction.inputs.front().public_key))) {
            const auto request = records_.requests.find(code.key());
            return request == records_.requests.end() ? Amount{} : request->second.amount;
        }
        if (code.has_topic()) return price_in(code.topic);
        const auto found = records_.requests.find(code.owner);
        if (found == records_.requests.end()) return std::nullopt;
        const PaymentRequest& request = found->second;
        const bool asks_for_crumb = request.amount > Amount{} && keys::is_crumb(request.amount);
        if (!request.is_standing || request.is_later_than(payment) ||
            (!asks_for_crumb && gives_only_crumbs(payment, keyring_)))
            return std::nullopt;
        return request.amount;
    }

    const WalletBooks& books_;
    const keys::Keyring& keyring_;
    const WalletRecords& records_;
    const Register& book_;
};

std::optional<Duration> clock_error_of(const PaymentFacts& payment, const Sighting& block) {
    const Duration error = seconds(std::abs(unix_seconds(payment.seen_at) - block.time));
    return error > sale_clock_error_max ? std::optional{error} : std::nullopt;
}

}  // namespace

Till till_of(const WalletBooks& books, const keys::Keyring& keyring, const WalletRecords& records,
             const Register& book, const TimeZone& zone, Time now, std::size_t listed_max) {
    const TillReader reader{books, keyring, records, book};
    const auto day_of = [&](std::int64_t time) {
        return (zone.local(time) - till_day_start_hour * 3'600) / 86'400;
    };
    const std::int64_t today = day_of(unix_seconds(now));
    Till till;
    bool has_confirmed = false;
    std::size_t old_payments = 0;
    books.visit_history(nullptr, [&](const PaymentFacts* payment) {
        old_payments = day_of(unix_seconds(payment->seen_at)) < today - 1 ? old_payments + 1 : 0;
        for (Sale& sale : reader.sales_in(*payment)) {
            const Sighting* const block = books.on_chain(payment);
            if (block != nullptr && !std::exchange(has_confirmed, true) &&
                day_of(sale.time) >= today - 1)
                till.clock_error = clock_error_of(*payment, *block);
            const PaymentState state = payment_state(books, *payment);
            if (state == PaymentState::final && sale.refund != PaymentState::final &&
                day_of(sale.time) >= today - 1) {
                const Amount kept{sale.amount.value - sale.refunded.value};
                DayTotal& day = day_of(sale.time) >= today ? till.today : till.yesterday;
                ++day.count;
                add(day.sum, kept);
                if (sale.time > unix_seconds(now) - 3'600) add(till.last_hour, kept);
            }
            if (till.newest.size() == listed_max || state == PaymentState::not_sent) continue;
            reader.describe(sale);
            till.newest.push_back(std::move(sale));
        }
        return old_payments < old_payments_max;
    });
    return till;
}

}  // namespace bezant
