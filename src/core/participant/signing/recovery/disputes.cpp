// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/recovery/disputes.hpp"

#include <algorithm>

namespace bezant {

/// Whether a present signer has forced this handover, and is not known to have returned from it.
/// The own key has returned, or has lost it, if the record has its epoch.
bool Disputes::is_signers_word(const Certificate& forced) const {
    const PublicKey& key = forced.decision.next.front();
    if (!position_in(chain_.signers(), key) || !chain_.epochs().has_quorum(forced) ||
        !chain_.has_valid_signatures(forced))
        return false;
    if (key == voter_.key()) return !voter_.last_seal(epoch_after(forced.decision));
    return std::ranges::count(links_.reached_reports(), key, &MachineReport::key) == 0;
}

std::optional<EpochId> Disputes::other_epoch_of(const PeerView& view) const {
    const auto first = peers_.first_unaccepted(view);
    if (!first ||
        (!machines_.has(view.id) && !is_signers_word(view.status.handovers.value()[*first])))
        return std::nullopt;
    return view.epochs[*first];
}

std::vector<MachineId> Disputes::followers_of_other_signers() const {
    std::vector<MachineId> ids;
    for (const auto& [peer, view] : peers_.all())
        if (other_epoch_of(view)) ids.push_back(view.id);
    return ids;
}

/// Returns the first handover of the chain that the peer lacks, if it is forced, and the peer has
/// no forced one in its place. Otherwise, and for a dropped machine, returns null.
const Decision* Disputes::forced_handover_lacked_by(const PeerView& view) const {
    if (chain_.is_rejoining() || machines_.known().roster.drops(view.id)) return nullptr;
    const std::vector<Certificate>& own = chain_.epochs().handovers();
    const auto [mine, theirs] = std::ranges::mismatch(
        own, view.status.handovers.value(), {}, &Certificate::decision, &Certificate::decision);
    const bool has_forced =
        theirs != view.status.handovers.value().end() && theirs->decision.is_forced();
    return mine != own.end() && mine->decision.is_forced() && !has_forced ? &mine->decision
                                                                          : nullptr;
}

/// Returns the height of the peer's last certificate of the replaced signers, if the handover does
/// not keep that block.
std::optional<Height> Disputes::undone_height(const PeerView& view, const Decision& forced) const {
    const std::vector<Certificate>& handovers = view.status.handovers.value();
    const auto ending = std::ranges::find_if(
        handovers, [&](const Certificate& each) { return each.decision.epoch == forced.epoch; });
    if (ending == handovers.end() && !view.status.tip) return std::nullopt;
    const Certificate& last = ending != handovers.end() ? *ending : *view.status.tip;
    const bool is_undone = last.decision.epoch == forced.epoch &&
                           last.decision.block.height >= forced.block.height &&
                           chain_.epochs().has_quorum(last) && chain_.has_valid_signatures(last);
    return is_undone ? std::optional{last.decision.block.height} : std::nullopt;
}

Disputes::Witnesses Disputes::witnesses() const {
    if (chain_.epochs().last_forced() == nullptr) return {};
    std::set<MachineId> of_old_signers;
    Witnesses found;
    std::map<EpochId, std::map<PublicKey, MachineId>> signing;
    for (const auto& [peer, view] : peers_.all()) {
        const Decision* const forced = forced_handover_lacked_by(view);
        if (forced == nullptr) continue;
        const std::optional<MachineReport>& report = view.report;
        const bool signs = report && report->is_signing && report->epoch == forced->epoch &&
                           position_in(chain_.epochs().find(forced->epoch)->signers, report->key);
        if (signs) signing[forced->epoch].emplace(report->key, view.id);
        const auto height = undone_height(view, *forced);
        if (!height) continue;
        if (signs || (time_without_growth_ < quorum_memory && height >= highest_undone_))
            of_old_signers.insert(view.id);
        else
            found.of_undone_blocks.push_back(view.id);
    }
    for (const auto& [epoch, machines] : signing) {
        if (machines.size() < quorum_of(chain_.epochs().find(epoch)->signers.size())) continue;
        for (const auto& [key, id] : machines) of_old_signers.insert(id);
    }
    found.of_old_signers.assign(of_old_signers.begin(), of_old_signers.end());
    return found;
}

bool Disputes::has_second_chain() const {
    return !followers_of_other_signers().empty() || !witnesses().of_old_signers.empty();
}

/// Counts the other present signers who are linked with this node, and report this flag.
std::size_t Disputes::count_other_signers(bool MachineReport::* flag) const {
    std::set<PublicKey> keys;
    for (const MachineReport* const report : links_.reached_reports())
        if (report->*flag && report->key != voter_.key() &&
            position_in(chain_.signers(), report->key))
            keys.insert(report->key);
    return keys.size();
}

// The first undone block may be from before the handover. A stranger who shows further old ones in
// turn causes a warning only for a while, and only once for each.
void Disputes::review_undone_blocks() {
    const EpochId& epoch = chain_.epochs().current().id;
    if (std::exchange(epoch_, epoch) != epoch) {
        highest_undone_.reset();
        time_without_growth_ = quorum_memory;
    }
    std::optional<Height> highest = highest_undone_;
    for (const auto& [peer, view] : peers_.all())
        if (const Decision* const forced = forced_handover_lacked_by(view))
            highest = std::max(highest, undone_height(view, *forced));
    if (highest_undone_ && highest != highest_undone_) time_without_growth_ = {};
    highest_undone_ = highest;
}

void Disputes::review() {
    review_undone_blocks();
    const std::size_t quorum = quorum_of(chain_.signers().size());
    if (!voter_.is_ready()) {
        time_without_quorum_ = quorum_memory;
    } else if (count_other_signers(&MachineReport::is_signing) + 1 >= quorum) {
        time_without_quorum_ = {};
        has_outlived_ = !followers_of_other_signers().empty();
    }
}

void Disputes::watch() {
    if (!has_outlived_)
        time_without_quorum_ = std::min(time_without_quorum_ + watch_interval, quorum_memory);
    time_without_growth_ = std::min(time_without_growth_ + watch_interval, quorum_memory);
}

bool Disputes::sees_running_quorum() const {
    const std::size_t all = chain_.signers().size();
    return count_other_signers(&MachineReport::is_in_quorum) > all - quorum_of(all);
}

}  // namespace bezant
