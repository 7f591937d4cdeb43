// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/machines/club_machines.hpp"

#include <algorithm>

namespace bezant {

bool ClubMachines::is_news(const MachineReport& report) const {
    const MachineReport* const kept = report_of(report.key);
    return report.key != voter_.key() && position_in(chain_.signers(), report.key) &&
           (kept == nullptr || kept->number < report.number);
}

// Links change often, and are of no use after a start. So they alone cause no write.
void ClubMachines::take(const MachineReport& report) {
    if (!position_in(chain_.signers(), report.key)) return;
    if (known_.roster.merge(report.roster)) has_news_ = true;
    if (!is_news(report)) return;
    const MachineReport* const kept = report_of(report.key);
    if (kept == nullptr || kept->id != report.id || kept->epoch != report.epoch) has_news_ = true;
    if (kept == nullptr && known_.reports.size() == KnownMachines::reports_max) {
        known_.reports.erase(std::ranges::find_if(known_.reports, [this](const auto& each) {
            return !position_in(chain_.signers(), each.first);
        }));
    }
    known_.reports[report.key] = report;
}

void ClubMachines::review() {
    for (const auto& [peer, view] : peers_.all())
        if (view.report) take(*view.report);
    note_hosts();
}

void ClubMachines::note_hosts() {
    for (const auto& [peer, view] : peers_.all()) {
        if (!view.host || !has(view.id)) continue;
        if (known_.hosts.size() == KnownMachines::hosts_max)
            std::erase_if(known_.hosts, [this](const auto& each) { return !has(each.first); });
        if (std::exchange(known_.hosts[view.id], *view.host) != view.host) has_news_ = true;
    }
}

void ClubMachines::admit(MachineId id, bool is_admitted) {
    known_.roster.set(id, is_admitted);
    has_news_ = true;
}

void ClubMachines::drop_removed(const Decision& handover) {
    if (handover.is_forced() || !voter_.position() || voter_.last_seal(epoch_after(handover)))
        return;
    for (const PublicKey& key : chain_.epochs().find(handover.epoch)->signers) {
        const auto id = machine_of(key);
        if (id && !position_in(handover.next, key) && known_.roster.admits(*id)) admit(*id, false);
    }
}

Result<void> ClubMachines::check_admit(MachineId id, bool is_admitted) const {
    if (!voter_.position())
        return unexpected{input_error("only a signer can admit or drop a machine",
                                      "give this command at a signer's node")};
    if (const auto key = signer_at(id); key && !is_admitted)
        return unexpected{
            input_error("this is a signer's machine, which counts for as long as it signs",
                        "let a quorum run 'bezant signers remove " + short_keys({*key}) + "'")};
    if (!known_.roster.has_room_for(id))
        return unexpected{input_error(
            "the club has admitted " + std::to_string(Roster::entries_max) + " machines",
            "drop one that 'bezant status' lists")};
    return {};
}

const MachineReport* ClubMachines::report_of(const PublicKey& key) const {
    const auto found = known_.reports.find(key);
    return found == known_.reports.end() || key == voter_.key() ? nullptr : &found->second;
}

std::optional<MachineId> ClubMachines::machine_of(const PublicKey& key) const {
    if (own_ && key == voter_.key()) return own_->id;
    const MachineReport* const report = report_of(key);
    return report != nullptr ? std::optional{report->id} : std::nullopt;
}

std::optional<PublicKey> ClubMachines::signer_at(MachineId id) const {
    for (const PublicKey& key : chain_.signers())
        if (machine_of(key) == id) return key;
    return std::nullopt;
}

}  // namespace bezant
