// SPDX-License-Identifier: Apache-2.0
// The order with which a club moves in (docs/design/desk.md, "Moving in").
#include <algorithm>

#include "club/orders/member_sheet.hpp"
#include "club/orders/planner.hpp"
#include "core/base/hex.hpp"

namespace bezant {

namespace {

/// Returns the members' opening balances. A cancelled debt has still counted once.
std::map<MemberId, Cents> opening_balances(const ClubBooks& books) {
    std::map<MemberId, Cents> all;
    for (const JournalRow& row : books.journal) {
        if (row.kind == RowKind::opening_debt) all[row.member] = -row.amount;
        if (row.kind == RowKind::opening_credit)
            all[member_opened_by(row.reference.id).value()] = row.amount;
    }
    return all;
}

class MoveInPlanner : Planner {
public:
    explicit MoveInPlanner(Planner planner) : Planner(std::move(planner)) {}

    /// The entries come first, and then one payment with all credits.
    Step step() {
        const auto arrivals = arrivals_of(order_.people, treasury_);
        if (!arrivals) return unexpected{arrivals.error()};
        for (std::size_t i = 0; i < arrivals->size(); ++i)
            if (auto planned = plan(order_.people[i], (*arrivals)[i]); !planned)
                return unexpected{planned.error()};
        warn(doubts_about(order_.people, *arrivals, treasury_));
        say(plural_phrase("{count} member gets a card.", "{count} members get their cards.",
                          cards_.size()));
        say(phrase(
            "Credits of {credits} {unit} go to the cards, and debts of {debts} {unit} are booked. "
            "The cash box stays as it is.",
            {{"credits", credits_}, {"debts", debts_}}));
        say(phrase(
            "Only treasurers can read the names, but they can never be erased. Anybody can read "
            "the amounts, so whoever has your sheet can tell whose card is whose."));
        if (!change_.records.empty() || payouts_.empty()) return enter(change_);
        step_.kind = OrderStep::Kind::pay;
        for (auto& [id, payout] : payouts_) step_.payouts.push_back(std::move(payout));
        return step_;
    }

private:
    Result<void> plan(const Newcomer& person, const Arrival& arrival) {
        if (arrival.is_left_out && person.card.is_zero()) return {};
        const KnownMember* const known = arrival.member;
        const bool is_fit = arrival.needs_card
                                ? !person.card.is_zero() && book_.is_free(person.card) &&
                                      cards_.insert(person.card).second
                                : person.card.is_zero() || known->address == person.card;
        if (!is_fit || arrival.is_left_out)
            return refusal(phrase("the books have changed meanwhile"),
                           phrase("paste the sheet again"));
        const MemberId id =
            known != nullptr && known->id ? *known->id : treasury_.member_id(person.name);
        if (arrival.needs_card) {
            const auto named =
                treasury_.name_address(MemberName::of(person.name).value(), person.card);
            if (!named) return unexpected{named.error()};
            change_.add(*named);
        }
        if (arrival.needs_rate) change_.records.emplace_back(RateRecord{id, person.rate.value()});
        if (arrival.opened || person.balance == 0) return {};
        const Amount amount = amount_of(std::abs(person.balance));
        add(person.balance > 0 ? credits_ : debts_, amount);
        if (person.balance < 0) {
            change_.add(
                treasury_.booking({.id = id_of_booking("opening debt\n" + to_hex(id.view())),
                                   .kind = RowKind::opening_debt,
                                   .amount = amount,
                                   .member = id},
                                  {}));
        } else if (!arrival.needs_card) {
            const Address card{known->address.value(), topic_of(TopicKind::top_up, {})};
            payouts_[id] = {.address = address_of(card, treasury_.books().club.prefix),
                            .amount = amount,
                            .note = "Opening balance",
                            .id = id_of_opening_credit(id)};
        }
        return {};
    }

    RegisterChange change_;
    std::map<MemberId, Payout> payouts_;  ///< their order is public, and must not follow the names
    std::set<PublicKeyHash> cards_;
    Amount credits_;
    Amount debts_;
};

}  // namespace

Result<std::vector<Arrival>> arrivals_of(std::span<const Newcomer> people,
                                         const Treasury& treasury) {
    const std::map<MemberId, Cents> opened = opening_balances(treasury.books());
    const std::map<MemberId, Amount> rates = treasury.rates();
    std::vector<Arrival> all;
    std::set<std::string> names;
    Cents credits = 0;
    for (const Newcomer& person : people) {
        const KnownMember* const member = treasury.members().once_called(person.name);
        const MemberId id = member != nullptr ? member->id.value_or(MemberId{}) : MemberId{};
        const std::vector<Phrase::Named> values{
            {"name", person.name}, {"other", member != nullptr ? member->shown() : ""}};
        if (!names.insert(folded(member != nullptr ? member->shown() : person.name)).second)
            return unexpected{input_error(phrase("{name} is in the sheet twice", values),
                                          phrase("give each member a name of her own"))};
        const bool is_renamed = member != treasury.members().called(person.name);
        if (is_renamed && !opened.contains(id))
            return unexpected{input_error(phrase("{name} is now called {other}", values),
                                          phrase("choose another name"))};
        Arrival& arrival = all.emplace_back(Arrival{member});
        arrival.needs_card =
            member == nullptr ||
            (!member->has_left && !member->address &&
             (!member->id || treasury.club_register().members.at(id).addresses.empty()));
        arrival.is_left_out =
            !arrival.needs_card && (is_renamed || member->has_left || !member->is_confirmed);
        if (opened.contains(id)) arrival.opened = opened.at(id);
        if (arrival.is_left_out) continue;
        arrival.needs_rate = person.rate && !rates.contains(id);
        if (!arrival.opened) credits += std::max<Cents>(person.balance, 0);
    }
    if (amount_of(credits) <= treasury.books().balance_of(treasury.club_register().treasurer()) &&
        credits <= cents_of(Amount{UINT64_MAX}))
        return all;
    return unexpected{input_error(phrase("these credits are more than all of the club's money"),
                                  phrase("check the column of the balances"))};
}

// Another spelling would make a second member, with a second opening balance.
std::vector<Warning> doubts_about(std::span<const Newcomer> people,
                                  std::span<const Arrival> arrivals, const Treasury& treasury) {
    std::vector<Warning> doubts;
    std::set<MemberId> have_rows;
    for (const JournalRow& row : treasury.books().journal) have_rows.insert(row.member);
    std::set<const KnownMember*> listed;
    for (std::size_t i = 0; i < people.size(); ++i) {
        const auto& [name, balance, rate, card] = people[i];
        const Arrival& arrival = arrivals[i];
        std::vector<Phrase::Named> values{{"name", name}, {"balance", amount_of(balance)}};
        if (balance < 0) values.back().value = cents_text(balance);
        listed.insert(arrival.member);
        if (arrival.member == nullptr) {
            std::ranges::copy(treasury.doubts_about(MemberName::of(name).value(), nullptr),
                              std::back_inserter(doubts));
        } else if (arrival.opened ? arrival.opened != balance
                                  : arrival.is_left_out && balance != 0) {
            doubts.push_back(
                {phrase("The sheet has {balance} for {name}, which is not booked.", values)});
        } else if (!arrival.opened && balance != 0 && arrival.member->id &&
                   have_rows.contains(*arrival.member->id)) {
            doubts.push_back(
                {phrase("{name} is in the books already. Check that they do not have the "
                        "sheet's {balance} yet.",
                        values),
                 Doubt::repeat});
        }
    }
    for (const KnownMember& each : treasury.members().all()) {
        if (!listed.contains(nullptr) || each.has_left || listed.contains(&each)) continue;
        doubts.push_back(
            {phrase("{other} is a member, and is not in this sheet. Check that no new name "
                    "is that of a member in another spelling.",
                    {{"other", each.shown()}}),
             Doubt::similar_name});
        break;
    }
    return doubts;
}

Planner::Step move_in_step(Planner planner) { return MoveInPlanner{std::move(planner)}.step(); }

}  // namespace bezant
