// SPDX-License-Identifier: Apache-2.0
// How the nodes of a signed network learn which keys run.
#include <algorithm>

#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/signing/signed_chain.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// Changes are told no more often, so that one peer cannot make a node flood the others.
constexpr Duration keys_spacing = milliseconds(100);

}  // namespace

void SignedChain::take(Turn& turn, Peer& peer, const RunningKeys& keys) {
    const auto view = peers_.find(peer.id);
    if (view == peers_.end() || !self_.shares_version(peer, window_protocol_version))
        return penalise(turn, peer, Misconduct::malformed_message);
    charge_useless_message(turn, peer);
    view->second.keys = keys;
    have_keys_changed_ = true;
}

/// Returns its own key and all that peers have told, however many and however far.
RunningKeys SignedChain::running_keys() const {
    RunningKeys all;
    const auto add = [&](const PublicKey& key, int distance) {
        std::uint8_t& least = all.distances.try_emplace(key, UINT8_MAX).first->second;
        least = std::min(least, static_cast<std::uint8_t>(distance));
    };
    if (record_) add(record_->key, 0);
    for (const auto& [id, view] : peers_) {
        const Peer* const peer = self_.peers.find(id);
        if (peer != nullptr && peer->version < window_protocol_version) add({}, 1);
        for (const auto& [key, distance] : view.keys.distances) add(key, distance + 1);
    }
    return all;
}

/// The limit on distances lets a key vanish that nodes would otherwise keep telling each other.
void SignedChain::tell_keys(Turn& turn) {
    if (are_keys_timed_ || !std::exchange(have_keys_changed_, false) ||
        self_.options.version < window_protocol_version)
        return;
    const RunningKeys all = running_keys();
    RunningKeys nearest;
    for (std::uint8_t wanted = 0; wanted <= RunningKeys::distance_max; ++wanted) {
        for (const auto& [key, distance] : all.distances)
            if (distance == wanted && nearest.distances.size() < RunningKeys::count_max)
                nearest.distances.emplace(key, distance);
    }
    if (std::exchange(told_keys_, nearest) != nearest) {
        for (const Peer& peer : self_.peers.greeted())
            if (self_.shares_version(peer, window_protocol_version))
                turn.send(peer, SigningMessage{nearest});
    }
    are_keys_timed_ = true;
    turn.effects.set_timer({.kind = TimerKind::tell_keys, .peer = {}}, turn.now + keys_spacing);
}

/// Returns those keys that are not known to run.
Signers SignedChain::absent_of(const Signers& keys) const {
    const RunningKeys running = running_keys();
    Signers absent = keys;
    std::erase_if(absent, [&](const PublicKey& key) { return running.distances.contains(key); });
    return absent;
}

}  // namespace bezant
