// SPDX-License-Identifier: Apache-2.0
#include "sim/engine/convergence.hpp"
#include "core/participant/signing/signed_chain.hpp"

#include <utility>

namespace bezant::sim {

namespace {

/// After so many blocks without agreement, a round mines one block at a time.
constexpr std::uint32_t round_blocks_max = 30;
/// Signers who plan nothing, and whose chain has not grown for so long, wait for ever.
constexpr Duration signers_patience = seconds(60);
/// A few times the longest latency that a link may have.
constexpr Duration unrest_max = seconds(std::int64_t{6} * 3'600);

}  // namespace

void Convergence::mine_above(Height height) {
    above_ = height;
    tie_breaks_ = 0;
    enter(Phase::mining);
}

void Convergence::begin() {
    above_.reset();
    tie_breaks_ = 0;
    enter(Phase::waiting);
}

void Convergence::enter(Phase phase) {
    phase_ = phase;
    changed_at_ = engine_.timeline().now();
    engine_.switch_mining(phase != Phase::waiting);
}

bool Convergence::is_reached(bool is_fault_to_come) {
    const Agreement& agreement = engine_.agreement();
    const bool has_changed = std::exchange(changes_, agreement.changes()) != agreement.changes();
    if (has_changed || is_fault_to_come) changed_at_ = engine_.timeline().now();
    if (engine_.archive().parameters().is_signed()) return has_signed_all();
    if (phase_ == Phase::mining) {
        if (do_all_agree() || agreement.best_height().value > above_->value + round_blocks_max)
            enter(Phase::waiting);
    } else if (phase_ == Phase::breaking_tie) {
        if (has_changed) enter(Phase::waiting);
    } else if (!engine_.is_quiet()) {
        has_failed_ = engine_.timeline().now() - changed_at_ > unrest_max;
    } else {
        if (agreement.tips() == 0 || do_all_agree()) return true;
        has_failed_ = !is_fault_to_come && ++tie_breaks_ > tie_breaks_max;
        enter(Phase::breaking_tie);
    }
    return false;
}

/// Signers make no block without a payment, and have no tie to break. The run goes on while a
/// quorum of honest signers runs, and one of them still plans a vote or holds a payment back.
/// Otherwise, payments that they have not signed after every repeated announcement stay. So do
/// different tips after two blocks of one height were certified.
bool Convergence::has_signed_all() {
    const ParticipantOptions& options = engine_.scenario().participant;
    const Duration unchanged = engine_.timeline().now() - changed_at_;
    // The timeouts of one round for each signer add up to less than the second term.
    const bool is_hopeless = unchanged > unrest_max + options.round_timeout * 150;
    const bool is_over = engine_.timeline().empty();
    const bool is_split = engine_.agreement().tips() > 1;
    if (is_split || !engine_.is_quiet()) {
        // On very slow links, signers may exchange votes for ever without a quorum in time.
        has_failed_ = is_hopeless;
        return is_split && engine_.has_conflict() && (unchanged >= signers_patience || is_over) &&
               engine_.is_quiet();
    }
    std::size_t honest = 0;
    bool has_plans = false;
    const std::uint32_t signers = engine_.scenario().network.signers;
    for (ParticipantId who = 0; who < signers; ++who) {
        if (!engine_.is_honest(who)) continue;
        const SignedChain& chain = *engine_.participant(who)->signed_chain();
        ++honest;
        has_plans = has_plans || chain.floods().will_pass_more() ||
                    (chain.consensus().is_timing() && !is_hopeless);
    }
    const bool has_quorum = honest >= quorum_of(signers) && !engine_.has_conflict();
    if (has_quorum && has_plans && !is_over) return false;
    const Duration repeating =
        std::min(std::max(options.ping_interval * 2, options.request_timeout), unrest_max);
    if (is_over || unchanged >= signers_patience + (has_quorum ? repeating : Duration{}))
        return true;
    for (ParticipantId who = 0; who < engine_.size(); ++who) {
        const Participant* const participant = engine_.participant(who);
        if (participant != nullptr && participant->mempool().size() > 0) return false;
    }
    return true;
}

bool Convergence::do_all_agree() const {
    if (engine_.agreement().tips() != 1) return false;
    return !above_ || engine_.archive().blocks()[engine_.agreement().common_tip()].height > *above_;
}

}  // namespace bezant::sim
