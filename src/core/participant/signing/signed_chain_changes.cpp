// SPDX-License-Identifier: Apache-2.0
// How nodes collect the approvals of an ordinary handover, and when a signer proposes it.
#include <algorithm>
#include <ranges>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/signing/signed_chain.hpp"

namespace bezant {

void SignedChain::take(Turn& turn, Peer& peer, const SignerChange& change) {
    if (view_of_current(turn, peer) == nullptr) return;
    using enum PendingChanges::Outcome;
    const auto outcome =
        keeps_rounds(change) ? changes_.merge(change, epochs_.current(), false) : no_news;
    if (outcome == forged) return penalise(turn, peer, Misconduct::invalid_block);
    if (outcome == no_news) charge_useless_message(turn, peer);
}

/// Lets the key approve a list for the next epoch. The notes keep the approval, so that it survives
/// while all nodes are off.
void SignedChain::approve(Turn& turn, const Signers& signers) {
    const Epoch& epoch = epochs_.current();
    SignerChange change = SignerChange::to(signers, epoch.id, epoch.signers);
    change.approve(self_.wallet.key());
    if (notes_.add(change)) keep_notes(turn);
    (void)changes_.merge(std::move(change), epoch, true);
}

/// Drops the changes of another epoch, and takes the key's own approvals for this one from the
/// notes.
void SignedChain::restore_changes() {
    const Epoch& epoch = epochs_.current();
    if (!changes_.entries().empty() && changes_.entries().front().change.epoch != epoch.id)
        changes_.clear();
    for (const SignerChange& change : notes_.changes) (void)changes_.merge(change, epoch, true);
}

/// Lets a new key agree to a list that a quorum has approved, which only proves that it is held.
/// Then tells each peer of this epoch the changes that have news for it.
void SignedChain::advance_changes(Turn& turn) {
    if (changes_.entries().empty() || self_.options.version < window_protocol_version) return;
    if (record_ && !position() && record_->doubt == VoteRecord::Doubt::none) {
        const auto invites = [&](const PendingChanges::Entry& each) {
            const SignerChange& change = each.change;
            return change.has_quorum() && position_in(change.next, record_->key) &&
                   !change.approvals.contains(record_->key);
        };
        if (const auto found = std::ranges::find_if(changes_.entries(), invites);
            found != changes_.entries().end()) {
            SignerChange change = found->change;
            change.approve(self_.wallet.key());
            (void)changes_.merge(std::move(change), epochs_.current(), true);
        }
    }
    for (auto& [id, view] : peers_) {
        const Peer& peer = *self_.peers.find(id);
        const bool has_epoch = view.epochs.empty() ? epochs_.handovers().empty()
                                                   : view.epochs.back() == epochs_.current().id;
        if (!has_epoch || !is_current(peer)) continue;
        for (const auto& [change, stamp] : changes_.entries())
            if (stamp > view.changes_told) turn.send(peer, SigningMessage{change});
        view.changes_told = changes_.last_stamp();
    }
}

/// Returns the newest change that has all approvals and would not stop the club, or null. Older
/// versions propose it in any case, and their records depend on that.
const SignerChange* SignedChain::ready_change() const {
    for (const auto& [change, stamp] : std::views::reverse(changes_.entries())) {
        if (change.lacking().empty() &&
            (self_.options.version < window_protocol_version ? check_room() : check_safe(change)))
            return &change;
    }
    return nullptr;
}

/// Whether a change leaves rounds only for a lone signer. Otherwise a member with an older program
/// could bring the fixed proposer back, and nobody would notice.
bool SignedChain::keeps_rounds(const SignerChange& change) const {
    return change.has_rounds || !has_rounds() || change.next.size() == 1;
}

Result<void> SignedChain::check_change(const SignerChange& change) const {
    if (auto approved = check_approvals(change); !approved) return approved;
    const Signers proposer{epochs_.current().signers.front()};
    if (!has_rounds() && !absent_of(proposer).empty()) {
        return unexpected{input_error(
            "the proposer's node is off, or too old to take a change from this one",
            "start the node that signs with " + short_keys(proposer) + ", or submit there")};
    }
    return check_safe(change);
}

/// Refuses a change that no signer would accept in a proposal.
Result<void> SignedChain::check_approvals(const SignerChange& change) const {
    const Epoch& epoch = epochs_.current();
    if (change.epoch != epoch.id || change.current != epoch.signers)
        return unexpected{input_error("the change is for other signers than this chain has now",
                                      "begin a new one")};
    if (!keeps_rounds(change))
        return unexpected{
            input_error("an older program has made this change, and it would end the turns",
                        "begin a new one with this program")};
    if (const Signers keys = change.awaited(); !keys.empty())
        return unexpected{input_error("the change lacks approvals", "ask " + short_keys(keys))};
    return check_room();
}

// An older node says nothing of its key, and takes no part in rounds. So beside one, a key that may
// be its own must be known to run before it gets rounds, and is trusted to run without them.
Result<void> SignedChain::check_safe(const SignerChange& change) const {
    if (epochs_.handovers().size() + handovers_reserved >= handovers_max) {
        return unexpected{input_error("this chain has had " +
                                          std::to_string(epochs_.handovers().size()) + " of its " +
                                          std::to_string(handovers_max) +
                                          " handovers, and the rest are kept for lost signers",
                                      "keep these signers, or create a new network")};
    }
    const auto runs_quorum = [&](const Signers& list) {
        return list.size() - absent_of(list).size() >= quorum_of(list.size());
    };
    Signers absent = absent_of(change.next);
    const bool may_be_old =
        sees_old_node() && std::ranges::any_of(absent, [&](const PublicKey& key) {
            return !has_rounds() || !position_in(change.current, key);
        });
    if (!change.has_rounds) {
        if ((may_be_old && !has_rounds()) ||
            (!position_in(absent, change.next.front()) && runs_quorum(change.next)))
            return {};
    } else if (!may_be_old && runs_quorum(change.next)) {
        if (runs_quorum(change.current)) return {};
        absent = absent_of(change.current);
    }
    return unexpected{input_error(
        "payments would wait after this handover, because no node of this release runs with " +
            short_keys(absent),
        "upgrade or start each, with --sign and its key, and with --connect to this node")};
}

Result<void> SignedChain::check_approve(const Signers& signers) const {
    if (!is_valid_list(signers))
        return unexpected{
            input_error("the list of signers is wrong", "name 1 to 16 different keys")};
    if (!record_ || (!position() && !position_in(signers, record_->key)))
        return unexpected{input_error("this node has the key of no present or new signer",
                                      "let the signers give this command at their own nodes")};
    const bool is_pending = std::ranges::any_of(
        changes_.entries(), [&](const auto& each) { return each.change.next == signers; });
    if (!is_pending && signers != epochs_.current().signers &&
        !changes_.has_room_for(record_->key)) {
        return unexpected{input_error("this key has approved " +
                                          std::to_string(PendingChanges::per_signer_max) +
                                          " lists that are still pending",
                                      "let a quorum run 'bezant signers renew', which voids them")};
    }
    return check_room();
}

}  // namespace bezant
