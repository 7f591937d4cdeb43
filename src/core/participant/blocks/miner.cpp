// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/miner.hpp"

#include <algorithm>

#include "core/mempool/block_template.hpp"
#include "core/participant/blocks/block_intake.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

bool is_searched(const Turn& turn) {
    return turn.self.archive.parameters().proof_of_work == ProofOfWork::searched;
}

Block make_block(const Turn& turn) { return next_block(turn.self, turn.now, {}); }

/// Gives a new job on the same tip a later time than the last one if they are otherwise equal.
/// Without that, the miner would search the same nonces again while the chain's median time is
/// ahead of the clock.
void make_distinct(BlockHeader& header, const BlockHeader& last, Time now,
                   const Parameters& rules) {
    if (header.merkle_root != last.merkle_root || header.time > last.time) return;
    if (last.time < latest_time(now, rules)) header.time = last.time + 1;
}

/// Changes the extranonce of a template whose search would find a block that was set aside.
void avoid_blocks_set_aside(const ParticipantState& self, Block& block) {
    const auto is_same = [&](BlockIndex other) {
        return self.archive.blocks()[other].header.merkle_root == block.header.merkle_root;
    };
    auto& extranonce = block.transactions.front().inputs.front().previous.transaction.bytes;
    while (std::ranges::any_of(self.chain.blocks_set_aside(), is_same)) {
        extranonce = block.header.merkle_root.bytes;
        block.header.merkle_root = merkle_root(block);
    }
}

}  // namespace

Block next_block(const ParticipantState& self, Time now, const BlockPreferences& preferences) {
    const PublicKeyHash usual = self.options.payout.value_or(self.wallet.owner());
    Block block = make_block_template(self.archive, self.pool, self.chain.tip(), self.wallet.key(),
                                      preferences.paid.value_or(usual), self.ledger_time(now),
                                      {preferences.shape, preferences.only, preferences.bytes});
    avoid_blocks_set_aside(self, block);
    return block;
}

void Miner::switch_to(Turn& turn, bool on) {
    if (on == on_) return;
    on_ = on;
    if (!is_searched(turn)) return;
    if (on) {
        give_out_job(turn);
        wake_later(turn);
    } else {
        jobs_.clear();
        turn.effects.stop_mining();
    }
}

void Miner::replace_job(Turn& turn) {
    jobs_.clear();
    if (on_ && is_searched(turn)) give_out_job(turn);
}

void Miner::refresh(Turn& turn) {
    timing_ = false;
    if (!on_ || !is_searched(turn)) return;
    give_out_job(turn);
    wake_later(turn);
}

void Miner::give_out_job(Turn& turn) {
    Block block = make_block(turn);
    if (!jobs_.empty())
        make_distinct(block.header, jobs_.back().block.header, turn.self.ledger_time(turn.now),
                      turn.self.archive.parameters());
    if (jobs_.size() >= mining_jobs_max) jobs_.erase(jobs_.begin());
    jobs_.push_back({.number = next_job_++, .block = std::move(block)});
    turn.effects.mine({.job = jobs_.back().number, .header = jobs_.back().block.header});
}

void Miner::wake_later(Turn& turn) {
    const Duration interval =
        template_age_max(turn.self.options.template_interval, turn.self.archive.parameters());
    if (timing_ || interval <= Duration{}) return;
    timing_ = true;
    turn.effects.set_timer({.kind = TimerKind::refresh_template, .peer = {}}, turn.now + interval);
}

void Miner::process_nonce(Turn& turn, std::uint64_t job, std::uint32_t nonce) {
    const auto found = std::ranges::find(jobs_, job, &Job::number);
    if (found == jobs_.end()) return;
    Block block = std::move(found->block);
    jobs_.erase(found);
    block.header.nonce = nonce;
    publish(turn, block);
}

void Miner::mine_granted_block(Turn& turn) {
    CHECK(!is_searched(turn), "blocks are granted only on networks with sampled proof of work");
    publish(turn, make_block(turn));
}

void Miner::publish(Turn& turn, const Block& block) {
    const auto added = turn.self.archive.add_block(block);
    CHECK(added, "a template has the right merkle root, and the tip as its parent");
    if (const auto refused = process_own_block(turn, *added))
        report_refused_block(turn, std::nullopt, *added, *refused);
}

std::size_t Miner::memory_bytes() const {
    std::size_t bytes = jobs_.capacity() * sizeof(Job);
    for (const Job& job : jobs_) bytes += job.block.transactions.capacity() * sizeof(Transaction);
    return bytes;
}

}  // namespace bezant
