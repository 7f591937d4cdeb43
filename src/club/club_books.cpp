// SPDX-License-Identifier: Apache-2.0
#include "club/club_books.hpp"

#include <algorithm>
#include <boost/unordered/unordered_flat_map.hpp>

#include "core/rules/coin_view.hpp"

namespace bezant {

namespace {

/// Visits the paying outputs of a payment, each with its first reference; zeros if it has none.
void each_payee(const Transaction& payment, const auto& visit) {
    const std::vector<Output>& outputs = payment.outputs;
    for (std::uint32_t i = 0; i < outputs.size(); ++i) {
        if (is_reference(payment, i)) continue;
        const bool has_reference = i + 1 < outputs.size() && is_reference(payment, i + 1);
        visit(i, outputs[i], has_reference ? reference_in(outputs[i + 1]) : Reference{});
    }
}

class Bookkeeper {
public:
    explicit Bookkeeper(ClubBooks& books) : books_(books), book_(books.book) {
        for (const auto& [owner, member] : book_.member_at)
            holders_[owner] = book_.members.at(member).address == owner ? Heading::members
                                                                        : Heading::lost_wallets;
        for (const Register::Term& term : book_.terms)
            holders_[term.treasurer] = Heading::former_treasurers;
        for (const BarRecord& bar : book_.bars) holders_[bar.owner] = Heading::bar;
        holders_[book_.treasurer()] = Heading::treasurer;
        holders_[book_.board] = Heading::board;
    }

    void read(std::span<const ChainPayment> payments) {
        const Transaction& first = books_.club.first_coins;
        for (OutPoint coin{transaction_id(first), 0}; coin.index < first.outputs.size();
             ++coin.index)
            create(coin, first.outputs[coin.index], 0);
        for (const ChainPayment& payment : payments) {
            if (holder_of(payment.payer) == Heading::bar || book_.is_official(payment))
                note_refunds(payment);
        }
        for (const ChainPayment& payment : payments) {
            for (const Input& input : payment.transaction.inputs) spend(input, payment);
            each_payee(payment.transaction, [&](std::uint32_t at, const Output& output,
                                                const Reference& reference) {
                note_voucher(payment, {payment.id, at}, output, reference);
                create({payment.id, at}, output, payment.time);
                if (is_club(payment.payer) && !is_club(output.owner))
                    book_outgoing(payment, output, reference);
                if (!is_club(payment.payer) && is_club(output.owner))
                    book_incoming(payment, output, reference);
                if (book_.is_office(output.owner) && is_kind(reference.topic, TopicKind::request) &&
                    (book_.is_bar(payment.payer) || book_.is_official(payment)))
                    note_takings(payment, reference, cents_of(output.amount));
            });
        }
        read_register();
    }

private:
    struct GivenBack {
        std::uint32_t time = 0;
        Amount amount;
    };

    [[nodiscard]] std::optional<Heading> holder_of(const PublicKeyHash& owner) const {
        const auto found = holders_.find(owner);
        return found == holders_.end() ? std::nullopt : std::optional{found->second};
    }

    [[nodiscard]] bool is_club(const PublicKeyHash& owner) const {
        return holder_of(owner).value_or(Heading::members) <= Heading::board;
    }

    void enter(std::uint32_t time, Heading heading, Cents amount) {
        books_.bookings.push_back({time, heading, amount});
    }

    void hold(const Output& coin, Cents sign, std::uint32_t time) {
        books_.balances[coin.owner] += sign * cents_of(coin.amount);
        if (const auto holder = holder_of(coin.owner))
            enter(time, *holder, sign * cents_of(coin.amount));
    }

    void create(const OutPoint& coin, const Output& output, std::uint32_t time) {
        coins_.emplace(coin, output);
        hold(output, 1, time);
    }

    void spend(const Input& input, const ChainPayment& payment) {
        const auto coin = coins_.find(input.previous);
        if (coin == coins_.end()) {
            books_.has_gap = books_.has_gap || book_.is_office(public_key_hash(input.public_key));
            return;
        }
        hold(coin->second, -1, payment.time);
        coins_.erase(coin);
        const auto funded = voucher_at_.find(input.previous);
        if (funded == voucher_at_.end()) return;
        ClubBooks::Funding& voucher = books_.vouchers[funded->second];
        const PublicKeyHash& user = payment.transaction.outputs.front().owner;
        voucher.user = user;
        voucher.is_back = user == voucher.issuer || (voucher.is_official && book_.is_office(user));
        if (!voucher.is_official) return;
        enter(payment.time, Heading::vouchers, -cents_of(voucher.output.amount));
        if (voucher.is_back)
            enter(payment.time, Heading::starting_money, -cents_of(voucher.output.amount));
    }

    void note_voucher(const ChainPayment& payment, const OutPoint& coin, const Output& output,
                      const Reference& reference) {
        if (!is_kind(reference.topic, TopicKind::voucher) || !book_.is_free(output.owner)) return;
        const bool is_official = book_.is_official(payment);
        if (!is_official && payment.payer != books_.club.own) return;
        voucher_at_[coin] = books_.vouchers.size();
        books_.vouchers.push_back({coin, output, reference.id, payment.payer, is_official});
        if (is_official) enter(payment.time, Heading::vouchers, cents_of(output.amount));
    }

    /// Only its id says which sale a refund is of, because a payer can choose the id that gives its
    /// topic. The bar cannot refund what a treasurer has got, or the other way round.
    void note_refunds(const ChainPayment& payment) {
        each_payee(payment.transaction, [&](std::uint32_t /*at*/, const Output& output,
                                            const Reference& reference) {
            if (!is_kind(reference.topic, TopicKind::refund)) return;
            refund_topics_.insert(reference.topic);
            refunds_[{book_.is_bar(payment.payer), reference.id}] = {payment.time, output.amount};
        });
    }

    /// Returns the refunds of a sale.
    [[nodiscard]] std::vector<GivenBack> refunds_of(const ChainPayment& payment,
                                                    const PublicKeyHash& seller,
                                                    const Reference& sale) const {
        std::vector<GivenBack> all;
        if (!refund_topics_.contains(refund_topic(sale.id))) return all;
        std::ignore =
            refund_of(payment.payer, sale, [&](const OrderId& id) -> std::optional<Amount> {
                const auto found = refunds_.find({book_.is_bar(seller), id});
                if (found == refunds_.end()) return std::nullopt;
                return all.emplace_back(found->second).amount;
            });
        return all;
    }

    /// A refund counts as an expense here, until its sale is known.
    void book_outgoing(const ChainPayment& payment, const Output& output,
                       const Reference& reference) {
        Heading heading = Heading::expenses;
        if (book_.is_official(payment) && is_kind(reference.topic, TopicKind::voucher))
            heading = Heading::starting_money;
        if (book_.is_official(payment) && is_top_up(reference.id)) heading = Heading::top_ups;
        enter(payment.time, heading, cents_of(output.amount));
    }

    void book_incoming(const ChainPayment& payment, const Output& output,
                       const Reference& reference) {
        const bool is_to_office = book_.is_office(output.owner);
        if (is_to_office && is_kind(reference.topic, TopicKind::request))
            note_takings(payment, reference, cents_of(output.amount));
        std::optional<Heading> heading;
        if (output.owner != book_.board && is_kind(reference.topic, TopicKind::standing))
            heading = Heading::takings;
        if (is_to_office && is_kind(reference.topic, TopicKind::cash_out))
            heading = Heading::cash_outs;
        if (is_to_office && book_.charges.contains(reference.topic)) heading = Heading::dues;
        if (heading) enter(payment.time, *heading, cents_of(output.amount));
        if (is_to_office && is_refund_of_top_up(reference.topic))
            enter(payment.time, Heading::top_ups, -cents_of(output.amount));
        for (const auto& [time, amount] : refunds_of(payment, output.owner, reference)) {
            enter(time, Heading::expenses, -cents_of(amount));
            if (heading) enter(time, *heading, -cents_of(amount));
        }
    }

    void note_takings(const ChainPayment& payment, const Reference& reference, Cents paid) {
        for (const GivenBack& refund : refunds_of(payment, book_.treasurer(), reference))
            paid -= cents_of(refund.amount);
        ClubBooks::Takings& takings = books_.requests[reference.topic];
        takings.paid += paid;
        if (paid > 0) takings.smallest = std::min(takings.smallest, paid);
        takings.first = std::min(takings.first, payment.height);
        if (takings.payments.empty() || takings.payments.back() != payment.id)
            takings.payments.push_back(payment.id);
    }

    void read_register() {
        for (const auto& [topic, charge] : book_.charges) {
            enter(charge.time, Heading::charged, cents_of(charge.line.amount));
            if (charge.withdrawn_at)
                enter(*charge.withdrawn_at, Heading::charged, -cents_of(charge.line.amount));
        }
        for (const auto& [id, cash] : book_.cash) {
            const Cents amount = cents_of(cash.record);
            enter(cash.time,
                  cash.record.dues.is_zero() ? Heading::other_cash : Heading::dues_in_cash, amount);
            if (!cash.record.dues.is_zero()) books_.requests[cash.record.dues].in_cash += amount;
        }
    }

    ClubBooks& books_;
    const Register& book_;
    std::map<PublicKeyHash, Heading> holders_;
    boost::unordered_flat_map<OutPoint, Output, OutPointHasher>
        coins_;  ///< unspent, as far as known
    std::map<OutPoint, std::size_t> voucher_at_;
    std::map<std::pair<bool, OrderId>, GivenBack> refunds_;  ///< by whether a bar has paid them
    std::set<PaymentTopic> refund_topics_;
};

}  // namespace

ClubBooks ClubBooks::of(const ClubIdentity& club, std::span<const ChainPayment> payments) {
    ClubBooks books{club, Register::of(club, payments)};
    Bookkeeper{books}.read(payments);
    return books;
}

WalletStatement rows_of_other_treasurers(const ClubBooks& books,
                                         std::span<const ChainPayment> payments) {
    const ClubIdentity& club = books.club;
    WalletStatement rows;
    for (const ChainPayment& payment : payments) {
        if (payment.payer == club.own) continue;
        const bool is_outgoing = books.book.is_official(payment);
        each_payee(payment.transaction, [&](std::uint32_t at, const Output& output,
                                            const Reference& reference) {
            if (output.owner == payment.payer || output.owner == club.own ||
                output.owner == books.book.board ||
                (!is_outgoing && !books.book.is_office(output.owner)))
                return;
            rows.push_back(
                {.payment = payment.id,
                 .time = statement_time(payment.time),
                 .status = PaymentStatus::confirmed,
                 .is_outgoing = is_outgoing,
                 .amount = output.amount,
                 .output = at,
                 .address = address_of(Address{output.owner, reference.topic}, club.prefix),
                 .payer = is_outgoing ? "" : address_of(payment.payer, club.prefix),
                 .ids = ids_after(payment.transaction, at),
                 .coin =
                     is_outgoing ? "" : coin_text(payment.transaction.inputs.front().previous)});
        });
    }
    return rows;
}

}  // namespace bezant
