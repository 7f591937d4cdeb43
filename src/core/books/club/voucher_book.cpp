// SPDX-License-Identifier: Apache-2.0
#include "core/books/club/voucher_book.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include <set>
#include "core/base/hex.hpp"
#include "core/books/order_ids.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/currency.hpp"
#include "core/text/table.hpp"

namespace bezant {

namespace {

/// The label of a voucher's output is this text and the member's name.
constexpr std::string_view voucher_note = "voucher for ";
/// A payment for vouchers first pays so much to a random owner, the salt of their secrets.
constexpr Amount salt_amount{10'000};
constexpr Amount voucher_amount_min{units_per_bezant / 100};

using IncomeByPayer = std::multimap<std::string_view, const StatementRow*>;

/// Returns the row by which a voucher's money has come back, or null. A small return does not
/// count, because the holder could send a little back, and keep the rest.
const StatementRow* return_of(std::string_view voucher, Amount amount,
                              const IncomeByPayer& income) {
    const Amount least{amount.value / 100 * 99};
    for (auto [each, end] = income.equal_range(voucher); each != end; ++each)
        if (each->second->is_counted && each->second->amount >= least) return each->second;
    return nullptr;
}

PublicKeyHash salt_in(const PaymentTopic& topic) { return Address{{}, topic}.key(); }

}  // namespace

// The salt of a payment is the owner in its first row or, with a currency, the topic of its rows.
// Its vouchers are the rows that pay the keys of that salt, in their order.
Result<void> VoucherBook::read(const WalletStatement& statement) {
    IncomeByPayer income;
    for (const StatementRow& row : statement)
        if (!row.payer.empty()) income.emplace(row.payer, &row);
    issued_.clear();
    payments_ = 0;
    has_pending_ = false;
    std::optional<TransactionId> payment;
    PublicKeyHash salt;
    std::uint32_t index = 0;
    std::uint32_t number = 0;
    for (const StatementRow& row : statement) {
        const Address paid = address_from_text(row.address, prefix_).value_or(Address{});
        if (std::exchange(payment, row.payment) != row.payment) {
            salt = currency_ ? salt_in(paid.topic) : paid.owner;
            index = 0;
            if (!currency_) continue;
        }
        if (!row.is_outgoing || !row.output || row.amount <= reserve()) continue;
        const Voucher::Secret secret = voucher_secret(seed_, salt, index);
        if (paid.owner != voucher_owner(secret)) continue;
        if (++index == 1) ++payments_;
        if (row.is_stuck) return unexpected{error_of_stuck(row)};
        if (row.status == PaymentStatus::waiting) has_pending_ = true;
        if (row.status != PaymentStatus::confirmed) continue;
        ++number;
        const Amount amount{row.amount.value - reserve().value};
        if (const StatementRow* const back =
                return_of(address_of(paid.owner, prefix_), amount, income)) {
            if (back->status != PaymentStatus::confirmed) has_pending_ = true;
            continue;
        }
        const bool has_name = row.note.starts_with(voucher_note);
        issued_.push_back({.number = number,
                           .voucher = {secret, {row.payment, *row.output}},
                           .amount = amount,
                           .name = has_name ? row.note.substr(voucher_note.size()) : "",
                           .time = row.time});
    }
    next_key_ = next_free_key(statement);
    return {};
}

const IssuedVoucher* VoucherBook::named(std::string_view name) const {
    const auto found = std::ranges::find(issued_, name, &IssuedVoucher::name);
    return found == issued_.end() ? nullptr : &*found;
}

Result<std::vector<VoucherOrder>> VoucherBook::unfunded(std::span<const VoucherOrder> orders,
                                                        bool may_repeat) const {
    std::map<std::string, std::string> unlisted;  // names by their likeness
    for (const IssuedVoucher& each : issued_)
        if (std::ranges::count(orders, each.name, &VoucherOrder::name) == 0)
            unlisted[likeness_of(each.name)] = each.name;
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
        if (const auto like = unlisted.find(likeness_of(order.name));
            like != unlisted.end() && !may_repeat)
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
    if (!currency_) payouts.push_back({address_of(salt, prefix_), salt_amount, "salt of vouchers"});
    for (std::uint32_t index = 0; index < orders.size(); ++index) {
        Amount amount = orders[index].amount;
        add(amount, reserve());
        const auto secret = voucher_secret(seed_, currency_ ? salt_in(topic) : salt, index);
        payouts.push_back({address_of(Address{voucher_owner(secret), topic}, prefix_), amount,
                           std::string{voucher_note} + orders[index].name});
    }
    return payouts;
}

/// With a currency it is the first key whose id is free. So the repeat of a failed payment has its
/// id, also after the wallet was restored, and the ledger confirms only one of the two.
std::string VoucherBook::next_free_key(const WalletStatement& statement) const {
    std::set<OrderId> taken;
    for (const StatementRow& row : statement)
        if (!has_failed(row.status)) taken.insert(row.ids.begin(), row.ids.end());
    for (std::size_t number = currency_ ? 0 : payments_;; ++number) {
        std::string key = fmt::format("vouchers-{}", number);
        if (!taken.contains(id_of_key(key, 0))) return key;
    }
}

}  // namespace bezant
