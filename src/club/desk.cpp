// SPDX-License-Identifier: Apache-2.0
#include "club/desk.hpp"

#include <algorithm>

#include "club/club_report.hpp"
#include "core/base/text_encoding.hpp"

namespace bezant {

namespace {

using Step = Result<DeskStep>;

/// The note of all dues that the desk charges. A page translates it.
constexpr const char* desk_dues_note = "Dues";

class Desk {
public:
    Desk(const DeskOrder& order, const DeskFacts& facts, std::vector<const KnownMember*> people)
        : order_(order),
          facts_(facts),
          treasury_(facts.treasury),
          book_(treasury_.book()),
          people_(std::move(people)),
          member_(people_.empty() ? nullptr : people_.front()),
          amount_(amount_of(std::abs(order.amount))) {}

    Step step() {
        using enum DeskOrder::Kind;
        const bool needs_member = order_.kind >= replace && order_.kind <= expense;
        if ((needs_member || order_.kind == charge) && member_ == nullptr)
            return refusal(phrase("no member is chosen"), phrase("choose one"));
        const bool needs_amount = order_.kind == top_up || order_.kind == expense ||
                                  order_.kind == cash || order_.kind == charge;
        if (needs_amount && amount_ == Amount{})
            return refusal(phrase("the amount is missing"), phrase("write it as 2.50 or 2,50"));
        constexpr std::array steps{
            &Desk::add_member,    &Desk::replace_card, &Desk::confirm_wallet,  &Desk::lose_card,
            &Desk::rename_member, &Desk::let_leave,    &Desk::pay_top_up,      &Desk::pay_expense,
            &Desk::pay_refund,    &Desk::note_cash,    &Desk::charge_dues,     &Desk::withdraw_dues,
            &Desk::name_bar,      &Desk::set_price,    &Desk::hand_office_over};
        return (this->*steps.at(std::to_underlying(order_.kind)))();
    }

private:
    /// Returns a phrase with these values, and the order's `name`, `text`, `amount` and `unit`.
    [[nodiscard]] Phrase filled(Phrase message) const {
        message.values.insert(message.values.end(),
                              {{"name", member_ != nullptr ? member_->shown() : order_.text},
                               {"text", order_.text},
                               {"amount", amount_},
                               {"unit", facts_.run.currency.value_or(Currency{}).unit}});
        return message;
    }
    void say(Phrase message) { step_.says.push_back(filled(std::move(message))); }
    void warn(Phrase message) { step_.warnings.push_back(filled(std::move(message))); }
    [[nodiscard]] unexpected<Error> refusal(Phrase what, Phrase advice = {}) const {
        return unexpected{input_error(filled(std::move(what)), std::move(advice))};
    }

    Step pay(std::span<const Payout> payouts, DeskStep::Kind kind) {
        step_.kind = kind;
        step_.payment = order_for(payouts, treasury_.books().club.prefix);
        return step_;
    }

    Step enter(Result<RegisterChange> change) {
        if (!change) return unexpected{change.error()};
        if (change->records.empty()) return DeskStep{};
        if (order_.head.value_or(book_.head) != book_.head)
            return refusal(phrase("the books have changed meanwhile"),
                           phrase("read again what this will do"));
        return pay(treasury_.entry_of(change->records), DeskStep::Kind::enter);
    }

    Step pay(const Result<SinglePayout>& plan, const WalletStatement& history) {
        if (!plan) return unexpected{plan.error()};
        if (plan->payout.amount == Amount{}) return DeskStep{};
        if (member_ != nullptr && !member_->is_confirmed)
            return refusal(phrase("the wallet of {name} is not confirmed"),
                           phrase("confirm it first"));
        if (member_ != nullptr && member_->has_left) warn(phrase("{name} has left the club."));
        if (twin_of(plan->payout, history, facts_.run.now) != nullptr)
            warn(
                phrase("{name} has got the same amount within the last hour. Go on only if this is "
                       "another payment."));
        return pay({&plan->payout, 1}, DeskStep::Kind::pay);
    }

    /// A card that has served anybody may be in a stranger's hands, so the desk never takes it
    /// again.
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

    [[nodiscard]] Result<void> check_text() const {
        if (!folded(order_.text).empty() && order_.text.size() <= MemberName::bytes_max &&
            is_one_line(order_.text))
            return {};
        return refusal(phrase("the name is not one short line of text"), phrase("change it"));
    }

    Step give_card(const std::string& text, const KnownMember* person) {
        const auto name = MemberName::of(text);
        if (!name) return unexpected{name.error()};
        if (auto fit = check_card(person); !fit) return unexpected{fit.error()};
        return enter(treasury_.name_address(*name, order_.card));
    }

    // Only a member who has left can be added again. Any other of that name is somebody else.
    Step add_member() {
        const KnownMember* const known = treasury_.members().called(order_.text);
        if (known != nullptr && !known->has_left && known->address != order_.card)
            return refusal(phrase("there is a member called {name}"),
                           phrase("choose another name"));
        if (const KnownMember* const other = treasury_.members().resembling(order_.text))
            warn(phrase("There is a member called {other}.", {{"other", other->shown()}}));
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
        if (const KnownMember* const other = treasury_.members().resembling(order_.text);
            other != nullptr && other != member_)
            warn(phrase("There is a member called {other}.", {{"other", other->shown()}}));
        say(phrase("{name} is called {text} from now on."));
        return enter(treasury_.rename(*member_, *name));
    }

    Step let_leave() {
        say(phrase("{name} leaves the club, and is charged no more dues."));
        const Amount balance =
            treasury_.books().balance_of(member_->address.value_or(PublicKeyHash{}));
        if (balance > Amount{})
            warn(phrase("The card still has {balance} {unit}, which can be cashed out.",
                        {{"balance", balance}}));
        if (!treasury_.accounts()[member_].debts.empty()) warn(phrase("{name} still owes dues."));
        return enter(treasury_.leave(*member_));
    }

    Step pay_top_up() {
        const WalletStatement history = treasury_.with_history(facts_.statement);
        say(phrase("{name} gets {amount} {unit}. Put {amount} in cash into the cash box."));
        return pay(treasury_.top_up(*member_, amount_, order_.key, history), history);
    }

    Step pay_expense() {
        const WalletStatement history = treasury_.with_history(facts_.statement);
        say(phrase("{name} gets {amount} {unit} from the club. The cash box stays as it is."));
        return pay(treasury_.pay_expense(*member_, amount_, order_.text, order_.key, history),
                   history);
    }

    Step pay_refund() {
        const WalletStatement history = treasury_.with_history(facts_.statement);
        const auto sale = std::ranges::find_if(history, [&](const StatementRow& row) {
            return row.payment == order_.sale.transaction && row.output == order_.sale.index &&
                   !row.payer.empty() && row.status == PaymentStatus::confirmed;
        });
        if (sale == history.end()) return refusal(phrase("this payment cannot be refunded now"));
        const auto plan = treasury_.refund(*sale, std::nullopt, history);
        if (!plan) return unexpected{plan.error()};
        amount_ = plan->payout.amount;
        say(phrase("{amount} {unit} goes back to {payee}.", {{"payee", plan->payee}}));
        const PaymentTopic topic =
            address_from_text(sale->address, treasury_.books().club.prefix)->topic;
        if (book_.charges.contains(topic))
            say(phrase("These dues are then owed again, unless you withdraw them."));
        if (is_kind(topic, TopicKind::cash_out))
            warn(phrase("Do this only if you have not paid out the cash."));
        return pay(plan, {});
    }

    Step note_cash() {
        if (member_ != nullptr) {
            say(order_.amount > 0
                    ? phrase("{name} pays {amount} of dues in cash. Put it into the cash box.")
                    : phrase(
                          "{name} gets back {amount} that was paid in cash, and owes it again."));
        } else {
            say(order_.amount > 0 ? phrase("{amount} in cash goes into the cash box.")
                                  : phrase("{amount} in cash goes out of the cash box."));
        }
        if (treasury_.has_cash_twin(order_.amount, member_, facts_.run.now))
            warn(
                phrase("You have noted the same amount within the last hour. Go on only if this is "
                       "other cash."));
        if (const Cents box = ClubReport::of(treasury_.books(), {}).cash_box;
            order_.amount < 0 && -order_.amount > box)
            warn(phrase("By the books, the cash box holds only {box}.", {{"box", amount_of(box)}}));
        return enter(treasury_.note_cash(order_.amount, member_, order_.text, order_.key));
    }

    // One member's withdrawn or reduced dues must not refuse the run: under another name, everybody
    // would owe it again.
    Step charge_dues() {
        if (auto plain = check_text(); !plain) return unexpected{plain.error()};
        std::vector<KnownRequest> known;
        for (const RequestReport& each : treasury_.requests())
            known.push_back({each.note, amount_, each.request.time, each.received > Amount{}});
        std::vector<Due> dues;
        for (const KnownMember* each : people_) dues.push_back({{}, each->shown(), amount_});
        const RunTerms run{order_.text};
        const auto plan = plan_dues(dues, known, desk_dues_note, run, facts_.run);
        const auto differs = [&](const std::optional<std::size_t>& kept) {
            return kept && (treasury_.requests()[*kept].state == RequestState::withdrawn ||
                            treasury_.requests()[*kept].request.amount != amount_);
        };
        if (!plan || std::ranges::all_of(plan->kept, differs))
            return refusal(
                phrase("dues called {text} were withdrawn, had another amount, or are long past"),
                phrase("choose another name"));
        if (!plan->similar_note.empty())
            warn(phrase("There are dues with a similar name. Go on only if these are other dues."));
        std::vector<RequestReport> requests;
        for (std::size_t i = 0; i < dues.size(); ++i) {
            if (differs(plan->kept[i]))
                warn(
                    phrase("{other} is left out: these dues were withdrawn, or had another amount.",
                           {{"other", dues[i].member}}));
            if (plan->kept[i]) continue;
            const RequestTerms terms = treasury_.dues_of(dues[i], desk_dues_note, run);
            requests.push_back({.owner = book_.treasurer(),
                                .request = {amount_, false, 0, {}},
                                .note = terms.note,
                                .topic = topic_of(TopicKind::request, terms.key),
                                .run = terms.run,
                                .member = terms.member});
        }
        say(
            plural_phrase("{count} member owes {amount} {unit} for {text}. The phone shows that, "
                          "with a button to pay.",
                          "{count} members owe {amount} {unit} each for {text}. Their phones show "
                          "that, with a button to pay.",
                          requests.size()));
        if (requests.size() < dues.size())
            say(phrase("The others were charged these dues before."));
        return enter(treasury_.charge(requests));
    }

    Step withdraw_dues() {
        std::vector<RequestReport> open = treasury_.withdrawn_run(order_.text);
        std::erase_if(open, [&](const RequestReport& each) {
            return member_ != nullptr && treasury_.debtor_of(each) != member_;
        });
        say(member_ != nullptr ? phrase("{name} no longer owes the dues for {text}.")
                               : phrase("Nobody owes the dues for {text} any more. Dues that were "
                                        "paid in full stay paid."));
        if (member_ == nullptr)
            warn(phrase(
                "Before you charge these dues anew, give back what members have paid for them."));
        return enter(treasury_.charge(open));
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
            if (!book_.is_bar(address.owner)) change->add(treasury_.withdraw(address).value());
            change->records.emplace_back(
                SignRecord{order_.card, sign.record.price, sign.record.note});
        }
        if (!book_.bars.empty()) {
            warn(
                phrase("All signs stop working, so print them again. The old card keeps its "
                       "{balance} {unit}.",
                       {{"balance", treasury_.books().balance_of(book_.bars.back().owner)}}));
        } else if (has_signs) {
            warn(phrase("All signs stop working, so print them again."));
        }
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
                change.add(treasury_.withdraw(address).value());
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
    Step hand_office_over() {
        const ClubIdentity& club = treasury_.books().club;
        amount_ = balance_of(facts_.statement);
        if (treasury_.is_treasurer()) {
            if (!order_.successor) return DeskStep{};
            VoucherBook vouchers{facts_.seed, club.prefix, facts_.run.currency};
            vouchers.inherit(RegisterKeys::of(facts_.seed, club, book_).vouchers);
            if (auto known = vouchers.read(treasury_.with_history(facts_.statement)); !known)
                return unexpected{known.error()};
            say(
                phrase("Your successor becomes the treasurer, gets the club's {amount} {unit}, and "
                       "can read all names."));
            warn(
                phrase("You cannot take this back. Check that your successor's screen shows the "
                       "same picture and address."));
            return enter(treasury_.hand_over(*order_.successor, facts_.seed, vouchers));
        }
        if (order_.successor && public_key_hash(*order_.successor) != book_.treasurer())
            return refusal(phrase("this wallet has handed over to somebody else"));
        if (amount_ == Amount{}) return DeskStep{};
        say(phrase("The present treasurer gets the {amount} {unit} of this wallet."));
        step_.kind =
            facts_.coins > coins_of_payment_max ? DeskStep::Kind::merge : DeskStep::Kind::pay;
        step_.payment = {.outputs = {{{}, book_.treasurer()}},
                         .fee = {},
                         .meaning = keys::AmountMeaning::all,
                         .label = "Handover"};
        return step_;
    }

    const DeskOrder& order_;
    const DeskFacts& facts_;
    const Treasury& treasury_;
    const Register& book_;
    std::vector<const KnownMember*> people_;
    const KnownMember* member_;  ///< the first of them, or null
    Amount amount_;
    DeskStep step_;
};

}  // namespace

Result<DeskStep> next_desk_step(const DeskOrder& order, const DeskFacts& facts) {
    const Treasury& treasury = facts.treasury;
    if (std::ranges::any_of(facts.statement, [](const StatementRow& row) {
            return row.is_outgoing && row.status == PaymentStatus::waiting;
        }))
        return DeskStep{.kind = DeskStep::Kind::wait};
    if (const auto whole = treasury.check(facts.statement); !whole) {
        if (whole.error().kind != ErrorKind::check) return unexpected{whole.error()};
        return unexpected{input_error(phrase("the server has left payments of the club out"),
                                      phrase("try again; if this stays, use another server"))};
    }
    if (!treasury.may_enter() &&
        !(order.kind == DeskOrder::Kind::hand_over && treasury.has_handed_over()))
        return unexpected{
            input_error(phrase("only the treasurer of a club with a register can do this"))};
    std::vector<const KnownMember*> people;
    for (const MemberId& id : order.members) {
        people.push_back(treasury.members().with_id(id));
        if (people.back() == nullptr)
            return unexpected{input_error(phrase("the register lacks this member"),
                                          phrase("add the member again"))};
    }
    return Desk{order, facts, std::move(people)}.step();
}

}  // namespace bezant
