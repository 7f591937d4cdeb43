// SPDX-License-Identifier: Apache-2.0
#include "class/phone/search.hpp"

#include <algorithm>
#include <ranges>

#include "core/chain/local_chain.hpp"
#include "core/mempool/mempool.hpp"
#include "web/calculation.hpp"

namespace bezant::web {

namespace {

constexpr std::size_t attempts_shown = 4;

bool is_lower(const BlockHash& one, const BlockHash& other) {
    return std::lexicographical_compare(one.bytes.rbegin(), one.bytes.rend(), other.bytes.rbegin(),
                                        other.bytes.rend());
}

}  // namespace

void Search::follow(const Participant& miner, Time now) {
    auto pool = miner.mempool().payments();
    const bool is_same_tip = tip_ == miner.chain().tip();
    if (is_same_tip && pool == pool_) return;
    if (!is_same_tip) *this = {};
    tip_ = miner.chain().tip();
    pool_ = std::move(pool);
    block_ = miner.next_block(now);
    target_ = target_from_compact(block_.header.target).value_or(Uint256{});
}

std::optional<Block> Search::attempt() {
    block_.header.nonce = next_nonce_++;
    const page::TriedNonce attempt{.nonce = block_.header.nonce, .hash = block_hash(block_.header)};
    if (latest_.size() == attempts_shown) latest_.pop_back();
    latest_.push_front(attempt);
    if (!best_ || is_lower(attempt.hash, best_->hash)) best_ = attempt;
    if (!meets_target(attempt.hash, target_)) return std::nullopt;
    return block_;
}

page::Search Search::view(const Parameters& parameters) const {
    const Transaction& coinbase = block_.transactions.front();
    const std::uint64_t reward = coinbase.outputs.empty() ? 0 : coinbase.outputs[0].amount.value;
    return {.height = coinbase.lock_height,
            .previous = block_.header.previous,
            .payments = block_.transactions.size() - 1,
            .reward = reward,
            .fees = reward - subsidy_at(coinbase.lock_height, parameters).value,
            .target = target_text(block_.header.target),
            .count = next_nonce_,
            .latest = {latest_.begin(), latest_.end()},
            .best = best_};
}

}  // namespace bezant::web
