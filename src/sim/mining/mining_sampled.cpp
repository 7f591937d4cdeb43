// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include "core/base/check.hpp"
#include "sim/mining/mining.hpp"

namespace bezant::sim {

struct SampledMining::Miner {
    HashRate rate;
    NextTarget next;
    Random random;
    bool on = false;
    std::uint64_t draw_number = 0;  ///< only the last draw counts

    /// Draws the time of the next block, and draws again whenever the target eases before it.
    Time draw_success(Time now) {
        constexpr Duration never{INT64_MAX / 2};  // can still be added to a time
        Duration mean = mean_time_of_block(next.target, rate);
        Time found = now + std::min(random.exponential(mean), never);
        if (!next.eases_at) return found;
        const Duration one_hash = time_of_hashes(1, rate);
        for (Time at = *next.eases_at; at < found && mean > one_hash; at = at + next.step) {
            mean = std::max(Duration{mean.microseconds / 2}, one_hash);
            found = std::max(at, now) + std::min(random.exponential(mean), never);
        }
        return found;
    }
};

Duration mean_time_of_block(CompactTarget target, HashRate rate) {
    const auto number = target_from_compact(target);
    CHECK(number, "a miner's target is well-formed");
    const Uint256 hashes = work_of_target(*number);
    constexpr unsigned bits_max = 64;
    return time_of_hashes(hashes.bit_length() > bits_max ? UINT64_MAX : hashes.low64(), rate);
}

SampledMining::SampledMining(Timeline& timeline, std::vector<HashRate> rates, CompactTarget target,
                             const Random& random)
    : timeline_(timeline) {
    for (ParticipantId who = 0; who < rates.size(); ++who) {
        miners_.push_back(
            {.rate = rates[who], .next = {target}, .random = random.stream("mining", who)});
    }
}

SampledMining::~SampledMining() = default;

void SampledMining::switched(ParticipantId who, bool on) {
    Miner& miner = miners_[who];
    if (miner.on == on) return;
    miner.on = on;
    draw(who);
}

void SampledMining::retarget(ParticipantId who, const NextTarget& next) {
    Miner& miner = miners_[who];
    if (miner.next == next) return;
    miner.next = next;
    draw(who);
}

void SampledMining::set_rate(ParticipantId who, HashRate rate) {
    miners_[who].rate = rate;
    draw(who);
}

bool SampledMining::claim(ParticipantId who, std::uint64_t search) {
    if (search != miners_[who].draw_number) return false;
    draw(who);
    return true;
}

/// Draws the time to this miner's next block. Earlier draws no longer count.
void SampledMining::draw(ParticipantId who) {
    Miner& miner = miners_[who];
    ++miner.draw_number;
    if (!miner.on || miner.rate.per_million_seconds == 0) return;
    timeline_.schedule(miner.draw_success(timeline_.now()), EventKind::block_granted, who, who) =
        MiningSuccess{.event = BlockGranted{}, .search = miner.draw_number};
}

}  // namespace bezant::sim
