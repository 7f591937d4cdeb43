// SPDX-License-Identifier: Apache-2.0
#include "sim/checkers/checkers.hpp"

#include <fmt/format.h>

#include "sim/checkers/participant_checks.hpp"
#include "sim/results/wording.hpp"

namespace bezant::sim {

void Checkers::noticed(ParticipantId who, const Notice& notice) {
    if (const auto* moved = std::get_if<TipMoved>(&notice)) {
        tip_moved(who, moved->change);
    } else if (const auto* mined = std::get_if<BlockMined>(&notice)) {
        delivery_.made(who, mined->block);
    } else if (const auto* accepted = std::get_if<PaymentAccepted>(&notice)) {
        accepted_.push_back(accepted->payment);
        if (accepted->from.value_or(own_disk) != own_disk) {
            keep(who, delivery_.check_use(who, accepted->payment));
        } else {
            delivery_.made(who, accepted->payment);
        }
    } else if (const auto* refused = std::get_if<PaymentRefused>(&notice)) {
        if (!refused->from) delivery_.made(who, refused->payment);
    }
}

void Checkers::tip_moved(ParticipantId who, const TipChange& change) {
    ++steps_;
    moved_to_ = tips_[who] = change.to;
    keep(who, check_tip_change(change, archive_.blocks(), is_equal_work_allowed_));
    keep(who, delivery_.check_use(who, change));
    if (!failure_ && audited_.insert(change.to.value)) keep(who, audit_.move_to(change.to, tips_));
}

void Checkers::handled(ParticipantId who, const Participant& participant) {
    if (moved_to_) check_after_move(who, participant);
    for (const TransactionIndex payment : accepted_) {
        ++steps_;
        if (!participant.mempool().contains(payment)) continue;
        keep(who,
             check_held_payment(payment, participant.mempool(), participant.chain(), archive_));
    }
    moved_to_.reset();
    accepted_.clear();
}

void Checkers::check_after_move(ParticipantId who, const Participant& participant) {
    ++moves_;
    if (participant.chain().tip() != *moved_to_) {
        keep(who, CheckFailure{"tip_is_as_told", "the tip is not the one that its notice named"});
    }
    if (moves_ % wallet_check_interval == 0 && audit_.at() == *moved_to_) {
        keep(who, check_wallet_of(who, participant));
    }
    if (moves_ % pool_check_interval == 0) {
        keep(who, check_pool(participant.mempool(), participant.chain(), archive_));
    }
}

CheckResult Checkers::check_wallet_of(ParticipantId who, const Participant& participant) {
    return wallet_counts_.allows(participant.wallet().coin_count(), who)
               ? check_wallet(participant, audit_)
               : check_wallet_sum(participant, audit_);
}

void Checkers::finished(ParticipantId who, const Participant& participant) {
    ++steps_;
    keep(who, check_pool(participant.mempool(), participant.chain(), archive_));
    if (failure_) return;
    keep(who, audit_.move_to(participant.chain().tip(), tips_));
    if (!failure_) keep(who, check_wallet(participant, audit_));
}

void Checkers::prune_below(BlockIndex block) {
    if (failure_) return;
    if (!archive_.blocks().is_ancestor(block, audit_.at())) failure_ = audit_.move_to(block, tips_);
    if (!failure_) audit_.prune_below(block);
}

void Checkers::keep(ParticipantId who, CheckResult result) {
    if (failure_ || !result) return;
    failure_ = std::move(result);
    failure_->detail = sentence("{}: {}", named(who), failure_->detail);
}

}  // namespace bezant::sim
