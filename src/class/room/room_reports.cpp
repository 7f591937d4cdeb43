// SPDX-License-Identifier: Apache-2.0
// What seated phones send to a room. None of it is trusted.
#include <fmt/format.h>

#include <algorithm>

#include "class/room/bank.hpp"
#include "class/room/room.hpp"
#include "core/ledger/codec.hpp"

namespace bezant::web {

namespace {

/// The rules that a phone may name to its neighbour.
bool is_rule(std::string_view name) {
    for (std::size_t rule = 0; rule < reason_count; ++rule)
        if (to_text(static_cast<Reason>(rule)) == name) return true;
    return name == "conflict";
}

}  // namespace

void Room::take(Seat seat, const json::value& item) {
    if (!chronicle_ || !cables_) return;
    Presence& presence = presences_[seat];
    const auto spend = [&](std::int64_t cost) { return presence.budget.spend(clock_, cost); };
    const std::string kind = text_in(item, "kind");
    if (kind == "bytes") cables_->carry(seat, index_in(item, "cable"), text_in(item, "hex"), spend);
    if (kind == "block") take_block(seat, item);
    if (kind == "paid" || kind == "held") take_payment(seat, item, kind == "paid");
    if (kind == "bank" && spend(1)) take_bank_payment(seat, item);
    if (kind == "team") take_team_step(seat, text_in(item, "step"));
    if (kind == "drop") cables_->drop(seat, index_in(item, "cable"));
    if (kind == "tip") take_tip(seat, item);
    if (kind == "refused") take_refusal(seat, item);
    if (kind == "mines") {
        presence.mines = is_true_in(item, "isOn");
        presence.is_changed = is_status_due_ = true;
    }
}

/// A block beyond the budget is asked for later, if the phone's tip needs it.
void Room::take_block(Seat seat, const json::value& item) {
    CHECK(chronicle_, "the class has started");
    const auto block = block_from_bytes(bytes_in(member_of(item, "hex")));
    if (!block || !presences_[seat].budget.spend(clock_, chronicle_->cost_of(*block))) return;
    const auto index = chronicle_->learn(*block);
    presences_[seat].last_block = index.value_or(genesis_index);
    if (index && !is_true_in(item, "isSecret")) chronicle_->show(*index);
}

void Room::take_payment(Seat seat, const json::value& item, bool is_own) {
    CHECK(chronicle_, "the class has started");
    Presence& presence = presences_[seat];
    auto payment = chronicle_->known(fixed_in<FullTransactionId>(member_of(item, "payment")));
    if (is_own) {
        auto whole = transaction_from_bytes(bytes_in(member_of(item, "hex")));
        if (!whole || !presence.budget.spend(clock_)) return;
        payment = presence.last_paid = chronicle_->learn(*std::move(whole));
    }
    if (!payment) return;
    if (presence.tip) presence.tip->pool.insert(*payment);
    if (is_own || !presence.tip) chronicle_->note_payment(seat, *payment, is_own);
}

void Room::take_tip(Seat seat, const json::value& item) {
    CHECK(chronicle_, "the class has started");
    ClaimedTip tip{.block = fixed_in<BlockHash>(member_of(item, "block"))};
    for (const json::value& id : items_of(member_of(item, "pool")))
        if (const auto payment = chronicle_->known(fixed_in<FullTransactionId>(id)))
            tip.pool.insert(*payment);
    presences_[seat].tip = std::move(tip);
    presences_[seat].is_changed = true;
}

/// The chronicle lacks a tip that was beyond the budget, or that an earlier program has lost.
void Room::show_changes(Seat seat, bool may_ask) {
    CHECK(chronicle_, "the class has started");
    Presence& presence = presences_[seat];
    const auto tip = presence.tip ? chronicle_->known(presence.tip->block) : std::nullopt;
    if (presence.tip && !tip && may_ask) {
        const BlockTree& blocks = chronicle_->archive().blocks();
        json::array locator;
        for (const BlockIndex from : {presence.last_block, chronicle_->common_tip()})
            for (const BlockIndex block : blocks.locator(from))
                locator.emplace_back(to_hex(blocks[block].hash.view()));
        tell(seat, {{"kind", "want"}, {"locator", std::move(locator)}});
    }
    if ((!presence.is_changed && !tip) || !presence.changes.spend(clock_)) return;
    presence.is_changed = false;
    chronicle_->note_mining(seat, presence.mines && state_.task >= mining_task);
    if (!presence.tip || !tip) return;
    chronicle_->note_tip(seat, *tip, presence.tip->pool);
    presence.tip.reset();
}

void Room::take_refusal(Seat seat, const json::value& item) {
    CHECK(chronicle_ && cables_, "the class has started");
    const auto payment_in = [&](std::string_view name) {
        return chronicle_->known(fixed_in<FullTransactionId>(member_of(item, name)));
    };
    if (const auto block = chronicle_->known(fixed_in<BlockHash>(member_of(item, "block"))))
        chronicle_->note_refusal(seat, *block);
    if (const auto payment = payment_in("payment"))
        chronicle_->note_refusal(seat, *payment, payment_in("held"));
    const auto sender = cables_->other_end(seat, index_in(item, "cable"));
    const std::string rule = text_in(item, "rule");
    if (sender && is_rule(rule))
        tell(*sender, {{"kind", "verdict"}, {"seat", seat}, {"rule", rule}});
}

void Room::take_bank_payment(Seat seat, const json::value& item) {
    const auto paid =
        pay_at_bank(state_, {.from = seat,
                             .to = index_in(item, "to"),
                             .amount = Amount{number_in(item, "amount").value_or(0)}});
    tell(seat, {{"kind", "banked"}, {"what", paid ? "" : paid.error().what}});
    if (paid) note_change();
}

void Room::take_team_step(Seat seat, std::string_view step) {
    CHECK(chronicle_, "the class has started");
    const bool is_in = std::ranges::find(team_, seat) != team_.end();
    if (step == "publish" && is_in && team_.front() == seat) {
        chronicle_->record(Chronicle::Action::publish, {seat});
    }
    if (step == "leave" || is_in) return leave_team(seat);
    if (step != (team_.empty() ? "lead" : "follow") || state_.task != team_task ||
        !presences_[seat].budget.spend(clock_))
        return tell(seat, {{"kind", "dismissed"}});
    team_.push_back(seat);
    is_wiring_due_ = is_status_due_ = true;
}

/// A team ends when its leader leaves.
void Room::leave_team(Seat seat) {
    if (std::ranges::find(team_, seat) == team_.end()) return;
    const std::vector<Seat> leaving = team_.front() == seat ? team_ : std::vector{seat};
    for (const Seat member : leaving) {
        tell(member, {{"kind", "dismissed"}});
        std::erase(team_, member);
    }
    is_wiring_due_ = is_status_due_ = true;
}

}  // namespace bezant::web
