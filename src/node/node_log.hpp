// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <map>
#include <set>

#include "node/log.hpp"
#include "node/peers/refusals.hpp"
#include "node/record/recorder.hpp"
#include "node/running_node.hpp"

namespace bezant::node {

/// Writes a node's events to its log.
class NodeLog final : public NodeListener {
public:
    /// Both arguments must outlive the log.
    NodeLog(const Log& log, const Archive& archive) : log_(log), archive_(archive) {}

    void noticed(const Notice& notice, Time now) override;
    void peer_connected(const PeerReport& peer) override;
    /// Does nothing: `closed` logs the same event with its reason.
    void peer_gone(const PeerReport&) override {}
    /// Logs a warning if the owner may be losing money.
    void wallet_noticed(const WalletNotice& notice) override;
    void wallet_password_refused() override;

    void started(const NodeAbout& about, Height height) const;
    // These three log what has changed, and lasts. Call them once a second.
    void note_status(const NodeStatus& status);
    void note_conditions(const std::vector<ConditionReport>& conditions);
    void note_signers(const std::string& summary);
    void set_aside(const std::filesystem::path& damaged) const;
    void stopped() const;
    void recording_started(const Recorder& recorder) const;
    /// Logs that the previous run's last write was incomplete and has been discarded.
    void lost_last_write() const;
    void recording_ended(const Recorder& recorder) const;
    void indexed(Height height) const;
    void closed(const PeerReport& peer, const CloseReason& why);
    void refused(const NetworkAddress& address, std::string_view why) const;
    /// Warns of a refused connection, once an hour for each host and reason, and for 100 at most.
    void turned_down(const NetworkAddress& address, std::string_view why, Time now);
    // Peers that the operator has named. Each reason for a failure is a warning once, until the
    // peer has accepted this node.
    void unreachable(const std::string& name, std::string_view why);
    void turned_away(const PeerReport& peer, const CloseReason& why);
    void accepted(const PeerReport& peer);
    /// Names each key once, and only the first hundred.
    void not_allowed(const PublicKey& key);

    void pool_restored(const Result<std::size_t>& payments) const;
    void pool_not_saved(const Error& error) const;
    void wallet_warned(std::string_view text) const;
    void banned(const PeerReport& peer, Misconduct why) const;

private:
    void write(const TipMoved& notice) const;
    void write(const BlockMined& notice) const;
    void write(const BlockRefused& notice) const;
    void write(const BlockLeftStale& notice) const;
    void write(const PaymentAccepted& notice) const;
    void write(const PaymentRefused& notice) const;
    void write(const DoubleSpendAttempted& notice) const;
    void write(const OrderPaid&) const {}
    void write(const OrderFailed&) const {}
    void write(const PeerDropped&) const {}
    void write(const SubmissionRefused& notice) const;
    void write(const ClockDiffers&) const {}  ///< the status says it
    void write(const DataRefused& notice) const;

    [[nodiscard]] std::string name_of_block(BlockIndex block) const;
    [[nodiscard]] std::string name_of_payment(TransactionIndex payment) const;

    const Log& log_;
    const Archive& archive_;
    std::map<std::string, std::set<std::string, std::less<>>> failures_;  ///< by PeerName
    std::set<std::string> of_other_network_;                              ///< by PeerName
    std::set<PublicKey> not_allowed_;
    std::set<PublicKey> old_peers_;  ///< their last connection has ended for their version
    std::set<std::pair<Host, std::string>> turned_down_;
    std::int64_t hour_ = 0;  ///< in which those were turned down
    std::optional<NodeStatus> logged_;
    std::string seen_signers_;
    std::string logged_signers_;
    NodeState seen_state_{};
    /// How often in a row a condition was seen or, once it is logged, was not.
    struct Streak {
        int count = 0;
        bool is_logged = false;
    };
    std::map<std::pair<ConditionKind, std::vector<MachineId>>, Streak> conditions_;
    bool has_logged_problem_ = false;
    int same_states_ = 0;             ///< how often in a row it was seen
    std::set<std::string> refusing_;  ///< peers whose last connection ended at once
};

}  // namespace bezant::node
