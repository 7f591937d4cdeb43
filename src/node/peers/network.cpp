// SPDX-License-Identifier: Apache-2.0
#include "node/peers/network.hpp"

#include <algorithm>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <set>

#include <boost/asio/post.hpp>
#include "core/ledger/codec.hpp"
#include "core/participant/messages/message_kind.hpp"
#include "node/peers/name_lookup.hpp"
#include "system/http/endpoint.hpp"
#include "system/http/listen.hpp"
#include "system/wall_clock.hpp"

namespace bezant::node {

using system::address_of;
using system::DualStack;
using system::endpoint_of;
using system::open_acceptor;

using boost::asio::any_io_executor;
using boost::asio::as_tuple;
using boost::asio::use_awaitable;
using boost::asio::ip::tcp;

namespace {

/// Pause after a failure to accept, such as too many open files: a connection may end meanwhile.
constexpr Duration accept_pause = milliseconds(100);

Task<> pause(Duration length) {
    boost::asio::steady_timer timer{co_await boost::asio::this_coro::executor, real(length)};
    co_await timer.async_wait(as_tuple(use_awaitable));
}

}  // namespace

Network::Network(const any_io_executor& executor, TlsContext& tls, const NetworkLimits& limits,
                 PeerEvents& events, Hooks hooks)
    : executor_(executor), tls_(tls), limits_(limits), events_(events), hooks_(std::move(hooks)) {}

Network::~Network() { close(); }

Result<Acceptors> open_acceptors(const any_io_executor& executor,
                                 const std::vector<NetworkAddress>& addresses) {
    Acceptors all;
    for (const NetworkAddress& address : addresses) {
        auto acceptor = open_acceptor(executor, address, DualStack::off);
        if (!acceptor) {
            return unexpected{environment_error(
                acceptor.error().what,
                "another node may be running there: stop it, or choose another address")};
        }
        all.push_back(std::make_shared<tcp::acceptor>(*std::move(acceptor)));
    }
    return all;
}

Result<void> Network::listen(const std::vector<NetworkAddress>& addresses) {
    const auto acceptors = open_acceptors(executor_, addresses);
    if (!acceptors) return unexpected{acceptors.error()};
    accept_at(*acceptors);
    return {};
}

void Network::accept_at(const Acceptors& acceptors) {
    for (const auto& acceptor : acceptors) {
        acceptors_.push_back(acceptor);
        run([this, acceptor] { return accept_all(acceptor); });
    }
}

std::vector<NetworkAddress> Network::listens_at() const {
    std::vector<NetworkAddress> addresses;
    for (const auto& acceptor : acceptors_)
        addresses.push_back(address_of(acceptor->local_endpoint()));
    return addresses;
}

void Network::close() {
    lifetime_.end();
    boost::system::error_code ignored;
    for (const auto& acceptor : acceptors_) acceptor->close(ignored);
    acceptors_.clear();
    for (const auto& [peer, connection] : connections_) connection->close();
    connections_.clear();
    for (const auto& leaving : leaving_)
        if (const auto connection = leaving.lock()) connection->close();
    leaving_.clear();
    for (const auto& [address, redial] : redials_) redial->timer.cancel();
    redials_.clear();
}

Task<> Network::accept_all(std::shared_ptr<Acceptor> acceptor) {
    const auto open = lifetime_.watch();
    while (*open) {
        tcp::socket socket{executor_};
        tcp::endpoint from;
        const auto [failure] =
            co_await acceptor->async_accept(socket, from, as_tuple(use_awaitable));
        if (!*open) co_return;
        if (failure)
            co_await pause(accept_pause);
        else
            admit(std::move(socket), address_of(from));
    }
}

void Network::admit(Socket socket, const NetworkAddress& from) {
    if (const ConnectionRefusal* const refusal = reason_to_refuse_inbound(from)) {
        send_alert(socket, refusal->alert);
        hooks_.refused(from, refusal->for_operator);
        return hooks_.turned_down(from, refusal->for_operator);
    }
    greeting_.push_back(from);
    // The socket is passed by value, so that it lives in the coroutine's frame.
    run([this, from, taken = std::move(socket)]() mutable {
        return accept_peer(std::move(taken), from);
    });
}

const ConnectionRefusal* Network::reason_to_refuse_inbound(const NetworkAddress& from) const {
    if (!hooks_.admits(from.host)) return &refusals::banned;
    InboundAddresses inbound{.greeting = greeting_, .connected = {}};
    for (const auto& [peer, connection] : connections_) {
        const PeerReport& about = connection->about();
        if (!about.outbound) inbound.connected.push_back(about.address);
    }
    for (const auto& leaving : leaving_)
        if (const auto connection = leaving.lock())
            inbound.connected.push_back(connection->about().address);
    return reason_to_refuse(from, inbound, limits_.inbound);
}

void Network::report_failure(const NetworkAddress& address, const CloseReason& why) const {
    hooks_.refused(address, why.what);
    if (why.kind != CloseReason::Kind::copied_key) return;
    hooks_.turned_down(address, why.what);
    hooks_.copied(tls_.identity());
}

Task<> Network::accept_peer(Socket socket, NetworkAddress from) {
    const auto open = lifetime_.watch();
    auto greeted = co_await shake_hands(tls_, std::move(socket), false, limits_.handshake_time_max);
    if (!*open) co_return;
    greeting_.erase(std::ranges::find(greeting_, from));
    if (greeted)
        add(*std::move(greeted), from, false);
    else
        report_failure(from, greeted.error());
}

void Network::dial(const NetworkAddress& address) {
    run([this, address] { return dial_and_report(address); });
}

Task<> Network::dial_and_report(NetworkAddress address) {
    const auto open = lifetime_.watch();
    // A failure may be known at once, but is not reported within the event that asked for the dial.
    co_await boost::asio::post(executor_, use_awaitable);
    if (!*open) co_return;
    if (answered_.contains(address)) co_return events_.dial_failed(address);
    const std::string no_name;
    const auto peer = co_await try_to_dial(address, no_name);
    if (!*open || (peer && *peer)) co_return;
    if (!peer && peer.error().kind == CloseReason::Kind::refused)
        hooks_.turned_down(address, peer.error().what);
    events_.dial_failed(address);
}

// NOLINTBEGIN(performance-unnecessary-value-param): they live in the coroutine's frame

Task<Network::Dialled> Network::try_to_dial(NetworkAddress address, std::string name) {
    const auto open = lifetime_.watch();
    Handshake dialled = unexpected{CloseReason{"its host is banned"}};
    if (hooks_.admits(address.host)) {
        dialled = co_await node::dial(tls_, endpoint_of(address), limits_.connect_time_max,
                                      limits_.handshake_time_max);
    }
    if (!*open) co_return std::nullopt;
    if (dialled) co_return add(*std::move(dialled), address, true, name);
    report_failure(address, dialled.error());
    co_return unexpected{dialled.error()};
}

/// Dials the addresses of a name in turn, until one answers. Each attempt begins with another one,
/// because the one that answers may then refuse this node.
Task<std::optional<PeerId>> Network::try_to_reach(PeerName name, std::size_t attempt) {
    const auto open = lifetime_.watch();
    const auto addresses = co_await look_up(name);
    using enum CloseReason::Kind;
    std::set<CloseReason::Kind> kinds;
    std::set<std::string> reasons;
    if (!addresses) reasons.insert(addresses.error().what);
    for (std::size_t i = 0; *open && addresses && i < addresses->size(); ++i) {
        const Dialled peer =
            co_await try_to_dial((*addresses)[(attempt + i) % addresses->size()], name.text());
        if (peer && *open) hooks_.reached(name, false);
        if (peer) co_return *peer;
        kinds.insert(peer.error().kind);
        reasons.insert(peer.error().what);
    }
    // All nodes have the same list of first peers, so those find themselves in it.
    if (*open && kinds.contains(own_node)) hooks_.reached(name, true);
    // A copy has been reported.
    if (kinds.contains(own_node) || kinds.contains(copied_key)) co_return std::nullopt;
    if (*open && redials_.contains(name))
        redials_.at(name)->is_unanswered = !kinds.contains(refused);
    for (const std::string& why : reasons)
        if (*open) hooks_.unreachable(name, why);
    co_return std::nullopt;
}

// NOLINTEND(performance-unnecessary-value-param)

void Network::keep_dialling(const PeerName& name) {
    const auto [entry, added] = redials_.try_emplace(name);
    if (!added) return;
    entry->second = std::make_shared<Redial>(executor_, name);
    run([this, redial = entry->second] { return dial_again(redial); });
}

void Network::dial_once(const PeerName& name) {
    run([this, name]() -> Task<> { (void)co_await try_to_reach(name, 0); });
}

bool Network::stop_dialling(const PeerName& name) {
    const auto found = redials_.find(name);
    if (found == redials_.end()) return false;
    found->second->is_over = true;
    found->second->timer.cancel();
    redials_.erase(found);
    return true;
}

std::vector<PeerName> Network::dialled() const {
    std::vector<PeerName> names;
    for (const auto& [name, redial] : redials_) names.push_back(name);
    return names;
}

Task<> Network::dial_again(std::shared_ptr<Redial> redial) {
    const auto open = lifetime_.watch();
    RedialPace pace{limits_.redial};
    for (std::size_t attempt = 0; !redial->is_over; ++attempt) {
        std::optional<Duration> stood;
        redial->peer = co_await try_to_reach(redial->name, attempt);
        if (!*open || redial->is_over) co_return;
        if (redial->peer && connections_.contains(*redial->peer)) {
            const auto began = std::chrono::steady_clock::now();
            redial->timer.expires_at(boost::asio::steady_timer::time_point::max());
            co_await redial->timer.async_wait(as_tuple(use_awaitable));
            if (!*open || redial->is_over) co_return;
            stood = passed(std::chrono::steady_clock::now() - began);
        }
        Duration delay = pace.delay_after(stood);
        if (std::exchange(redial->is_unanswered, false))
            delay = std::min(delay, limits_.redial.unanswered);
        redial->timer.expires_after(real(delay));
        co_await redial->timer.async_wait(as_tuple(use_awaitable));
        if (!*open) co_return;
    }
}

std::optional<PeerId> Network::add(OpenStream stream, const NetworkAddress& address, bool outbound,
                                   const std::string& name) {
    const auto twin = std::ranges::find_if(connections_, [&](const auto& entry) {
        return entry.second->about().identity == stream.identity;
    });
    constexpr std::size_t answered_max = 10'000;
    if (outbound && answered_.size() < answered_max) answered_[address] = stream.identity;
    std::uint32_t replacements = 0;
    if (twin != connections_.end()) {
        // Two nodes with one key take turns for ever.
        const PeerReport& old = twin->second->about();
        const bool is_young = system::time_of_day() - old.connected_at < limits_.redial.longest * 2;
        if (!outbound && !old.outbound && is_young) replacements = old.replacements + 1;
        if (replacements >= 4) hooks_.turned_down(old.address, is_a_copy);
        if (!should_replace(*twin->second, outbound)) {
            hooks_.refused(address, "already connected to this node");
            if (stream.serial != old.serial && twin->second->note_other_run())
                hooks_.copied(stream.identity);
            return std::nullopt;
        }
        close_connection(twin->first, {"replaced by another connection with the same node",
                                       CloseReason::Kind::replaced});
    }
    const PeerId peer{next_peer_++};
    Connection::Owner& owner = *this;
    const auto connection =
        std::make_shared<Connection>(std::move(stream.stream),
                                     PeerReport{.id = peer,
                                                .address = address,
                                                .outbound = outbound,
                                                .identity = stream.identity,
                                                .connected_at = system::time_of_day(),
                                                .dialled_as = name,
                                                .replacements = replacements,
                                                .serial = stream.serial},
                                     limits_.connection, owner);
    connections_.emplace(peer, connection);
    connection->start();
    hooks_.opened(connection->about());
    Decoder key{connection->about().identity.view()};
    events_.connected(
        {.peer = peer, .outbound = outbound, .address = address, .identity = key.u64("identity")});
    return peer;
}

/// Returns whether a second connection with the same peer replaces the first, by the rule in
/// docs/spec/formats.md, "Frames".
bool Network::should_replace(const Connection& old, bool new_is_outbound) const {
    if (old.about().outbound == new_is_outbound) return true;
    const bool ours_stays = tls_.identity() < old.about().identity;
    return ours_stays == new_is_outbound;
}

void Network::send(PeerId peer, ByteView message) {
    const auto found = connections_.find(peer);
    if (found != connections_.end()) found->second->send(message);
}

void Network::send_block(PeerId peer, BlockIndex block) {
    const auto found = connections_.find(peer);
    if (found != connections_.end()) found->second->send_block(block);
}

void Network::send_payment(PeerId peer, const FullTransactionId& payment) {
    const auto found = connections_.find(peer);
    if (found != connections_.end()) found->second->send_payment(payment);
}

void Network::send_pong(PeerId peer, ByteView message) {
    const auto found = connections_.find(peer);
    if (found != connections_.end()) found->second->send_pong(message);
}

void Network::disconnect(PeerId peer, Misconduct why) {
    const auto found = connections_.find(peer);
    if (found == connections_.end()) return;
    const std::shared_ptr<Connection> connection = found->second;
    if (why == Misconduct::no_room)
        evict(connection);
    else
        connection->close();
    forget(*connection, {.what = std::string{to_text(why)}, .misconduct = why});
}

void Network::evict(const std::shared_ptr<Connection>& connection) {
    std::erase_if(leaving_, [](const auto& other) { return other.expired(); });
    leaving_.push_back(connection);
    connection->leave();
}

bool Network::close_connection(PeerId peer, const CloseReason& why) {
    const auto found = connections_.find(peer);
    if (found == connections_.end()) return false;
    const std::shared_ptr<Connection> connection = found->second;
    connection->close();
    ended(*connection, why);
    return true;
}

void Network::close_connections_with(const Host& host, const CloseReason& why) {
    for (const PeerReport& peer : peers()) {
        if (peer.address.host == host) close_connection(peer.id, why);
    }
}

std::vector<PeerReport> Network::peers() const {
    std::vector<PeerReport> reports;
    for (const auto& [peer, connection] : connections_) reports.push_back(connection->about());
    return reports;
}

const PeerReport* Network::find(PeerId peer) const {
    const auto found = connections_.find(peer);
    return found == connections_.end() ? nullptr : &found->second->about();
}

void Network::forget(const Connection& connection, const CloseReason& why) {
    const PeerId peer = connection.about().id;
    const auto is_its_address = [&](const auto& each) {
        return each.second == connection.about().identity;
    };
    const bool was_dialled =
        why.kind != CloseReason::Kind::replaced && std::erase_if(answered_, is_its_address) > 0;
    // A named peer whose own connection stood in for ours is dialled again at once, too.
    const bool stood_in = was_dialled && !connection.about().outbound;
    connections_.erase(peer);
    for (const auto& [address, redial] : redials_) {
        if (redial->peer == peer || (stood_in && !redial->peer)) redial->timer.cancel();
    }
    hooks_.closed(connection.about(), why);
}

void Network::arrived(Connection& connection, ByteView message) {
    const PeerReport& about = connection.about();
    if (!about.has_accepted && about.messages_received > 1 &&
        MessageKind{message.front()} != MessageKind::addresses) {
        connection.note_acceptance();
        hooks_.accepted(about);
    }
    events_.arrived(connection.about().id, message);
}

Bytes Network::block_message(BlockIndex block) { return events_.block_message(block); }

Bytes Network::payment_message(const FullTransactionId& payment) {
    return events_.payment_message(payment);
}

void Network::ended(Connection& connection, const CloseReason& why) {
    forget(connection, why);
    events_.disconnected(connection.about().id);
}

}  // namespace bezant::node
