// SPDX-License-Identifier: Apache-2.0
#include "sim/deviations/hash_rate_census.hpp"

#include "sim/results/chain_figures.hpp"

namespace bezant::sim {

HashRateCensus::HashRateCensus(std::span<const HashRate> rates)
    : nominal_rate_(sum_of(rates).per_million_seconds), effective_rate_(nominal_rate_) {
    for (const HashRate rate : rates) miners_.push_back({.rate = rate.per_million_seconds});
}

void HashRateCensus::set_rate(ParticipantId who, HashRate rate, Duration at) {
    change(miners_[who], rate.per_million_seconds, miners_[who].is_running, at);
}

void HashRateCensus::set_running(ParticipantId who, bool is_running, Duration at) {
    change(miners_[who], miners_[who].rate, is_running, at);
}

void HashRateCensus::count_block(ParticipantId who) {
    if (is_closed_) return;
    ++blocks_;
    ++miners_[who].blocks;
    blocks_per_rate_.nominal += ratio(1, nominal_rate_);
    blocks_per_rate_.effective += ratio(1, effective_rate_);
}

void HashRateCensus::close(Duration at) {
    if (!is_closed_) count_hashes(at);
    is_closed_ = true;
}

HashRateCensus::Sums HashRateCensus::share_of(ParticipantId who) const {
    const Miner& miner = miners_[who];
    if (blocks_ == 0) {
        return {.nominal = ratio(miner.rate, nominal_rate_),
                .effective = ratio(miner.is_running ? miner.rate : 0, effective_rate_)};
    }
    const Sums expected = expected_blocks(miner);
    const auto all = static_cast<double>(blocks_);
    return {.nominal = expected.nominal / all, .effective = expected.effective / all};
}

HashRateCensus::Sums HashRateCensus::expected_blocks(const Miner& miner) const {
    const auto rate = static_cast<double>(miner.rate);
    Sums expected = miner.expected;
    expected.nominal += rate * (blocks_per_rate_.nominal - miner.blocks_per_rate.nominal);
    if (miner.is_running)
        expected.effective += rate * (blocks_per_rate_.effective - miner.blocks_per_rate.effective);
    return expected;
}

void HashRateCensus::change(Miner& miner, std::uint64_t rate, bool is_running, Duration at) {
    if (is_closed_) return;
    count_hashes(at);
    miner.expected = expected_blocks(miner);
    miner.blocks_per_rate = blocks_per_rate_;
    nominal_rate_ += rate - miner.rate;
    effective_rate_ += (is_running ? rate : 0) - (miner.is_running ? miner.rate : 0);
    miner.rate = rate;
    miner.is_running = is_running;
}

void HashRateCensus::count_hashes(Duration until) {
    constexpr double microseconds_per_million_seconds = 1e12;
    const double time = static_cast<double>((until - counted_until_).microseconds) /
                        microseconds_per_million_seconds;
    hashes_.nominal += time * static_cast<double>(nominal_rate_);
    hashes_.effective += time * static_cast<double>(effective_rate_);
    counted_until_ = until;
}

}  // namespace bezant::sim
