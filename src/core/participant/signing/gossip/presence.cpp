// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/gossip/presence.hpp"

#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"

namespace bezant {

namespace {

/// Changes are told no more often, so that one peer cannot make a node flood the others.
constexpr Duration presence_spacing = milliseconds(100);

}  // namespace

void Presence::greet(Turn& turn, const Peer& peer) const {
    if (!told_keys_.distances.empty()) turn.send(peer, SigningMessage{told_keys_});
    if (told_servers_ != WalletServers{}) turn.send(peer, SigningMessage{told_servers_});
}

void Presence::take(Turn& turn, Peer& peer, const RunningKeys& keys) {
    PeerView* const view = peers_.of_sender(turn, peer);
    if (view == nullptr) return;
    charge_useless_message(turn, peer);
    view->keys = keys;
    agenda_.is_presence_due = agenda_.is_relay_due = true;
}

void Presence::take(Turn& turn, Peer& peer, const WalletServers& told) {
    PeerView* const view = peers_.of_sender(turn, peer);
    if (view == nullptr) return;
    charge_useless_message(turn, peer, 1 + told.of_signers.size());
    const auto is_valid = [&](const ServerNotice& notice) {
        const auto known = servers_of_signers_.find(notice.key);
        return (known != servers_of_signers_.end() && known->second == notice) ||
               notice.is_valid(self_.archive.parameters().genesis_hash);
    };
    if ((told.own && !is_valid(*told.own)) || !std::ranges::all_of(told.of_signers, is_valid))
        return penalise(turn, peer, Misconduct::malformed_message);
    view->servers = told;
    agenda_.is_presence_due = true;
}

void Presence::serve_at(std::uint64_t number, std::string url) {
    if (own_server_) number = std::max(number, own_server_->number + 1);
    own_server_ = ServerNotice::signed_by(
        self_.wallet.key(), self_.archive.parameters().genesis_hash, number, std::move(url));
    agenda_.is_presence_due = true;
}

/// Keeps a verified notice if it is a present signer's newest. One of an earlier run of this node
/// is outbid, because the clock that numbers them may have been set back. That happens only once,
/// so that two copies of a key do not outbid each other for ever.
void Presence::note_server(const ServerNotice& notice) {
    if (!position_in(chain_.signers(), notice.key)) return;
    const std::optional<ServerNotice>& own = own_server_;
    if (own && own->key == notice.key && own->number <= notice.number && own->url != notice.url &&
        !std::exchange(has_outbid_, true))
        serve_at(notice.number + 1, own->url);
    ServerNotice& kept = servers_of_signers_.try_emplace(notice.key, notice).first->second;
    if (kept.number < notice.number) kept = notice;
}

/// Passes on only the notices of signers, so that strangers reach no further than their
/// connections.
void Presence::tell_servers(Turn& turn) {
    std::erase_if(servers_of_signers_,
                  [&](const auto& each) { return !position_in(chain_.signers(), each.first); });
    for (const auto& [id, view] : peers_.all()) {
        if (view.servers.own) note_server(*view.servers.own);
        for (const ServerNotice& notice : view.servers.of_signers) note_server(notice);
    }
    if (own_server_) note_server(ServerNotice{*own_server_});
    WalletServers told{own_server_};
    for (const auto& [key, notice] : servers_of_signers_) told.of_signers.push_back(notice);
    if (std::exchange(told_servers_, told) == told) return;
    for (const Peer& peer : turn.self.peers.greeted()) turn.send(peer, SigningMessage{told});
}

std::vector<ServerNotice> Presence::servers() const {
    std::vector<ServerNotice> all;
    const auto add = [&](const ServerNotice& notice) {
        if (std::ranges::count(all, notice.key, &ServerNotice::key) == 0) all.push_back(notice);
    };
    const std::optional<ServerNotice>& own = own_server_;
    for (const PublicKey& key : chain_.signers()) {
        if (own && own->key == key) add(*own);
        if (servers_of_signers_.contains(key)) add(servers_of_signers_.at(key));
    }
    if (own) add(*own);
    for (const auto& [id, view] : peers_.all())
        if (view.servers.own) add(*view.servers.own);
    std::erase_if(all, [&](const ServerNotice& each) {
        return each.url.empty() && !position_in(chain_.signers(), each.key);
    });
    return all;
}

RunningKeys Presence::running_keys() const {
    RunningKeys all;
    const auto add = [&](const PublicKey& key, int distance, bool is_stopped) {
        std::uint8_t& least = all.distances.try_emplace(key, UINT8_MAX).first->second;
        if (distance < least) all.stopped.erase(key);
        if (distance <= least && is_stopped) all.stopped.insert(key);
        least = std::min(least, static_cast<std::uint8_t>(distance));
    };
    if (const auto own = voter_.key()) add(*own, 0, voter_.is_suspended());
    for (const auto& [id, view] : peers_.all()) {
        if (view.is_quiet()) continue;
        // A peer that follows other signers passes on no votes.
        const bool relays = !peers_.first_unaccepted(view);
        for (const auto& [key, distance] : view.keys.distances)
            if (relays || distance == 0) add(key, distance + 1, view.keys.stopped.contains(key));
    }
    return all;
}

void Presence::tell(Turn& turn) {
    if (const auto own = voter_.key();
        own && told_keys_.stopped.contains(*own) != voter_.is_suspended())
        agenda_.is_presence_due = true;
    if (alarm_.is_set() || !std::exchange(agenda_.is_presence_due, false)) return;
    const RunningKeys all = running_keys();
    // The signers go first, so that a stranger's keys cannot crowd them out.
    RunningKeys nearest;
    for (const auto& [key, distance] : all.distances)
        if (distance <= RunningKeys::distance_max && position_in(chain_.signers(), key))
            nearest.distances.emplace(key, distance);
    for (std::uint8_t wanted = 0; wanted <= RunningKeys::distance_max; ++wanted) {
        for (const auto& [key, distance] : all.distances)
            if (distance == wanted && nearest.distances.size() < RunningKeys::count_max)
                nearest.distances.emplace(key, distance);
    }
    for (const PublicKey& key : all.stopped)
        if (nearest.distances.contains(key)) nearest.stopped.insert(key);
    if (std::exchange(told_keys_, nearest) != nearest) {
        for (const Peer& peer : turn.self.peers.greeted()) turn.send(peer, SigningMessage{nearest});
    }
    tell_servers(turn);
    alarm_.set(turn, presence_spacing);
}

Signers Presence::absent_of(const Signers& keys) const {
    const RunningKeys running = running_keys();
    Signers absent = keys;
    std::erase_if(absent, [&](const PublicKey& key) { return running.distances.contains(key); });
    return absent;
}

}  // namespace bezant
