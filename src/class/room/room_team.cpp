// SPDX-License-Identifier: Apache-2.0
// The team of the last task. The room is its mining pool: it tells each member what to mine, and
// keeps the secret chain.
#include <algorithm>

#include "class/room/room.hpp"
#include "core/ledger/codec.hpp"
#include "sim/attacks/support/crafted_payment.hpp"

namespace bezant::web {

namespace {

/// The payment to take back, and the longest chain of payments that a mempool takes.
constexpr std::size_t plan_payments_max = 26;

}  // namespace

bool Room::is_member(Seat seat) const {
    return team_ && std::ranges::find(team_->members, seat) != team_->members.end();
}

void Room::take_team_step(Seat seat, const json::value& item) {
    const std::string step = text_in(item, "step");
    if (step == "leave") return leave_team(seat);
    if (step == "publish") {
        if (team_ && team_->members.front() == seat) publish();
        return;
    }
    if (!is_member(seat) && state_.task == team_task && presences_[seat].budget.spend(clock_)) {
        if (step == "follow" && team_) team_->members.push_back(seat);
        if (step == "lead" && !team_) found_team(seat, item);
        is_status_due_ = true;
    }
    presences_[seat].given_secret.reset();
    if (!is_member(seat)) tell(seat, {{"kind", "dismissed"}});
}

/// The item's payments are the one to take back, those that make its coin, and its rival.
void Room::found_team(Seat leader, const json::value& item) {
    CHECK(chronicle_, "the class has started");
    const auto base = chronicle_->known(fixed_in<BlockHash>(member_of(item, "base")));
    const auto list = items_of(member_of(item, "payments"));
    if (!base || !chronicle_->is_valid(*base) || list.size() > plan_payments_max) return;
    const std::vector<TransactionIndex> payments = learn_payments(leader, list);
    if (payments.empty() || !chronicle_->is_double_spend(leader, payments.front(), payments.back()))
        return;
    json::array hex;
    for (const TransactionIndex payment : payments)
        hex.emplace_back(
            to_hex(encoded(chronicle_->archive().transactions()[payment].transaction)));
    const auto bytes = static_cast<std::int64_t>(json_text(hex).size() / 2);
    team_ = Team{.members = {leader},
                 .tip = *base,
                 .rival = payments.back(),
                 .plan = {{"kind", "plan"}, {"seat", leader}, {"payments", std::move(hex)}},
                 .plan_bytes = bytes,
                 .payment = chronicle_->show(payments.front())};
    stake_ = to_hex(chronicle_->archive().transactions()[payments.front()].full_id.view());
    state_.last_team = {.leader = leader};
    note_change();
}

/// Only a chain that takes the payment back counts. A member who is on another one starts again.
void Room::take_secret_block(Seat seat, std::optional<BlockIndex> block) {
    if (!team_ || !chronicle_ || !is_member(seat)) return;
    const Archive& archive = chronicle_->archive();
    if (!block || !chronicle_->is_valid(*block) ||
        !sim::is_confirmed(archive, team_->rival, *block))
        return presences_[seat].given_secret.reset();
    if (archive.blocks()[*block].work <= archive.blocks()[team_->tip].work) return;
    team_->tip = *block;
    is_status_due_ = true;
}

/// The chain becomes the tip of all members who are there, so it does not depend on one phone.
void Room::publish() {
    CHECK(team_ && chronicle_, "there is a team");
    const Seat leader = team_->members.front();
    chronicle_->record_publication(team_->members, team_->payment);
    const BlockTree& blocks = chronicle_->archive().blocks();
    for (const Seat member : team_->members)
        if (presences_[member].connection &&
            blocks[team_->tip].work > blocks[chronicle_->tip_of(member)].work)
            chronicle_->note_tip(member, team_->tip, {});
    leave_team(leader);
    state_.last_team.reset();
}

/// A team ends when its leader leaves it.
void Room::leave_team(Seat seat) {
    if (!team_ || !is_member(seat)) return;
    const bool is_end = team_->members.front() == seat;
    for (const Seat member : is_end ? team_->members : std::vector{seat})
        tell(member, {{"kind", "dismissed"}});
    std::erase(team_->members, seat);
    is_status_due_ = true;
    if (!is_end) return;
    team_.reset();
    state_.last_team = {.leader = seat, .is_dissolved = true};
    note_change();
}

}  // namespace bezant::web
