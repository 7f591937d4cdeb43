// SPDX-License-Identifier: Apache-2.0
// What seated phones send to a room. None of it is trusted.

#include <algorithm>

#include "class/room/bank.hpp"
#include "class/room/room.hpp"
#include "core/ledger/codec.hpp"

namespace bezant::web {

void Room::take(Seat seat, const json::value& item) {
    if (!chronicle_ || !cables_) return;
    Presence& presence = presences_[seat];
    const auto spend = [&](std::int64_t cost) { return presence.budget.spend(clock_, cost); };
    const std::string kind = text_in(item, "kind");
    if (kind == "bytes") cables_->carry(seat, index_in(item, "cable"), text_in(item, "hex"), spend);
    if (kind == "block") take_block(seat, item);
    if (kind == "paid" || kind == "held") take_payment(seat, item);
    if (kind == "cheat") take_cheat(seat, item);
    if (kind == "bank" && spend(1)) take_bank_payment(seat, item);
    if (kind == "team") take_team_step(seat, item);
    if (kind == "drop") cables_->drop(seat, index_in(item, "cable"));
    if (kind == "tip") take_tip(seat, item);
    if (kind == "refused") take_refusal(seat, item);
    if (kind == "mines") {
        presence.mines = is_true_in(item, "isOn");
        presence.is_changed = is_status_due_ = true;
    }
}

std::optional<BlockIndex> Room::learn_block(Seat seat, const json::value& hex) {
    CHECK(chronicle_, "the class has started");
    const auto block = block_from_bytes(bytes_in(hex));
    if (!block || !presences_[seat].budget.spend(clock_, chronicle_->cost_of(*block)))
        return std::nullopt;
    return chronicle_->learn(*block);
}

std::vector<TransactionIndex> Room::learn_payments(Seat seat, std::span<const json::value> list) {
    CHECK(chronicle_, "the class has started");
    std::vector<TransactionIndex> payments;
    for (const json::value& hex : list) {
        auto whole = transaction_from_bytes(bytes_in(hex));
        if (!whole) return {};
        auto payment = chronicle_->known(full_transaction_id(*whole));
        if (!payment && presences_[seat].budget.spend(clock_))
            payment = chronicle_->learn(*std::move(whole));
        if (!payment) return {};
        payments.push_back(*payment);
    }
    return payments;
}

/// A block beyond the budget is asked for later, if the phone's tip needs it.
void Room::take_block(Seat seat, const json::value& item) {
    CHECK(chronicle_, "the class has started");
    const auto block = learn_block(seat, member_of(item, "hex"));
    if (is_true_in(item, "isSecret")) return take_secret_block(seat, block);
    if (!block) return;
    presences_[seat].last_block = *block;
    chronicle_->show(*block);
}

/// A payment that came by no cable is sent whole. It is the phone's own, or was handed to it.
void Room::take_payment(Seat seat, const json::value& item) {
    CHECK(chronicle_, "the class has started");
    Presence& presence = presences_[seat];
    const auto sent = learn_payments(seat, {&member_of(item, "hex"), 1});
    const auto payment =
        sent.empty() ? chronicle_->known(fixed_in<FullTransactionId>(member_of(item, "payment")))
                     : sent.front();
    if (!payment) return;
    const Transaction& whole = chronicle_->archive().transactions()[*payment].transaction;
    const bool is_own =
        !sent.empty() && whole.inputs.front().public_key == state_.students[seat].key;
    if (is_own) presence.last_paid = payment;
    if (presence.tip) presence.tip->pool.insert(*payment);
    if (is_own ? presence.budget.spend(clock_) : !presence.tip)
        chronicle_->note_payment(seat, *payment, is_own);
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
    if (tip) presence.own_tip = tip;
    if (presence.tip && !tip && may_ask) {
        const BlockTree& blocks = chronicle_->archive().blocks();
        json::array locator;
        for (const BlockIndex from :
             {presence.last_block, chronicle_->tip_of(seat), presence.inherited})
            for (const BlockIndex block : blocks.locator(from))
                locator.emplace_back(to_hex(blocks[block].hash.view()));
        tell(seat, {{"kind", "want"}, {"locator", std::move(locator)}});
    }
    if ((!presence.is_changed && !tip) || !presence.changes.spend(clock_)) return;
    presence.is_changed = false;
    chronicle_->note_mining(seat, presence.mines && state_.has_mining());
    if (!presence.tip || !tip) return;
    chronicle_->note_tip(seat, *tip, presence.tip->pool);
    presence.tip.reset();
}

void Room::take_refusal(Seat seat, const json::value& item) {
    CHECK(chronicle_, "the class has started");
    const auto payment_in = [&](std::string_view name) {
        return chronicle_->known(fixed_in<FullTransactionId>(member_of(item, name)));
    };
    if (const auto block = chronicle_->known(fixed_in<BlockHash>(member_of(item, "block"))))
        chronicle_->note_refusal(seat, *block);
    if (const auto payment = payment_in("payment"))
        chronicle_->note_refusal(seat, *payment, payment_in("held"));
    pass_verdict(seat, item);
}

void Room::take_bank_payment(Seat seat, const json::value& item) {
    const auto paid =
        pay_at_bank(state_, {.from = seat,
                             .to = index_in(item, "to"),
                             .amount = Amount{number_in(item, "amount").value_or(0)}});
    tell(seat, failure_item("banked", paid ? Error{} : paid.error()));
    if (paid) note_change();
}

}  // namespace bezant::web
