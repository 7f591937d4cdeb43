// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/recovery/recovery.hpp"

#include <algorithm>

#include "core/mempool/block_template.hpp"
#include "core/participant/participant_state.hpp"

namespace bezant {

Recovery::Recovery(ParticipantState& self, CertifiedChain& chain, Voter& voter,
                   Consensus& consensus, PeerViews& peers, const Presence& presence,
                   const ClubParts& club)
    : self_(self),
      chain_(chain),
      voter_(voter),
      consensus_(consensus),
      peers_(peers),
      presence_(presence),
      machines_(club.machines),
      disputes_(club.disputes) {}

// On the way to an accepted epoch only forced blocks count, and those that its handovers name,
// because the others may be of the branch that was left. A lone signer's block is final at once,
// and may be the rival that a backup has made. So what peers have goes first.
void Recovery::take_own_blocks(Turn& turn) {
    const auto take = [&](const SignedBlock& block) {
        const Decision& decision = block.certificate.decision;
        const std::optional<Certificate>& ahead = chain_.ahead();
        const bool is_final = chain_.epochs().has_quorum(block.certificate);
        const bool may_be_rival =
            awaited_peer_ && is_final &&
            (voter_.wait() != StartWait::over || (ahead && ahead->decision != decision));
        const bool is_accepted =
            decision.is_forced() || (is_final && chain_.is_required(decision.block));
        if (!is_accepted && (chain_.is_rejoining() || may_be_rival)) return;
        (void)(chain_.has_rounds() && !is_final ? consensus_.take_proposed(turn, block)
                                                : consensus_.take_block(turn, block));
    };
    if (const SignedBlock* const last = voter_.last_block()) take(*last);
    for (const SignedBlock& block : notes_.blocks) take(block);
}

// A record that knows the epoch has entered it, and may have left it again on purpose.
void Recovery::take_copied(Turn& turn, const SignedBlock& block) {
    const Certificate& certificate = block.certificate;
    const Decision& decision = certificate.decision;
    if (block.block.header.previous != chain_.tip().hash ||
        !chain_.epochs().has_quorum(certificate))
        return;
    if (decision.is_forced() && decision.next.front() == voter_.key() && !chain_.is_rejoining() &&
        !voter_.last_seal(epoch_after(decision)) && chain_.validate(turn, block)) {
        note_block(turn, block);
        Consent consent{chain_.epochs().handovers()};
        consent.handovers.push_back(certificate);
        // The key has waited only as a follower, and the copy may lack what it has signed since.
        if (awaited_peer_) voter_.set_wait(StartWait::awaits_peer);
        voter_.note_other_run(turn);
        accept(turn, consent);
    }
    (void)consensus_.take_block(turn, block);
}

/// Returns the record's block if it fits, otherwise the first in the notes that does, or null.
const SignedBlock* Recovery::find_own_block(
    const std::function<bool(const SignedBlock&)>& fits) const {
    const SignedBlock* const last = voter_.last_block();
    if (last != nullptr && fits(*last)) return last;
    const auto noted = std::ranges::find_if(notes_.blocks, fits);
    return noted != notes_.blocks.end() ? &*noted : nullptr;
}

/// Whether the record or the notes have a block that follows the tip, and is not forced.
bool Recovery::has_own_child() const {
    return nullptr != find_own_block([&](const SignedBlock& each) {
               return !each.certificate.decision.is_forced() &&
                      each.block.header.previous == chain_.tip().hash;
           });
}

/// Returns the final blocks of the record and the notes that extend the tip, in their order, up to
/// an ordinary handover. After a start these blocks wait for peers, so the chain may lack them. The
/// result has no block whose rival is known, and no handover that would leave no room for a forced
/// one. It has only as many blocks as a forced handover names without a gap, because a start after
/// a crash takes only named blocks. The result is empty unless the chain follows.
std::vector<SignedBlock> Recovery::final_blocks_in_files() const {
    std::vector<SignedBlock> found;
    if (!voter_.key() || chain_.mode() != CertifiedChain::Mode::following) return found;
    const Epochs& epochs = chain_.epochs();
    const std::optional<Certificate>& ahead = chain_.ahead();
    BlockHash parent = chain_.tip().hash;
    const auto is_next = [&](const SignedBlock& each) {
        const Decision& decision = each.certificate.decision;
        return each.block.header.previous == parent && !decision.is_forced() &&
               epochs.may_decide(decision) && epochs.has_quorum(each.certificate) &&
               !(ahead && contradict(ahead->decision, decision)) &&
               (!decision.is_handover() || epochs.handovers().size() + 1 < handovers_max);
    };
    while (found.size() < BlockTree::locator_single_steps) {
        const SignedBlock* const block = find_own_block(is_next);
        if (block == nullptr) break;
        found.push_back(*block);
        if (block->certificate.decision.is_handover()) break;
        parent = block->certificate.decision.block.hash;
    }
    return found;
}

std::optional<Consent> Recovery::withdrawal() const {
    Epochs kept = chain_.accepted_epochs();
    const Certificate* const last = chain_.accepted_epochs().last_forced();
    if (last == nullptr) return std::nullopt;
    kept.cut_at(Height{last->decision.block.height.value - 1});
    const Certificate* const earlier = kept.last_forced();
    kept.cut_at(earlier != nullptr ? earlier->decision.block.height : Height{0});
    return Consent{kept.handovers(), epoch_after(last->decision)};
}

// The record stays as it is, so the key has still left the earlier epoch. It waits as after a
// start, because other nodes may have blocks of that epoch which this one has never seen.
void Recovery::leave(Turn& turn, const Consent& consent) {
    withdrawn_ = consent.withdrawn;
    if (chain_.accepted_epochs().find(consent.withdrawn.value()) == nullptr) return;
    if (const SignedBlock* const last = voter_.last_block()) note_block(turn, *last);
    turn.effects.keep({SigningInput::Kind::consent, file_with(consent)});
    if (awaited_peer_) voter_.set_wait(StartWait::awaits_peer);
    for (auto& [id, view] : peers_.all()) view.is_exhausted = view.has_caused_cut = false;
    chain_.leave(turn, consent.withdrawn.value());
}

// Every node may have accepted the mistaken handover, and a peer offers only its present chain. So
// the blocks that the acceptance has undone come back from the node's own store. If that has two
// branches, the node does not know which one the club follows, and leaves the choice to its peers.
void Recovery::take_undone_blocks(Turn& turn) {
    const BlockTree& blocks = self_.archive.blocks();
    while (chain_.mode() == CertifiedChain::Mode::following) {
        std::vector<SignedBlock> children;
        for (BlockIndex child = blocks[self_.chain.tip()].first_child; child != no_block;
             child = blocks[child].next_sibling) {
            if (!self_.chain.is_connected(child)) continue;
            const std::optional<Certificate> certificate = self_.archive.certificate(child);
            if (certificate && !certificate->decision.is_forced())
                children.push_back({self_.archive.assemble(child), *certificate});
        }
        if (children.size() != 1) return;
        if (consensus_.take_block(turn, children.front()) != Consensus::Verdict::taken) return;
    }
}

// Resuming closes the withdrawn epoch.
bool Recovery::is_returning() const {
    return withdrawn_ && !voter_.last_seal(*withdrawn_).value_or(LastSeal{{}, {}, true}).is_closed;
}

bool Recovery::end_return(Turn& turn) {
    if (!is_returning() || voter_.wait() != StartWait::over || is_record_in_doubt() ||
        !check_resume())
        return false;
    resume(turn);
    withdrawn_.reset();
    return true;
}

void Recovery::check_own_handovers(Turn& turn, const Consent& consent) {
    for (const Certificate& each : consent.handovers) {
        const Decision& decision = each.decision;
        const auto is_it = [&](const SignedBlock& own) {
            return own.certificate.decision == decision;
        };
        if (decision.is_forced() && decision.next.front() == voter_.key() &&
            chain_.epochs().find(epoch_after(decision)) == nullptr &&
            !voter_.last_seal(epoch_after(decision)) && find_own_block(is_it) == nullptr)
            voter_.note_other_run(turn);
    }
}

void Recovery::accept(Turn& turn, const Consent& consent) {
    auto target = chain_.epochs().replaced_by(consent.handovers);
    if (!target) return;
    if (consent.withdrawn) leave(turn, consent);
    if (chain_.epochs().find(target->current().id) != nullptr) {
        if (consent.withdrawn) take_undone_blocks(turn);
        return;
    }
    withdrawn_ = consent.withdrawn;
    if (const SignedBlock* const last = voter_.last_block()) note_block(turn, *last);
    turn.effects.keep({SigningInput::Kind::consent, file_with(consent)});
    voter_.enter_epoch(turn, *target);
    other_epochs_.clear();
    for (auto& [id, view] : peers_.all()) view.is_exhausted = view.has_caused_cut = false;
    chain_.rejoin(turn, *std::move(target));
}

void Recovery::force(Turn& turn, const Signers& signers) {
    // The store gets these blocks only after the consent. After a crash, `take_own_blocks` takes
    // them again, so they become the newest notes, which the forced block does not displace.
    for (const SignedBlock& block : final_blocks_in_files()) {
        std::erase(notes_.blocks, block);
        note_block(turn, block);
        (void)consensus_.take_block(turn, block);
    }
    const Mempool empty{self_.archive, {}};
    SignedBlock forced{make_block_template(self_.archive, empty, self_.chain.tip(),
                                           self_.wallet.key(), self_.wallet.owner(), turn.now),
                       {chain_.next_decision()}};
    Decision& decision = forced.certificate.decision;
    decision.next = signers;
    const BlockTree& blocks = self_.archive.blocks();
    for (const BlockIndex block : blocks.locator(self_.chain.tip()))
        decision.kept.push_back({blocks[block].height, blocks[block].hash});
    bind_block(forced.block, decision, signers.size() > 1);
    if (voter_.is_suspended() && !std::exchange(notes_.is_record_in_doubt, true)) keep_notes(turn);
    const Voter::Verdict verdict = voter_.force(forced.certificate);
    CHECK(verdict, "the order was checked");
    note_block(turn, forced);
    Consent consent{chain_.epochs().handovers()};
    consent.handovers.push_back(forced.certificate);
    accept(turn, consent);
}

void Recovery::resume(Turn& turn) {
    stop_awaiting(turn);
    if (is_returning() && std::exchange(notes_.is_record_in_doubt, false)) keep_notes(turn);
    has_declined_ = has_declined_ || !other_epochs_.empty();
    voter_.resume(turn, std::exchange(other_epochs_, {}));
}

Result<void> Recovery::check_force(const Signers& signers) const {
    if (!is_valid_list(signers))
        return unexpected{
            input_error("the list of signers is wrong", "name 1 to 16 different keys")};
    if (voter_.key() != signers.front())
        return unexpected{input_error("this node does not have the first key of the list",
                                      "start it with --sign and that key")};
    return chain_.check_room_for_handover();
}

Result<void> Recovery::check_resume() const {
    if (!voter_.key())
        return unexpected{input_error("this node has no key to sign with", "start it with --sign")};
    if (copy_wait() == CopyWait::reading)
        return unexpected{input_error("this node still reads its copy of the blocks",
                                      "wait, and repeat the command")};
    const bool needs_peer = !voter_.signs_alone() || voter_.has_closed_epoch() ||
                            std::ranges::any_of(self_.peers.all(), [this](const Peer& peer) {
                                return peer.greeted && machines_.has(peer.identity);
                            });
    if (is_behind() || (needs_peer && !peers_.has_heard_any()))
        return unexpected{
            input_error("this node may lack signed blocks",
                        "connect it to the other nodes; 'bezant signers show' says more")};
    // A closed epoch opens again for one who has withdrawn her consent, if the club's machines
    // have, too, or a quorum goes on without them.
    if (voter_.has_closed_epoch() && !disputes_.followers_of_other_signers().empty() &&
        !disputes_.sees_running_quorum())
        return unexpected{input_error(
            "this key has left these signers, and a peer has left them, too",
            "accept the club's handover, or let that peer run 'bezant signers return'")};
    return {};
}

BlockName Recovery::last_kept_by_force() const {
    const std::vector<SignedBlock> kept = final_blocks_in_files();
    return kept.empty() ? chain_.tip() : kept.back().certificate.decision.block;
}

bool Recovery::is_kept_by_force(const BlockHash& block) const {
    const BlockTree& blocks = self_.archive.blocks();
    const auto known = blocks.find(block);
    return (known && blocks.is_ancestor(*known, self_.chain.tip())) ||
           std::ranges::any_of(final_blocks_in_files(), [&](const SignedBlock& each) {
               return each.certificate.decision.block.hash == block;
           });
}

bool Recovery::has_proof_of_later_blocks() const {
    if (has_sealed_in_lost_epoch()) return true;
    const std::vector<SignedBlock> kept = final_blocks_in_files();
    // A lone signer's own block is final, also where `force` must drop it.
    if (kept.empty()) return is_behind() || (voter_.signs_alone() && has_own_child());
    Decision last = kept.back().certificate.decision;
    if (last.is_handover()) last.epoch = epoch_after(last);
    const std::optional<Certificate>& ahead = chain_.ahead();
    return (ahead && ahead->decision.block.height > last.block.height) || voter_.has_passed(last);
}

bool Recovery::is_behind() const {
    return chain_.ahead() || chain_.is_rejoining() || is_behind_record();
}

bool Recovery::is_behind_record() const {
    const Decision next = chain_.next_decision();
    if (voter_.has_passed(next)) return true;
    const auto last = voter_.last_seal(next.epoch);
    if (!last || last->height != next.block.height) return false;
    const HeightRounds* const rounds = consensus_.rounds();
    const bool has_block = rounds != nullptr ? rounds->held(last->message) != nullptr
                                             : consensus_.open_proposal() != nullptr;
    return !has_block && (voter_.wait() == StartWait::over || !has_own_child());
}

std::optional<EpochId> Recovery::lost_epoch() const {
    if (chain_.is_rejoining() || !voter_.has_closed_epoch()) return std::nullopt;
    std::optional<EpochId> found;
    for (const auto& [epoch, last] : voter_.seals_elsewhere())
        if (!last.is_closed && (!found || peers_.follow(epoch))) found = epoch;
    return found;
}

// A closed epoch may have been withdrawn long ago, so only its later blocks count.
bool Recovery::has_sealed_in_lost_epoch() const {
    return lost_epoch() && std::ranges::any_of(voter_.seals_elsewhere(), [this](const auto& each) {
               const LastSeal& last = each.second;
               return last.height > (last.is_closed ? chain_.tip().height : Height{});
           });
}

}  // namespace bezant
