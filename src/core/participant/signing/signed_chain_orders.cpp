// SPDX-License-Identifier: Apache-2.0
// The files that a node of a signed network starts with, and what its operator orders.
#include <algorithm>

#include "core/mempool/block_template.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/signing/signed_chain.hpp"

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

}  // namespace

/// Takes a file or an order. One that its check refuses has no effect.
void SignedChain::obey(Turn& turn, const SigningInput& input) {
    switch (input.kind) {
        case SigningInput::Kind::record:
            if (auto record = content_in<VoteRecord>(input.bytes);
                record && record->key == self_.wallet.public_key())
                record_ = *std::move(record);
            if (tip_certificate_) detect_unknown_seal(turn, *tip_certificate_);
            presence_.has_changed = true;
            break;
        case SigningInput::Kind::conflict:
            if (auto proof = content_in<ConflictProof>(input.bytes)) proof_ = *std::move(proof);
            break;
        case SigningInput::Kind::consent:
            if (const auto consent = content_in<Consent>(input.bytes)) accept(turn, *consent);
            break;
        case SigningInput::Kind::change:
            if (auto change = content_in<SignerChange>(input.bytes);
                change && check_approvals(*change)) {
                if (self_.options.version < window_protocol_version) changes_.clear();
                (void)changes_.merge(*std::move(change), epochs_.current(), true);
            }
            break;
        case SigningInput::Kind::approve:
            if (const auto signers = whole(input.bytes, decode_signers);
                signers && check_approve(*signers))
                approve(turn, *signers);
            break;
        case SigningInput::Kind::serve:
            if (std::string url{input.bytes.begin(), input.bytes.end()}; ServerNotice::fits(url))
                serve_at(static_cast<std::uint64_t>(turn.now.microseconds), std::move(url));
            break;
        case SigningInput::Kind::force:
            if (const auto signers = whole(input.bytes, decode_signers);
                signers && check_force(*signers))
                force(turn, *signers);
            break;
        case SigningInput::Kind::resume:
            if (check_resume()) resume(turn);
            break;
        case SigningInput::Kind::notes:
            if (auto notes = content_in<SignerNotes>(input.bytes)) {
                notes_ = *std::move(notes);
                wait_.has_kept_notes = true;
                restore_changes();
            }
            break;
        case SigningInput::Kind::await:
            if (input.bytes.size() != 1 || AwaitedPeer{input.bytes[0]} > AwaitedPeer::any) break;
            if (!wait_.awaited_peer) wait_.stage = Start::awaits_peer;
            if (wait_.awaited_peer != AwaitedPeer::nobody)
                wait_.awaited_peer = AwaitedPeer{input.bytes[0]};
            break;
        case SigningInput::Kind::evidence:
            if (const auto shown = whole(input.bytes, decode_evidence))
                (void)learn_from(turn, *shown);
            return;
    }
    agenda_.is_review_due = true;
}

/// Stores a block that perhaps no other node has in the notes.
void SignedChain::note_block(Turn& turn, const SignedBlock& block) {
    if (notes_.add(block)) keep_notes(turn);
}

/// Turns to the epoch that the operator has accepted, closes the others in the record, and undoes
/// the blocks that are known not to lead there. The stored consent is the point of no return: what
/// is written before it has no effect, and each start gives it again, and does the rest.
void SignedChain::accept(Turn& turn, const Consent& consent) {
    const auto target = epochs_.replaced_by(consent.handovers);
    if (!target || epochs_.find(target->current().id) != nullptr) return;
    if (record_ && record_->proposal) note_block(turn, *record_->proposal);
    turn.effects.keep({SigningInput::Kind::consent, file_with(consent)});
    if (record_) {
        record_->votes[epochs_.current().id].is_closed = true;
        for (const Certificate& each : target->handovers())
            record_->votes[each.decision.epoch].is_closed = true;
        record_->votes[target->current().id].is_closed = false;
        keep_record(turn);
    }
    rejoining_ = Rejoining{*target, blocks_named_in(*target)};
    wait_.other_epochs.clear();
    for (auto& [id, view] : peers_) view.is_exhausted = view.has_caused_cut = false;
    // A chain that may merely be behind keeps its blocks.
    const bool has_left = std::ranges::any_of(rejoining_->required, [&](const auto& block) {
        return block.first <= tip().height && !is_on_chain({block.first, block.second});
    });
    cut_at(turn, has_left ? height_kept_by(*target) : tip().height);
}

/// Returns the final blocks of the record and the notes that extend the tip, in their order, up to
/// an ordinary handover. After a start these blocks wait for peers, so the chain may lack them. The
/// result has no block whose rival is known, and no handover that would leave no room for a forced
/// one. It has only as many blocks as a forced handover names without a gap, because a start after
/// a crash takes only named blocks. The result is empty unless the chain follows. It is also empty
/// for older versions, whose records depend on that.
std::vector<SignedBlock> SignedChain::final_blocks_in_files() const {
    std::vector<SignedBlock> found;
    if (!record_ || course() != Course::follows || self_.options.version < window_protocol_version)
        return found;
    BlockHash parent = tip().hash;
    const auto is_next = [&](const SignedBlock& each) {
        const Decision& decision = each.certificate.decision;
        return each.block.header.previous == parent && !decision.is_forced() &&
               epochs_.may_decide(decision) && epochs_.has_quorum(each.certificate) &&
               !(ahead_ && contradict(ahead_->decision, decision)) &&
               (!decision.is_handover() || epochs_.handovers().size() + 1 < handovers_max);
    };
    while (found.size() < BlockTree::locator_single_steps) {
        if (record_->proposal && is_next(*record_->proposal))
            found.push_back(*record_->proposal);
        else if (const auto noted = std::ranges::find_if(notes_.blocks, is_next);
                 noted != notes_.blocks.end())
            found.push_back(*noted);
        else
            break;
        if (found.back().certificate.decision.is_handover()) break;
        parent = found.back().certificate.decision.block.hash;
    }
    return found;
}

BlockName SignedChain::last_kept_by_force() const {
    const std::vector<SignedBlock> kept = final_blocks_in_files();
    return kept.empty() ? tip() : kept.back().certificate.decision.block;
}

bool SignedChain::is_kept_by_force(const BlockHash& block) const {
    const BlockTree& blocks = self_.archive.blocks();
    const auto known = blocks.find(block);
    return (known && blocks.is_ancestor(*known, self_.chain.tip())) ||
           std::ranges::any_of(final_blocks_in_files(), [&](const SignedBlock& each) {
               return each.certificate.decision.block.hash == block;
           });
}

/// Makes a forced handover on the last final block that the node holds, and accepts it. The new
/// list has rounds, unless one of its keys may run on an older node.
void SignedChain::force(Turn& turn, const Signers& signers) {
    // The store gets these blocks only after the consent. After a crash, `take_own_blocks` takes
    // them again, so they become the newest notes, which the forced block does not displace.
    for (const SignedBlock& block : final_blocks_in_files()) {
        std::erase(notes_.blocks, block);
        note_block(turn, block);
        (void)take_block(turn, block);
    }
    const Signer& key = self_.wallet.key();
    const Mempool empty{self_.archive, {}};
    SignedBlock forced{make_block_template(self_.archive, empty, self_.chain.tip(), key,
                                           self_.wallet.owner(), turn.now),
                       {next_decision()}};
    Decision& decision = forced.certificate.decision;
    decision.next = signers;
    const BlockTree& blocks = self_.archive.blocks();
    for (const BlockIndex block : blocks.locator(self_.chain.tip()))
        decision.kept.push_back({blocks[block].height, blocks[block].hash});
    bind_block(forced.block, decision,
               signers.size() > 1 && self_.options.version >= window_protocol_version &&
                   (!sees_old_node() || absent_of(signers).empty()));
    forced.certificate.votes[0] = key.sign(vote_message(decision).view());
    note_block(turn, forced);
    // The key has signed nothing in the new epoch, so no peer can know better.
    record_.value().doubt = VoteRecord::Doubt::none;
    wait_.stage = Start::over;
    Consent consent{epochs_.handovers()};
    consent.handovers.push_back(forced.certificate);
    accept(turn, consent);
}

/// The operator chooses the present epoch. The forced ones that the key has left or that peers
/// follow are closed in the record, so that they hold up no later start.
void SignedChain::resume(Turn& turn) {
    stop_awaiting(turn);
    VoteRecord& record = record_.value();
    wait_.has_declined = wait_.has_declined || !wait_.other_epochs.empty();
    for (const EpochId& epoch : std::exchange(wait_.other_epochs, {}))
        record.votes[epoch].is_closed = true;
    while (const auto withdrawn = lost_epoch()) record.votes[*withdrawn].is_closed = true;
    record.votes[epochs_.current().id].is_closed = false;
    record.doubt = VoteRecord::Doubt::none;
    keep_record(turn);
}

std::optional<Epochs> SignedChain::epochs_up_to(std::string_view name) const {
    if (epochs_.named(name) != nullptr) return epochs_;
    for (const auto& [id, view] : peers_) {
        for (std::size_t i = 0; i < view.epochs.size(); ++i) {
            if (epoch_name(view.epochs[i]) != name) continue;
            if (auto found =
                    epochs_.replaced_by(std::span{view.status.handovers.value()}.first(i + 1)))
                return found;
        }
    }
    return std::nullopt;
}

Height SignedChain::height_kept_by(const Epochs& target) const {
    if (epochs_.find(target.current().id) != nullptr) return tip().height;
    Height kept;
    for (const auto& [height, hash] : blocks_named_in(target))
        if (is_on_chain({height, hash})) kept = height;
    return kept;
}

Result<void> SignedChain::check_force(const Signers& signers) const {
    if (!is_valid_list(signers))
        return unexpected{
            input_error("the list of signers is wrong", "name 1 to 16 different keys")};
    if (!record_ || record_->key != signers.front())
        return unexpected{input_error("this node does not have the first key of the list",
                                      "start it with --sign and that key")};
    return check_room();
}

Result<void> SignedChain::check_room() const {
    if (epochs_.handovers().size() < handovers_max) return {};
    return unexpected{
        input_error("this chain has had all its " + std::to_string(handovers_max) + " handovers",
                    "create a new network")};
}

Result<void> SignedChain::check_resume() const {
    if (!record_)
        return unexpected{input_error("this node has no key to sign with", "start it with --sign")};
    const bool needs_peer = !signs_alone() || has_closed_epoch() || !self_.peers.greeted().empty();
    if (is_behind() || (needs_peer && !has_heard_peer()))
        return unexpected{
            input_error("this node may lack signed blocks",
                        "connect it to the other nodes; 'bezant signers show' says more")};
    // A closed epoch opens again for one who has withdrawn her consent, and whose peers have, too.
    if (has_closed_epoch() && has_peer_with_other_signers())
        return unexpected{
            input_error("this key has left these signers, and a peer has left them, too",
                        "accept the club's handover, or let that peer withdraw first")};
    return {};
}

}  // namespace bezant
