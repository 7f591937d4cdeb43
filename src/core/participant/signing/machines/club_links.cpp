// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/machines/club_links.hpp"

#include <algorithm>

#include "core/participant/participant_state.hpp"

namespace bezant {

namespace {

bool is_tolerated_difference(std::int64_t ahead) {
    return seconds(std::abs(ahead)) < clock_tolerance;
}

}  // namespace

// A peer that has just started is no link until its new report has replaced that of its last run.
// Otherwise other nodes could read the old report, and count a starting key as signing.
bool ClubLinks::is_link(const PeerView& view) const {
    if (view.is_quiet() || !peers_.has_present_epoch(view)) return false;
    if (!view.report || !machines_.has(view.id)) return false;
    const MachineReport* const newest = machines_.report_of(view.report->key);
    return view.report->epoch == chain_.epochs().current().id &&
           (newest == nullptr || newest->id != view.id || newest->number <= view.report->number);
}

MachineReport::Links ClubLinks::own_links() const {
    MachineReport::Links links;
    for (const auto& [peer, view] : peers_.all()) {
        if (!is_link(view) || links.size() == MachineReport::links_max) continue;
        const std::int64_t ahead = std::clamp(
            unix_seconds(Time{} + self_.peers.find(peer)->clock.value_or(PeerClock{}).ahead),
            -MachineReport::clock_seconds_max, MachineReport::clock_seconds_max);
        links[view.id] = is_tolerated_difference(ahead) ? 0 : ahead;
    }
    return links;
}

MachineId ClubLinks::machine_of(const PublicKey& key) const {
    if (const auto proved = machines_.machine_of(key)) return *proved;
    return Decoder{key.view()}.u64("id");
}

std::optional<std::size_t> ClubLinks::signer_of(const PeerView& view) const {
    if (!view.report || machines_.machine_of(view.report->key) != view.id) return std::nullopt;
    return position_in(chain_.signers(), view.report->key);
}

SignerSet ClubLinks::signing_peers() const {
    SignerSet signing;
    for (const auto& [peer, view] : peers_.all()) {
        if (!view.report || !view.report->is_signing) continue;
        if (const auto signer = signer_of(view)) signing[*signer] = true;
    }
    return signing;
}

/// Returns the reports of the signers that run, and of the club's other machines among the peers.
/// A peer's report on its own connection is never from an earlier run, so it goes first.
std::map<MachineId, const MachineReport*> ClubLinks::live_reports() const {
    std::map<MachineId, const MachineReport*> reports;
    for (const auto& [peer, view] : peers_.all())
        if (view.report && !view.is_quiet() && machines_.has(view.id))
            reports.emplace(view.id, &*view.report);
    const Signers absent = presence_.absent_of(chain_.signers());
    for (const PublicKey& key : chain_.signers())
        if (const MachineReport* const report = machines_.report_of(key);
            report != nullptr && !position_in(absent, key))
            reports.emplace(report->id, report);
    std::erase_if(reports, [this](const auto& each) {
        return each.second->epoch != chain_.epochs().current().id;
    });
    return reports;
}

// A machine that is cut off cannot correct its last report. So a link counts only if each end that
// reports at all confirms it.
LinkGraph ClubLinks::graph() const {
    const MachineId own = machines_.own().value_or(OwnMachine{}).id;
    std::vector<MachineId> first{own};
    for (const PublicKey& key : chain_.signers()) first.push_back(machine_of(key));
    LinkGraph graph{first};
    const MachineReport::Links direct = own_links();
    for (const auto& [id, ahead] : direct) graph.link(own, id, ahead);
    const auto reports = live_reports();
    const auto confirms = [&](MachineId end, MachineId other) {
        if (const auto report = reports.find(end); report != reports.end())
            return report->second->links.contains(other);
        return !machines_.signer_at(end) && (machines_.has(end) || direct.contains(end));
    };
    for (const auto& [id, report] : reports) {
        for (const auto& [other, ahead] : report->links)
            if (id != own && other != own && confirms(other, id)) graph.link(id, other, ahead);
    }
    return graph;
}

std::vector<const MachineReport*> ClubLinks::reached_reports() const {
    const auto reached = graph().reached();
    std::vector<const MachineReport*> reports;
    for (const auto& [id, report] : live_reports())
        if (reached.contains(id)) reports.push_back(report);
    return reports;
}

Signers ClubLinks::unlinked_of(Signers keys) const {
    const auto reached = graph().reached();
    std::erase_if(keys, [&](const PublicKey& key) { return reached.contains(machine_of(key)); });
    return keys;
}

LinkGraph::Tolerance ClubLinks::tolerance(const Signers& keys,
                                          std::span<const MachineId> servers) const {
    std::vector<MachineId> ids;
    for (const PublicKey& key : keys) ids.push_back(machine_of(key));
    return graph().tolerance(ids, quorum_of(chain_.signers().size()), servers);
}

// If one of two clocks is ahead, the earlier one is right. If one is behind, it misdates a block by
// at most the age of the tip, unless the tip is misdated. The tip's time is no lower bound, because
// one date in the future would then spread to all later blocks.
Time ClubLinks::median_time(Time now) const {
    if (!machines_.own()) return now;
    const auto reached = graph().reached();
    std::vector<Time> times;
    for (const PublicKey& key : chain_.signers()) {
        if (const auto found = reached.find(machine_of(key)); found != reached.end())
            times.push_back(now +
                            seconds(is_tolerated_difference(found->second) ? 0 : found->second));
    }
    if (times.empty()) return now;
    std::ranges::sort(times);
    const Time earlier = times[(times.size() - 1) / 2];
    const Time tip = from_unix_seconds(self_.archive.blocks()[self_.chain.tip()].header.time);
    return earlier + clock_tolerance > tip ? earlier : times[times.size() / 2];
}

std::map<MachineId, Duration> ClubLinks::wrong_clocks(Time now) const {
    const std::int64_t median = unix_seconds(median_time(now)) - unix_seconds(now);
    std::map<MachineId, Duration> wrong;
    for (const auto& [id, ahead] : graph().reached())
        if (!is_tolerated_difference(ahead - median)) wrong[id] = seconds(ahead - median);
    return wrong;
}

}  // namespace bezant
