// SPDX-License-Identifier: Apache-2.0
// How the nodes of a signed network learn which keys run, and where wallets are served.
#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/signing/signed_chain.hpp"

namespace bezant {

namespace {

/// Changes are told no more often, so that one peer cannot make a node flood the others.
constexpr Duration presence_spacing = milliseconds(100);

}  // namespace

/// Sends a new peer all that the others have been told.
void SignedChain::greet(Turn& turn, const Peer& peer) const {
    turn.send(peer, SigningMessage{status_for(peer, true)});
    if (!is_current(peer)) return;
    if (!presence_.told_keys.distances.empty())
        turn.send(peer, SigningMessage{presence_.told_keys});
    if (presence_.told_servers != WalletServers{})
        turn.send(peer, SigningMessage{presence_.told_servers});
}

void SignedChain::take(Turn& turn, Peer& peer, const RunningKeys& keys) {
    PeerView* const view = view_of_current(turn, peer);
    if (view == nullptr) return;
    charge_useless_message(turn, peer);
    view->keys = keys;
    presence_.has_changed = agenda_.is_relay_due = true;
}

void SignedChain::take(Turn& turn, Peer& peer, const WalletServers& told) {
    PeerView* const view = view_of_current(turn, peer);
    if (view == nullptr) return;
    charge_useless_message(turn, peer, 1 + told.of_signers.size());
    const auto is_valid = [&](const ServerNotice& notice) {
        const auto known = presence_.servers_of_signers.find(notice.key);
        return (known != presence_.servers_of_signers.end() && known->second == notice) ||
               notice.is_valid(self_.archive.parameters().genesis_hash);
    };
    if ((told.own && !is_valid(*told.own)) || !std::ranges::all_of(told.of_signers, is_valid))
        return penalise(turn, peer, Misconduct::malformed_message);
    view->servers = told;
    presence_.has_changed = true;
}

/// Signs the node's own notice, with at least this number, and above its last one. An empty URL
/// says that it serves no wallets.
void SignedChain::serve_at(std::uint64_t number, std::string url) {
    if (presence_.own_server) number = std::max(number, presence_.own_server->number + 1);
    presence_.own_server = ServerNotice::signed_by(
        self_.wallet.key(), self_.archive.parameters().genesis_hash, number, std::move(url));
    presence_.has_changed = true;
}

/// Keeps a verified notice if it is a present signer's newest. One of an earlier run of this node
/// is outbid, because the clock that numbers them may have been set back. That happens only once,
/// so that two copies of a key do not outbid each other for ever.
void SignedChain::note_server(const ServerNotice& notice) {
    if (!position_in(epochs_.current().signers, notice.key)) return;
    const std::optional<ServerNotice>& own = presence_.own_server;
    if (own && own->key == notice.key && own->number <= notice.number && own->url != notice.url &&
        !std::exchange(presence_.has_outbid, true))
        serve_at(notice.number + 1, own->url);
    ServerNotice& kept = presence_.servers_of_signers.try_emplace(notice.key, notice).first->second;
    if (kept.number < notice.number) kept = notice;
}

/// Passes on only the notices of signers, so that strangers reach no further than their
/// connections.
void SignedChain::tell_servers(Turn& turn) {
    std::erase_if(presence_.servers_of_signers, [&](const auto& each) {
        return !position_in(epochs_.current().signers, each.first);
    });
    for (const auto& [id, view] : peers_) {
        if (view.servers.own) note_server(*view.servers.own);
        for (const ServerNotice& notice : view.servers.of_signers) note_server(notice);
    }
    if (presence_.own_server) note_server(ServerNotice{*presence_.own_server});
    WalletServers told{presence_.own_server};
    for (const auto& [key, notice] : presence_.servers_of_signers)
        told.of_signers.push_back(notice);
    if (std::exchange(presence_.told_servers, told) == told) return;
    for (const Peer& peer : self_.peers.greeted())
        if (is_current(peer)) turn.send(peer, SigningMessage{told});
}

std::vector<ServerNotice> SignedChain::servers() const {
    std::vector<ServerNotice> all;
    const auto add = [&](const ServerNotice& notice) {
        if (std::ranges::count(all, notice.key, &ServerNotice::key) == 0) all.push_back(notice);
    };
    const std::optional<ServerNotice>& own = presence_.own_server;
    for (const PublicKey& key : epochs_.current().signers) {
        if (own && own->key == key) add(*own);
        if (presence_.servers_of_signers.contains(key)) add(presence_.servers_of_signers.at(key));
    }
    if (own) add(*own);
    for (const auto& [id, view] : peers_)
        if (view.servers.own) add(*view.servers.own);
    std::erase_if(all, [&](const ServerNotice& each) {
        return each.url.empty() && !position_in(epochs_.current().signers, each.key);
    });
    return all;
}

/// Returns its own key and all that peers have told, however many and however far. The nearest
/// report says whether a key is stopped.
RunningKeys SignedChain::running_keys() const {
    RunningKeys all;
    const auto add = [&](const PublicKey& key, int distance, bool is_stopped) {
        std::uint8_t& least = all.distances.try_emplace(key, UINT8_MAX).first->second;
        if (distance < least) all.stopped.erase(key);
        if (distance <= least && is_stopped) all.stopped.insert(key);
        least = std::min(least, static_cast<std::uint8_t>(distance));
    };
    if (record_) add(record_->key, 0, record_->doubt != VoteRecord::Doubt::none);
    for (const auto& [id, view] : peers_) {
        const Peer* const peer = self_.peers.find(id);
        if (peer != nullptr && peer->version < window_protocol_version) add({}, 1, false);
        for (const auto& [key, distance] : view.keys.distances)
            add(key, distance + 1, view.keys.stopped.contains(key));
    }
    return all;
}

/// Tells the peers what has changed. The limit on distances lets a key vanish that nodes would
/// otherwise keep telling each other.
void SignedChain::tell_presence(Turn& turn) {
    if (record_ && presence_.told_keys.stopped.contains(record_->key) !=
                       (record_->doubt != VoteRecord::Doubt::none))
        presence_.has_changed = true;
    if (presence_alarm_.is_set() || !std::exchange(presence_.has_changed, false) ||
        self_.options.version < window_protocol_version)
        return;
    const RunningKeys all = running_keys();
    RunningKeys nearest;
    for (std::uint8_t wanted = 0; wanted <= RunningKeys::distance_max; ++wanted) {
        for (const auto& [key, distance] : all.distances)
            if (distance == wanted && nearest.distances.size() < RunningKeys::count_max)
                nearest.distances.emplace(key, distance);
    }
    for (const PublicKey& key : all.stopped)
        if (nearest.distances.contains(key)) nearest.stopped.insert(key);
    if (std::exchange(presence_.told_keys, nearest) != nearest) {
        for (const Peer& peer : self_.peers.greeted())
            if (is_current(peer)) turn.send(peer, SigningMessage{nearest});
    }
    tell_servers(turn);
    presence_alarm_.set(turn, presence_spacing);
}

Signers SignedChain::absent_of(const Signers& keys) const {
    const RunningKeys running = running_keys();
    Signers absent = keys;
    std::erase_if(absent, [&](const PublicKey& key) { return running.distances.contains(key); });
    return absent;
}

/// Whether a node of an older version is at most three connections away.
bool SignedChain::sees_old_node() const { return absent_of({PublicKey{}}).empty(); }

// An older node does not tell its key, so beside one the voters of the tip count, too.
Signers SignedChain::reachable() const {
    const Signers& all = epochs_.current().signers;
    const RunningKeys running = running_keys();
    const HeightRounds* const present = rounds();
    const Signers voters = present == nullptr && tip_certificate_ && sees_old_node()
                               ? epochs_.voters_of(*tip_certificate_)
                               : Signers{};
    Signers keys;
    for (std::size_t i = 0; i < all.size(); ++i) {
        const bool runs = running.distances.contains(all[i])
                              ? !running.stopped.contains(all[i])
                              : position_in(voters, all[i]).has_value();
        if (runs && (present == nullptr || present->silence_of(i) == 0)) keys.push_back(all[i]);
    }
    return keys;
}

int SignedChain::failures_tolerated() const {
    const Signers& all = epochs_.current().signers;
    const Signers keys = reachable();
    const int spare = static_cast<int>(keys.size()) - static_cast<int>(quorum_of(all.size()));
    return has_rounds() ? spare : std::min(spare, position_in(keys, all.front()) ? 0 : -1);
}

}  // namespace bezant
