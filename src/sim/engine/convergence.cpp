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

/// Who signs, and what the honest ones among them will do without any news.
struct Prospects {
    std::uint32_t all = 0;
    std::uint32_t running = 0;
    std::uint32_t honest = 0;
    RoundNumber round = 0;  ///< the highest that one of them is in
    bool are_timing = false;
    bool hold_back = false;  ///< a payment that the flood gate will pass
};

Prospects prospects_in(const Engine& engine) {
    Prospects found{.all = engine.scenario().network.signers};
    for (ParticipantId who = 0; who < found.all; ++who) {
        found.running += engine.is_running(who) ? 1U : 0U;
        if (!engine.is_honest(who)) continue;
        ++found.honest;
        const SignedChain& chain = *engine.participant(who)->signed_chain();
        found.hold_back = found.hold_back || chain.floods().will_pass_more();
        if (!chain.consensus().is_timing()) continue;
        found.are_timing = true;
        if (const HeightRounds* const rounds = chain.consensus().rounds())
            found.round = std::max(found.round, rounds->round(std::nullopt));
    }
    return found;
}

}  // namespace

void Convergence::mine_above(Height height) {
    above_ = height;
    tie_breaks_ = 0;
    enter(Phase::mining);
}

void Convergence::await_above(std::optional<Height> height) {
    above_ = height;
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
/// quorum of signers runs, and one of them still plans a vote or holds a payment back.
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
    const Prospects signers = prospects_in(engine_);
    // Dishonest signers may refuse a payment in every round, so each signer gets one more turn.
    const Duration turns = options.round_timeout * (std::int64_t{signers.round + 1} * signers.all);
    const bool has_quorum = signers.running >= quorum_of(signers.all) && !engine_.has_conflict();
    const bool is_futile = signers.honest < quorum_of(signers.all)
                               ? unchanged > signers_patience + turns
                               : is_hopeless;
    if (has_quorum && !is_over && (signers.hold_back || (signers.are_timing && !is_futile)))
        return false;
    const Duration repeating =
        std::min(std::max(options.ping_interval * 2, options.request_timeout), unrest_max);
    if (is_over ||
        unchanged >=
            signers_patience +
                (has_quorum && signers.honest >= quorum_of(signers.all) ? repeating : Duration{}))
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
