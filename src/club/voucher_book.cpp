// SPDX-License-Identifier: Apache-2.0
#include "club/voucher_book.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include <set>
#include "club/member_name.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/currency.hpp"
#include "core/text/table.hpp"
#include "wallet/books/order_ids.hpp"

namespace bezant {

namespace {

constexpr Amount voucher_amount_min{units_per_bezant / 100};

using IncomeByPayer = std::multimap<PublicKeyHash, const StatementRow*>;

/// Returns the row by which a voucher's money has come back, or null. A small return does not
/// count, because the holder could send a little back, and keep the rest. Neither does other money
/// that was sent to its address; a released node does not tell that apart.
const StatementRow* return_of(const IssuedVoucher& issued, const PublicKeyHash& owner,
                              const IncomeByPayer& income) {
    const Amount least{issued.amount.value / 100 * 99};
    for (auto [each, end] = income.equal_range(owner); each != end; ++each) {
        const StatementRow& row = *each->second;
        if ((row.is_counted || row.status == PaymentStatus::confirmed) && row.amount >= least &&
            (!row.coin || row.coin == issued.voucher.coin))
            return &row;
    }
    return nullptr;
}

PublicKeyHash salt_in(const PaymentTopic& topic) { return Address{{}, topic}.key(); }

}  // namespace

// The salt of a payment is the owner in its first row or, with a currency, the topic of its rows.
// Its vouchers are the rows that pay the keys of that salt, in their order.
Result<void> VoucherBook::read(const WalletStatement& statement, const std::set<OutPoint>& used) {
    IncomeByPayer income;
    for (const StatementRow& row : statement)
        if (row.payer) income.emplace(*row.payer, &row);
    all_.clear();
    issued_.clear();
    payments_ = 0;
    has_pending_ = false;
    std::optional<TransactionId> payment;
    PublicKeyHash salt;
    std::uint32_t index = 0;
    std::uint32_t number = 0;
    for (const StatementRow& row : statement) {
        const Address& paid = row.address;
        if (std::exchange(payment, row.payment) != row.payment) {
            salt = currency_ ? salt_in(paid.topic) : paid.owner;
            index = 0;
            if (!currency_) continue;
        }
        if (!row.is_outgoing || !row.output || row.amount <= reserve()) continue;
        // Only the rows of a former treasurer are confirmed without counting.
        const bool is_inherited = row.status == PaymentStatus::confirmed && !row.is_counted;
        if (currency_ && !is_kind(paid.topic, TopicKind::voucher)) continue;
        const Voucher::Secret secret =
            is_inherited ? inherited_[paid.owner] : voucher_secret(seed_, salt, index);
        if (!is_inherited && paid.owner != voucher_owner(secret)) continue;
        if (++index == 1) ++payments_;
        if (row.is_stuck) return unexpected{error_of_stuck(row)};
        if (row.status == PaymentStatus::waiting) has_pending_ = true;
        if (row.status != PaymentStatus::confirmed) continue;
        all_.push_back({.number = ++number,
                        .voucher = {secret, {row.payment, *row.output}},
                        .amount = Amount{row.amount.value - reserve().value},
                        .name = row.voucher_name,
                        .time = row.time,
                        .id = row.ids.empty() ? OrderId{} : row.ids.front()});
        const auto* const back = used.contains(all_.back().voucher.coin)
                                     ? nullptr
                                     : return_of(all_.back(), paid.owner, income);
        if (back == nullptr) issued_.push_back(all_.back());
        if (back != nullptr && back->status != PaymentStatus::confirmed) has_pending_ = true;
    }
    used_ids_ = used_ids(statement);
    return {};
}

void VoucherBook::recognise(std::span<const VoucherOrder> orders) {
    constexpr std::uint16_t numbers_max = 8;
    if (!currency_) return;
    std::map<OrderId, std::string> names;
    for (const VoucherOrder& order : orders) {
        for (std::uint16_t number = 0; number < numbers_max; ++number) {
            for (const OrderId& id :
                 {id_of_voucher(order.member, number), released_id_of_voucher(order.name, number),
                  released_id_of_voucher(decomposed(order.name), number)})
                names[id] = order.name;
        }
    }
    for (IssuedVoucher& each : issued_)
        if (names.contains(each.id) && (each.name.empty() || member_in(each.id)))
            each.name = names[each.id];
}

const IssuedVoucher* VoucherBook::named(std::string_view name) const {
    auto found = std::ranges::find(issued_, name, &IssuedVoucher::name);
    if (found == issued_.end())
        found = std::ranges::find(issued_, decomposed(name),
                                  [](const IssuedVoucher& each) { return decomposed(each.name); });
    return found == issued_.end() ? nullptr : &*found;
}

Result<std::vector<VoucherOrder>> VoucherBook::unfunded(std::span<const VoucherOrder> orders,
                                                        bool may_repeat) const {
    std::map<std::string, std::string> unlisted;  // names by their likeness
    for (const IssuedVoucher& each : issued_)
        if (std::ranges::count(orders, each.name, &VoucherOrder::name) == 0)
            for (const std::string& like : {likeness_of(each.name), outline_of(each.name)})
                unlisted[like] = each.name;
    std::vector<VoucherOrder> open;
    for (const VoucherOrder& order : orders) {
        const auto refusal = [&](std::string what, std::string advice) {
            return unexpected{Error{order.where, std::move(what), std::move(advice)}};
        };
        if (order.amount < voucher_amount_min)
            return refusal(
                fmt::format("a voucher has at least {}", money_text(voucher_amount_min, currency_)),
                "raise the amount");
        if (const IssuedVoucher* const old = named(order.name)) {
            if (old->amount == order.amount) continue;
            return refusal(fmt::format("{} has got a voucher of {}", order.name,
                                       money_text(old->amount, currency_)),
                           "take that back, or give the second one another name");
        }
        auto like = unlisted.find(likeness_of(order.name));
        if (like == unlisted.end()) like = unlisted.find(outline_of(order.name));
        if (like != unlisted.end() && !may_repeat)
            return refusal(like->second + " has got a voucher, with this name in another spelling",
                           "remove the row or, for another person, add --again");
        open.push_back(order);
    }
    if (open.empty() || named("") == nullptr || may_repeat) return open;
    return unexpected{
        input_error("this wallet has vouchers whose names it does not know, as after a restoration",
                    "if nobody in this list has got one, add --again")};
}

std::vector<Payout> VoucherBook::payouts_for(std::span<const VoucherOrder> orders,
                                             const PublicKeyHash& salt) const {
    const PaymentTopic topic =
        currency_ ? topic_of(TopicKind::voucher, to_hex(salt.view())) : PaymentTopic{};
    std::vector<Payout> payouts;
    if (!currency_)
        payouts.push_back({address_of(salt, prefix_), voucher_salt_amount, "salt of vouchers"});
    // The order of outputs is public, and must not follow the list. Only the issuer has the seed.
    std::multimap<Hash256, const VoucherOrder*> shuffled;
    for (const VoucherOrder& each : orders) {
        shuffled.emplace(tagged_hasher("bezant/voucher/order")
                             .update(seed_.view())
                             .update(salt.view())
                             .update(as_bytes(each.name))
                             .finish(),
                         &each);
    }
    std::uint32_t index = 0;
    for (const auto& [rank, order] : shuffled) {
        Amount amount = order->amount;
        add(amount, reserve());
        const auto secret = voucher_secret(seed_, currency_ ? salt_in(topic) : salt, index++);
        payouts.push_back({address_of(Address{voucher_owner(secret), topic}, prefix_), amount,
                           std::string{voucher_note} + order->name});
        payouts.back().voucher_name = order->name;
        std::optional<OrderId>& id = payouts.back().id;
        for (std::uint16_t number = 0; currency_ && (!id || used_ids_.contains(*id)); ++number)
            id = id_of_voucher(order->member, number);
    }
    return payouts;
}

std::string VoucherBook::next_idempotency_key() const {
    return fmt::format("vouchers-{}", payments_);
}

}  // namespace bezant
