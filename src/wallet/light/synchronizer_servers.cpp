// SPDX-License-Identifier: Apache-2.0
// The part of Synchronizer that keeps the list of servers. A server learns the wallet's addresses,
// so only the user (`Source::owner`) or a signer's notice can add one. Other URLs are only offered
// to the user. `sessions_[i]` is the live state of `stored_.servers[i]`.
#include <algorithm>

#include "wallet/light/synchronizer.hpp"

namespace bezant::light {

namespace {

using Source = KnownServer::Source;

/// An open wallet asks each server for its list of servers at this interval.
constexpr Duration listing_interval = seconds(300);
/// A server counts as *silent* if a request fails after at least this time. A quicker failure, such
/// as a refused connection, does not delay the wallet.
constexpr Duration silence_min = seconds(1);
/// After this time the wallet waits for a silent server again, which may be merely slow.
constexpr Duration silence_memory = seconds(3'600);

}  // namespace

Result<void> Synchronizer::add_server(const Link& link) {
    if (!link.network.empty() && link.network != fingerprint_of(stored_.parameters.genesis_hash)) {
        return unexpected{input_error(phrase("the link is for another network than {network}",
                                             {{"network", stored_.parameters.name}}),
                                      phrase("make a wallet of its own for that network"))};
    }
    if (!is_server_url(link.server)) {
        return unexpected{input_error(phrase("the link names no server"),
                                      phrase("give a URL such as http://ada:7434"))};
    }
    std::vector<KnownServer>& servers = stored_.servers;
    if (const auto known = std::ranges::find(servers, link.server, &KnownServer::url);
        known != servers.end()) {
        if (std::exchange(known->source, Source::owner) != Source::owner) change();
        return {};
    }
    // If the list is full, evict the last server that the user did not add.
    for (std::size_t i = servers.size(); i > 0 && servers.size() == servers_max; --i)
        if (servers[i - 1].source != Source::owner) erase_server(i - 1);
    if (servers.size() == servers_max) {
        return unexpected{
            input_error(plural_phrase("a wallet has at most {count} server",
                                      "a wallet has at most {count} servers", servers_max),
                        phrase("remove one first"))};
    }
    stored_.club.removed_urls.erase(link.server);
    for (const auto& [key, notice] : stored_.club.notices)
        if (notice.url == link.server) stored_.club.removed_keys.erase(key);
    append_server({.url = link.server});
    return {};
}

// Also remembers the URL and its signers, so that a notice does not add the server again.
void Synchronizer::remove_server(std::string_view url) {
    const auto found = std::ranges::find(stored_.servers, url, &KnownServer::url);
    if (found == stored_.servers.end()) return;
    if (stored_.finality) stored_.club.removed_urls.emplace(url);
    for (const auto& [key, notice] : stored_.club.notices)
        if (notice.url == url) stored_.club.removed_keys.insert(key);
    erase_server(static_cast<std::size_t>(found - stored_.servers.begin()));
}

void Synchronizer::append_server(KnownServer known) {
    stored_.servers.push_back(std::move(known));
    sessions_.emplace_back();
    change();
}

void Synchronizer::erase_server(std::size_t index) {
    sessions_.erase(sessions_.begin() + static_cast<std::ptrdiff_t>(index));
    stored_.recent.reset();
    stored_.servers.erase(stored_.servers.begin() + static_cast<std::ptrdiff_t>(index));
    change();
}

// Returns the URLs that the user could add, among `named` and those that servers have listed.
std::vector<std::string> Synchronizer::offered_servers(std::vector<std::string> named) const {
    for (const Session& session : sessions_) {
        if (session.listed && !session.has_lied())
            named.insert(named.end(), session.listed->urls.begin(), session.listed->urls.end());
    }
    std::vector<std::string> offered;
    for (const std::string& url : named) {
        if (is_new_url(url) && std::ranges::count(offered, url) == 0 &&
            offered.size() < servers_max)
            offered.push_back(url);
    }
    return offered;
}

std::vector<std::string> Synchronizer::new_servers() const {
    std::vector<std::string> urls;
    for (const KnownServer& each : stored_.servers)
        if (each.source == Source::new_notice) urls.push_back(each.url);
    return urls;
}

void Synchronizer::acknowledge_servers() {
    for (KnownServer& each : stored_.servers) {
        if (each.source != Source::new_notice) continue;
        each.source = Source::notice;
        has_changed_ = true;
    }
}

// Whether to ask a server for its list of servers. The wallet does not ask until it has reached the
// epoch that its invitation names, because the signers of earlier epochs may have retired.
bool Synchronizer::is_list_due(const Session& session, Time now) const {
    const std::optional<Finality>& finality = stored_.finality;
    if (!finality || !finality->invited.empty() || !is_synced(session, now)) return false;
    return !session.listed || session.listed->epoch != finality->epochs.current().id ||
           now - session.listed->at >= listing_interval;
}

/// Handles a server's list of notices. It stores the newest valid notice of each present signer. It
/// also collects the URLs for `offered_servers`, even the unverified ones of non-signers.
void Synchronizer::take_servers(Session& session, const Servers& reply) {
    const Epoch& epoch = stored_.finality.value().epochs.current();
    std::map<PublicKey, ServerNotice>& kept = stored_.club.notices;
    session.listed = {.at = now_, .epoch = epoch.id};
    for (const ServerNotice& notice : reply.notices) {
        const bool is_newer =
            !kept.contains(notice.key) || kept.at(notice.key).number < notice.number;
        if (!is_newer) {
            if (kept.at(notice.key) != notice) continue;  // superseded
        } else if (position_in(epoch.signers, notice.key)) {
            if (!notice.is_valid(stored_.parameters.genesis_hash)) continue;
            kept[notice.key] = notice;
            has_changed_ = true;
        }
        session.listed->urls.push_back(notice.url);
    }
}

/// Adds the servers that the present signers' notices name, and removes those that the wallet added
/// earlier and that no such notice names any more. It runs only after a reply to GetServers, so
/// that a retiring signer's server can name its successors.
void Synchronizer::follow_notices() {
    std::map<PublicKey, ServerNotice>& notices = stored_.club.notices;
    const Signers& signers = stored_.finality.value().epochs.current().signers;
    const auto has_left = [&](const auto& each) { return !position_in(signers, each.first); };
    if (std::erase_if(notices, has_left) > 0) has_changed_ = true;
    std::vector<std::string> wanted;
    for (const PublicKey& key : signers) {
        if (notices.contains(key) && may_add_unasked(notices.at(key)))
            wanted.push_back(notices.at(key).url);
    }
    for (std::size_t i = stored_.servers.size(); i > 0; --i) {
        const KnownServer& known = stored_.servers[i - 1];
        const auto names_it = [&](const auto& each) { return each.second.url == known.url; };
        // The only synced server stays until another one is synced.
        const auto replaces_it = [&](const Session& other) {
            return &other != &sessions_[i - 1] && is_synced(other, now_);
        };
        const bool is_retired =
            known.source != Source::owner && std::ranges::none_of(notices, names_it);
        if (is_retired &&
            (!is_synced(sessions_[i - 1], now_) || std::ranges::any_of(sessions_, replaces_it)))
            erase_server(i - 1);
    }
    for (const std::string& url : wanted) {
        if (stored_.servers.size() < servers_max &&
            std::ranges::count(stored_.servers, url, &KnownServer::url) == 0)
            append_server({.url = url, .source = Source::new_notice});
    }
}

// Whether the wallet may add a notice's server without asking the user. If all its servers use
// TLS, the new one must too, or eavesdroppers would see the wallet's addresses.
bool Synchronizer::may_add_unasked(const ServerNotice& notice) const {
    return is_new_url(notice.url) && !stored_.club.removed_keys.contains(notice.key) &&
           (has_tls(notice.url) ||
            !std::ranges::all_of(stored_.servers, has_tls, &KnownServer::url));
}

/// Whether a URL can lead to a server that the wallet lacks, and that the owner has not removed. A
/// loopback URL would lead to this device, so it counts only if the wallet already has such a URL.
bool Synchronizer::is_new_url(const std::string& url) const {
    return is_server_url(url) && !stored_.club.removed_urls.contains(url) &&
           std::ranges::count(stored_.servers, url, &KnownServer::url) == 0 &&
           (!is_loopback_url(url) ||
            std::ranges::any_of(stored_.servers, is_loopback_url, &KnownServer::url));
}

// Records that a request has failed slowly, so that later syncs need not wait for this server. Long
// polls do not count. Nor do mined networks, where any server may have the chain with most work.
void Synchronizer::note_silence(Server server, Time now) {
    if (!stored_.finality || server.session.is_waiting() || was_silent(server.known, now) ||
        now - server.session.open.value().asked_at < silence_min)
        return;
    server.known.silent_at = now;
    has_changed_ = true;
}

// Whether the server was silent lately. A time far ahead, after a clock reset, does not count.
bool Synchronizer::was_silent(const KnownServer& server, Time now) {
    return server.silent_at != Time{} && now - server.silent_at < silence_memory &&
           server.silent_at - now < silence_memory;
}

void Synchronizer::forget_silence() {
    for (KnownServer& each : stored_.servers)
        if (std::exchange(each.silent_at, {}) != Time{}) has_changed_ = true;
}

}  // namespace bezant::light
