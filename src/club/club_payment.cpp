// SPDX-License-Identifier: Apache-2.0
#include "club/club_payment.hpp"

#include <algorithm>

namespace bezant {

namespace {

Result<ClubPayment> payment_of_sign(const Register& book, const Register::Sign& sign, Amount amount,
                                    std::uint32_t quantity) {
    const auto& [owner, price, note] = sign.record;
    if (sign.is_withdrawn) {
        for (const auto& [address, other] : book.signs) {
            if (other.is_withdrawn || other.record.price == price ||
                other.record.price == Amount{} || folded(other.record.note) != folded(note))
                continue;
            return unexpected{
                input_error(phrase("this sign is out of date: {drink} now costs {price}",
                                   {{"drink", note}, {"price", other.record.price}}),
                            phrase("scan the new sign"))};
        }
        return unexpected{
            input_error(phrase("the club has withdrawn this sign"), phrase("ask at the bar"))};
    }
    // A former treasurer's sign pays her, so the club no longer vouches for it.
    if (!book.is_bar(owner) && owner != book.treasurer()) return ClubPayment{.amount = amount};
    const std::uint64_t count = std::clamp<std::uint32_t>(quantity, 1, quantity_max);
    if (price > Amount{}) amount.value = std::min(price.value, UINT64_MAX / count) * count;
    return ClubPayment{.kind = ClubPayment::Kind::sign,
                       .amount = amount,
                       .price = price,
                       .bar = book.is_bar(owner) ? book.bars.back().name : "",
                       .note = note};
}

/// The member owes the charge, less what anybody has paid for it, less her credit from other dues.
/// The wallet counts its own payments itself, so the order asks for the rest with those. Those that
/// the books lack are on their way, and are not paid again.
ClubPayment payment_of_dues(const Treasury& treasury, const Address& payee,
                            const MemberAccount& account, const WalletStatement& statement) {
    const ClubIdentity& club = treasury.books().club;
    const Register::Charge& charge = treasury.club_register().charges.at(payee.topic);
    Cents debt = 0;
    for (const auto& [request, amount] : account.debts)
        if (request.topic == payee.topic) debt = cents_of(amount);
    std::set<TransactionId> booked;
    for (const JournalRow* row : treasury.books().paid_for(payee.topic))
        booked.insert(row->coin.transaction);
    Cents paid = 0;
    Cents pending = 0;
    std::set<Address> refunds;
    for (const StatementRow& row : statement) {
        if (row.is_outgoing && row.address == payee && !has_failed(row.status) &&
            !row.ids.empty()) {
            (booked.contains(row.payment) ? paid : pending) += cents_of(row.amount);
            refunds.insert(Address{club.own, refund_topic(row.ids.front())});
        }
        if (!row.is_outgoing && row.status == PaymentStatus::confirmed &&
            refunds.contains(row.address))
            paid -= cents_of(row.amount);
    }
    return {.kind = ClubPayment::Kind::dues,
            .amount = amount_of(debt - pending),
            .requested = amount_of(debt + paid),
            .note = charge.note,
            .run = charge.run};
}

}  // namespace

std::optional<PublicKeyHash> present_card_of(const Register& book, const PublicKeyHash& owner) {
    if (book.is_bar(owner)) return book.bars.back().owner;
    const auto member = book.member_at.find(owner);
    if (member == book.member_at.end()) return std::nullopt;
    return book.members.at(member->second).address.value_or(PublicKeyHash{});
}

Result<ClubPayment> club_payment(const Treasury& treasury, const Address& payee, Amount amount,
                                 std::uint32_t quantity,
                                 const std::function<WalletStatement()>& statement) {
    const Register& book = treasury.club_register();
    const PublicKeyHash& own = treasury.books().club.own;
    if (const auto sign = book.signs.find(payee); sign != book.signs.end()) {
        if (payee.owner != own) return payment_of_sign(book, sign->second, amount, quantity);
        return unexpected{input_error(phrase("this wallet is the bar's, and cannot buy there"),
                                      phrase("scan your own card first"))};
    }
    if (present_card_of(book, payee.owner).value_or(payee.owner) != payee.owner)
        return unexpected{input_error(phrase("the payee's card is lost or replaced"),
                                      phrase("ask for a code from the new card"))};
    if (payee.owner == book.treasurer() && is_kind(payee.topic, TopicKind::cash_out))
        return ClubPayment{.kind = ClubPayment::Kind::cash_out, .amount = amount};
    const auto charge = book.charges.find(payee.topic);
    if (charge == book.charges.end() || !book.is_office(payee.owner))
        return ClubPayment{.amount = amount};
    if (charge->second.withdrawn_at)
        return unexpected{
            input_error(phrase("the club has withdrawn these dues"), phrase("do not pay them"))};
    ClubPayment dues = payment_of_dues(
        treasury, payee, treasury.account_of(charge->second.line.member), statement());
    dues.amount = std::min(dues.amount, amount);
    const auto payer = book.member_at.find(own);
    dues.is_for_other =
        payer == book.member_at.end() || payer->second != charge->second.line.member;
    return dues;
}

std::vector<std::pair<Address, ClubPayment>> own_dues(
    const Treasury& treasury, const std::function<WalletStatement()>& statement) {
    const Register& book = treasury.club_register();
    const auto own = book.member_at.find(treasury.books().club.own);
    std::vector<std::pair<Address, ClubPayment>> all;
    if (own == book.member_at.end() || book.members.at(own->second).address != own->first ||
        book.needs_later_version)
        return all;
    const MemberAccount account = treasury.account_of(own->second);
    const WalletStatement rows = account.debts.empty() ? WalletStatement{} : statement();
    for (const MemberAccount::Debt& debt : account.debts) {
        const Address payee = debt.request.address();
        if (auto dues = payment_of_dues(treasury, payee, account, rows); dues.amount > Amount{})
            all.emplace_back(payee, std::move(dues));
    }
    return all;
}

}  // namespace bezant
