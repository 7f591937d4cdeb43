// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/gossip/report_gossip.hpp"

#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/clock_comparison.hpp"
#include "core/participant/peers/conduct.hpp"

namespace bezant {

namespace {

constexpr Duration report_spacing = milliseconds(100);
/// A copy shows itself again in each watch. But two nodes with one id dial each other only once a
/// minute.
constexpr int watches_of_copy = 4;
constexpr int watches_of_dialled_copy = 25;
/// A clock that has moved by less is reported as before, so that noise causes no reports.
constexpr std::int64_t clock_noise_seconds = 30;

}  // namespace

ReportGossip::ReportGossip(ParticipantState& self, Agenda& agenda, const CertifiedChain& chain,
                           const Voter& voter, PeerViews& peers, const ClubParts& club,
                           const MemberServers& servers)
    : self_(self),
      agenda_(agenda),
      chain_(chain),
      voter_(voter),
      peers_(peers),
      machines_(club.machines),
      links_(club.links),
      disputes_(club.disputes),
      servers_(servers) {}

void ReportGossip::begin(Turn& turn, const OwnMachine& own) {
    if (!machines_.own()) run_ = self_.draw_public_nonce();
    machines_.set_own(own);
    watch_alarm_.set(turn, watch_interval);
}

void ReportGossip::note_message(PeerId peer) {
    const auto found = machines_.own() ? peers_.all().find(peer) : peers_.all().end();
    if (found == peers_.all().end()) return;
    if (found->second.is_quiet()) agenda_.is_presence_due = true;
    found->second.silent_watches = 0;
}

void ReportGossip::take(Turn& turn, Peer& peer, const MachineReport& report) {
    PeerView* const view = peers_.of_sender(turn, peer);
    if (view == nullptr) return;
    charge_useless_message(turn, peer);
    const bool is_peers_own = report.id == view->id;
    const bool has_own_key = report.key == voter_.key() && report.run != run_ && report != own_;
    if (!machines_.own() || (!is_peers_own && !has_own_key && !machines_.is_news(report))) return;
    if (!report.is_valid(self_.archive.parameters().genesis_hash))
        return penalise(turn, peer, Misconduct::malformed_message);
    if (is_peers_own) view->report = report;
    if (has_own_key) take_own(report);
    machines_.take(report);
    if (machines_.report_of(report.key) != nullptr && view->reports_known)
        (*view->reports_known)[report.key] = report.number;
    agenda_.is_report_due = true;
}

/// A report of this key from another run is from before the start, or from a copy of the key. Only
/// a running copy can have outbid this run.
void ReportGossip::take_own(const MachineReport& report) {
    if (report.number < own_.number || (rival_ && report.number <= rival_->number)) return;
    if (report.outbid_run == run_)
        for (const MachineId id : {own_.id, report.id}) note_twin(id, watches_of_copy);
    rival_ = report;
}

void ReportGossip::note_copy(MachineId id) {
    if (machines_.own() && id == machines_.own()->id)
        note_twin(id, watches_of_dialled_copy);
    else if (machines_.has(id))
        report_copy(id, watches_of_copy);
}

void ReportGossip::note_twin(MachineId id, int watches) {
    has_had_twin_ = has_new_proof_ = true;
    report_copy(id, watches);
}

void ReportGossip::forget_twin() {
    if (!std::exchange(has_had_twin_, false)) return;
    run_ = self_.draw_public_nonce();
    copies_.clear();
}

void ReportGossip::report_copy(MachineId id, int watches) {
    if (copies_.contains(id) || copies_.size() < MachineReport::copies_max)
        copies_[id] = std::max(copies_[id], watches);
}

std::vector<MachineId> ReportGossip::copies() const {
    std::vector<MachineId> ids;
    for (const auto& [id, watches] : copies_) ids.push_back(id);
    return ids;
}

bool ReportGossip::on_timer(Turn& turn, const Timer& timer) {
    (void)spacing_alarm_.rings(timer);
    const bool is_watch = watch_alarm_.rings(timer);
    if (is_watch) watch(turn);
    return is_watch;
}

// It counts watches instead of measuring time, because a clock may be set, and a machine may sleep.
void ReportGossip::watch(Turn& turn) {
    for (auto& [id, view] : peers_.all()) {
        Peer& peer = *self_.peers.find(id);
        if (!peer.states_time || view.is_quiet()) continue;
        ++view.silent_watches;
        if (view.is_quiet()) agenda_.is_presence_due = true;
        ask_time(turn, peer);
    }
    has_outbid_ = false;
    for (auto& [id, watches] : copies_) --watches;
    std::erase_if(copies_, [](const auto& each) { return each.second == 0; });
    agenda_.is_report_due = true;
    watch_alarm_.set(turn, watch_interval);
}

/// Signs a new report if anything has changed. Two copies of a key outbid each other only once in a
/// watch.
void ReportGossip::renew_report(Time now) {
    MachineReport next = own_;
    next.key = self_.wallet.key().public_key();
    next.run = run_;
    next.id = machines_.own().value().id;
    next.epoch = chain_.accepted_epochs().current().id;
    next.is_signing = voter_.is_ready();
    next.is_in_quorum = disputes_.is_in_quorum();
    next.is_disk_low = machines_.own().value().is_disk_low;
    next.copies = copies();
    next.links = links_.own_links();
    for (auto& [id, ahead] : next.links)
        if (own_.links.contains(id) && std::abs(ahead - own_.links.at(id)) < clock_noise_seconds)
            ahead = own_.links.at(id);
    next.servers = servers_.own_answers();
    next.roster = voter_.position() ? machines_.known().roster : Roster{};
    std::erase_if(next.roster.entries, [](const auto& each) { return each.second.number == 0; });
    const bool outbids = rival_ && !std::exchange(has_outbid_, true);
    if (next == own_ && !outbids) return;
    if (outbids) {
        next.outbid_run = rival_->run;
        next.number = std::max(next.number, std::exchange(rival_, std::nullopt)->number);
    }
    next.number = std::max(std::min(next.number, UINT64_MAX - 1) + 1,
                           static_cast<std::uint64_t>(std::max(now, Time{}).microseconds));
    own_ = next.signed_by(self_.wallet.key(), self_.archive.parameters().genesis_hash);
}

void ReportGossip::tell(Turn& turn) {
    if (!machines_.own() || !agenda_.is_report_due) return;
    const bool tells_all = !spacing_alarm_.is_set();
    if (tells_all) renew_report(turn.now);
    for (auto& [id, view] : peers_.all()) {
        if (tells_all || !view.reports_known) tell(turn, *self_.peers.find(id), view);
    }
    if (!tells_all) return;
    agenda_.is_report_due = false;
    spacing_alarm_.set(turn, report_spacing);
}

/// Sends the own report, and those of the signers of the peer's epoch. A signer who is linked with
/// the peer sends hers herself.
void ReportGossip::tell(Turn& turn, const Peer& peer, PeerView& view) const {
    auto& known = view.reports_known ? *view.reports_known : view.reports_known.emplace();
    const auto send = [&](const MachineReport& report) {
        if (known[report.key] >= report.number) return;
        known[report.key] = report.number;
        turn.send(peer, SigningMessage{report});
    };
    const Epoch* const theirs = chain_.epochs().find(peers_.epoch_of(view));
    for (const PublicKey& key : theirs != nullptr ? theirs->signers : chain_.signers()) {
        const MachineReport* const report = machines_.report_of(key);
        if (report != nullptr && !(view.report && view.report->links.contains(report->id)))
            send(*report);
    }
    send(own_);
}

}  // namespace bezant
