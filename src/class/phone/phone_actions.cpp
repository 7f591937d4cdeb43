// SPDX-License-Identifier: Apache-2.0
// What a student can do with a phone.
#include <algorithm>

#include "class/phone/funds.hpp"
#include "class/phone/phone.hpp"
#include "core/text/table.hpp"

namespace bezant::web {

namespace {

/// Reads an amount as a student types it: with a point or a comma, and perhaps spaces around it.
Result<Amount> typed_amount(std::string text, bool is_fee) {
    text.erase(0, text.find_first_not_of(' '));
    text.erase(text.find_last_not_of(' ') + 1);
    if (readings_of(text).size() > 1) {
        return unexpected(
            input_error(phrase("This point or comma may mean thousands or decimals"),
                        phrase("Leave it out for thousands, or add a zero for decimals")));
    }
    std::ranges::replace(text, ',', '.');
    if (text.starts_with('.')) text.insert(0, 1, '0');
    const auto amount = amount_from_text(text);
    if (amount && amount->value <= exact_number_max) return *amount;
    return unexpected(input_error(
        is_fee ? phrase("The fee is no number of BZT") : phrase("The amount is no number of BZT"),
        phrase("Type one such as 2.50, with at most eight decimals")));
}

}  // namespace

Result<void> Phone::act(const page::PhoneAction& action) {
    if (!seat_)
        return unexpected(input_error(phrase("You are not connected"), phrase("Wait a moment")));
    if (!is_running())
        return unexpected(input_error(phrase("The class waits"), phrase("Listen to the teacher")));
    const std::string_view kind = action.kind;
    if (kind == "mine") {
        set_mining(action.is_on.or_empty());
        return {};
    }
    if (kind == "attempt") {
        if (rate() == 0 || kept_.is_mining)
            return unexpected(input_error(phrase("You cannot try a nonce by hand just now")));
        if (ledger_ && cheats_ && cheats_->may_mine()) ledger_->search(1);
        return {};
    }
    if (kind == "publish" || kind == "leave") return act_in_team(kind);
    if (!deeds_.spend(own_clock_))
        return unexpected(
            input_error(phrase("That was a lot at once"), phrase("Wait a few seconds")));
    if (kind == "pay" || kind == "bank") return pay(action);
    if (kind == "lead" || kind == "follow") return act_in_team(kind);
    return cheat(action);
}

Result<PublicKey> Phone::key_of(std::optional<Seat> seat) const {
    if (seat && *seat < students_.size() && seat != seat_) return students_[*seat].key;
    return unexpected(input_error(phrase("Nobody is chosen"), phrase("Choose a classmate")));
}

Result<void> Phone::pay(const page::PhoneAction& action) {
    CHECK(ledger_, "the class runs");
    const auto to = key_of(action.to);
    if (!to) return unexpected(to.error());
    const auto amount = typed_amount(action.amount.or_empty(), false);
    if (!amount) return unexpected(amount.error());
    if (action.kind == "bank") {
        outbox_.add({{"kind", "bank"}, {"to", *action.to}, {"amount", amount->value}});
        return {};
    }
    const auto fee = typed_amount(action.fee.or_empty(), true);
    if (!fee) return unexpected(fee.error());
    if (const Funds funds = funds_of(*ledger_); amount->value + fee->value > funds.free.value)
        return unexpected(shortage_of(funds, *amount));
    return ledger_->pay(*to, *amount, *fee);
}

Result<void> Phone::cheat(const page::PhoneAction& action) {
    CHECK(cheats_, "the class runs");
    const std::string_view kind = action.kind;
    if (kind == "inflate") return cheats_->inflate();
    if (kind == "tamper") return cheats_->tamper();
    if (kind != "forge" && kind != "twice")
        return unexpected(input_error(phrase("A phone cannot do that"), phrase("Reload the page")));
    const auto one = key_of(action.to);
    if (!one) return unexpected(one.error());
    if (kind == "forge") return cheats_->forge(*one);
    const auto other = key_of(action.also);
    if (!other) return unexpected(other.error());
    return cheats_->spend_twice(*one, *other);
}

Result<void> Phone::act_in_team(std::string_view kind) {
    CHECK(ledger_ && cheats_, "the class runs");
    const bool joins = kind == "lead" || kind == "follow";
    if (joins == (ledger_->secret_face() != nullptr))
        return unexpected(input_error(joins ? phrase("You are in a team already")
                                            : phrase("You are in no team")));
    if (kind == "publish") return cheats_->publish();
    if (kind == "lead")
        if (auto founded = cheats_->lead(); !founded) return founded;
    if (kind == "follow") cheats_->follow();
    if (kind == "leave") {
        ledger_->end_secret();
        outbox_.add({{"kind", "team"}, {"step", kind}});
    }
    if (joins) set_mining(true);
    return {};
}

}  // namespace bezant::web
