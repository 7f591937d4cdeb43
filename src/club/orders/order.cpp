// SPDX-License-Identifier: Apache-2.0
// The orders on members, the bar and the office.
#include "club/orders/order.hpp"

#include <algorithm>

#include "club/orders/planner.hpp"

namespace bezant {

namespace {

Error error_of_pending() {
    return environment_error(phrase("an earlier payment of this wallet is not final yet"),
                             phrase("try again when it is"));
}

class OrderPlanner : Planner {
public:
    using Planner::Planner;

    Step step() {
        using enum ClubOrder::Kind;
        const bool needs_member = order_.kind >= replace && order_.kind <= expense;
        if ((needs_member || order_.kind == charge || order_.kind == tick_off) &&
            member_ == nullptr)
            return refusal(phrase("no member is chosen"), phrase("choose one"));
        const bool needs_amount = order_.kind == top_up || order_.kind == expense ||
                                  order_.kind == book ||
                                  (order_.kind == charge && order_.rates.empty());
        if (needs_amount && amount_ == Amount{})
            return refusal(phrase("the amount is missing"), phrase("write it as 2.50 or 2,50"));
        if (auto step = money_step(*this)) return *std::move(step);
        switch (order_.kind) {
            case book:
            case tick_off:
            case cancel:
                return booking_step(*this);
            case move_in:
                return move_in_step(*this);
            case add:
                return add_member();
            case replace:
                return replace_card();
            case confirm:
                return confirm_wallet();
            case address:
                return name_address();
            case lose:
                return lose_card();
            case rename:
                return rename_member();
            case leave:
                return let_leave();
            case bar:
                return name_bar();
            case sign:
                return list_sign();
            case price:
                return set_price();
            case zone:
                return set_zone();
            default:
                return hand_over_office();
        }
    }

private:
    /// A card that has served anybody may be in a stranger's hands, so it is no blank one.
    [[nodiscard]] Result<void> check_card(const KnownMember* person) const {
        const KnownMember* const holder = treasury_.members().at(order_.card);
        if (holder != nullptr ? holder == person && person->address == order_.card
                              : book_.is_free(order_.card) && !order_.card.is_zero())
            return {};
        const Phrase advice = phrase("take a blank card");
        if (holder == nullptr)
            return refusal(phrase("this card is or was that of the bar or a treasurer"), advice);
        return refusal(
            phrase("this card is or was that of {holder}", {{"holder", holder->shown()}}), advice);
    }

    Step give_card(const std::string& text, const KnownMember* person) {
        const auto name = MemberName::of(text);
        if (!name) return unexpected{name.error()};
        const bool may_be_used = order_.kind == ClubOrder::Kind::address;
        if (auto fit = may_be_used ? Result<void>{} : check_card(person); !fit)
            return unexpected{fit.error()};
        warn(treasury_.doubts_about(*name, order_.card, order_.is_misused));
        return enter(treasury_.name_address(*name, order_.card, order_.is_misused));
    }

    Step name_address() {
        member_ = treasury_.members().called(order_.text);
        const KnownMember* const holder = treasury_.members().at(order_.card);
        if (member_ == nullptr && !order_.is_misused) member_ = holder;
        if (member_ == nullptr || member_->has_left)
            say(phrase("{text} becomes a member, with this wallet."));
        else if (member_->name != order_.text)
            say(phrase("{name} is called {text} from now on."));
        if (member_ != nullptr && member_->address != order_.card) {
            say(phrase("From now on, the club pays {text} in this wallet."));
            say_what_stays();
        }
        if (step_.says.empty()) say(phrase("From now on, the club pays {text} in this wallet."));
        return give_card(order_.text, member_);
    }

    // Only a member who has left can be added again. Any other of that name is somebody else.
    Step add_member() {
        const KnownMember* const known = treasury_.members().called(order_.text);
        if (known != nullptr && !known->has_left && known->address != order_.card)
            return refusal(phrase("there is a member called {name}"),
                           phrase("choose another name"));
        if (known != nullptr)
            warn(
                phrase("{name} was a member before, and still has the old debts. If this is "
                       "somebody else, choose another name."));
        say(phrase("{name} becomes a member, with this card."));
        say(phrase("Only treasurers can read the name, but it can never be erased."));
        return give_card(order_.text, known);
    }

    void say_what_stays() {
        if (!member_->address) return;
        say(
            phrase("The old card has {balance} {unit}. Nobody can block that: whoever has the card "
                   "can spend it.",
                   {{"balance", treasury_.books().balance_of(*member_->address)}}));
    }

    Step replace_card() {
        say(phrase("From now on, the club pays {name} on the new card."));
        say_what_stays();
        say(phrase(
            "A phone that still has the old card can scan the new one, and move that money."));
        return give_card(member_->name, member_);
    }

    Step confirm_wallet() {
        say(
            phrase("From now on, the club pays {name} in the wallet that has used the voucher. Ask "
                   "first whether {name} has its money."));
        return give_card(member_->name, member_);
    }

    Step lose_card() {
        say(phrase("The club pays {name} nothing until there is a new card."));
        say_what_stays();
        return enter(treasury_.lose_wallet(*member_));
    }

    Step rename_member() {
        const auto name = MemberName::of(order_.text);
        if (!name) return unexpected{name.error()};
        warn(treasury_.doubts_about(*name, member_));
        say(phrase("{name} is called {text} from now on."));
        return enter(treasury_.rename(*member_, *name));
    }

    Step let_leave() {
        say(phrase("{name} leaves the club, and is charged no more dues."));
        const Amount balance =
            treasury_.books().balance_of(member_->address.value_or(PublicKeyHash{}));
        const MemberAccount& account = treasury_.account_of(*member_);
        if (const Amount stranded = treasury_.stranded_of(*member_); stranded > Amount{})
            warn(phrase("Former cards still have {balance} {unit}.", {{"balance", stranded}}));
        if (balance > Amount{})
            warn(phrase("The card still has {balance} {unit}, which can be cashed out.",
                        {{"balance", balance}}));
        if (!account.debts.empty()) warn(phrase("{name} still owes dues."));
        if (account.credit > Amount{})
            warn(phrase("{name} has paid {credit} {unit} too much, which the club still owes.",
                        {{"credit", account.credit}}));
        return enter(treasury_.leave(*member_));
    }

    void warn_of_old_bar() {
        warn(
            phrase("All signs stop working, so print them again. The old card keeps its "
                   "{balance} {unit}.",
                   {{"balance", treasury_.books().balance_of(book_.bars.back().owner)}}));
    }

    // A till shows only what the bar's present card gets. So all drinks are listed again for a new
    // card, also those whose signs pay the treasurer. The register withdraws an old card's signs.
    Step name_bar() {
        if (auto plain = check_text(); !plain) return unexpected{plain.error()};
        const bool is_same = !book_.bars.empty() && book_.bars.back().owner == order_.card;
        if (auto fit = is_same ? Result<void>{} : check_card(nullptr); !fit)
            return unexpected{fit.error()};
        auto change = treasury_.name_bar({order_.card, order_.text}, std::nullopt);
        say(phrase("This card gets the takings of the bar, which is called {text}."));
        say(phrase(
            "Each phone that scans its secret code shows the till, and can spend the takings."));
        if (!change || is_same) return enter(change);
        bool has_signs = false;
        for (const auto& [address, sign] : book_.signs) {
            if (sign.is_withdrawn) continue;
            has_signs = true;
            if (!book_.is_bar(address.owner)) change->add(treasury_.withdraw(address));
            change->records.emplace_back(
                SignRecord{order_.card, sign.record.price, sign.record.note});
        }
        if (!book_.bars.empty()) warn_of_old_bar();
        if (book_.bars.empty() && has_signs)
            warn(phrase("All signs stop working, so print them again."));
        return enter(change);
    }

    Step list_sign() {
        const bool is_other = order_.card != treasury_.books().club.own &&
                              (book_.bars.empty() || book_.bars.back().owner != order_.card);
        if (order_.sign)
            say(phrase("The sign {note} is listed.", {{"note", quoted_name(order_.sign->note)}}));
        if (is_other || !order_.sign) say(phrase("This wallet gets the takings of the bar."));
        if (is_other && !book_.bars.empty()) warn_of_old_bar();
        return enter(treasury_.name_bar({order_.card, order_.text}, order_.sign));
    }

    // A treasurer of 0.4.0 does this once, so it also saves the notes that only her device has.
    Step set_zone() {
        if (auto plain = check_text(); !plain) return unexpected{plain.error()};
        if (!treasury_.may_enter())
            return refusal(phrase("only the treasurer of a club with a register can do this"));
        say(phrase("The report, the till and the journal count the days of {text}."));
        RegisterChange change = treasury_.explain(facts_.statement);
        if (!change.records.empty())
            say(phrase(
                "The register also gets this device's notes on expenses. Only treasurers can "
                "read them."));
        if (book_.zone != order_.text) change.records.emplace_back(ZoneRecord{order_.text});
        return enter(change);
    }

    Step set_price() {
        if (auto plain = check_text(); !plain) return unexpected{plain.error()};
        if (book_.bars.empty() && amount_ > Amount{})
            return refusal(phrase("the bar has no card yet"), phrase("give it one first"));
        const PublicKeyHash bar = book_.bars.empty() ? PublicKeyHash{} : book_.bars.back().owner;
        RegisterChange change;
        for (const auto& [address, sign] : book_.signs) {
            if (folded(sign.record.note) == folded(order_.text) &&
                (amount_ == Amount{} ||
                 address != Address{bar, standing_topic(amount_, order_.text)}))
                change.add(treasury_.withdraw(address));
        }
        say(amount_ > Amount{}
                ? phrase("{text} costs {amount} {unit} from now on. Print its new sign.")
                : phrase("{text} is no longer sold."));
        if (!change.records.empty()) say(phrase("Phones refuse its old sign, so take that down."));
        if (amount_ > Amount{})
            change.add(
                treasury_.name_bar({bar, {}}, SignRecord{bar, amount_, order_.text}).value());
        return enter(change);
    }

    /// The money follows the entry, and spends its change. So no chain has the money without the
    /// entry.
    Step hand_over_office() {
        const ClubIdentity& club = treasury_.books().club;
        amount_ = balance_of(facts_.statement);
        for (const StatementRow& row : facts_.statement) {
            if (!row.is_outgoing || row.status != PaymentStatus::waiting) continue;
            return unexpected{row.is_stuck ? error_of_stuck(row) : error_of_pending()};
        }
        if (treasury_.is_treasurer()) {
            if (!order_.successor) return OrderStep{};
            const SecretBytes<64>& seed = *facts_.seed;
            VoucherBook vouchers{seed, club.prefix, facts_.run.currency};
            vouchers.inherit(RegisterKeys::of(seed, club, book_).vouchers);
            if (auto known = treasury_.read_vouchers(vouchers, facts_.statement); !known)
                return unexpected{known.error()};
            say(
                phrase("Your successor becomes the treasurer, gets the club's {amount} {unit}, and "
                       "can read all names."));
            warn(
                phrase("You cannot take this back. Check that your successor's screen shows the "
                       "same picture and address."));
            return enter(treasury_.hand_over(*order_.successor, seed, vouchers));
        }
        if (order_.successor && public_key_hash(*order_.successor) != book_.treasurer())
            return refusal(phrase("this wallet has handed over to somebody else"));
        if (amount_ == Amount{}) return OrderStep{};
        say(phrase("The present treasurer gets the {amount} {unit} of this wallet."));
        step_.kind =
            facts_.coins > coins_of_payment_max ? OrderStep::Kind::merge : OrderStep::Kind::pass_on;
        return step_;
    }
};

}  // namespace

Result<OrderStep> next_step(const ClubOrder& order, const OrderFacts& facts) {
    const Treasury& treasury = facts.treasury;
    const auto pending = treasury.check(facts.statement);
    if (!pending) return unexpected{pending.error()};
    if (*pending != nullptr) return unexpected{error_of_pending()};
    if (!treasury.is_treasurer() && order.kind != ClubOrder::Kind::refund &&
        !(order.kind == ClubOrder::Kind::hand_over && treasury.has_handed_over()))
        return unexpected{input_error(phrase("only the treasurer can do this"))};
    std::vector<const KnownMember*> people;
    if (const KnownMember* const renamed = treasury.members().once_called(order.name);
        order.kind == ClubOrder::Kind::rename && renamed != nullptr &&
        renamed->name == order.text) {
        people.push_back(renamed);
    } else if (!order.name.empty()) {
        const auto named = order.kind == ClubOrder::Kind::top_up
                               ? treasury.members().payee(order.name)
                               : treasury.members().known(order.name);
        if (!named) return unexpected{named.error()};
        people.push_back(*named);
    }
    for (const MemberId& id : order.members) {
        people.push_back(treasury.members().with_id(id));
        if (people.back() == nullptr)
            return unexpected{input_error(phrase("the register lacks this member"),
                                          phrase("add the member again"))};
    }
    return OrderPlanner{order, facts, std::move(people)}.step();
}

}  // namespace bezant
