// SPDX-License-Identifier: Apache-2.0
// What epochs with and without rounds share: making a block, and taking blocks and certificates.
#include "core/participant/signing/consensus.hpp"

#include <algorithm>

#include "core/participant/participant_state.hpp"

namespace bezant {

namespace {

/// After a block, the next one waits a millisecond for each payment but the first, and at most so
/// long. So an idle chain decides at once, and on a busy one many payments share the votes.
constexpr Duration gathering_time_max = milliseconds(150);
/// A node fetches payments at full speed until so many wait, or twice those of a recent block.
constexpr std::size_t backlog_min = 256;

}  // namespace

Consensus::Consensus(ParticipantState& self, Agenda& agenda, CertifiedChain& chain, Voter& voter,
                     FloodWatch& floods, const Advisers& advisers)
    : self_(self),
      agenda_(agenda),
      chain_(chain),
      voter_(voter),
      floods_(floods),
      handovers_(advisers.handovers),
      peers_(advisers.peers),
      links_(advisers.links),
      size_(self.options.round_timeout) {}

void Consensus::begin_height_after(Time now, BlockIndex block, const Certificate& certificate) {
    const std::size_t payments = self_.archive.body(block).size() - 1;
    recent_payments_ = std::max(payments, recent_payments_ * 3 / 4);
    if (proposed_)
        size_.note_own(payment_bytes_in(proposed_->first), now - proposed_->second,
                       proposed_->first == block);
    else if (works_since_)
        size_.note_other(payment_bytes_in(block), now - *works_since_);
    const Duration gathering = milliseconds(static_cast<std::int64_t>(payments) - 1);
    gathers_until_ = now + std::min(gathering, gathering_time_max);
    const HeightRounds* const ended = certificate.decision.is_handover() ? nullptr : rounds();
    reset_choice(ended != nullptr ? std::optional{ended->silence_after(certificate)}
                                  : std::nullopt);
}

void Consensus::reset_choice(std::optional<HeightRounds::Silence> silence) {
    // A signer who has stopped after her prepare counts as silent only from the second height on.
    // A closure must last no longer, because she may still run, and be reached through others.
    closed_before_ = silence ? closed_ : SignerSet{};
    closed_.reset();
    has_timed_out_ = false;
    proposed_.reset();
    works_since_.reset();
    sign_alarm_.cancel();
    round_alarm_.cancel();
    timed_round_ = 0;
    if (chain_.has_rounds())
        choice_ = HeightRounds{chain_.next_decision(), chain_.signers().size(), silence};
    else
        choice_ = FixedChoice{};
}

void Consensus::on_timer(Turn& turn, const Timer& timer) {
    if (sign_alarm_.rings(timer)) std::visit([&](auto& choice) { propose(turn, choice); }, choice_);
    auto* const present = std::get_if<HeightRounds>(&choice_);
    if (round_alarm_.rings(timer) && present != nullptr) time_out(turn, *present);
}

void Consensus::restore_votes() {
    if (auto* const present = std::get_if<HeightRounds>(&choice_)) voter_.restore(*present);
}

void Consensus::advance(Turn& turn) {
    std::visit([&](auto& choice) { advance(turn, choice); }, choice_);
}

void Consensus::set_alarms(Turn& turn) {
    std::visit([&](const auto& choice) { set_alarms(turn, choice); }, choice_);
}

// With rounds, only a certified block comes this way.
Consensus::Verdict Consensus::take_block(Turn& turn, const SignedBlock& given) {
    const Certificate& certificate = given.certificate;
    const bool is_final = chain_.epochs().has_quorum(certificate);
    if (given.block.header.previous != chain_.tip().hash || !chain_.may_take(certificate) ||
        (!is_final && (chain_.has_rounds() || open_proposal() != nullptr)))
        return Verdict::skipped;
    if (!is_final && (!certificate.votes.contains(0) || !handovers_.is_approved(given)))
        return Verdict::invalid;
    const auto block = chain_.validate(turn, given);
    if (!block) return Verdict::invalid;
    voter_.note_seals(turn, certificate);
    if (is_final) {
        chain_.connect(turn, *block, certificate);
    } else {
        std::get<FixedChoice>(choice_).open = {*block, certificate, given.approvals};
        agenda_.is_review_due = agenda_.is_status_due = true;
    }
    return Verdict::taken;
}

bool Consensus::learn_from(Turn& turn, std::span<const Certificate> certificates) {
    for (std::size_t i = 0; i < certificates.size(); ++i) {
        if (i > 0 && !chain_.note_conflict(turn, {certificates[i - 1], certificates[i]}))
            return false;
        if (!learn_from(turn, certificates[i])) return false;
    }
    return true;
}

bool Consensus::learn_from(Turn& turn, const Certificate& certificate) {
    const Decision& decision = certificate.decision;
    const Epochs& epochs = chain_.epochs();
    if (chain_.is_rejoining() || decision.is_forced()) return true;
    if (const auto own = chain_.rival_of(certificate))
        return chain_.note_conflict(turn, {*own, certificate});
    if (decision.epoch != epochs.current().id || decision.block.height <= chain_.tip().height)
        return true;
    const OpenProposal* const open = open_proposal();
    if (!epochs.has_quorum(certificate) || (open != nullptr && open->votes.decision == decision))
        return chain_.has_rounds() ||
               learn_votes(turn, std::get<FixedChoice>(choice_), certificate);
    if (const auto& ahead = chain_.ahead();
        ahead && ahead->decision.block.height >= decision.block.height)
        return chain_.note_conflict(turn, {*ahead, certificate});
    if (!chain_.has_valid_signatures(certificate)) return false;
    voter_.note_seals(turn, certificate);
    chain_.note_ahead(certificate);
    agenda_.is_ahead_untold = true;
    return true;
}

/// Makes a new child of the tip, with the mempool's best payments and a change that is ready.
/// Returns nothing if it would have neither.
std::optional<ProposedBlock> Consensus::make_block(Turn& turn, PaymentBytes bytes) {
    const SignerChange* const change = handovers_.ready_change();
    floods_.judge(turn);
    Block block = next_block(self_, links_.median_time(turn.now),
                             {.only = floods_.passing(), .bytes = bytes});
    if (change == nullptr && block.transactions.size() == 1) {
        gathers_until_ = turn.now + gathering_time_max;
        return std::nullopt;
    }
    Decision decision = chain_.next_decision();
    if (change != nullptr) decision.next = change->next;
    bind_block(block, decision, change != nullptr && change->has_rounds);
    const BlockIndex index = self_.archive.add_block(block).value();
    CHECK(self_.archive.validate_block(index) == nullptr, "a template is valid");
    floods_.pay_for(index, turn.now);
    turn.effects.notice(BlockMined{index});
    return ProposedBlock{index, std::move(decision),
                         change != nullptr ? change->approvals : Approvals{}};
}

std::size_t Consensus::payment_bytes_in(BlockIndex block) const {
    std::size_t bytes = 0;
    for (const TransactionIndex payment : self_.archive.body(block).subspan(1))
        bytes += self_.archive.transactions()[payment].bytes;
    return bytes;
}

// Held payments do not count, so a flood cannot slow the gossip of a payment that is due.
std::size_t Consensus::payments_to_fetch_max() const {
    if (!chain_.has_rounds()) return SIZE_MAX;
    const PaymentSet* const passing = floods_.passing();
    const std::size_t backlog = passing != nullptr ? passing->size() : self_.pool.size();
    return std::max({backlog_min, 2 * recent_payments_, backlog + 1}) - backlog;
}

/// Returns how long a proposer still waits for more payments, whatever was done to the clock.
Duration Consensus::gathering_time(Time now) const {
    return std::clamp(gathers_until_ - now, Duration{}, gathering_time_max);
}

bool Consensus::has_open_business() const {
    const HeightRounds* const present = rounds();
    return open_proposal() != nullptr || (present != nullptr && present->any_held() != nullptr) ||
           handovers_.ready_change() != nullptr;
}

bool Consensus::is_split() const {
    const HeightRounds* const present = rounds();
    return present != nullptr ? present->is_split()
                              : std::get<FixedChoice>(choice_).rival.has_value();
}

std::vector<Certificate> Consensus::evidence(std::span<const Certificate> shown) const {
    if (chain_.mode() == CertifiedChain::Mode::halted)
        return {chain_.proof().value().conflict.one, chain_.proof().value().conflict.other};
    std::vector<Certificate> all;
    for (const Certificate& each : shown)
        if (const auto own = all.empty() ? chain_.rival_of(each) : std::nullopt)
            all.push_back(*own);
    if (const auto* const fixed = std::get_if<FixedChoice>(&choice_);
        fixed != nullptr && fixed->rival)
        all.push_back(*fixed->rival);
    if (const auto& ahead = chain_.ahead()) all.push_back(*ahead);
    return all;
}

}  // namespace bezant
