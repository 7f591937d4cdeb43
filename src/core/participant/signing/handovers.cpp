// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/handovers.hpp"

#include <algorithm>
#include <ranges>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"

namespace bezant {

void Handovers::take(Turn& turn, Peer& peer, const SignerChange& change) {
    if (peers_.of_sender(turn, peer) == nullptr) return;
    using enum PendingChanges::Outcome;
    const auto outcome =
        keeps_rounds(change) ? changes_.merge(change, chain_.epochs().current(), false) : no_news;
    if (outcome == forged) return penalise(turn, peer, Misconduct::invalid_block);
    if (outcome == no_news) charge_useless_message(turn, peer);
}

void Handovers::submit(SignerChange change) {
    if (check_approvals(change))
        (void)changes_.merge(std::move(change), chain_.epochs().current(), true);
}

SignerChange Handovers::approve(const Signers& signers) {
    const Epoch& epoch = chain_.epochs().current();
    SignerChange change = SignerChange::to(signers, epoch.id, epoch.signers);
    const Voter::Verdict verdict = voter_.approve(change);
    CHECK(verdict, "the order was checked");
    (void)changes_.merge(change, epoch, true);
    return change;
}

void Handovers::restore(std::span<const SignerChange> approved) {
    const Epoch& epoch = chain_.epochs().current();
    if (!changes_.entries().empty() && changes_.entries().front().change.epoch != epoch.id)
        changes_.clear();
    for (const SignerChange& change : approved) (void)changes_.merge(change, epoch, true);
}

void Handovers::advance(Turn& turn) {
    if (changes_.entries().empty()) return;
    if (const auto own = voter_.key(); own && !voter_.position() && !voter_.is_suspended()) {
        const auto invites = [&](const PendingChanges::Entry& each) {
            const SignerChange& change = each.change;
            return change.has_quorum() && position_in(change.next, *own) &&
                   !change.approvals.contains(*own);
        };
        if (const auto found = std::ranges::find_if(changes_.entries(), invites);
            found != changes_.entries().end()) {
            if (SignerChange change = found->change; voter_.approve(change))
                (void)changes_.merge(std::move(change), chain_.epochs().current(), true);
        }
    }
    for (auto& [id, view] : peers_.all()) {
        const Peer& peer = *turn.self.peers.find(id);
        if (!peers_.has_present_epoch(view)) continue;
        for (const auto& [change, stamp] : changes_.entries())
            if (stamp > view.changes_told) turn.send(peer, SigningMessage{change});
        view.changes_told = changes_.last_stamp();
    }
}

const SignerChange* Handovers::ready_change() const {
    for (const auto& [change, stamp] : std::views::reverse(changes_.entries()))
        if (change.lacking().empty() && check_safe(change)) return &change;
    return nullptr;
}

bool Handovers::is_approved(const SignedBlock& proposed) const {
    const Decision& decision = proposed.certificate.decision;
    if (!decision.is_handover()) return true;
    const SignerChange change{decision.epoch, chain_.signers(), decision.next, proposed.approvals,
                              begins_rounds(proposed.block.header)};
    return keeps_rounds(change) && change.awaited().empty();
}

/// Whether a change leaves rounds only for a lone signer. Otherwise a change file that release
/// 0.2.0 has written could bring the fixed proposer back, and nobody would notice.
bool Handovers::keeps_rounds(const SignerChange& change) const {
    return change.has_rounds || !chain_.has_rounds() || change.next.size() == 1;
}

Result<void> Handovers::check_change(const SignerChange& change) const {
    if (auto approved = check_approvals(change); !approved) return approved;
    const Signers proposer{chain_.signers().front()};
    if (!chain_.has_rounds() && !presence_.absent_of(proposer).empty()) {
        return unexpected{input_error(
            "the proposer's node is off",
            "start the node that signs with " + short_keys(proposer) + ", or submit there")};
    }
    return check_safe(change);
}

/// Refuses a change that no signer would accept in a proposal.
Result<void> Handovers::check_approvals(const SignerChange& change) const {
    const Epoch& epoch = chain_.epochs().current();
    if (change.epoch != epoch.id || change.current != epoch.signers)
        return unexpected{input_error("the change is for other signers than this chain has now",
                                      "begin a new one")};
    if (!keeps_rounds(change))
        return unexpected{
            input_error("an older program has made this change, and it would end the turns",
                        "begin a new one with this program")};
    if (const Signers keys = change.awaited(); !keys.empty())
        return unexpected{input_error("the change lacks approvals", "ask " + short_keys(keys))};
    return chain_.check_room_for_handover();
}

/// Returns those of the keys that do not run or, if they are present signers, could not sign now.
/// Only a signer gets all votes, and so can tell the latter.
Signers Handovers::absent_of(const Signers& keys) const {
    Signers off = presence_.absent_of(keys);
    if (!voter_.position()) return off;
    const Signers reachable = reachable_();
    Signers absent = keys;
    std::erase_if(absent, [&](const PublicKey& key) {
        return !position_in(off, key) &&
               (position_in(reachable, key) || !position_in(chain_.signers(), key));
    });
    return absent;
}

Result<void> Handovers::check_safe(const SignerChange& change) const {
    if (chain_.epochs().handovers().size() + handovers_reserved >= handovers_max) {
        return unexpected{input_error("this chain has had " +
                                          std::to_string(chain_.epochs().handovers().size()) +
                                          " of its " + std::to_string(handovers_max) +
                                          " handovers, and the rest are kept for lost signers",
                                      "keep these signers, or create a new network")};
    }
    const auto runs_quorum = [&](const Signers& list) {
        return list.size() - absent_of(list).size() >= quorum_of(list.size());
    };
    Signers absent = absent_of(change.next);
    if (!change.has_rounds) {
        if (!position_in(absent, change.next.front()) && runs_quorum(change.next)) return {};
    } else if (runs_quorum(change.next)) {
        if (runs_quorum(change.current)) return {};
        absent = absent_of(change.current);
    }
    return unexpected{input_error(
        "payments would wait after this handover, because no node runs with " + short_keys(absent),
        "start each, with --sign and its key, and with --connect to this node")};
}

Result<void> Handovers::check_approve(const Signers& signers) const {
    if (!is_valid_list(signers))
        return unexpected{
            input_error("the list of signers is wrong", "name 1 to 16 different keys")};
    const auto own = voter_.key();
    if (!own || (!voter_.position() && !position_in(signers, *own)))
        return unexpected{input_error("this node has the key of no present or new signer",
                                      "let the signers give this command at their own nodes")};
    const bool is_pending = std::ranges::any_of(
        changes_.entries(), [&](const auto& each) { return each.change.next == signers; });
    if (!is_pending && signers != chain_.signers() && !changes_.has_room_for(*own)) {
        return unexpected{input_error("this key has approved " +
                                          std::to_string(PendingChanges::per_signer_max) +
                                          " lists that are still pending",
                                      "let a quorum run 'bezant signers renew', which voids them")};
    }
    return chain_.check_room_for_handover();
}

}  // namespace bezant
