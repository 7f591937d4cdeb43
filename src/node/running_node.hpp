// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "core/chain/archive.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/participant/effects.hpp"
#include "core/participant/event.hpp"
#include "core/participant/participant.hpp"
#include "node/node_status.hpp"
#include "node/peers/peer_name.hpp"

namespace bezant::store {
class LedgerIndex;
}

namespace bezant::node {

class NodeWallet;
struct WalletNotice;

/// Facts about a node that do not change while it runs.
struct NodeAbout {
    std::string version;      ///< of the program
    std::string data_folder;  ///< folder of its store and keys
    PublicKey identity;       ///< its key in handshakes
    Time started_at;
    /// Addresses at which it accepts peers, with the actual ports.
    std::vector<NetworkAddress> listens_at;
};

/// A peer, as an operator sees it.
struct PeerReport {
    PeerId id;
    NetworkAddress address;  ///< the address that we dialled, or from which it dialled
    bool outbound = false;   ///< we opened the connection
    PublicKey identity;      ///< the key that it has proved to own
    Time connected_at;
    std::uint64_t bytes_sent = 0;  ///< messages with their frames, before encryption
    std::uint64_t bytes_received = 0;
    std::uint64_t messages_sent = 0;
    std::uint64_t messages_received = 0;
    std::optional<Time> last_sent_at{};
    std::optional<Time> last_received_at{};
    std::size_t bytes_waiting = 0;  ///< queued for it
    std::string dialled_as{};       ///< the text of the operator's PeerName, if there is one
    /// Whether it has sent more than the hello and the addresses that a refused peer gets, too.
    bool has_accepted = false;
    /// How many young inbound connections with this key have replaced each other before it.
    std::uint32_t replacements = 0;
    std::uint64_t serial = 0;  ///< see OpenStream
};

/// A banned host.
struct BanReport {
    Host host;
    Time since;
    Time until;
};

/// State of the node's own mining.
struct MiningReport {
    unsigned threads = 0;  ///< 0: not mining
    double hashes_per_second = 0;
};

/// Receives a node's events. References in them are valid until the call returns. A listener must
/// not call methods that change the node.
class NodeListener {
public:
    NodeListener() = default;
    NodeListener(const NodeListener&) = delete;
    NodeListener& operator=(const NodeListener&) = delete;
    virtual ~NodeListener() = default;

    /// Called for each notice of the participant.
    virtual void noticed(const Notice& notice, Time now) = 0;
    virtual void peer_connected(const PeerReport& peer) = 0;
    virtual void peer_gone(const PeerReport& peer) = 0;
    virtual void wallet_noticed(const WalletNotice& /*notice*/) {}
    virtual void wallet_password_refused() {}
};

/// A node that runs in this process, as other parts of the program see and control it. All that it
/// shows or reports to listeners is on its disk. All calls must come from the participant's thread.
/// None blocks for longer than the participant's own work and one write to the disk.
class RunningNode {
public:
    RunningNode() = default;
    RunningNode(const RunningNode&) = delete;
    RunningNode& operator=(const RunningNode&) = delete;
    virtual ~RunningNode() = default;

    [[nodiscard]] virtual const NodeAbout& about() const = 0;
    [[nodiscard]] virtual Time now() const = 0;

    [[nodiscard]] virtual const Participant& participant() const = 0;
    /// The facts that are in memory. Indices of transactions and coins are valid until the caller
    /// returns to the event loop, handles an event, or brings other facts into memory.
    [[nodiscard]] virtual const Archive& archive() const = 0;
    [[nodiscard]] virtual NodeRole role() const { return NodeRole::member; }
    [[nodiscard]] NodeStatus status() const {
        return status_of(participant(), archive(), now(), role());
    }
    [[nodiscard]] virtual LocalFaults local_faults() const { return {}; }
    /// Notes that the server of wallets has refused a request as `busy`.
    virtual void note_overload() {}
    [[nodiscard]] std::vector<ConditionReport> conditions() const {
        return conditions_of(participant(), status(), now(), local_faults());
    }
    /// The coins that a block spent, in the order of its inputs. Nothing if the block is not on the
    /// stored best chain.
    [[nodiscard]] virtual std::optional<std::vector<SpentCoin>> spent_by(BlockIndex block) = 0;
    /// Visits the coins after the tip in the order of their keys in the store, while `visit`
    /// returns true.
    virtual void each_coin(const std::function<bool(const OutPoint&, const Coin&)>& visit) = 0;

    // The next four bring facts into memory and may forget others. No listener may call them.
    /// Loads the body of a known block.
    virtual void load(BlockIndex block) = 0;
    virtual TransactionIndex add_transaction(Transaction transaction) = 0;
    /// Finds a coin as Archive::find_coin does.
    virtual std::optional<CoinIndex> find_coin(const OutPoint& outpoint) = 0;
    /// Verifies the signatures of payments that are about to be submitted. Together they cost much
    /// less than one by one.
    virtual void verify_together(std::span<const Transaction> payments) = 0;
    /// Lets the participant handle an event and carries out its effects. When this returns, all
    /// notices have been delivered, and all changes are on the disk.
    virtual void handle(const Event& event) = 0;

    [[nodiscard]] virtual std::vector<PeerReport> peers() const = 0;
    /// Connects to this address now and whenever the connection is lost, until `stop_dialling`.
    virtual void keep_dialling(const PeerName& name) = 0;
    /// Tries once to connect to this address.
    virtual void dial_once(const PeerName& name) = 0;
    /// Returns false if the address was not being dialled.
    virtual bool stop_dialling(const PeerName& name) = 0;
    /// The addresses that `keep_dialling` was given.
    [[nodiscard]] virtual std::vector<PeerName> dialled() const = 0;
    /// Returns false if there is no such peer.
    virtual bool disconnect(PeerId peer) = 0;

    [[nodiscard]] virtual std::vector<BanReport> bans() const = 0;
    /// Closes all connections with this host and refuses new ones for this time. A ban survives a
    /// restart.
    virtual void ban(const Host& host, Duration length) = 0;
    /// Returns false if the host was not banned.
    virtual bool lift_ban(const Host& host) = 0;

    /// The operator's wallet, brought up to date, or null if the node has none.
    [[nodiscard]] virtual NodeWallet* wallet() = 0;

    /// The index of transactions and addresses, which may still be catching up, or null if there is
    /// none.
    [[nodiscard]] virtual const store::LedgerIndex* index() = 0;

    [[nodiscard]] virtual MiningReport mining() const = 0;
    /// Whether miners get no work, because the node is catching up (node/driver/mining_pause.hpp),
    /// or because the next block would be too far ahead of its clock.
    [[nodiscard]] virtual bool withholds_work() const = 0;
    /// Mines with this many threads; 0 stops mining.
    virtual void mine(unsigned threads) = 0;

    /// Adds a listener. Listeners are called in the order in which they were added. Each must
    /// outlive the node or be removed.
    virtual void add_listener(NodeListener& listener) = 0;
    virtual void remove_listener(NodeListener& listener) = 0;

    /// Stops the node when control returns to the event loop: closes its connections and writes
    /// everything to the disk.
    virtual void stop() = 0;
};

}  // namespace bezant::node
