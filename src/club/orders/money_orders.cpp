// SPDX-License-Identifier: Apache-2.0
// The orders that pay, or that concern cash or dues.
#include <algorithm>

#include "club/orders/planner.hpp"

namespace bezant {

namespace {

class MoneyPlanner : Planner {
public:
    explicit MoneyPlanner(Planner planner) : Planner(std::move(planner)) {}

    std::optional<Step> step() {
        using enum ClubOrder::Kind;
        switch (order_.kind) {
            case top_up:
                return pay_top_up();
            case expense:
                return pay_expense();
            case refund:
                return pay_refund();
            case cash_out:
                return pay_cash_out();
            case charge:
                return charge_dues();
            case withdraw:
                return withdraw_dues();
            default:
                return std::nullopt;
        }
    }

private:
    /// A register of 0.4.0 first gets the record from which on cash-outs need an entry. An expense
    /// first gets its purpose, so that no crash loses that.
    Step pay(const Result<SinglePayout>& plan, const WalletStatement& history) {
        if (!plan) return unexpected{plan.error()};
        const Payout& payout = plan->payout;
        if (payout.amount == Amount{}) return OrderStep{.single = *plan};
        if (member_ != nullptr) warn(treasury_.doubts_about({&member_, 1}));
        const std::int64_t recent = unix_seconds(facts_.run.now - retyped_time);
        const Address payee = payout.payee();
        if (may_be_retyped() && std::ranges::any_of(history, [&](const StatementRow& row) {
                return row.address == payee && row.amount == payout.amount &&
                       !has_failed(row.status) &&
                       (row.time >= recent || row.status == PaymentStatus::waiting);
            })) {
            warn(
                phrase("{name} has got the same amount within the last hour. Go on only if this is "
                       "another payment."),
                Doubt::repeat);
        }
        RegisterChange first;
        if (order_.kind == ClubOrder::Kind::expense)
            first = treasury_.explain(payout.id.value(), order_.text);
        if (member_ != nullptr && !book_.strict_from && !book_.entries.empty())
            first.records.emplace_back(ZoneRecord{});
        if (!first.records.empty() && treasury_.may_enter()) return enter(first);
        step_.kind = OrderStep::Kind::pay;
        step_.payouts = {payout};
        step_.single = *plan;
        return step_;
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
                   row.payer && row.status == PaymentStatus::confirmed;
        });
        if (sale == history.end()) return refusal(phrase("this payment cannot be refunded now"));
        const auto plan = treasury_.refund(
            *sale, amount_ > Amount{} ? std::optional{amount_} : std::nullopt, history);
        if (!plan) return unexpected{plan.error()};
        amount_ = plan->payout.amount;
        say(phrase("{amount} {unit} goes back to {payee}.", {{"payee", plan->payee}}));
        const JournalRow* const row = treasury_.books().row_of(order_.sale);
        if (row != nullptr && row->kind == RowKind::dues &&
            !book_.charges.at(row->reference.topic).withdrawn_at)
            say(phrase("These dues are then owed again, unless you withdraw them."));
        if (row != nullptr && row->kind == RowKind::cash_out)
            warn(phrase("Do this only if you have not paid out the cash."), Doubt::cash_box);
        return pay(plan, {});
    }

    /// The entry comes before the cash, so that no cash leaves the box twice for one payment.
    Step pay_cash_out() {
        const JournalRow* const row = treasury_.books().row_of(order_.sale);
        const Phrase advice = phrase("give no cash");
        if (row == nullptr || !is_office(row->to))
            return refusal(phrase("no treasurer has got this payment"), advice);
        const KnownMember* const payer = treasury_.members().at(row->payer);
        if (is_club(row->from) || (member_ != nullptr && member_->address != row->payer))
            return refusal(phrase("this has come from another wallet"), advice);
        if (row->moves_cash() && row->refunded == 0) return OrderStep{};
        if (row->reference.id.is_zero())
            return refusal(phrase("this payment names no order of its payer"), advice);
        // The wallet's own refund may still be on its way.
        const auto refund =
            refund_of(row->payer, row->reference, [](const OrderId&) { return std::nullopt; });
        if (row->kind != RowKind::unexplained_in || row->refunded > 0 ||
            (refund && used_ids(facts_.statement).contains(refund->id)))
            return refusal(phrase("this has paid for something else, or has gone back"), advice);
        amount_ = amount_of(row->amount);
        member_ = payer;
        if (payer == nullptr)
            warn(phrase("The wallet that has paid is no member's."), Doubt::unconfirmed);
        else if (payer->address != row->payer)
            warn(phrase("That wallet was reported as lost, or was replaced."), Doubt::lost_wallet);
        const auto is_same = [&](const JournalRow& each) {
            return each.identity(false) == row->identity();
        };
        const bool was_booked = std::ranges::any_of(treasury_.books().undone, is_same);
        const RegisterChange change{{CashOutRecord{row->payer, row->reference.id, amount_}}};
        if (was_booked) {
            say(phrase(
                "This cash-out was undone, and is booked again. Give no cash a second time."));
            return enter(change);
        }
        say(payer != nullptr
                ? phrase("{name} has paid, and gets {amount} in cash once this is final.")
                : phrase("The payer gets {amount} in cash once this is final."));
        say(phrase("If this only undoes a wrong top-up, pay out no cash that you did not get."));
        warn_of_cash_box();
        return enter(change);
    }

    /// Returns whom the order charges, and how much. `change` gets the new exemptions.
    std::vector<Due> dues_to_charge(RegisterChange& change) {
        const std::map<MemberId, Amount> rates = treasury_.rates();
        std::vector<Due> dues;
        for (std::size_t i = 0; i < people_.size(); ++i) {
            const Amount rate = order_.rates.empty() ? amount_ : order_.rates.at(i);
            if (rate > Amount{}) {
                dues.push_back({{}, people_[i]->shown(), rate});
            } else if (const MemberId id = people_[i]->id.value();
                       !order_.keeps_rates && (!rates.contains(id) || rates.at(id) != rate)) {
                change.records.emplace_back(RateRecord{id, rate});
                say(phrase("{other} pays no dues from now on.", {{"other", people_[i]->shown()}}));
            }
        }
        return dues;
    }

    void say_charges(std::span<const RequestReport> requests) {
        std::map<Amount, std::uint64_t> counts;
        for (const RequestReport& each : requests) ++counts[each.request.amount];
        std::vector<Phrase> others = std::exchange(step_.says, {});
        amount_ = {};
        for (const RequestReport& each : requests) add(amount_, each.request.amount);
        if (counts.size() > 1) say(phrase("The dues for {text} come to {amount} {unit}."));
        for (const auto& [rate, count] : counts) {
            amount_ = rate;
            say(plural_phrase("{count} member owes {amount} {unit} for {text}.",
                              "{count} members owe {amount} {unit} each for {text}.", count));
        }
        if (!requests.empty()) say(phrase("Each phone shows that, with a button to pay."));
        step_.says.insert(step_.says.end(), others.begin(), others.end());
    }

    // One member's withdrawn or reduced dues must not refuse the run: under another name, everybody
    // would owe it again. So the plan sees no amounts, and this compares them.
    Step charge_dues() {
        if (auto plain = check_text(); !plain) return unexpected{plain.error()};
        for (const KnownMember* each : people_)
            if (each->has_left)
                return refusal(phrase("{other} has left the club", {{"other", each->shown()}}));
        RegisterChange change;
        const std::vector<Due> dues = dues_to_charge(change);
        std::vector<KnownRequest> known;
        for (const RequestReport& each : treasury_.requests())
            known.push_back({each.note, {}, each.request.time, each.received > Amount{}});
        std::vector<Due> names = dues;
        for (Due& each : names) each.amount = {};
        const RunTerms run{order_.text};
        const auto plan = plan_dues(names, known, dues_note, run, facts_.run);
        std::vector<RequestReport> requests;
        std::size_t left_out = 0;
        for (std::size_t i = 0; plan && i < dues.size(); ++i) {
            if (!plan->kept[i]) {
                const RequestTerms terms = treasury_.dues_of(dues[i], dues_note, run);
                requests.push_back({.owner = book_.treasurer(),
                                    .request = {dues[i].amount, false, 0, {}},
                                    .note = terms.note,
                                    .topic = topic_of(TopicKind::request, terms.key),
                                    .run = terms.run,
                                    .member = terms.member});
            } else if (const RequestReport& kept = treasury_.requests()[*plan->kept[i]];
                       kept.state == RequestState::withdrawn ||
                       kept.request.amount != dues[i].amount) {
                ++left_out;
                warn(
                    phrase("{other} is left out: these dues were withdrawn, or had another amount.",
                           {{"other", dues[i].member}}));
            }
        }
        if (!plan || (left_out > 0 && left_out == dues.size()))
            return refusal(
                phrase("dues called {text} were withdrawn, had another amount, or are long past"),
                phrase("choose another name"));
        if (!plan->similar_note.empty())
            warn(phrase("There are dues with a similar name. Go on only if these are other dues."),
                 Doubt::repeat);
        if (order_.keeps_rates && !requests.empty())
            for (const auto& [id, rate] : treasury_.rates())
                change.records.emplace_back(RateRecord{id, rate});
        say_charges(requests);
        if (requests.size() < dues.size())
            say(phrase("The others were charged these dues before."));
        change.add(treasury_.charge(requests));
        return enter(change);
    }

    // Paid dues are cancelled, too. Otherwise their refund would bring the debt back.
    Step withdraw_dues() {
        const bool is_one = order_.request != Address{};
        std::vector<RequestReport> dues =
            is_one ? treasury_.requests() : treasury_.requests_of_run(order_.text);
        std::erase_if(dues, [&](const RequestReport& each) {
            return is_one ? each.topic != order_.request.topic
                          : member_ != nullptr && treasury_.debtor_of(each) != member_;
        });
        std::uint64_t payers = 0;
        Amount paid;
        for (RequestReport& each : dues) {
            if (const auto charge = book_.charges.find(each.topic);
                charge != book_.charges.end() && charge->second.written_off > 0) {
                each.state = RequestState::paid_in_part;
                warn(phrase("What was written off of it is cancelled, too."));
            }
            add(paid, each.received);
            if (std::exchange(each.state, RequestState::withdrawn) >= RequestState::paid &&
                !each.member.empty())
                ++payers;
        }
        if (is_one && !dues.empty())
            std::tie(member_, amount_) =
                std::pair{treasury_.debtor_of(dues[0]), dues[0].request.amount};
        if (is_one)
            say(member_ != nullptr ? phrase("The charge of {amount} {unit} to {name} is cancelled.")
                                   : phrase("This request is withdrawn."));
        if (!is_one)
            say(member_ != nullptr ? phrase("{name} no longer owes the dues for {text}.")
                                   : phrase("Nobody owes the dues for {text} any more."));
        if (payers > 0) {
            warn(
                plural_phrase("{count} member has paid these dues in full. All that was paid, "
                              "{paid} {unit}, then counts for other dues, unless you give it back.",
                              "{count} members have paid these dues in full. All that was paid, "
                              "{paid} {unit}, then counts for other dues, unless you give it back.",
                              payers, {{"paid", paid}}),
                Doubt::paid_dues);
        }
        return enter(is_one ? treasury_.withdraw(order_.request) : treasury_.charge(dues));
    }
};

}  // namespace

std::optional<Planner::Step> money_step(Planner planner) {
    return MoneyPlanner{std::move(planner)}.step();
}

}  // namespace bezant
