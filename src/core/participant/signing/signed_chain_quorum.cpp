// SPDX-License-Identifier: Apache-2.0
// Which signers a payment needs, which of them answer, and how many may fail.
#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/signing/signed_chain.hpp"

namespace bezant {

/// Whether the awaited keys that are not known to run are too many to do without.
bool SignedChain::lacks_running_signers() const {
    const std::size_t signers = chain_.signers().size();
    const bool awaits_proposer = !chain_.has_rounds() && consensus_.open_proposal() == nullptr;
    return presence_.absent_of(awaited()).size() >
           (awaits_proposer ? 0 : signers - quorum_of(signers));
}

Signers SignedChain::awaited() const {
    const Signers& all = chain_.signers();
    const HeightRounds* const rounds = consensus_.rounds();
    const Consensus::OpenProposal* const open = consensus_.open_proposal();
    const auto own = voter_.position();
    const bool is_alone = own && !peers_.has_heard_any();
    if (rounds == nullptr && open == nullptr && !is_alone) return {all.front()};
    const Signers absent = presence_.absent_of(all);
    const auto is_awaited = [&](std::size_t signer) {
        if (rounds == nullptr)
            return open != nullptr ? !open->votes.votes.contains(signer) : signer != own;
        // A key that has voted in this round and then stopped is needed for the next phase.
        return (position_in(absent, all[signer]) && !rounds->is_decided()) ||
               rounds->awaits(signer, rounds->round(own));
    };
    Signers keys;
    for (std::size_t i = 0; i < all.size(); ++i)
        if (is_awaited(i)) keys.push_back(all[i]);
    return keys.empty() ? all : keys;
}

Signers SignedChain::reachable() const {
    const Signers& all = chain_.signers();
    const RunningKeys running = presence_.running_keys();
    const HeightRounds* const rounds = consensus_.rounds();
    // A follower gets only some heartbeats, so it prefers a report. Without any heartbeat it knows
    // only of signers who sent none for the last block.
    const auto is_silent = [&](std::size_t signer) {
        if (voter_.position()) return rounds->silence_of(signer) > 0;
        return machines_.report_of(all[signer]) == nullptr &&
               rounds->silence_of(signer) > (rounds->tally().ballots().empty() ? 1 : 0);
    };
    // Any peer can claim that a key is stopped, so the key's own word goes first.
    const auto signs = [&](const PublicKey& key) {
        if (key == voter_.key()) return voter_.is_ready();
        const MachineReport* const report = machines_.report_of(key);
        return report != nullptr ? report->is_signing && report->epoch == epochs().current().id
                                 : !running.stopped.contains(key);
    };
    Signers keys;
    for (std::size_t i = 0; i < all.size(); ++i) {
        const bool runs = running.distances.contains(all[i]) && signs(all[i]);
        if (runs && (rounds == nullptr || !is_silent(i))) keys.push_back(all[i]);
    }
    return keys;
}

/// Returns how many of these signers are not needed, if all are connected.
int SignedChain::spare_among(const Signers& keys) const {
    const Signers& all = chain_.signers();
    const int spare = static_cast<int>(keys.size()) - static_cast<int>(quorum_of(all.size()));
    return chain_.has_rounds() ? spare : std::min(spare, position_in(keys, all.front()) ? 0 : -1);
}

// If only strangers connect a quorum, payments go on, but nothing can be promised.
int SignedChain::failures_tolerated() const {
    const Signers keys = reachable();
    const int spare = spare_among(keys);
    if (spare <= 0 || !machines_.own()) return spare;
    const auto serving = servers_.serving_machines();
    if (serving && serving->empty()) return 0;
    return std::clamp(links_.tolerance(keys, serving.value_or(std::vector<MachineId>{})).failures,
                      0, spare);
}

bool SignedChain::awaits_signers(Time now) const {
    return is_late(now) || (outage_ > watch_interval && self_.pool.size() > 0 && lacks_quorum());
}

}  // namespace bezant
