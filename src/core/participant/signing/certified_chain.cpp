// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/certified_chain.hpp"

#include <algorithm>

#include "core/participant/blocks/block_intake.hpp"
#include "core/participant/blocks/chain_follow.hpp"
#include "core/participant/participant_state.hpp"

namespace bezant {

namespace {

/// Returns the blocks that handovers name.
std::map<Height, BlockHash> blocks_named_in(const Epochs& epochs) {
    std::map<Height, BlockHash> blocks;
    for (const Certificate& each : epochs.handovers()) {
        for (const BlockName& kept : each.decision.kept)
            if (kept.height < each.decision.block.height) blocks.emplace(kept.height, kept.hash);
        blocks.emplace(each.decision.block.height, each.decision.block.hash);
    }
    return blocks;
}

/// The parameters say it for the first epoch, and the handover's block for each other.
bool takes_turns(const Epoch& epoch, const ParticipantState& self) {
    const BlockIndex handover = self.chain.block_at(Height{epoch.first.value - 1});
    return epoch.signers.size() > 1 &&
           (handover == genesis_index ? self.archive.parameters().begins_with_rounds()
                                      : begins_rounds(self.archive.blocks()[handover].header));
}

}  // namespace

CertifiedChain::CertifiedChain(ParticipantState& self, Hooks hooks)
    : self_(self), hooks_(std::move(hooks)), epochs_(self.archive.parameters()) {}

void CertifiedChain::recall() {
    epochs_.cut_at(Height{0});
    for (Height height{1}; height <= tip().height; height = next(height)) {
        const BlockIndex block = self_.chain.block_at(height);
        if (hands_over(self_.archive.blocks()[block].header))
            epochs_.add(self_.archive.certificate(block).value());
    }
    tip_ = self_.archive.certificate(self_.chain.tip());
    has_rounds_ = takes_turns(epochs_.current(), self_);
}

// A node that reads its chain anew is halted only once it has passed the epochs that had ended when
// it saw the conflict.
CertifiedChain::Mode CertifiedChain::mode() const {
    if (rejoining_) return Mode::rejoining;
    const bool is_halted = proof_ && epochs_.handovers().size() >= proof_->handovers.size() &&
                           epochs_.is_stopped_by(proof_->conflict);
    return is_halted ? Mode::halted : Mode::following;
}

BlockName CertifiedChain::tip() const {
    const BlockNode& node = self_.archive.blocks()[self_.chain.tip()];
    return {node.height, node.hash};
}

bool CertifiedChain::contains(const BlockName& block) const {
    return block.height <= tip().height &&
           self_.archive.blocks()[self_.chain.block_at(block.height)].hash == block.hash;
}

Decision CertifiedChain::next_decision() const {
    return {.epoch = epochs_.current().id, .block = {next(tip().height), {}}};
}

bool CertifiedChain::is_next(const Decision& decision) const {
    return decision.epoch == epochs_.current().id && decision.block.height == next(tip().height);
}

bool CertifiedChain::has_valid_signatures(const Certificate& certificate) const {
    return epochs_.has_valid_signatures(certificate, self_.archive.signatures());
}

std::optional<BlockIndex> CertifiedChain::validate(Turn& turn, const SignedBlock& given) {
    const Certificate& certificate = given.certificate;
    const Decision& decision = certificate.decision;
    if (!epochs_.may_decide(decision) || !is_next(decision) || !is_bound(given.block, decision) ||
        !has_valid_signatures(certificate))
        return std::nullopt;
    const auto block = self_.archive.add_block(given.block);
    if (!block || self_.archive.validate_block(*block) != nullptr) return std::nullopt;
    self_.archive.load(*block);
    Verification work = work_of_block(self_, *block);
    work.signatures += static_cast<std::uint32_t>(certificate.votes.size());
    turn.effects.charge(work);
    return *block;
}

bool CertifiedChain::may_take(const Certificate& certificate) const {
    const Decision& decision = certificate.decision;
    if (!rejoining_) return mode() == Mode::following && !decision.is_forced();
    return epochs_.has_quorum(certificate) &&
           (!rejoining_->required.contains(decision.block.height) || is_required(decision.block)) &&
           (!decision.is_handover() || rejoining_->epochs.find(epoch_after(decision)) != nullptr);
}

void CertifiedChain::connect(Turn& turn, BlockIndex block, const Certificate& certificate) {
    if (ahead_) (void)note_conflict(turn, {certificate, *ahead_});
    if (mode() == Mode::halted) return;
    self_.archive.add_certificate(block, certificate);
    LocalChain& chain = self_.chain;
    CHECK(chain.accept_header(block, Time{}), "a valid block has a valid header at any time");
    const TipChange change =
        chain.is_connected(block) ? chain.move_to(block) : chain.accept_body(block).value();
    epochs_.add(certificate);
    tip_ = certificate;
    begin_height();
    hooks_.connected(turn.now, block, certificate);
    follow_tip(turn, change);
}

/// Undoes the blocks above a height.
void CertifiedChain::cut_at(Turn& turn, Height height) {
    const TipChange change = self_.chain.move_to(self_.chain.block_at(height));
    epochs_.cut_at(height);
    tip_ = self_.archive.certificate(change.to);
    begin_height();
    hooks_.cut(change);
    if (change.moved()) follow_tip(turn, change);
}

/// Forgets all that belonged to the former tip, or to the former epoch.
void CertifiedChain::begin_height() {
    const EpochId& epoch = epochs_.current().id;
    has_moved_ = true;
    has_rounds_ = takes_turns(epochs_.current(), self_);
    if (ahead_ && (rejoining_ || ahead_->decision.epoch != epoch ||
                   ahead_->decision.block.height <= tip().height))
        ahead_.reset();
    if (rejoining_ && rejoining_->epochs.current().id == epoch) rejoining_.reset();
}

std::optional<Certificate> CertifiedChain::rival_of(const Certificate& certificate) const {
    const Decision& decision = certificate.decision;
    if (decision.block.height > tip().height || !epochs_.has_quorum(certificate))
        return std::nullopt;
    const BlockIndex block = self_.chain.block_at(decision.block.height);
    const bool is_same =
        decision.is_handover()
            ? epochs_.find(epoch_after(decision)) != nullptr
            : contains(decision.block) && !hands_over(self_.archive.blocks()[block].header);
    const auto own = is_same ? std::nullopt : self_.archive.certificate(block);
    return own && contradict(own->decision, decision) ? own : std::nullopt;
}

bool CertifiedChain::note_conflict(Turn& turn, const Equivocation& conflict) {
    if (!contradict(conflict.one.decision, conflict.other.decision) ||
        !epochs_.has_quorum(conflict.one) || !epochs_.has_quorum(conflict.other))
        return true;
    if (mode() != Mode::following || (proof_ && !epochs_.is_stopped_by(conflict))) return true;
    if (!epochs_.proves(conflict)) return false;
    proof_ = ConflictProof{self_.archive.parameters(), epochs_.handovers(), conflict};
    turn.effects.keep({SigningInput::Kind::conflict, file_with(*proof_)});
    hooks_.found_conflict();
    return true;
}

void CertifiedChain::rejoin(Turn& turn, Epochs target) {
    std::map<Height, BlockHash> required = blocks_named_in(target);
    // A chain that may merely be behind keeps its blocks.
    const bool has_left = std::ranges::any_of(required, [&](const auto& block) {
        return block.first <= tip().height && !contains({block.first, block.second});
    });
    const Height kept = has_left ? height_kept_by(target) : tip().height;
    rejoining_ = Rejoining{std::move(target), std::move(required)};
    cut_at(turn, kept);
}

void CertifiedChain::leave(Turn& turn, const EpochId& forced) {
    rejoining_.reset();
    cut_at(turn, height_kept_without(forced));
}

Height CertifiedChain::height_kept_without(const EpochId& forced) const {
    const Epoch* const epoch = epochs_.find(forced);
    return epoch != nullptr ? Height{epoch->first.value - 2} : tip().height;
}

void CertifiedChain::cut_to_kept_blocks(Turn& turn) {
    cut_at(turn, height_kept_by(rejoining_.value().epochs));
}

bool CertifiedChain::is_required(const BlockName& block) const {
    if (!rejoining_) return false;
    const auto found = rejoining_->required.find(block.height);
    return found != rejoining_->required.end() && found->second == block.hash;
}

Height CertifiedChain::height_kept_by(const Epochs& target) const {
    if (epochs_.find(target.current().id) != nullptr) return tip().height;
    Height kept;
    for (const auto& [height, hash] : blocks_named_in(target))
        if (contains({height, hash})) kept = height;
    return kept;
}

Result<void> CertifiedChain::check_room_for_handover() const {
    if (epochs_.handovers().size() < handovers_max) return {};
    return unexpected{
        input_error("this chain has had all its " + std::to_string(handovers_max) + " handovers",
                    "create a new network")};
}

}  // namespace bezant
