// SPDX-License-Identifier: Apache-2.0
// A cheat goes from its student to a few others, whose phones judge it. It takes no cable, which
// another cheat or a locked screen may have closed. The phone sends it again until one answers.
#include <algorithm>

#include "class/room/room.hpp"
#include "class/room/wiring.hpp"
#include "core/ledger/codec.hpp"

namespace bezant::web {

namespace {

/// A cheat that is sent again goes to this many students, and each time to others.
constexpr std::size_t judges_per_try = 3;
/// To hand on this many bytes of a block costs as much of a seat's budget as one payment.
constexpr std::size_t handed_bytes_per_cost = 12'500;

/// The rules that a phone may name to a cheater.
bool is_rule(std::string_view name) {
    for (std::size_t rule = 0; rule < reason_count; ++rule)
        if (to_text(static_cast<Reason>(rule)) == name) return true;
    return name == "conflict";
}

}  // namespace

/// The neighbours at first, and then students who are further and further away.
std::vector<Seat> Room::judges_of(Seat seat, std::uint32_t tries) const {
    const sim::Graph live = network(false);
    if (tries == 0) return {live.neighbours(seat).begin(), live.neighbours(seat).end()};
    const std::vector<Seat> nearest = nearest_to(seat, live);
    std::vector<Seat> judges;
    for (std::size_t i = 0; i < std::min(judges_per_try, nearest.size()); ++i)
        judges.push_back(nearest[((tries - 1) * judges_per_try + i) % nearest.size()]);
    return judges;
}

void Room::take_cheat(Seat seat, const json::value& item) {
    CHECK(chronicle_ && cables_, "the class has started");
    if (!presences_[seat].budget.spend(clock_)) return;
    const std::string name = text_in(item, "cheat");
    const std::uint32_t tries = index_in(item, "tries");
    const std::uint32_t number = index_in(item, "number");
    json::object handed{{"kind", "handed"}, {"seat", seat}, {"number", number}, {"tries", tries}};
    if (name != "inflate" && name != "tamper") return hand_payments(seat, item, handed);
    const auto block = learn_block(seat, member_of(item, "block"));
    if (!block) return;
    const Bytes bytes = encoded(chronicle_->archive().assemble(*block));
    const auto cost = static_cast<std::int64_t>(bytes.size() / handed_bytes_per_cost);
    if (!presences_[seat].budget.spend(clock_, cost) ||
        !chronicle_->note_cheat(seat, name, *block, tries > 0))
        return;
    handed["block"] = to_hex(bytes);
    for (const Seat judge : judges_of(seat, tries)) {
        presences_[judge].handed.emplace(seat, number);
        cables_->hand(seat, judge, handed, true, std::array{chronicle_->show(*block)});
    }
}

/// The two payments of one coin start at their payees, so they race wherever the payer sits. In
/// place of a payee who is away or cut off, the nearest and the furthest student get them.
void Room::hand_payments(Seat seat, const json::value& item, const json::object& envelope) {
    CHECK(chronicle_ && cables_, "the class has started");
    const auto list = items_of(member_of(item, "payments"));
    if (list.size() > 2) return;
    const std::vector<TransactionIndex> payments = learn_payments(seat, list);
    const std::uint32_t tries = index_in(item, "tries");
    if (!chronicle_->note_cheat(seat, payments, tries > 0)) return;
    const auto whole = [&](TransactionIndex payment) -> const Transaction& {
        return chronicle_->archive().transactions()[payment].transaction;
    };
    const auto hand = [&](Seat to, std::span<const TransactionIndex> some) {
        json::object handed = envelope;
        json::array& hex = handed["payments"].emplace_array();
        std::vector<std::uint32_t> numbers;
        for (const TransactionIndex payment : some) {
            hex.emplace_back(to_hex(encoded(whole(payment))));
            numbers.push_back(chronicle_->show(payment));
        }
        presences_[to].handed.emplace(seat, index_in(item, "number"));
        cables_->hand(seat, to, std::move(handed), false, numbers);
    };
    if (payments.size() == 1 || tries > 0) {
        for (const Seat judge : judges_of(seat, tries)) hand(judge, payments);
        return;
    }
    const std::vector<Seat> nearest = nearest_to(seat, network(false));
    if (nearest.empty()) return;
    for (const TransactionIndex& payment : payments) {
        const Seat payee =
            chronicle_->owner_of(whole(payment).outputs.front().owner).value_or(seat);
        const Seat deputy = payment == payments.front() ? nearest.front() : nearest.back();
        hand(std::ranges::count(nearest, payee) > 0 ? payee : deputy, {&payment, 1});
    }
}

void Room::pass_verdict(Seat judge, const json::value& item) {
    const Seat cheater = index_in(item, "cheater");
    const std::uint32_t number = index_in(item, "number");
    const std::string rule = text_in(item, "rule");
    if (is_rule(rule) && presences_[judge].handed.erase({cheater, number}) > 0)
        tell(cheater, {{"kind", "verdict"}, {"seat", judge}, {"number", number}, {"rule", rule}});
}

}  // namespace bezant::web
