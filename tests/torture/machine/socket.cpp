// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/machine/socket.hpp"

#include <algorithm>
#include <cerrno>
#include <map>

namespace bezant::torture {

namespace {

struct Network {
    std::map<std::uint32_t, Host*> hosts;
    std::map<std::pair<const Host*, std::uint16_t>, Socket*> listeners;
    std::vector<std::shared_ptr<Socket>> ends;  ///< of all connections that there were
    std::uint16_t last_port = 0;
};

Network& network() {
    static Network& all = *new Network;
    return all;
}

bool can_reach(const Host& from, const Host& to) {
    return &from == &to ||
           (from.side == to.side && std::max(from.stalled_until, to.stalled_until) <= now());
}

Duration time_between(const Host& from, const Host& to) {
    if (&from == &to) return microseconds(20);
    const Duration least = from.latency + to.latency;
    return least + microseconds(luck().between(0, least.microseconds));
}

}  // namespace

std::shared_ptr<Socket> Socket::self() {
    return std::static_pointer_cast<Socket>(shared_from_this());
}

Result<void, int> Socket::listen() {
    if (network().listeners.emplace(std::pair{&host_, local.port}, this).second) return {};
    return unexpected{EADDRINUSE};
}

std::shared_ptr<Socket> Socket::accept() {
    if (backlog_.empty()) return nullptr;
    auto first = std::move(backlog_.front());
    backlog_.pop_front();
    return first;
}

void Socket::connect(Endpoint to) {
    constexpr int first_port = 40'000;
    constexpr int ports = 20'000;
    const bool is_local = to.address == loopback;
    local = {is_local ? loopback : host_.address,
             static_cast<std::uint16_t>(first_port + ++network().last_port % ports)};
    remote = to;
    const auto found = network().hosts.find(is_local ? host_.address : to.address);
    if (found == network().hosts.end()) return;
    peer_ = std::make_shared<Socket>(*found->second);
    peer_->peer_ = self();
    peer_->local = remote;
    peer_->remote = local;
    if (!is_local && host_.shared_address != 0) peer_->remote.address = host_.shared_address;
    if (host_.source_port != 0) peer_->remote.port = host_.source_port;
    if (!is_local) network().ends.insert(network().ends.end(), {self(), peer_});
    transmit(&Socket::answer_connect);
}

void Socket::answer_connect() {
    const auto listener = network().listeners.find({&host_, local.port});
    if (listener == network().listeners.end()) return refuse(ECONNREFUSED);
    is_connected_ = true;
    listener->second->backlog_.push_back(self());
    listener->second->changed();
    transmit([](Socket& caller) {
        caller.is_connected_ = true;
        caller.changed();
    });
}

void Socket::transmit(std::function<void(Socket&)> arrive) {
    const Duration span = time_between(host_, peer_->host_);
    outgoing_.push_back({now() + span, std::move(arrive)});
    if (outgoing_.size() == 1) deliver_after(span);
}

/// Packets arrive in order. While there is no way, the first is sent again and again.
void Socket::deliver_after(Duration span) {
    after(span, [this, alive = self()] {
        if (outgoing_.empty()) return;
        if (!can_reach(host_, peer_->host_)) {
            // A stalled cable may be mended early, but a host that sleeps for days does not wake.
            const Duration stalled =
                std::max(host_.stalled_until, peer_->host_.stalled_until) - now();
            return deliver_after(milliseconds(luck().between(200, 3'000)) +
                                 (stalled > seconds(600) ? stalled : Duration{}));
        }
        const Packet packet = std::move(outgoing_.front());
        outgoing_.pop_front();
        if (!outgoing_.empty()) deliver_after(outgoing_.front().due - now());
        packet.arrive(*peer_);
    });
}

Result<std::size_t, int> Socket::send(std::string_view bytes) {
    if (error_ != 0 || has_output_ended_) return unexpected{error_ != 0 ? error_ : EPIPE};
    if ((readiness() & EPOLLOUT) == 0) return unexpected{EAGAIN};
    bytes = bytes.substr(0, host_.window_bytes - in_flight_);
    in_flight_ += bytes.size();
    for (std::string_view left = bytes; !left.empty();) {
        const std::size_t count = luck().chance(1, 8) ? 1 + luck().below(left.size()) : left.size();
        transmit([piece = std::string{left.substr(0, count)}](Socket& to) { to.take(piece); });
        left.remove_prefix(count);
    }
    return bytes.size();
}

void Socket::take(const std::string& bytes) {
    if (is_closed_ || error_ != 0) return refuse(ECONNRESET);
    inbox_ += bytes;
    if (&peer_->host_ != &host_) wake(&++host_.arrivals);
    changed();
}

Result<std::size_t, int> Socket::receive(std::span<char> room) {
    if (unread() == 0 && (error_ != 0 || !has_input_ended_))
        return unexpected{error_ != 0 ? error_ : EAGAIN};
    const std::size_t count = inbox_.copy(room.data(), room.size(), read_);
    read_ += count;
    if (read_ > inbox_.size() / 2) inbox_.erase(0, std::exchange(read_, 0));
    const bool was_full = peer_->in_flight_ >= peer_->host_.window_bytes;
    peer_->in_flight_ -= count;
    if (was_full) peer_->changed();
    return count;
}

void Socket::end_sending() {
    if (!peer_ || std::exchange(has_output_ended_, true)) return;
    transmit([](Socket& to) {
        to.has_input_ended_ = true;
        to.changed();
    });
}

void Socket::close(bool is_silent) {
    is_closed_ = true;
    std::erase_if(network().listeners, [&](const auto& each) { return each.second == this; });
    while (const auto waiting = accept()) waiting->close(is_silent);
    if (!peer_) return;
    // Programs on the same host lose their power, too, and call again later.
    if (is_silent && &peer_->host_ != &host_) return outgoing_.clear();
    unread() != 0 || is_silent ? refuse(ECONNRESET) : end_sending();
}

void Socket::reset() {
    outgoing_.clear();
    fail(ECONNRESET);
}

void Socket::fail(int error) {
    if (error_ == 0) error_ = error;
    changed();
}

void Socket::refuse(int error) {
    transmit([error](Socket& to) { to.fail(error); });
}

std::uint32_t Socket::readiness() const {
    if (error_ != 0) return EPOLLIN | EPOLLOUT | EPOLLERR | EPOLLHUP;
    std::uint32_t ready = 0;
    if (unread() != 0 || has_input_ended_ || !backlog_.empty()) ready |= EPOLLIN;
    if (is_connected_ && in_flight_ < host_.window_bytes) ready |= EPOLLOUT;
    return ready;
}

void plug_in(Host& host) { network().hosts[host.address] = &host; }

std::vector<Socket*> connections_of(const Host& host) {
    std::vector<Socket*> found;
    for (const auto& end : network().ends)
        if (&end->host() == &host && end->is_connected() && !end->poller.expired())
            found.push_back(end.get());
    return found;
}

}  // namespace bezant::torture
