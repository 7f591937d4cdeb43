// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/support/miner_share.hpp"

#include "sim/world.hpp"

namespace bezant::sim {

double MinerShare::revenue() const {
    return main_chain() == 0 ? 0.0 : static_cast<double>(own) / static_cast<double>(main_chain());
}

double MinerShare::found() const {
    const std::uint64_t all = main_chain() + own_stale + others_stale;
    return all == 0 ? 0.0 : static_cast<double>(own + own_stale) / static_cast<double>(all);
}

double MinerShare::revenue_without_luck(double hash_share) const {
    const auto kept = [](std::uint64_t in_chain, std::uint64_t stale) {
        return in_chain + stale == 0 ? 1 : ratio(in_chain, in_chain + stale);
    };
    const double of_own = hash_share * kept(own, own_stale);
    const double of_others = (1 - hash_share) * kept(others, others_stale);
    return of_own + of_others == 0 ? 0 : of_own / (of_own + of_others);
}

double seconds_withheld(const World& world, ParticipantId miner) {
    double sum = 0;
    double count = 0;
    for (BlockIndex block{1}; block.value < world.archive().blocks().size(); ++block.value) {
        const BlockHistory* history = world.history(block);
        if (history == nullptr || history->miner != miner || !history->published) continue;
        sum += static_cast<double>(history->published->microseconds) / 1e6;
        ++count;
    }
    return count == 0 ? 0.0 : sum / count;
}

MinerShare share_of_miner(const World& world, ParticipantId miner) {
    const BlockTree& blocks = world.archive().blocks();
    const BlockIndex tip = world.common_tip();
    MinerShare share;
    for (BlockIndex block{1}; block.value < blocks.size(); ++block.value) {
        const BlockHistory* history = world.history(block);
        if (history == nullptr) continue;  // it is not a mined block
        const bool is_own = history->miner == miner;
        if (blocks.is_ancestor(block, tip))
            ++(is_own ? share.own : share.others);
        else
            ++(is_own ? share.own_stale : share.others_stale);
    }
    return share;
}

}  // namespace bezant::sim
