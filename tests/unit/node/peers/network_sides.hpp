// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "node/peers/network.hpp"
#include "tests/unit/node/keys.hpp"
#include "tests/unit/node/loop.hpp"

namespace bezant::node {

inline constexpr std::size_t message_bytes = 5'000'000;
inline const NetworkAddress any_port{.host = ipv4_host(127, 0, 0, 1), .port = 0};

inline NetworkLimits default_limits() {
    NetworkLimits limits;
    limits.connection.message_bytes_max = message_bytes;
    limits.redial = {.first = milliseconds(1), .longest = milliseconds(20)};
    return limits;
}

/// A network that records its events.
class Side final : public PeerEvents {
public:
    Side(boost::asio::io_context& loop, std::string_view name,
         const NetworkLimits& limits = default_limits())
        : tls_(test::seed_of(name), std::nullopt),
          network(std::make_unique<Network>(loop.get_executor(), tls_, limits, *this, hooks())) {}

    NetworkAddress listen() {
        EXPECT_TRUE(network->listen({any_port}));
        return network->listens_at().front();
    }
    [[nodiscard]] PublicKey key() const { return tls_.identity(); }
    [[nodiscard]] PeerId only_peer() const { return network->peers().front().id; }

    void connected(const PeerConnected& event) override {
        connections.push_back(event);
        for (const Bytes& message : says) network->send(event.peer, message);
        if (drops_at_once) network->disconnect(event.peer, drops_for);
    }
    void disconnected(PeerId peer) override { lost.push_back(peer); }
    void arrived(PeerId peer, ByteView message) override {
        messages.emplace_back(message.begin(), message.end());
        if (echoes) network->send(peer, message);
    }
    void dial_failed(const NetworkAddress& address) override { failed.push_back(address); }
    Bytes block_message(BlockIndex block) override {
        blocks_asked.push_back(block);
        return Bytes(4'000'000, static_cast<Byte>(block.value));
    }
    Bytes payment_message(const FullTransactionId& payment) override {
        return Bytes(100'000, payment.bytes.front());
    }

private:
    Network::Hooks hooks() {
        return {.admits = [this](const Host& host) { return host != banned; },
                .opened = [this](const PeerReport& peer) { opened.push_back(peer.id); },
                .closed =
                    [this](const PeerReport&, const CloseReason& why) {
                        reasons.push_back(why.what);
                        if (why.misconduct) dropped.push_back(*why.misconduct);
                    },
                .refused = [this](const NetworkAddress&,
                                  std::string_view why) { refusals.emplace_back(why); },
                .unreachable = [this](const PeerName&,
                                      std::string_view why) { unreachable.emplace_back(why); },
                .accepted = [this](const PeerReport& peer) { accepted.push_back(peer.id); }};
    }

    TlsContext tls_;

public:
    std::vector<PeerConnected> connections;
    std::vector<PeerId> lost;
    std::vector<Bytes> messages;
    std::vector<NetworkAddress> failed;
    std::vector<BlockIndex> blocks_asked;
    std::vector<std::string> reasons;
    std::vector<std::string> refusals;
    std::vector<PeerId> opened;
    std::vector<PeerId> accepted;
    std::vector<Misconduct> dropped;
    std::vector<std::string> unreachable;
    Host banned;
    bool echoes = false;
    std::vector<Bytes> says;  ///< sent when a connection begins
    bool drops_at_once = false;
    Misconduct drops_for = Misconduct::no_room;
    std::unique_ptr<Network> network;
};

class NetworkTest : public testing::Test {
protected:
    bool until(const std::function<bool()>& is_so) { return test::run_until(loop_, is_so); }
    /// Runs all handlers that are ready, and those that they make ready.
    void catch_up() {
        loop_.restart();
        loop_.poll();
    }
    /// Runs the loop until nothing waits in it. Returns false if it times out.
    bool runs_out_of_work() {
        loop_.restart();
        loop_.run_for(test::patience);
        return loop_.stopped();
    }
    bool connect(Side& dialler, Side& dialled) {
        dialler.network->dial(dialled.listen());
        return until([&] { return !dialler.connections.empty() && !dialled.connections.empty(); });
    }

    /// Connects both sides and exchanges a first message, which must be short.
    bool greet(Side& dialler, Side& dialled) {
        if (!connect(dialler, dialled)) return false;
        dialler.network->send(dialler.only_peer(), Bytes(1));
        dialled.network->send(dialled.only_peer(), Bytes(1));
        const bool greeted =
            until([&] { return !dialler.messages.empty() && !dialled.messages.empty(); });
        dialler.messages.clear();
        dialled.messages.clear();
        return greeted;
    }

    boost::asio::io_context loop_;
};

}  // namespace bezant::node
