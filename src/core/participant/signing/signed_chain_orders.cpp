// SPDX-License-Identifier: Apache-2.0
// What the operator of a node on a signed network orders, and is told.
#include <algorithm>

#include "core/mempool/block_template.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/signing/signed_chain.hpp"
#include "core/participant/turn.hpp"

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

void SignedChain::obey(Turn& turn, const SigningInput& input) {
    switch (input.kind) {
        case SigningInput::Kind::record:
            if (auto record = content_in<VoteRecord>(input.bytes);
                record && record->key == self_.wallet.public_key())
                record_ = *std::move(record);
            if (tip_) watch_own_vote(turn, *tip_);
            break;
        case SigningInput::Kind::conflict:
            if (auto proof = content_in<ConflictProof>(input.bytes)) proof_ = *std::move(proof);
            break;
        case SigningInput::Kind::consent:
            if (const auto consent = content_in<Consent>(input.bytes)) accept(turn, *consent);
            break;
        case SigningInput::Kind::change:
            if (auto change = content_in<SignerChange>(input.bytes);
                change && check_change(*change))
                change_ = *std::move(change);
            break;
        case SigningInput::Kind::force:
            if (const auto signers = whole(input.bytes, decode_signers);
                signers && check_force(*signers))
                force(turn, *signers);
            break;
        case SigningInput::Kind::resume:
            if (!check_resume()) break;
            record_.value().votes[epochs_.current().id].is_closed = false;
            record_.value().doubt = VoteRecord::Doubt::none;
            keep_record(turn);
            break;
        case SigningInput::Kind::evidence:
            if (const auto shown = whole(input.bytes, decode_evidence)) (void)examine(turn, *shown);
            return;
    }
    is_review_due_ = true;
}

// The stored consent is the point of no return: each start gives it again, and does the rest.
void SignedChain::accept(Turn& turn, const Consent& consent) {
    const auto target = epochs_.replaced_by(consent.handovers);
    if (!target || epochs_.find(target->current().id) != nullptr) return;
    turn.effects.keep({SigningInput::Kind::consent, file_with(consent)});
    if (record_) {
        record_->votes[epochs_.current().id].is_closed = true;
        for (const Certificate& each : target->handovers())
            record_->votes[each.decision.epoch].is_closed = true;
        record_->votes[target->current().id].is_closed = false;
        keep_record(turn);
    }
    accepted_ = target;
    required_ = blocks_named_in(*target);
    for (auto& [id, view] : peers_) view.is_exhausted = view.has_caused_cut = false;
    // A chain that may merely be behind keeps its blocks.
    const bool has_left = std::ranges::any_of(required_, [&](const auto& block) {
        return block.first <= tip().height && !is_on_chain({block.first, block.second});
    });
    cut_at(turn, has_left ? height_kept_by(*target) : tip().height);
}

void SignedChain::force(Turn& turn, const Signers& signers) {
    const Signer& key = self_.wallet.key();
    const Mempool empty{self_.archive, {}};
    SignedBlock forced{make_block_template(self_.archive, empty, self_.chain.tip(), key,
                                           self_.wallet.owner(), turn.now, TreeShape::any),
                       {next_decision()}};
    Decision& decision = forced.certificate.decision;
    decision.next = signers;
    const BlockTree& blocks = self_.archive.blocks();
    for (const BlockIndex block : blocks.locator(self_.chain.tip()))
        decision.kept.push_back({blocks[block].height, blocks[block].hash});
    bind_block(forced.block, decision);
    forced.certificate.votes[0] = key.sign(vote_message(decision).view());
    // The key has signed nothing in the new epoch. The record has the block until the store has it.
    record_.value().doubt = VoteRecord::Doubt::none;
    record_.value().proposal = forced;
    Consent consent{epochs_.handovers()};
    consent.handovers.push_back(forced.certificate);
    accept(turn, consent);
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

Result<void> SignedChain::check_change(const SignerChange& change) const {
    const Epoch& epoch = epochs_.current();
    if (change.epoch != epoch.id || change.current != epoch.signers)
        return unexpected{input_error("the change is for other signers than this chain has now",
                                      "begin a new one")};
    if (position() != 0U)
        return unexpected{input_error(
            "this node is not the proposer",
            "give the change to the node that signs with " + short_keys({epoch.signers.front()}))};
    if (const Signers keys = change.awaited(); !keys.empty())
        return unexpected{input_error("the change lacks approvals", "ask " + short_keys(keys))};
    return check_force(epoch.signers);
}

Result<void> SignedChain::check_force(const Signers& signers) const {
    if (!is_valid_list(signers))
        return unexpected{
            input_error("the list of signers is wrong", "name 1 to 16 different keys")};
    if (!record_ || record_->key != signers.front())
        return unexpected{input_error("this node does not have the first key of the list",
                                      "start it with --sign and that key")};
    if (epochs_.handovers().size() < handovers_max) return {};
    return unexpected{
        input_error("this chain has had all its " + std::to_string(handovers_max) + " handovers",
                    "create a new network")};
}

Result<void> SignedChain::check_resume() const {
    if (!record_)
        return unexpected{input_error("this node has no key to sign with", "start it with --sign")};
    // A closed epoch opens again for one who has withdrawn her consent, and whose peers have stayed
    // in it.
    const bool needs_peer = !signs_alone() || has_closed_epoch() || !self_.peers.greeted().empty();
    if (ahead_ || accepted_ || is_behind_record() || (needs_peer && !has_heard_peer()) ||
        (has_closed_epoch() && has_peer_with_other_signers()))
        return unexpected{input_error(
            "this node may lack signed blocks",
            "connect it to a node that has them or, if none is left, use 'bezant signers force'")};
    return {};
}

bool SignedChain::signs_alone() const {
    return position() && epochs_.current().signers.size() == 1;
}

/// Whether the record shows blocks or a proposal that the node does not have.
bool SignedChain::is_behind_record() const {
    if (!record_) return false;
    const auto last = record_->votes.find(epochs_.current().id);
    return last != record_->votes.end() &&
           last->second.height > (open_ ? next(tip().height) : tip().height);
}

bool SignedChain::has_closed_epoch() const {
    const EpochId& epoch = epochs_.current().id;
    return record_ && record_->votes.contains(epoch) && record_->votes.at(epoch).is_closed;
}

bool SignedChain::is_named(PeerId peer) const {
    const Peer* const found = self_.peers.find(peer);
    return found != nullptr && found->purpose == ConnectionPurpose::ordered;
}

bool SignedChain::has_heard_named_peer() const {
    return std::ranges::any_of(peers_, [this](const auto& each) { return is_named(each.first); });
}

bool SignedChain::lacks_blocks() const {
    if (is_halted()) return false;
    if (!has_heard_peer() && !signs_alone() && !self_.peers.greeted().empty()) return true;
    return accepted_ || is_behind_record() || has_closed_epoch() ||
           (ahead_ && (!asked_ || ahead_->decision.block.height.value >
                                      tip().height.value + blocks_behind_max));
}

bool SignedChain::has_peer_with_other_signers() const {
    return std::ranges::any_of(
        peers_, [&](const auto& each) { return unaccepted_height(each.second).has_value(); });
}

SigningStop SignedChain::stop(Time now) const {
    using enum SigningStop;
    if (is_halted()) return conflict;
    // Anybody can force a handover, so only a peer that the operator has named is reported.
    for (const auto& [id, view] : peers_)
        if (is_named(id) && unaccepted_height(view)) return other_signers;
    if (lacks_blocks()) return missing_blocks;
    if (rival_ && is_late(now)) return split;
    if (position() && record_.value().doubt != VoteRecord::Doubt::none)
        return record_.value().doubt == VoteRecord::Doubt::was_missing ? no_record : unknown_vote;
    return is_late(now) ? waiting : none;
}

Signers SignedChain::awaited() const {
    const Signers& all = epochs_.current().signers;
    const bool is_alone = position() && !has_heard_peer();
    if (!open_ && !is_alone) return {all.front()};
    Signers keys;
    for (std::size_t i = 0; i < all.size(); ++i)
        if (open_ ? !open_->votes.votes.contains(i) : i != position()) keys.push_back(all[i]);
    return keys.empty() ? all : keys;
}

}  // namespace bezant
