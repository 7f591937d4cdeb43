// SPDX-License-Identifier: Apache-2.0
#include "core/books/voucher_book.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "core/ledger/address.hpp"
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
const StatementRow* return_of(const StatementRow& issue, const IncomeByPayer& income) {
    const Amount least{(issue.amount.value - voucher_reserve.value) / 100 * 99};
    for (auto [each, end] = income.equal_range(issue.address); each != end; ++each)
        if (each->second->is_counted && each->second->amount >= least) return each->second;
    return nullptr;
}

}  // namespace

std::string VoucherBook::address(const Voucher::Secret& secret) const {
    return address_of(voucher_owner(secret), prefix_);
}

// Any payment's first row is tried as a salt. Its vouchers are the further rows that pay the keys
// of that salt, in their order.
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
        if (std::exchange(payment, row.payment) != row.payment) {
            salt = owner_of_address(row.address, prefix_).value_or(PublicKeyHash{});
            index = 0;
            continue;
        }
        if (!row.is_outgoing || !row.output || row.amount <= voucher_reserve) continue;
        const Voucher::Secret secret = voucher_secret(seed_, salt, index);
        if (row.address != address(secret)) continue;
        if (++index == 1) ++payments_;
        if (row.is_stuck) return unexpected{error_of_stuck(row)};
        if (row.status == PaymentStatus::waiting) has_pending_ = true;
        if (row.status != PaymentStatus::confirmed) continue;
        ++number;
        if (const StatementRow* const back = return_of(row, income)) {
            if (back->status != PaymentStatus::confirmed) has_pending_ = true;
            continue;
        }
        const bool has_name = row.note.starts_with(voucher_note);
        issued_.push_back({.number = number,
                           .voucher = {secret, {row.payment, *row.output}},
                           .amount = Amount{row.amount.value - voucher_reserve.value},
                           .name = has_name ? row.note.substr(voucher_note.size()) : "",
                           .time = row.time});
    }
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
            return refusal("a voucher has at least 0.01 BZT", "raise the amount");
        if (const IssuedVoucher* const old = named(order.name)) {
            if (old->amount == order.amount) continue;
            return refusal(
                fmt::format("{} has got a voucher of {} BZT", order.name, to_text(old->amount)),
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
    std::vector<Payout> payouts{{address_of(salt, prefix_), salt_amount, "salt of vouchers"}};
    for (std::uint32_t index = 0; index < orders.size(); ++index) {
        Amount amount = orders[index].amount;
        add(amount, voucher_reserve);
        payouts.push_back({address(voucher_secret(seed_, salt, index)), amount,
                           std::string{voucher_note} + orders[index].name});
    }
    return payouts;
}

std::string VoucherBook::next_idempotency_key() const {
    return fmt::format("vouchers-{}", payments_);
}

}  // namespace bezant
