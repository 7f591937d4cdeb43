// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/support/impostor.hpp"

#include <algorithm>

#include "core/participant/forwarding_effects.hpp"

namespace bezant::sim {

namespace {

/// How many addresses are sent at once: more than a participant passes on to others, and no more
/// than it accepts between two pokes.
constexpr std::size_t sent_at_once = addresses_passed_on_max + 1;

NetworkAddress alias(const NetworkAddress& home, std::uint32_t group, std::uint32_t index) {
    constexpr std::uint32_t first_network = 128;
    constexpr std::uint32_t byte_values = 256;
    Host host = home.host;
    if (group > 0) {
        host = ipv4_host(static_cast<Byte>(first_network + group / byte_values),
                         static_cast<Byte>(group % byte_values), 0, 0);
    }
    host.bytes[Host::size_bytes - 2] = static_cast<Byte>(index / byte_values);
    host.bytes[Host::size_bytes - 1] = static_cast<Byte>(index % byte_values);
    return {.host = host, .port = home.port};
}

ParticipantOptions welcoming(ParticipantOptions options) {
    options.inbound_slots = peers_max;
    return options;
}

}  // namespace

// The first index in a group belongs to the home address.
std::vector<NetworkAddress> aliases_of(const NetworkAddress& home, std::uint32_t count,
                                       std::uint32_t groups) {
    std::vector<NetworkAddress> aliases;
    for (std::uint32_t i = 0; i < count; ++i)
        aliases.push_back(alias(home, i % groups, i / groups + 2));
    return aliases;
}

/// Filters what the victim receives from the honest participant inside.
class Impostor::VictimsView final : public ForwardingEffects {
public:
    VictimsView(Effects& target, Impostor& self) : ForwardingEffects(target), self_(self) {}

    void send(PeerId peer, Message message) override {
        if (self_.is_victim(peer) && !may_hear(message)) return;
        target().send(peer, std::move(message));
    }
    void disconnect(PeerId peer, Misconduct why) override {
        self_.outbound_.erase(peer);
        self_.inbound_.erase(peer);
        target().disconnect(peer, why);
    }

private:
    /// Headers without the hidden blocks are still an answer.
    [[nodiscard]] bool may_hear(Message& message) const {
        if (auto* headers = std::get_if<Headers>(&message))
            std::erase_if(headers->headers,
                          [&](BlockIndex block) { return self_.is_hidden(block); });
        const auto* compact = std::get_if<CompactBlock>(&message);
        const bool hides = compact != nullptr && self_.is_hidden(compact->block);
        return !hides && !std::holds_alternative<Addresses>(message);
    }

    Impostor& self_;
};

Impostor::Impostor(const Seat& seat, const ImpostorPlan& plan)
    : participant_(seat.archive, seat.key, welcoming(seat.options), seat.random, seat.stored),
      plan_(plan),
      archive_(seat.archive),
      random_(seat.random.stream("impostor")) {}

void Impostor::handle(const Event& event, Time now, Effects& effects) {
    if (std::holds_alternative<PaymentOrdered>(event)) return;
    if (const auto* connected = std::get_if<PeerConnected>(&event)) note_connection(*connected);
    if (const auto* gone = std::get_if<PeerDisconnected>(&event)) {
        outbound_.erase(gone->peer);
        inbound_.erase(gone->peer);
    }
    const auto* arrived = std::get_if<MessageArrived>(&event);
    const bool asks = arrived != nullptr && inbound_.contains(arrived->peer) &&
                      std::holds_alternative<GetAddresses>(arrived->message);
    if (asks) return send_addresses(arrived->peer, plan_.aliases.size(), now, effects);
    if (arrived != nullptr && is_victim(arrived->peer)) {
        note_victims_block(arrived->message);
        if (std::holds_alternative<GetHeaders>(arrived->message) && is_hidden(victims_block_))
            return effects.send(arrived->peer, Headers{.headers = {victims_block_}});
    }
    VictimsView view{effects, *this};
    participant_.handle(event, now, view);
    const bool greets = arrived != nullptr && std::holds_alternative<Hello>(arrived->message);
    if (greets && outbound_.contains(arrived->peer) && plan_.sends_addresses)
        send_addresses(arrived->peer, 1, now, effects);
}

bool Impostor::is_hidden(BlockIndex block) const {
    return plan_.visible_height && archive_.blocks()[block].height > *plan_.visible_height;
}

void Impostor::note_victims_block(const Message& message) {
    const auto* headers = std::get_if<Headers>(&message);
    if (headers != nullptr && !headers->headers.empty()) victims_block_ = headers->headers.back();
    if (const auto* compact = std::get_if<CompactBlock>(&message)) victims_block_ = compact->block;
}

void Impostor::note_connection(const PeerConnected& event) {
    if (!event.address || event.address->host != plan_.victim.host) return;
    (event.outbound ? outbound_ : inbound_).insert(event.peer);
}

void Impostor::poked(std::uint64_t /*tag*/, Time now, Effects& effects) {
    for (const PeerId peer : outbound_) {
        if (plan_.sends_addresses) send_addresses(peer, sent_at_once, now, effects);
    }
    for (std::size_t dials = outbound_.size(); dials < plan_.connections; ++dials)
        effects.dial(plan_.victim);
}

void Impostor::send_addresses(PeerId peer, std::size_t count, Time now, Effects& effects) {
    std::vector<NetworkAddress> aliases = plan_.aliases;
    random_.shuffle(aliases);
    aliases.resize(std::min({count, aliases.size(), addresses_per_message_max}));
    Addresses message;
    for (const NetworkAddress& alias : aliases)
        message.addresses.push_back({.address = alias, .heard_at = seconds_of(now)});
    effects.send(peer, std::move(message));
}

}  // namespace bezant::sim
