// SPDX-License-Identifier: Apache-2.0
#include "club/club_books.hpp"

#include <algorithm>
#include <ranges>

namespace bezant {

namespace {

bool may_change_the_past(const RegisterRecord& record) {
    if (const auto* const booking = std::get_if<BookingRecord>(&record))
        return is_booking(booking->kind) && rule_of(booking->kind).debit == Account::dues_owed;
    return std::visit(
        []<class Kind>(const Kind&) {
            return !std::same_as<Kind, NameRecord> && !std::same_as<Kind, LeaveRecord> &&
                   !std::same_as<Kind, WithdrawalRecord> && !std::same_as<Kind, SignRecord> &&
                   !std::same_as<Kind, CashRecord> && !std::same_as<Kind, PurposeRecord> &&
                   !std::same_as<Kind, RateRecord>;
        },
        record);
}

JournalRow row_of_booking(const BookingRecord& booking) {
    JournalRow row{.kind = booking.kind,
                   .is_reversal = booking.is_reversal,
                   .day = booking.day,
                   .amount = cents_of(booking.amount),
                   .member = booking.member,
                   .reference = {booking.dues, {}}};
    std::ranges::copy(booking.id.bytes, row.reference.id.bytes.begin());
    return row;
}

}  // namespace

ClubBooks::ClubBooks(ClubIdentity identity, const ClubChain& chain)
    : club(std::move(identity)),
      payments(chain.payments),
      book(Register::of(club, payments)),
      undone(chain.undone),
      revision_(chain.revision) {
    // Most payments are one row. The rest is room for further outputs, and for news.
    journal.reserve(payments.size() + payments.size() / 4 + book.charges.size());
    for (const auto& [owner, member] : book.member_at)
        wallets_[owner] =
            book.members.at(member).address == owner ? Account::members : Account::lost_wallets;
    for (const Register::Term& term : book.terms)
        wallets_[term.treasurer] = Account::former_treasurers;
    for (const BarRecord& bar : book.bars) wallets_[bar.owner] = Account::bar;
    wallets_[book.treasurer()] = Account::treasurer;
    wallets_[book.board] = Account::board;
    const std::vector<Output>& first = club.first_coins.outputs;
    for (OutPoint coin{transaction_id(club.first_coins), 0}; coin.index < first.size();
         ++coin.index) {
        const auto& [amount, owner] = first[coin.index];
        coins_[coin] = cents_of(amount);
        add({.kind = book.is_club(owner) ? RowKind::transfer : RowKind::first_coins,
             .to = wallet_of(owner, coin),
             .amount = cents_of(amount),
             .member = member_with(owner),
             .payee = owner,
             .coin = coin});
    }
    append(payments);
}

void ClubBooks::follow(const ClubChain& chain) {
    const std::size_t booked = std::exchange(payments, chain.payments).size();
    if (chain.revision == revision_ && booked <= payments.size() &&
        read_entries(payments.subspan(booked)))
        return append(payments.subspan(booked));
    journal = std::vector<JournalRow>{};  // makes room for the new one
    *this = ClubBooks{club, chain};
}

/// Brings the register up to date, unless that may change earlier rows. An entry may also make an
/// older one count, which has come back before it.
bool ClubBooks::read_entries(std::span<const ChainPayment> news) {
    std::set<TransactionId> entries;
    for (const ChainPayment& each : news) {
        if (each.transaction.outputs.front().owner != book.board || !book.is_office(each.payer))
            continue;
        if (std::ranges::any_of(content_of(each.transaction).records, may_change_the_past))
            return false;
        entries.insert(each.id);
    }
    if (entries.empty()) return true;
    const std::size_t known = std::exchange(book, Register::of(club, payments)).entries.size();
    return std::ranges::all_of(std::span{book.entries}.subspan(known),
                               [&](const TransactionId& id) { return entries.contains(id); });
}

void ClubBooks::append(std::span<const ChainPayment> news) {
    if (news.empty()) return;
    const std::size_t first_new = journal.size();
    const std::multimap<ChainPlace, JournalRow> entered = register_rows(news.front().place());
    for (const ChainPayment& payment : news) {
        add_payment(payment);
        for (auto [each, end] = entered.equal_range(payment.place()); each != end; ++each) {
            JournalRow row = each->second;
            std::tie(row.height, row.time, row.coin) =
                std::tuple{payment.height, payment.time, OutPoint{payment.id, 0}};
            add(row);
        }
    }
    match_refunds(first_new);
    if (undone.empty()) return;
    std::set<decltype(undone[0].identity())> present;
    for (const JournalRow& row : std::span{journal}.subspan(first_new))
        present.insert({row.identity(), row.identity(false)});
    std::erase_if(undone, [&](const JournalRow& row) { return present.contains(row.identity()); });
}

std::multimap<ChainPlace, JournalRow> ClubBooks::register_rows(ChainPlace first) const {
    std::multimap<ChainPlace, JournalRow> rows;
    for (const auto& [topic, charge] : book.charges) {
        JournalRow row{.kind = RowKind::charge,
                       .amount = cents_of(charge.line.amount),
                       .member = charge.line.member,
                       .reference = {topic, {}}};
        if (charge.booking) row = row_of_booking(book.bookings.at(*charge.booking).record);
        if (charge.place >= first && !charge.booking) rows.emplace(charge.place, row);
        row.is_reversal = true;
        if (charge.withdrawn_at >= first) rows.emplace(*charge.withdrawn_at, row);
    }
    for (const auto& [id, booking] : book.bookings)
        if (booking.place >= first && booking.record.amount > Amount{})
            rows.emplace(booking.place, row_of_booking(booking.record));
    return rows;
}

void ClubBooks::add(const JournalRow& row) {
    if (row.from != Account::none) balances_[row.payer] -= row.amount;
    if (row.to != Account::none) balances_[row.payee] += row.amount;
    const bool lowers_debt = row.rule().credit == Account::dues_owed;
    if (lowers_debt && row.reference.topic.is_zero())
        ahead_[row.member] += row.signed_amount();
    else if (lowers_debt || (row.kind == RowKind::unexplained_in && is_office(row.to)))
        requests_.emplace(row.reference.topic, journal.size());
    // The outputs of an entry are one row.
    if (row.to == Account::board && row.from != Account::none && journal.back().to == row.to &&
        journal.back().coin.transaction == row.coin.transaction)
        journal.back().amount += row.amount;
    else
        journal.push_back(row);
}

Account ClubBooks::wallet_of(const PublicKeyHash& owner, const OutPoint& coin) const {
    if (const auto known = wallets_.find(owner); known != wallets_.end()) return known->second;
    const auto voucher = voucher_at_.find(coin);
    return voucher != voucher_at_.end() && vouchers[voucher->second].is_official
               ? Account::vouchers
               : Account::other_wallets;
}

MemberId ClubBooks::member_with(const PublicKeyHash& owner) const {
    const auto found = book.member_at.find(owner);
    return found == book.member_at.end() ? MemberId{} : found->second;
}

/// The payer is the owner of the first input. She gets the other inputs, and pays all outputs.
void ClubBooks::add_payment(const ChainPayment& payment) {
    const Transaction& paying = payment.transaction;
    JournalRow row{.from = wallet_of(payment.payer, paying.inputs.front().previous),
                   .height = payment.height,
                   .time = payment.time,
                   .payer = payment.payer,
                   .coin = {payment.id, 0}};
    add_inputs(payment, row);
    for (std::uint32_t at = 0; at < paying.outputs.size(); ++at) {
        if (is_reference(paying, at)) continue;
        const bool has_reference = at + 1 < paying.outputs.size() && is_reference(paying, at + 1);
        row.reference = has_reference ? reference_in(paying.outputs[at + 1]) : Reference{};
        row.coin.index = at;
        row.payee = paying.outputs[at].owner;
        coins_[row.coin] = row.amount = cents_of(paying.outputs[at].amount);
        add_output(payment, row);
    }
    for (const Input& input : paying.inputs) {
        const auto funded = voucher_at_.find(input.previous);
        if (funded == voucher_at_.end()) continue;
        Funding& voucher = vouchers[funded->second];
        voucher.user = paying.outputs.front().owner;
        if (!voucher.is_official) voucher.is_back = voucher.user == voucher.issuer;
    }
}

/// A payment has no fee, so the coins that these books lack have the rest of its outputs.
void ClubBooks::add_inputs(const ChainPayment& payment, JournalRow row) {
    const Account payers = row.from;
    const auto add_share = [&](const PublicKeyHash& owner, Account wallet, Cents amount) {
        if (owner == payment.payer && wallet == payers) return;
        row.kind = is_club(payers) ? RowKind::unexplained_in : RowKind::unexplained_out;
        if (is_club(wallet) == is_club(payers)) row.kind = RowKind::transfer;
        std::tie(row.from, row.payer, row.to, row.payee) =
            std::tie(wallet, owner, payers, payment.payer);
        row.amount = amount;
        row.coin.index = UINT32_MAX;
        add(row);
    };
    Cents rest = 0;
    for (const Output& output : payment.transaction.outputs) rest += cents_of(output.amount);
    std::optional<PublicKeyHash> stranger;
    const PublicKey& first_key = payment.transaction.inputs.front().public_key;
    for (const Input& input : payment.transaction.inputs) {
        const PublicKeyHash owner =
            input.public_key == first_key ? payment.payer : public_key_hash(input.public_key);
        const auto coin = coins_.find(input.previous);
        if (coin == coins_.end()) {
            has_gap = has_gap || book.is_office(owner);
            stranger = stranger.value_or(owner);
            continue;
        }
        rest -= coin->second;
        add_share(owner, wallet_of(owner, input.previous), coin->second);
        coins_.erase(coin);
    }
    if (stranger && rest > 0) add_share(*stranger, wallet_of(*stranger, {}), rest);
}

void ClubBooks::add_output(const ChainPayment& payment, JournalRow row) {
    const PaymentTopic& topic = row.reference.topic;
    const bool is_official = is_office(row.from) && book.is_official(payment);
    const bool acts_for_club = is_official || row.from == Account::bar;
    if (is_kind(topic, TopicKind::voucher) && book.is_free(row.payee) &&
        (is_official || row.payer == club.own)) {
        voucher_at_[row.coin] = vouchers.size();
        vouchers.push_back({row.coin, payment.transaction.outputs[row.coin.index], row.reference.id,
                            row.payer, is_official});
    }
    row.to = wallet_of(row.payee, row.coin);
    row.member = member_with(is_club(row.from) ? row.payee : row.payer);
    const auto charge = is_office(row.to) ? book.charges.find(topic) : book.charges.end();
    if (charge != book.charges.end() && (acts_for_club || !is_club(row.from))) {
        row.kind = acts_for_club ? RowKind::dues_by_club : RowKind::dues;
        row.member = charge->second.line.member;
    } else if (row.payee == row.payer && row.to == row.from) {
        return;
    } else if (is_club(row.from) && !is_club(row.to)) {
        row.kind = is_official ? kind_of_spending(row.reference) : RowKind::unexplained_out;
        if (row.kind == RowKind::voucher)
            row.member = member_in(row.reference.id).value_or(row.member);
    } else if (!is_club(row.from) && is_club(row.to)) {
        explain_income(payment, row);
    }
    if (acts_for_club && is_kind(topic, TopicKind::refund) && row.to != Account::board)
        refunds_.emplace(topic, journal.size());
    add(row);
}

/// Decides what a payment to the club is, unless it pays dues. Its payer has chosen its topic, so
/// that alone no longer moves the cash box.
void ClubBooks::explain_income(const ChainPayment& payment, JournalRow& row) {
    const PaymentTopic& topic = row.reference.topic;
    const bool is_strict = book.strict_from && payment.place() > book.strict_from;
    const bool is_entered =
        is_office(row.to) && !row.reference.id.is_zero() &&
        book.cash_outs.contains({row.payer, row.reference.id, amount_of(row.amount)});
    const bool was_counted =
        !is_strict && row.asks_for_cash() && row.payee == book.treasurer_at(payment.place());
    Funding* const voucher =
        row.from == Account::vouchers
            ? &vouchers[voucher_at_.at(payment.transaction.inputs.front().previous)]
            : nullptr;
    row.kind = RowKind::unexplained_in;
    if (row.to == Account::board) return;
    if (is_kind(topic, TopicKind::standing) ||
        (is_strict && row.to == Account::bar && is_kind(topic, TopicKind::request))) {
        row.kind = RowKind::sale;
    } else if (is_entered || was_counted) {
        row.is_reversal = is_refund_of_top_up(topic);
        row.kind = row.is_reversal ? RowKind::top_up : RowKind::cash_out;
    } else if (voucher != nullptr && !voucher->is_back && is_office(row.to) &&
               row.amount == cents_of(voucher->output.amount)) {
        row.kind = RowKind::voucher;
        row.is_reversal = voucher->is_back = true;
        row.member = member_in(voucher->id).value_or(MemberId{});
    }
}

/// Turns the club's payments with the topic of a refund into reversals of their sales, in whichever
/// order the two have come. Only its id says which sale a refund is of, because a payer can choose
/// the id that gives its topic. The bar cannot refund what a treasurer has got, or the other way
/// round. A refund beyond its sale stays unexplained.
void ClubBooks::match_refunds(std::size_t first_new) {
    std::set<PaymentTopic> touched;
    for (const JournalRow& row : std::span{journal}.subspan(first_new))
        for (const PaymentTopic& topic : {row.reference.topic, refund_topic(row.reference.id)})
            if (refunds_.contains(topic)) touched.insert(topic);
    for (std::uint32_t at = 0; at < journal.size() && !touched.empty(); ++at) {
        JournalRow& sale = journal[at];
        const PaymentTopic topic = refund_topic(sale.reference.id);
        if (!is_club(sale.to) || sale.to == Account::board || sale.is_reversal ||
            !touched.contains(topic))
            continue;
        sale.refunded = 0;
        const auto match = [&](const OrderId& id) -> std::optional<Amount> {
            for (auto [each, end] = refunds_.equal_range(topic); each != end; ++each) {
                JournalRow& row = journal[each->second];
                if (row.reference.id != id ||
                    (row.from == Account::bar) != (sale.to == Account::bar) ||
                    is_club(row.to) != is_club(sale.from) ||
                    row.amount > sale.amount - sale.refunded)
                    continue;
                std::tie(row.kind, row.member, row.refunds) = std::tie(sale.kind, sale.member, at);
                row.is_reversal = true;
                sale.refunded += row.amount;
                return amount_of(row.amount);
            }
            return std::nullopt;
        };
        std::ignore = refund_of(sale.payer, sale.reference, match);
    }
}

std::vector<const JournalRow*> ClubBooks::paid_for(const PaymentTopic& request) const {
    std::vector<const JournalRow*> rows;
    for (auto [each, end] = requests_.equal_range(request); each != end; ++each)
        rows.push_back(&journal[each->second]);
    return rows;
}

std::vector<const JournalRow*> ClubBooks::paid_to(const Address& address) const {
    std::vector<const JournalRow*> rows;
    for (const JournalRow& row : journal)
        if (Address{row.payee, row.reference.topic} == address) rows.push_back(&row);
    return rows;
}

const JournalRow* ClubBooks::row_of(const OutPoint& coin) const {
    const auto found = std::ranges::find(journal.rbegin(), journal.rend(), coin, &JournalRow::coin);
    return found == journal.rend() ? nullptr : &*found;
}

}  // namespace bezant
