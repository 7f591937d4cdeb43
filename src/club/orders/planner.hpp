// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/club_report.hpp"
#include "club/orders/order.hpp"
#include "core/base/text_encoding.hpp"

namespace bezant {

/// Collects what one step of an order says and does. Only the files of this folder use it.
class Planner {
public:
    using Step = Result<OrderStep>;

    Planner(const ClubOrder& order, const OrderFacts& facts, std::vector<const KnownMember*> people)
        : order_(order),
          facts_(facts),
          treasury_(facts.treasury),
          book_(treasury_.club_register()),
          people_(std::move(people)),
          member_(people_.empty() ? nullptr : people_.front()),
          amount_(amount_of(std::abs(order.amount))) {}

protected:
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
    void warn(Phrase message, std::optional<Doubt> doubt = {}) {
        step_.warnings.push_back({filled(std::move(message)), doubt});
    }
    void warn(const std::vector<Warning>& more) {
        step_.warnings.insert(step_.warnings.end(), more.begin(), more.end());
    }

    [[nodiscard]] unexpected<Error> refusal(Phrase what, Phrase advice = {}) const {
        return unexpected{input_error(filled(std::move(what)), std::move(advice))};
    }

    Step enter(Result<RegisterChange> change) {
        if (!change) return unexpected{change.error()};
        if (change->records.empty()) return OrderStep{};
        if (order_.head.value_or(book_.head) != book_.head)
            return refusal(phrase("the books have changed meanwhile"),
                           phrase("read again what this will do"));
        step_.kind = OrderStep::Kind::enter;
        step_.payouts = treasury_.entry_of(change->records);
        return step_;
    }

    [[nodiscard]] bool may_be_retyped() const { return order_.key.starts_with(random_key_prefix); }

    /// Warns if `amount_` is more than the cash box holds.
    void warn_of_cash_box() {
        if (const Cents box = sums_of(treasury_.books())[Account::cash_box];
            cents_of(amount_) > box)
            warn(phrase("By the books, the cash box holds only {box}.", {{"box", cents_text(box)}}),
                 Doubt::cash_box);
    }

    [[nodiscard]] Result<void> check_text() const {
        if (!folded(order_.text).empty() && order_.text.size() <= MemberName::bytes_max &&
            is_one_line(order_.text))
            return {};
        return refusal(phrase("the name is not one short line of text"), phrase("change it"));
    }

    const ClubOrder& order_;
    const OrderFacts& facts_;
    const Treasury& treasury_;
    const Register& book_;
    std::vector<const KnownMember*> people_;
    const KnownMember* member_;  ///< the first of them, or null
    Amount amount_;
    OrderStep step_;
};

/// Decides on an order that pays a member, or that concerns a run of dues; nothing for another one.
[[nodiscard]] std::optional<Planner::Step> money_step(Planner planner);
/// Decides on `book`, `tick_off` and `cancel`.
[[nodiscard]] Planner::Step booking_step(Planner planner);
[[nodiscard]] Planner::Step move_in_step(Planner planner);

}  // namespace bezant
