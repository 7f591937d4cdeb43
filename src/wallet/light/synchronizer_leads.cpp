// SPDX-License-Identifier: Apache-2.0
// Finds new servers for a wallet of a signed network when none of its own answers. A *lead* is an
// untrusted server that a link names. The wallet asks each lead for the current signers
// (GetStatus), and then for their URLs (GetServers). It reveals no address to a lead, and adds only
// URLs that those signers have signed.
#include <algorithm>

#include "wallet/light/synchronizer.hpp"

namespace bezant::light {

namespace {

constexpr std::size_t leads_max = 4 * servers_max;
/// How long the wallet waits for its own servers before it asks the leads.
constexpr Duration silence_before_leads = seconds(2);

}  // namespace

void Synchronizer::note_leads(const Link& link) {
    if (!stored_.finality || link.network != fingerprint_of(stored_.parameters.genesis_hash))
        return;
    const auto note = [this](const std::string& url) {
        if (leads_.size() < leads_max && std::ranges::count(leads_, url, &Lead::url) == 0 &&
            is_new_url(url))
            leads_.push_back({url});
    };
    note(link.server);
    std::ranges::for_each(link.further_servers, note);
}

// Appends the next request to each lead, if the wallet's own servers are all down or slow.
void Synchronizer::ask_leads(std::vector<Outgoing>& requests, Time now) {
    leads_due_at_.reset();
    for (Lead& lead : leads_)
        if (!is_new_url(lead.url)) lead = {.url = lead.url, .is_done = true};
    if (std::ranges::all_of(leads_, &Lead::is_done)) return;
    // Until the wallet has reached the epoch of its invitation, it may know only retired signers.
    if (!stored_.finality.value().invited.empty()) return;
    Time due_at;
    for (const Session& session : sessions_) {
        if (session.status && !session.is_status_old) return;  // this server works
        const bool may_still_answer = session.failures == 0 && session.open;
        if (may_still_answer)
            due_at = std::max(due_at, session.open->asked_at + silence_before_leads);
    }
    if (due_at > now) leads_due_at_ = due_at;
    const BlockHash& genesis = stored_.parameters.genesis_hash;
    for (Lead& lead : leads_) {
        const bool is_too_early_to_start = leads_due_at_ && !lead.signers;
        if (lead.open || lead.is_done || is_too_early_to_start) continue;
        const GetStatus status{.locator = {{Height{0}, genesis}},
                               .owners = {},
                               .seen = {},
                               .shown = {{stored_.finality.value().epochs.current().id, {}}}};
        lead.open = ++requests_;  // the number of its outstanding request
        requests.push_back({.number = requests_,
                            .server = lead.url,
                            .body = encoded(Request{genesis, lead.signers ? Question{GetServers{}}
                                                                          : Question{status}})});
    }
}

/// Takes the outcome of a request, if it was to a lead. A failure has an empty reply.
void Synchronizer::take_from_lead(std::uint64_t request, ByteView reply) {
    const auto lead = std::ranges::find(leads_, request, &Lead::open);
    if (lead == leads_.end()) return;
    lead->open.reset();
    lead->is_done = true;
    const auto read = reply_from_bytes(reply.size() <= reply_bytes_max ? reply : ByteView{});
    if (!read) return;
    if (const auto* const status = std::get_if<Status>(&*read);
        status != nullptr && !lead->signers) {
        lead->signers = signers_shown_in(*status);
        lead->is_done = !lead->signers;
    } else if (const auto* const servers = std::get_if<Servers>(&*read);
               servers != nullptr && lead->signers) {
        add_signed_servers(*lead->signers, *servers);
    }
}

/// Follows a lead's handovers from the wallet's epoch, and returns the current signers. Returns
/// nothing if a handover is forced: anybody can make one, and the keys before it may be stolen.
std::optional<Signers> Synchronizer::signers_shown_in(const Status& status) const {
    const Epochs& own = stored_.finality.value().epochs;
    if (!status.signing) return std::nullopt;
    const std::optional theirs =
        status.signing->handovers ? own.replaced_by(*status.signing->handovers) : own;
    if (!theirs || theirs->find(own.current().id) == nullptr ||
        theirs->is_forced_from(own.current().first))
        return std::nullopt;
    return theirs->current().signers;
}

// Adds the servers of the signers' valid notices. The notices themselves are not stored, because
// the wallet may not have reached their epoch. It fetches them again when it has.
void Synchronizer::add_signed_servers(const Signers& signers, const Servers& reply) {
    const std::map<PublicKey, ServerNotice>& stored_notices = stored_.club.notices;
    std::set<PublicKey> seen_signers;
    for (const ServerNotice& notice : reply.notices) {
        if (!position_in(signers, notice.key) || !seen_signers.insert(notice.key).second) continue;
        if (!may_add_unasked(notice)) continue;
        const bool is_outdated = stored_notices.contains(notice.key) &&
                                 stored_notices.at(notice.key).number > notice.number;
        if (is_outdated || !notice.is_valid(stored_.parameters.genesis_hash)) continue;
        // If the list is full, evict the last server that came from a notice and has no status.
        for (std::size_t i = stored_.servers.size(); i > 0 && stored_.servers.size() == servers_max;
             --i)
            if (stored_.servers[i - 1].source == KnownServer::Source::notice &&
                !sessions_[i - 1].status)
                erase_server(i - 1);
        if (stored_.servers.size() < servers_max)
            append_server({.url = notice.url, .source = KnownServer::Source::new_notice});
    }
}

}  // namespace bezant::light
