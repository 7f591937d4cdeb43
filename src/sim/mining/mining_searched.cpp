// SPDX-License-Identifier: Apache-2.0
#include <boost/endian/conversion.hpp>

#include "core/ledger/block.hpp"
#include "sim/mining/mining.hpp"
#include "sim/mining/nonce_search.hpp"

namespace bezant::sim {

namespace {

/// A miner that needs a second or more for a hash is somewhere in one when it gets a job. Otherwise
/// equal miners would find their blocks at the same moment, and one whose jobs are replaced faster
/// than it hashes would find none.
Duration head_start(const MiningJob& job, HashRate rate) {
    const Duration each = time_of_hashes(1, rate);
    if (each < seconds(1)) return {};
    const std::uint64_t drawn = boost::endian::load_little_u64(block_hash(job.header).data());
    return {static_cast<std::int64_t>(drawn % static_cast<std::uint64_t>(each.microseconds))};
}

}  // namespace

struct SearchedMining::Miner {
    HashRate rate;
    std::uint64_t search_number = 0;  ///< only events of the last search count
    std::optional<NonceSearch> search;
};

SearchedMining::SearchedMining(Timeline& timeline, const std::vector<HashRate>& rates)
    : timeline_(timeline) {
    for (const HashRate rate : rates) miners_.push_back({.rate = rate, .search = {}});
}

SearchedMining::~SearchedMining() = default;

void SearchedMining::set_rate(ParticipantId who, HashRate rate) { miners_[who].rate = rate; }

void SearchedMining::work_on(ParticipantId who, const MiningJob& job, Time from) {
    stop(who);
    Miner& miner = miners_[who];
    if (miner.rate.per_million_seconds == 0) return;
    miner.search.emplace(job, from - head_start(job, miner.rate), miner.rate,
                         slice_nonces(miner.rate));
    schedule_slice(who);
}

void SearchedMining::stop(ParticipantId who) {
    ++miners_[who].search_number;
    miners_[who].search.reset();
}

void SearchedMining::slice(ParticipantId who, std::uint64_t search) {
    Miner& miner = miners_[who];
    if (search != miner.search_number) return;
    const std::uint64_t before = miner.search->searched();
    const auto found = miner.search->search_slice();
    hashes_tried_ += (found ? std::uint64_t{found->nonce} + 1 : miner.search->searched()) - before;
    if (found) {
        timeline_.schedule(found->at, EventKind::nonce_found, who, who) =
            MiningSuccess{.event = NonceFound{.job = miner.search->job(), .nonce = found->nonce},
                          .search = miner.search_number};
    } else if (!miner.search->is_exhausted()) {
        schedule_slice(who);
    }
}

bool SearchedMining::claim(ParticipantId who, std::uint64_t search) {
    return search == miners_[who].search_number;
}

void SearchedMining::schedule_slice(ParticipantId who) {
    const Miner& miner = miners_[who];
    timeline_.schedule(miner.search->next_slice(), EventKind::mining_slice, who, who) =
        SearchSlice{miner.search_number};
}

}  // namespace bezant::sim
