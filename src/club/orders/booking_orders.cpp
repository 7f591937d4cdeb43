// SPDX-License-Identifier: Apache-2.0
// The orders that book money without a payment (docs/design/journal.md, "Bookings").
#include <algorithm>

#include "club/orders/planner.hpp"
#include "core/base/hex.hpp"

namespace bezant {

namespace {

/// The first day of 2000. An earlier one is a slip.
constexpr std::uint16_t first_booking_day = 10'957;

Phrase sentence_on(RowKind kind, bool is_reversal) {
    using enum RowKind;
    if (kind == dues_in_cash)
        return is_reversal
                   ? phrase("{name} gets back {amount} in cash.")
                   : phrase("{name} pays {amount} of dues in cash. Put it into the cash box.");
    if (kind == dues_by_bank)
        return is_reversal ? phrase("{name} gets back {amount} from the bank account.")
                           : phrase("{name} has paid {amount} of dues into the bank account.");
    if (kind == deposit)
        return is_reversal ? phrase("{amount} goes from the bank account into the cash box.")
                           : phrase("{amount} goes from the cash box into the bank account.");
    if (kind == other_charge || kind == opening_debt || (kind == write_off && is_reversal))
        return phrase("{name} owes {amount} more. The money on the card stays as it is.");
    if (kind == write_off) return phrase("{name} owes {amount} less, and the club bears that.");
    if (kind == opening_cash && !is_reversal)
        return phrase("The cash box held {amount} before these books.");
    if (kind == opening_bank && !is_reversal)
        return phrase("The bank account held {amount} before these books.");
    const RowRule& rule = rule_of(kind);
    const Account gains = is_reversal ? rule.credit : rule.debit;
    if (gains == Account::cash_box) return phrase("{amount} in cash goes into the cash box.");
    if (gains == Account::bank) return phrase("{amount} goes into the bank account.");
    return rule.has(Account::cash_box) ? phrase("{amount} in cash goes out of the cash box.")
                                       : phrase("{amount} goes out of the bank account.");
}

class BookingPlanner : Planner {
public:
    explicit BookingPlanner(Planner planner) : Planner(std::move(planner)) {}

    Step step() {
        if (order_.kind == ClubOrder::Kind::cancel) return cancel();
        if (!is_booking(order_.booking) ||
            (rule_of(order_.booking).debit == Account::dues_owed && order_.amount < 0))
            return refusal(phrase("this cannot be booked"), phrase("cancel the charge instead"));
        const bool has_member = rule_of(order_.booking).has(Account::dues_owed);
        if (has_member != (member_ != nullptr))
            return has_member ? refusal(phrase("no member is chosen"), phrase("choose one"))
                              : refusal(phrase("this kind of booking has no member"));
        // No time zone is a whole day ahead of UTC.
        if (order_.day > unix_seconds(facts_.run.now) / seconds_per_day + 1 ||
            (order_.day > 0 && order_.day < first_booking_day))
            return refusal(phrase("this day is in the future, or long past"),
                           phrase("check the day"));
        Step step = order_.kind == ClubOrder::Kind::book ? book() : tick_off();
        if (step && order_.day > 0) {
            step->says.push_back(
                phrase("It counts for {day}.",
                       {{"day", statement_time(order_.day * seconds_per_day).substr(0, 10)}}));
        }
        return step;
    }

private:
    /// A booking with a member has a record for each of her charges that it settles.
    struct Part {
        PaymentTopic dues;
        Cents amount = 0;
    };

    /// Returns the order's booking without its id, amount and charge.
    [[nodiscard]] BookingRecord blank() const {
        return {.kind = order_.booking,
                .is_reversal = order_.amount < 0,
                .day = order_.day,
                .member = member_ == nullptr ? MemberId{}
                          : member_->id      ? *member_->id
                                             : treasury_.member_id(member_->name)};
    }

    [[nodiscard]] static bool is_alike(const BookingRecord& one, const BookingRecord& other) {
        return std::tie(one.kind, one.is_reversal, one.member, one.day) ==
               std::tie(other.kind, other.is_reversal, other.member, other.day);
    }

    void add_parts(std::span<const Part> parts, const std::string& key, const std::string& text) {
        BookingRecord record = blank();
        for (std::uint32_t i = 0; i < parts.size(); ++i) {
            std::tie(record.id, record.dues, record.amount) =
                std::tuple{id_of_booking(key, i), parts[i].dues, amount_of(parts[i].amount)};
            change_.add(treasury_.booking(record, text));
        }
    }

    /// Returns what bookings have settled for a member, without a charge first, and then the newest
    /// charge first. Money and write-offs count apart, so that no write-off is paid out.
    [[nodiscard]] std::vector<Part> booked_for(const MemberId& member, RowKind kind) const {
        std::map<PaymentTopic, Cents> sums;
        for (const auto& [id, booking] : book_.bookings) {
            const BookingRecord& each = booking.record;
            if (each.member == member && rule_of(each.kind).credit == Account::dues_owed &&
                (each.kind == RowKind::write_off) == (kind == RowKind::write_off))
                sums[each.dues] += (each.is_reversal ? -1 : 1) * cents_of(each.amount);
        }
        std::vector<Part> parts{{{}, sums[{}]}};
        for (const RequestReport& each : treasury_.requests())
            if (sums.contains(each.topic)) parts.push_back({each.topic, sums[each.topic]});
        return parts;
    }

    /// Money and a write-off settle the oldest debts, and other money is paid ahead. A reversal
    /// takes back only what bookings have settled, because a payment has its refund.
    Result<std::vector<Part>> parts_for_member() {
        const bool is_reversal = order_.amount < 0;
        const std::vector<MemberAccount::Debt>& debts = treasury_.account_of(*member_).debts;
        std::vector<Part> open;
        if (is_reversal) open = booked_for(blank().member, order_.booking);
        for (std::size_t i = 0; !is_reversal && i < debts.size(); ++i)
            open.push_back({debts[i].request.topic, cents_of(debts[i].amount)});
        std::vector<Part> parts;
        Cents left = cents_of(amount_);
        for (const auto& [dues, most] : open) {
            if (left == 0 || most <= 0) continue;
            parts.push_back({dues, std::min(left, most)});
            left -= parts.back().amount;
        }
        if (left == 0) return parts;
        const std::vector<Phrase::Named> values{{"most", amount_of(cents_of(amount_) - left)},
                                                {"rest", amount_of(left)}};
        if (is_reversal || order_.booking == RowKind::write_off) {
            return refusal(is_reversal
                               ? phrase("bookings have settled only {most} for {name}", values)
                               : phrase("{name} owes only {most}", values),
                           phrase("check the amount"));
        }
        warn(phrase("{name} owes only {most}, so {rest} counts for the next dues.", values),
             Doubt::paid_ahead);
        parts.push_back({{}, left});
        return parts;
    }

    /// Returns the bookings of a kind without a member, less their reversals; with a day, of that.
    [[nodiscard]] Cents sum_of(RowKind kind, std::optional<std::uint16_t> day = {}) const {
        Cents sum = 0;
        for (const JournalRow& row : treasury_.books().journal)
            if (row.kind == kind && row.day == day.value_or(row.day)) sum += row.signed_amount();
        return sum;
    }

    /// Whether a record, if it is a reversal, takes back what is still booked. Cash goes either way
    /// between the box and the bank, and an opening sum may be below 0.
    [[nodiscard]] bool can_reverse(const BookingRecord& reversal) const {
        const RowRule& rule = rule_of(reversal.kind);
        if (!reversal.is_reversal || reversal.kind == RowKind::deposit ||
            rule.has(Account::opening))
            return true;
        if (reversal.member.is_zero())
            return sum_of(reversal.kind, reversal.day) >= cents_of(reversal.amount);
        return std::ranges::any_of(
            booked_for(reversal.member, reversal.kind), [&](const Part& each) {
                return each.dues == reversal.dues && each.amount >= cents_of(reversal.amount);
            });
    }

    /// Whether the register has got such a booking for its day, or else within `retyped_time`.
    [[nodiscard]] bool is_booked_already() const {
        const BookingRecord wanted = blank();
        std::map<ChainPlace, Amount> sums;
        for (const auto& [id, booking] : book_.bookings) {
            if ((wanted.day > 0 || booking.time >= unix_seconds(facts_.run.now - retyped_time)) &&
                is_alike(booking.record, wanted) &&
                !book_.bookings.contains(id_of_cancellation(id)))
                add(sums[booking.place], booking.record.amount);
        }
        return std::ranges::any_of(sums, [&](const auto& each) { return each.second == amount_; });
    }

    /// Enters the member and those of her debts that only this device knows, so that her phone
    /// sees what is settled.
    void enter_drafts() {
        const VoucherOrder person{{}, member_->name, {}};
        std::vector<RequestReport> drafts;
        for (const MemberAccount::Debt& debt : treasury_.account_of(*member_).debts)
            if (!book_.charges.contains(debt.request.topic)) drafts.push_back(debt.request);
        if (!drafts.empty() || !member_->id)
            change_.add(drafts.empty() ? treasury_.admit({&person, 1}) : treasury_.charge(drafts));
    }

    Step book() {
        std::uint32_t count = 0;
        Amount booked;
        for (; book_.bookings.contains(id_of_booking(order_.key, count)); ++count) {
            const BookingRecord& part = book_.bookings.at(id_of_booking(order_.key, count)).record;
            if (is_alike(part, blank())) add(booked, part.amount);
        }
        if (booked == amount_) return OrderStep{};
        if (count > 0)
            return unexpected{input_error("this idempotency key was used for other cash",
                                          "use a new key for each entry")};
        const RowRule& rule = rule_of(order_.booking);
        const auto parts = rule.credit == Account::dues_owed
                               ? parts_for_member()
                               : std::vector<Part>{{{}, cents_of(amount_)}};
        if (!parts) return unexpected{parts.error()};
        BookingRecord whole = blank();
        whole.amount = amount_;
        if (member_ == nullptr && !can_reverse(whole))
            return refusal(phrase("the books have no such booking for that day"),
                           phrase("check the day"));
        say(sentence_on(order_.booking, order_.amount < 0));
        if (const Cents before = sum_of(order_.booking);
            member_ == nullptr && rule.has(Account::opening) && before != 0) {
            warn(phrase("An opening sum of {before} is booked already, and this is added to it.",
                        {{"before", cents_text(before)}}),
                 Doubt::repeat);
        }
        if (may_be_retyped() && is_booked_already()) {
            warn(phrase("You have booked the same amount for that day. Go on only if this is other "
                        "money."),
                 Doubt::repeat);
        }
        if ((order_.amount < 0 ? rule.debit : rule.credit) == Account::cash_box) warn_of_cash_box();
        if (member_ != nullptr) enter_drafts();
        add_parts(*parts, order_.key, order_.text);
        return enter(change_);
    }

    /// Each member pays what the list has shown as her debt, so a second device books nothing
    /// twice.
    Step tick_off() {
        if ((order_.booking != RowKind::dues_in_cash && order_.booking != RowKind::dues_by_bank) ||
            order_.rates.size() != people_.size())
            return refusal(phrase("this cannot be booked"));
        std::uint64_t count = 0;
        for (std::size_t i = 0; i < people_.size(); ++i) {
            member_ = people_[i];
            const std::string key = order_.key + '\n' + to_hex(blank().member.view());
            if (book_.bookings.contains(id_of_booking(key))) continue;
            std::vector<Part> parts;
            Amount owed;
            for (const auto& [request, amount] : treasury_.account_of(*member_).debts) {
                if (run_spelling(request.run) != run_spelling(order_.text)) continue;
                parts.push_back({request.topic, cents_of(amount)});
                add(owed, amount);
            }
            if (owed != order_.rates[i])
                return refusal(phrase("{name} now owes {owed} for {text}", {{"owed", owed}}),
                               phrase("look at that member's page"));
            add(amount_, owed);
            ++count;
            enter_drafts();
            add_parts(parts, key, {});
        }
        say(plural_phrase("{count} member has paid {amount} for {text}.",
                          "{count} members have paid {amount} in all for {text}.", count));
        say(sentence_on(
            order_.booking == RowKind::dues_by_bank ? RowKind::bank_in : RowKind::cash_in, false));
        return enter(change_);
    }

    /// It reverses all records of one order for one member, because they are one payment of hers.
    Step cancel() {
        const auto found = book_.bookings.find(order_.cancelled);
        if (found == book_.bookings.end() ||
            rule_of(found->second.record.kind).debit == Account::dues_owed)
            return refusal(phrase("this cannot be booked"), phrase("cancel the charge instead"));
        if (book_.bookings.contains(id_of_cancellation(order_.cancelled))) return OrderStep{};
        for (const auto& [id, booking] : book_.bookings) {
            if (booking.place != found->second.place ||
                !is_alike(booking.record, found->second.record) ||
                book_.bookings.contains(id_of_cancellation(id)))
                continue;
            BookingRecord reversal = booking.record;
            reversal.id = id_of_cancellation(id);
            reversal.is_reversal = !reversal.is_reversal;
            if ((reversal.kind == RowKind::write_off && !reversal.is_reversal) ||
                !can_reverse(reversal))
                return refusal(phrase("this booking was taken back in another way"));
            add(amount_, reversal.amount);
            change_.add(treasury_.booking(std::move(reversal), treasury_.text_of(booking.record)));
        }
        member_ = treasury_.members().with_id(found->second.record.member);
        say(member_ != nullptr
                ? phrase("The booking of {amount} for {name} is reversed. The journal keeps both "
                         "rows.")
                : phrase("This booking of {amount} is reversed. The journal keeps both rows."));
        return enter(change_);
    }

    RegisterChange change_;
};

}  // namespace

MemberId id_of_cancellation(const MemberId& booking) {
    return id_of_booking("cancellation\n" + to_hex(booking.view()));
}

Planner::Step booking_step(Planner planner) { return BookingPlanner{std::move(planner)}.step(); }

}  // namespace bezant
