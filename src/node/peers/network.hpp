// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "node/driver/peer_ports.hpp"
#include "node/lifetime.hpp"
#include "node/peers/connection.hpp"
#include "node/peers/handshake.hpp"
#include "node/peers/inbound_limits.hpp"
#include "node/peers/redial.hpp"
#include "node/peers/tls_context.hpp"

namespace bezant::node {

/// Limits on the number of connections and on the time to establish one.
struct NetworkLimits {
    ConnectionLimits connection{};
    InboundLimits inbound{};
    Duration connect_time_max = seconds(5);
    Duration handshake_time_max = seconds(10);
    RedialDelays redial{};
};

using Acceptors = std::vector<std::shared_ptr<boost::asio::ip::tcp::acceptor>>;

/// Opens a listening socket at each address. Port 0 takes a free port.
[[nodiscard]] Result<Acceptors> open_acceptors(const boost::asio::any_io_executor& executor,
                                               const std::vector<NetworkAddress>& addresses);

/// All connections of a node: accepts and opens them, performs handshakes, and numbers the peers.
/// Everything runs on the executor's one thread.
class Network final : public PeerLinks, private Connection::Owner {
public:
    /// Callbacks that decide whether a host may connect, and that report what happens.
    struct Hooks {
        std::function<bool(const Host&)> admits;
        std::function<void(const PeerReport&)> opened;
        std::function<void(const PeerReport&, const CloseReason& why)> closed;
        std::function<void(const NetworkAddress&, std::string_view why)> refused;
        /// An attempt to reach a peer that the operator has named has failed.
        std::function<void(const PeerName&, std::string_view why)> unreachable = [](auto&&...) {};
        /// See PeerReport::has_accepted.
        std::function<void(const PeerReport&)> accepted = [](auto&&...) {};
        /// A connection has failed for a reason that this node's operator should know.
        std::function<void(const NetworkAddress&, std::string_view why)> turned_down =
            [](auto&&...) {};
        /// A peer that the operator has named has answered, and may be this node.
        std::function<void(const PeerName&, bool is_itself)> reached = [](auto&&...) {};
        /// Two running nodes have this key, which may be this node's.
        std::function<void(const PublicKey&)> copied = [](auto&&...) {};
    };

    /// All arguments must outlive the network.
    Network(const boost::asio::any_io_executor& executor, TlsContext& tls,
            const NetworkLimits& limits, PeerEvents& events, Hooks hooks);
    ~Network() override;

    /// Listens at all of these addresses, or at none if one fails. Port 0 takes a free port.
    [[nodiscard]] Result<void> listen(const std::vector<NetworkAddress>& addresses);
    /// Accepts connections at sockets that listen already.
    void accept_at(const Acceptors& acceptors);
    /// The addresses at which it listens, with the actual ports.
    [[nodiscard]] std::vector<NetworkAddress> listens_at() const;
    /// Closes all connections and stops listening.
    void close();

    void send(PeerId peer, ByteView message) override;
    void send_block(PeerId peer, BlockIndex block) override;
    void send_payment(PeerId peer, const FullTransactionId& payment) override;
    void send_pong(PeerId peer, ByteView message) override;
    void disconnect(PeerId peer, Misconduct why) override;
    void dial(const NetworkAddress& address) override;

    // These carry out an operator's requests; see node/running_node.hpp.
    void keep_dialling(const PeerName& name);
    void dial_once(const PeerName& name);
    bool stop_dialling(const PeerName& name);
    [[nodiscard]] std::vector<PeerName> dialled() const;
    /// Closes a connection and reports it as disconnected. Returns false if there is no such peer.
    bool close_connection(PeerId peer, const CloseReason& why);
    void close_connections_with(const Host& host, const CloseReason& why);

    [[nodiscard]] std::vector<PeerReport> peers() const;
    [[nodiscard]] const PeerReport* find(PeerId peer) const;

private:
    using Acceptor = boost::asio::ip::tcp::acceptor;
    using Socket = boost::asio::ip::tcp::socket;

    /// Starts a coroutine, unless the network is gone when its turn comes.
    template <class Coroutine>
    void run(Coroutine coroutine) {
        spawn(executor_,
              [open = lifetime_.watch(), begin = std::move(coroutine)]() mutable -> Task<> {
                  if (*open) co_await begin();
              });
    }

    Task<> accept_all(std::shared_ptr<Acceptor> acceptor);
    void admit(Socket socket, const NetworkAddress& from);
    [[nodiscard]] const ConnectionRefusal* reason_to_refuse_inbound(
        const NetworkAddress& from) const;
    void report_failure(const NetworkAddress& address, const CloseReason& why) const;
    Task<> accept_peer(Socket socket, NetworkAddress from);
    Task<> dial_and_report(NetworkAddress address);
    Task<> dial_again(std::shared_ptr<Redial> redial);
    /// Nothing, and no error, if this node is connected with that one already.
    using Dialled = Result<std::optional<PeerId>, CloseReason>;
    Task<Dialled> try_to_dial(NetworkAddress address, std::string name);
    Task<std::optional<PeerId>> try_to_reach(PeerName name, std::size_t attempt);

    std::optional<PeerId> add(OpenStream stream, const NetworkAddress& address, bool outbound,
                              const std::string& name = {});
    void evict(const std::shared_ptr<Connection>& connection);
    [[nodiscard]] bool should_replace(const Connection& old, bool new_is_outbound) const;
    void forget(const Connection& connection, const CloseReason& why);

    void arrived(Connection& connection, ByteView message) override;
    [[nodiscard]] Bytes block_message(BlockIndex block) override;
    [[nodiscard]] Bytes payment_message(const FullTransactionId& payment) override;
    void ended(Connection& connection, const CloseReason& why) override;

    boost::asio::any_io_executor executor_;
    TlsContext& tls_;
    NetworkLimits limits_;
    PeerEvents& events_;
    Hooks hooks_;
    Acceptors acceptors_;
    std::map<PeerId, std::shared_ptr<Connection>> connections_;
    std::map<PeerName, std::shared_ptr<Redial>> redials_;
    std::vector<std::weak_ptr<Connection>> leaving_;  ///< being evicted
    /// Where connected nodes have answered. To dial such an address would replace the connection.
    std::map<NetworkAddress, PublicKey> answered_;
    std::uint32_t next_peer_ = 1;
    std::vector<NetworkAddress> greeting_;  ///< inbound connections in their handshake
    /// Coroutines check after each wait whether the network is still open.
    Lifetime lifetime_;
};

}  // namespace bezant::node
