// SPDX-License-Identifier: Apache-2.0
#include "lab/judge/known_blocks.hpp"

#include <algorithm>

namespace bezant::lab {

namespace {

class ViewOfCoins final : public CoinView {
public:
    explicit ViewOfCoins(const Coins& coins) : coins_(coins) {}
    [[nodiscard]] CoinLookup find(const OutPoint& outpoint) const override {
        return coins_.find(outpoint);
    }

private:
    const Coins& coins_;
};

template <class Value>
const Value* value_at(const std::map<BlockHash, Value>& map, const BlockHash& hash) {
    const auto found = map.find(hash);
    return found == map.end() ? nullptr : &found->second;
}

KnownBlocks::Valid applied(Block block, Height height, Coins coins) {
    for (const Transaction& transaction : block.transactions) coins.apply(transaction, height);
    const BlockHash hash = block_hash(block.header);
    return {.block = std::move(block), .hash = hash, .height = height, .coins = std::move(coins)};
}

}  // namespace

KnownBlocks::KnownBlocks(const Parameters& parameters) : parameters_(parameters) {
    valid_[parameters.genesis_hash] = applied(parameters.genesis, Height{0}, {});
}

std::vector<const KnownBlocks::Valid*> KnownBlocks::add(const Block& block, std::uint32_t now) {
    std::vector<const Valid*> added;
    parents_.insert(block.header.previous);
    if (const BlockHash hash = block_hash(block.header); valid(hash) == nullptr) {
        if (const auto own = check_merkle_root(block.header, merkle_root(block))) {
            orphans_[hash] = block;
            refused_.erase(hash);
        } else if (orphan(hash) == nullptr) {
            refused_[hash] = {.block = block, .rejection = own.error()};
        }
    }
    const auto has_parent = [this](const auto& orphan) {
        return valid_.contains(orphan.second.header.previous);
    };
    for (auto ready = std::ranges::find_if(orphans_, has_parent); ready != orphans_.end();
         ready = std::ranges::find_if(orphans_, has_parent)) {
        auto [hash, child] = std::move(*ready);
        orphans_.erase(ready);
        if (auto verdict = check(child, now); !verdict) {
            refused_[hash] = {.block = std::move(child), .rejection = verdict.error()};
            continue;
        }
        const Valid& parent = *valid(child.header.previous);
        added.push_back(
            &(valid_[hash] = applied(std::move(child), next(parent.height), parent.coins)));
    }
    return added;
}

Result<BlockEffect, Rejection> KnownBlocks::check(const Block& block, std::uint32_t now) {
    const Valid& parent = valid_.at(block.header.previous);
    auto effect =
        check_block(block, context_of(parent), ViewOfCoins{parent.coins}, parameters_, signatures_);
    if (!effect) return effect;
    if (auto clock = check_header_clock(block.header, from_unix_seconds(now), parameters_); !clock)
        return unexpected{clock.error()};
    return effect;
}

const KnownBlocks::Valid* KnownBlocks::valid(const BlockHash& hash) const {
    return value_at(valid_, hash);
}

const KnownBlocks::Refused* KnownBlocks::refused(const BlockHash& hash) const {
    return value_at(refused_, hash);
}

const Block* KnownBlocks::orphan(const BlockHash& hash) const { return value_at(orphans_, hash); }

const KnownBlocks::Refused* KnownBlocks::culprit_of(const BlockHash& hash) const {
    BlockHash oldest = hash;
    while (const Block* waiting = orphan(oldest)) oldest = waiting->header.previous;
    return refused(oldest);
}

std::vector<const KnownBlocks::Valid*> KnownBlocks::chain_to(const Valid& tip) const {
    std::vector<const Valid*> chain;
    for (const Valid* at = &tip; at->height > Height{0}; at = valid(at->block.header.previous))
        chain.push_back(at);
    std::ranges::reverse(chain);
    return chain;
}

bool KnownBlocks::is_on_chain(const Valid& block, const Valid& tip) const {
    return block.height == Height{0} || std::ranges::count(chain_to(tip), &block) > 0;
}

ParentContext KnownBlocks::context_of(const Valid& parent) const {
    std::vector<std::uint32_t> times;
    for (const Valid* at = &parent; at != nullptr && times.size() < median_time_blocks;
         at = valid(at->block.header.previous))
        times.push_back(at->block.header.time);
    return {.height = parent.height,
            .time = parent.block.header.time,
            .median_time_past = median_time(times),
            .target = parent.block.header.target};
}

}  // namespace bezant::lab
