// SPDX-License-Identifier: Apache-2.0
#include "class/phone/search.hpp"

#include <algorithm>
#include <ranges>

#include "core/base/hex.hpp"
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
    const Attempt attempt{.nonce = block_.header.nonce, .hash = block_hash(block_.header)};
    if (latest_.size() == attempts_shown) latest_.pop_back();
    latest_.push_front(attempt);
    if (!best_ || is_lower(attempt.hash, best_->hash)) best_ = attempt;
    if (!meets_target(attempt.hash, target_)) return std::nullopt;
    return block_;
}

json::object Search::in_json(const Parameters& parameters) const {
    const auto attempt_in_json = [](const Attempt& attempt) {
        return json::value{{"nonce", attempt.nonce},
                           {"hash", to_hex_reversed(attempt.hash.view())}};
    };
    json::array latest;
    for (const Attempt& attempt : latest_) latest.push_back(attempt_in_json(attempt));
    const Transaction& coinbase = block_.transactions.front();
    const std::uint64_t reward = coinbase.outputs.empty() ? 0 : coinbase.outputs[0].amount.value;
    return {{"height", coinbase.lock_height.value},
            {"previous", to_hex_reversed(block_.header.previous.view())},
            {"payments", block_.transactions.size() - 1},
            {"reward", reward},
            {"fees", reward - subsidy_at(coinbase.lock_height, parameters).value},
            {"target", target_text(block_.header.target)},
            {"count", next_nonce_},
            {"latest", std::move(latest)},
            {"best", best_ ? attempt_in_json(*best_) : json::value()}};
}

}  // namespace bezant::web
