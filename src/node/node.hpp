// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "node/copy/block_copy.hpp"
#include "node/driver/driver.hpp"
#include "node/kept_pool.hpp"
#include "node/log.hpp"
#include "node/node_index.hpp"
#include "node/node_log.hpp"
#include "node/peers/ban_list.hpp"
#include "node/peers/network.hpp"
#include "node/peers/tls_context.hpp"
#include "node/running_node.hpp"
#include "node/wallet/node_wallet.hpp"
#include "system/file_lock.hpp"

namespace bezant::node {

struct NodeOptions {
    Parameters parameters;
    std::string version;           ///< of the program
    std::filesystem::path folder;  ///< created if it does not exist
    std::vector<NetworkAddress> listen_at;
    /// Whether peers are told where it listens, if `participant` has no address to advertise.
    bool advertises = false;
    std::vector<PeerName> dial;    ///< peers to which connections are kept up
    bool are_peers_named = false;  ///< by the operator, and not by the network file
    std::optional<std::vector<PublicKey>> allowed_peers;  ///< by default all peers are allowed
    ParticipantOptions participant{};
    NetworkLimits limits{};
    std::optional<double> hashes_per_second{};
    bool hurries_when_overdue = false;  ///< see DriverOptions
    NodeRole role = NodeRole::member;
    /// File for the record of what enters the participant.
    std::optional<std::filesystem::path> record{};
    unsigned mining_threads = 0;
    std::filesystem::path signing_key{};  ///< takes the place of miner.key
    std::optional<CopyOptions> copy{};    ///< only on a signed network
    std::optional<WalletSource> wallet{};
    bool index = false;                     ///< keep an index of transactions and addresses
    Duration ban_length = seconds(86'400);  ///< 0: misconduct only ends the connection
};

/// Returns the options of a participant in the real world, which also relays compact blocks, opens
/// connections by itself and keeps an address book.
[[nodiscard]] ParticipantOptions default_participant_options(const Parameters& parameters);

/// A node: a participant with its disk, connections and miner. It lives on the executor's one
/// thread.
class Node final : public RunningNode {
public:
    /// Opens the data folder and starts to listen. Connections are opened once the event loop runs.
    /// `log` must outlive the node. `stopped` is called after everything has been closed.
    [[nodiscard]] static Result<std::unique_ptr<Node>> start(
        const boost::asio::any_io_executor& executor, const NodeOptions& options, const Log& log,
        std::function<void()> stopped);
    ~Node() override;

    [[nodiscard]] const NodeAbout& about() const override { return about_; }
    [[nodiscard]] Time now() const override;
    [[nodiscard]] const Participant& participant() const override;
    [[nodiscard]] const Archive& archive() const override;
    std::optional<std::vector<SpentCoin>> spent_by(BlockIndex block) override {
        return driver_->ledger().spent_by(archive().blocks()[block].hash);
    }
    void each_coin(const std::function<bool(const OutPoint&, const Coin&)>& visit) override {
        driver_->flush();
        driver_->ledger().each_coin(visit);
    }
    [[nodiscard]] NodeRole role() const override { return driver_->role(); }
    [[nodiscard]] LocalFaults local_faults() const override {
        return {is_disk_low_.value_or(false), copy_ ? copy_->fault() : "",
                copy_ ? copy_->state() : CopyState::none,
                std::chrono::steady_clock::now() < overloaded_until_};
    }
    void note_overload() override;
    [[nodiscard]] bool withholds_work() const override { return driver_->withholds_work(); }
    void load(BlockIndex block) override { driver_->load(block); }
    void verify_together(std::span<const Transaction> payments) override {
        driver_->verify_together(payments);
    }
    TransactionIndex add_transaction(Transaction transaction) override {
        return driver_->add_transaction(std::move(transaction));
    }
    std::optional<CoinIndex> find_coin(const OutPoint& outpoint) override {
        return driver_->find_coin(outpoint);
    }
    void handle(const Event& event) override { driver_->handle(event); }

    [[nodiscard]] std::vector<PeerReport> peers() const override { return network_->peers(); }
    void keep_dialling(const PeerName& name) override;
    void dial_once(const PeerName& name) override;
    bool stop_dialling(const PeerName& name) override;
    [[nodiscard]] std::vector<PeerName> dialled() const override;
    bool disconnect(PeerId peer) override;

    [[nodiscard]] std::vector<BanReport> bans() const override;
    void ban(const Host& host, Duration length) override;
    bool lift_ban(const Host& host) override;

    [[nodiscard]] NodeWallet* wallet() override;
    [[nodiscard]] const store::LedgerIndex* index() override;

    [[nodiscard]] MiningReport mining() const override { return driver_->mining(); }
    void mine(unsigned threads) override { driver_->mine(threads); }

    void add_listener(NodeListener& listener) override { driver_->add_listener(listener); }
    void remove_listener(NodeListener& listener) override { driver_->remove_listener(listener); }

    void stop() override;

private:
    Node(const boost::asio::any_io_executor& executor, const NodeOptions& options, const Log& log,
         const SecretSeed& identity, std::unique_ptr<Driver> driver, std::function<void()> stopped);

    [[nodiscard]] Result<void> begin(const NodeOptions& options);
    [[nodiscard]] Network::Hooks hooks(const std::vector<PeerName>& named);
    void punish(const PeerReport& peer, Misconduct why);
    void restore_pool();
    void save_pool();
    void report_end(const PeerReport& peer, const CloseReason& why);
    void tidy_up_later();
    void watch_later();
    void watch_disks();
    void tell_of_machine(SigningInput::Kind kind, const PublicKey& identity, bool flag);
    void close();

    boost::asio::any_io_executor executor_;
    NodeAbout about_;
    Duration ban_length_;
    std::function<void()> stopped_;
    TlsContext tls_;
    std::optional<system::FileLock> signing_lock_;
    std::unique_ptr<Driver> driver_;
    BanList bans_;
    NodeLog log_;
    std::unique_ptr<Network> network_;
    std::optional<BlockCopy> copy_;
    std::optional<NodeIndex> index_;
    std::unique_ptr<NodeWallet> wallet_;
    std::optional<KeptPool> pool_;  ///< from when the node has begun
    boost::asio::steady_timer tidying_;
    boost::asio::steady_timer watching_;
    std::filesystem::path signing_key_;
    std::optional<bool> is_disk_low_;  ///< from the first look on
    std::chrono::steady_clock::time_point overloaded_until_;
    std::size_t saved_addresses_ = 0;
    Lifetime lifetime_;
    bool is_closed_ = false;
};

}  // namespace bezant::node
