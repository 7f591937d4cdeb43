// SPDX-License-Identifier: Apache-2.0
// What a treasurer or the bar pays once, judged by the payments of all treasurers.
#include <fmt/format.h>

#include "club/treasury.hpp"
#include "wallet/light/link.hpp"

namespace bezant {

namespace {

/// Returns the payments that have not failed, by their ids.
std::map<OrderId, const StatementRow*> rows_by_id(const WalletStatement& statement) {
    std::map<OrderId, const StatementRow*> rows;
    for (const StatementRow& row : statement)
        if (row.is_outgoing && !has_failed(row.status) && !row.ids.empty())
            rows[row.ids.front()] = &row;
    return rows;
}

/// Returns the rows that the statements of the other treasurers have: what they paid in office, and
/// all that they got. None counts for a balance, and none has a note.
WalletStatement rows_of_other_treasurers(const ClubBooks& books) {
    const ClubIdentity& club = books.club;
    WalletStatement rows;
    for (const ChainPayment& payment : books.payments) {
        if (payment.payer == club.own) continue;
        const bool is_outgoing = books.book.is_official(payment);
        const Transaction& paying = payment.transaction;
        for (std::uint32_t at = 0; at < paying.outputs.size(); ++at) {
            const auto& [amount, owner] = paying.outputs[at];
            if (is_reference(paying, at) || owner == payment.payer || owner == club.own ||
                owner == books.book.board || (!is_outgoing && !books.book.is_office(owner)))
                continue;
            rows.push_back({.payment = payment.id,
                            .time = payment.time,
                            .status = PaymentStatus::confirmed,
                            .is_outgoing = is_outgoing,
                            .amount = amount,
                            .output = at,
                            .address = address_paid_by(paying, at),
                            .ids = ids_after(paying, at)});
            if (is_outgoing) continue;
            rows.back().payer = payment.payer;
            rows.back().coin = paying.inputs.front().previous;
        }
    }
    return rows;
}

}  // namespace

WalletStatement Treasury::with_history(const WalletStatement& statement) const {
    WalletStatement rows = is_treasurer() ? rows_of_other_treasurers(books_) : WalletStatement{};
    rows.insert(rows.end(), statement.begin(), statement.end());
    for (StatementRow& row : rows) {
        const KnownMember* const holder = row.is_outgoing && row.output
                                              ? members_.holder_of({row.payment, *row.output})
                                              : nullptr;
        if (holder == nullptr) continue;
        row.voucher_name = holder->shown();
        row.note = std::string{voucher_note} + row.voucher_name;
    }
    return rows;
}

Result<void> Treasury::read_vouchers(VoucherBook& vouchers,
                                     const WalletStatement& statement) const {
    std::set<OutPoint> used;
    for (const ClubBooks::Funding& each : books_.vouchers)
        if (each.user && !each.is_back) used.insert(each.coin);
    return vouchers.read(with_history(statement), used);
}

Address Treasury::first_address_of(const Address& address) const {
    const auto member = club_register().member_at.find(address.owner);
    if (!is_treasurer() || member == club_register().member_at.end()) return address;
    return {club_register().members.at(member->second).addresses.front(), address.topic};
}

Result<TablePlan> Treasury::plan_rows(std::vector<ListedPayout> table,
                                      const WalletStatement& statement, const RunTerms& run,
                                      const RunFacts& facts) const {
    WalletStatement history = with_history(statement);
    for (StatementRow& row : history)
        if (row.is_outgoing) row.address = first_address_of(row.address);
    std::vector<PublicKeyHash> owners;
    for (ListedPayout& row : table) {
        const Address payee = row.payout.payee();
        owners.push_back(payee.owner);
        row.payout.address = text_of(first_address_of(payee));
    }
    auto plan = plan_table(table, history, run, facts);
    for (const std::size_t at : plan ? plan->rows : std::vector<std::size_t>{}) {
        const KnownMember* const person = members_.at(owners[at]);
        if (person != nullptr && person->address != owners[at])
            return unexpected{Error{table[at].where,
                                    fmt::format("{} no longer has this address", person->shown()),
                                    "write her name in its place"}};
    }
    return plan;
}

/// Returns to whom the money goes that an owner has paid.
Result<PublicKeyHash> Treasury::refund_owner(const PublicKeyHash& payer) const {
    const auto refusal = [](Phrase why) {
        return unexpected{
            input_error(std::move(why), phrase("ask who has paid it, and pay her by name"))};
    };
    const Phrase lost = phrase("the wallet that has paid this is lost");
    const KnownMember* const person = members_.at(payer);
    if (person != nullptr && person->id)
        return person->address ? Result<PublicKeyHash>{*person->address} : refusal(lost);
    if (const auto member = club_register().member_at.find(payer);
        member != club_register().member_at.end() && club_register().is_bar(books_.club.own)) {
        const auto& present = club_register().members.at(member->second).address;
        return present ? Result<PublicKeyHash>{*present} : refusal(lost);
    }
    // It may have been stolen before the treasurer had confirmed it, or never have been hers.
    for (const ClubBooks::Funding& voucher : books_.vouchers) {
        const KnownMember* const holder =
            voucher.user == payer && person == nullptr && club_register().is_free(payer)
                ? members_.holder_of(voucher.coin)
                : nullptr;
        if (holder != nullptr && holder->address) {
            return refusal(
                phrase("the wallet that has paid this has used the voucher of {name}, who now has "
                       "another one",
                       {{"name", holder->shown()}}));
        }
    }
    return payer;
}

Result<SinglePayout> Treasury::refund(const StatementRow& sale, std::optional<Amount> total,
                                      const WalletStatement& history) const {
    const std::map<OrderId, const StatementRow*> paid = rows_by_id(history);
    const PublicKeyHash payer = sale.payer.value();
    SinglePayout plan{.payout = {}, .payee = sale.name.empty() ? text_of({payer}) : sale.name};
    const auto paid_under = [&](const OrderId& id) -> std::optional<Amount> {
        const auto found = paid.find(id);
        if (found == paid.end()) return std::nullopt;
        return plan.earlier.emplace(*found->second).amount;
    };
    const auto next = refund_of(
        payer, {sale.address.topic, sale.ids.empty() ? OrderId{} : sale.ids.front()}, paid_under);
    if (!next)
        return unexpected{
            input_error(phrase("this is a voucher or a refund, or names no order of its payer"),
                        phrase("ask the payer for her address, and pay that"))};
    if (total > sale.amount)
        return unexpected{input_error(fmt::format("this payment has only {}", to_text(sale.amount)),
                                      "refund at most that")};
    if (plan.earlier && plan.earlier->is_stuck) return unexpected{error_of_stuck(*plan.earlier)};
    if (const KnownMember* const person = members_.at(payer)) plan.payee = person->shown();
    plan.earlier_sum = next->earlier;
    const Amount rest =
        checked_subtract(total.value_or(sale.amount), next->earlier).value_or(Amount{});
    if (rest == Amount{}) return plan;
    const auto owner = refund_owner(payer);
    if (!owner) return unexpected{owner.error()};
    if (*owner != payer && members_.at(payer) == nullptr)
        plan.payee = "the payer's present wallet, " + text_of({*owner});
    plan.payout = {.address = text_of({*owner, next->payee.topic}),
                   .amount = rest,
                   .note = refund_note(light::check_note(refund_note(sale.note)) ? sale.note : ""),
                   .id = next->id};
    return plan;
}

Result<SinglePayout> Treasury::pay_once(const KnownMember& member, Payout payout,
                                        const PaymentTopic& topic,
                                        const WalletStatement& history) const {
    const std::map<OrderId, const StatementRow*> paid = rows_by_id(history);
    const auto found = paid.find(payout.id.value());
    if (found == paid.end() && !member.address)
        return unexpected{
            input_error(phrase("{name} has no wallet now", {{"name", member.shown()}}),
                        phrase("give the member a new card first"))};
    if (found == paid.end()) {
        payout.address = text_of({*member.address, topic});
        return SinglePayout{.payout = std::move(payout), .payee = member.shown()};
    }
    const StatementRow& row = *found->second;
    if (row.is_stuck) return unexpected{error_of_stuck(row)};
    if (row.amount != payout.amount || members_.at(row.address.owner) != &member)
        return unexpected{input_error(phrase(to_text(SendError::key_of_another)))};
    return SinglePayout{
        .payout = {}, .payee = member.shown(), .earlier = row, .earlier_sum = row.amount};
}

Result<SinglePayout> Treasury::top_up(const KnownMember& member, Amount amount,
                                      std::string_view key, const WalletStatement& history) const {
    return pay_once(member,
                    {.address = {}, .amount = amount, .note = "Top-up", .id = id_of_top_up(key)},
                    topic_of(TopicKind::top_up, {}), history);
}

Result<SinglePayout> Treasury::pay_expense(const KnownMember& member, Amount amount,
                                           const std::string& note, std::string_view key,
                                           const WalletStatement& history) const {
    return pay_once(member,
                    {.address = {}, .amount = amount, .note = note, .id = id_of_key(key, 0)}, {},
                    history);
}

}  // namespace bezant
