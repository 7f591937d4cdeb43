// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "node/driver/held_notices.hpp"
#include "node/driver/mining_pause.hpp"
#include "node/driver/mining_threads.hpp"
#include "node/driver/peer_ports.hpp"
#include "node/driver/read_ahead.hpp"
#include "node/driver/signing_files.hpp"
#include "node/driver/stored_participant.hpp"
#include "node/driver/timer_queue.hpp"
#include "node/lifetime.hpp"
#include "node/record/recorder.hpp"
#include "node/running_node.hpp"
#include "system/workers/checking_pool.hpp"

namespace bezant::node {

struct DriverOptions {
    ParticipantOptions participant{};
    std::string store_folder;
    store::DatabaseOptions database{};
    /// Threads that verify signatures beside the loop; by default one less than there are
    /// processors.
    std::optional<unsigned> checking_threads{};
    /// Limit on the node's own mining; by default there is none.
    std::optional<double> hashes_per_second{};
    /// Lifts that limit for a block whose gap has reached counted_gap_max. Such a block lowers the
    /// difficulty most, so limited miners recover from a fast one, and never raise it by this.
    bool hurries_when_overdue = false;
    NodeRole role = NodeRole::member;  ///< at its start
    bool are_peers_named = false;      ///< so a lone signer awaits one of them
    /// Called when a block of a peer ends the role `only_node`.
    std::function<void()> has_met_other_miner = [] {};
    /// Where to record what enters the participant; by default nothing is recorded.
    std::optional<RecordOptions> record{};
    SigningFiles signing{};  ///< only for a signed network
};

/// Drives a participant in the real world: gives it the time, timers, mining threads and a disk,
/// and carries messages between it and its connections. Everything runs on the executor's one
/// thread, one event after the other.
///
/// All changes that an event causes are on the disk before any message about them is sent:
/// connections send only when control has returned to the loop. During the initial download several
/// blocks share one write, as long as the participant sends nothing but requests. Listeners, too,
/// are notified only of what is on the disk.
class Driver final : public PeerEvents, private Effects {
public:
    /// Opens the store and loads the participant. The time it takes grows with the number of
    /// blocks.
    [[nodiscard]] static Result<std::unique_ptr<Driver>> open(
        const boost::asio::any_io_executor& executor, const Parameters& parameters,
        const SigningKey& miner_key, DriverOptions options);
    /// Waits until the mining threads have ended.
    ~Driver() override;

    /// Starts the participant. No event may come before this call. `links` must live as long as
    /// there are events.
    void begin(PeerLinks& links);

    /// Handles an event and carries out its effects. All changes are on the disk when this returns,
    /// except after a message during the initial download.
    void handle(const Event& event);

    /// Writes all changes to the disk that are not there yet. Call it before showing the node's
    /// state to others. During an event it does nothing, because the event ends with a write.
    void flush();

    [[nodiscard]] const Archive& archive() const { return participant_->archive(); }
    [[nodiscard]] const Participant& participant() const { return participant_->participant(); }
    [[nodiscard]] store::StoredLedger& ledger() { return participant_->ledger(); }
    [[nodiscard]] store::Database& database() { return ledger().database(); }
    /// Adds or removes a companion, whose records change in the same writes as the store's chain.
    void add_companion(store::LedgerCompanion& companion) {
        participant_->storage().add_companion(companion);
    }
    void remove_companion(store::LedgerCompanion& companion) {
        participant_->storage().remove_companion(companion);
    }

    // These add facts to the archive that others than the participant need; see RunningNode. Each
    // may first forget the facts of earlier requests.
    void load(BlockIndex block);
    TransactionIndex add_transaction(Transaction transaction);
    std::optional<CoinIndex> find_coin(const OutPoint& outpoint);
    void verify_together(std::span<const Transaction> payments) {
        read_ahead_->verify_together(payments);
    }

    [[nodiscard]] MiningReport mining() const;
    void mine(unsigned threads);
    /// See RunningNode.
    [[nodiscard]] bool withholds_work() const;
    [[nodiscard]] const std::vector<std::filesystem::path>& damaged_files() const {
        return options_.signing.damaged;
    }
    [[nodiscard]] NodeRole role() const;
    /// Notes that the first of the named peers has answered. Only with it does a chain begin.
    void note_first_peer(bool is_itself);

    void add_listener(NodeListener& listener) { listeners_.push_back(&listener); }
    void remove_listener(NodeListener& listener) { std::erase(listeners_, &listener); }
    [[nodiscard]] const std::vector<NodeListener*>& listeners() const { return listeners_; }

    /// The record of the participant's events, or null if there is none.
    [[nodiscard]] const Recorder* recorder() const { return recorder_.get(); }
    /// Ends the record. No event may follow.
    void end_record();

    /// Stores the participant's address book and anchors, so that they survive a restart.
    void save_addresses();

    void connected(const PeerConnected& event) override;
    void disconnected(PeerId peer) override;
    void arrived(PeerId peer, ByteView message) override;
    void dial_failed(const NetworkAddress& address) override;
    [[nodiscard]] Bytes block_message(BlockIndex block) override;
    [[nodiscard]] Bytes payment_message(const FullTransactionId& payment) override;

private:
    Driver(const boost::asio::any_io_executor& executor, const Parameters& parameters,
           DriverOptions options);

    [[nodiscard]] Result<void> open_participant(std::unique_ptr<store::StoredLedger> ledger,
                                                const SigningKey& miner_key);
    [[nodiscard]] ReadAhead::Hooks read_ahead_hooks();
    void take(PeerId peer, ByteView message);
    void take_block(PeerId peer, NewBlock block);
    void take_payment(PeerId peer, NewPayment payment);
    [[nodiscard]] bool is_body_wanted(BlockIndex block) const;
    [[nodiscard]] std::optional<CoinIndex> load_coin(const OutPoint& outpoint);
    void make_room();
    void steer_miner();
    void flush_later();
    void write_begins();
    void notify_listeners();
    [[nodiscard]] Effects& effects();
    void begin_event();
    void carry_out(const Event& event);
    void nonce_found(std::uint64_t job, std::uint32_t nonce);

    void send(PeerId peer, Message message) override;
    void disconnect(PeerId peer, Misconduct why) override;
    void set_timer(Timer timer, Time at) override;
    void store(BlockIndex block) override;
    void keep(const SigningInput& file) override;
    void mine(const MiningJob& job) override;
    void stop_mining() override;
    void charge(Verification work) override;
    void notice(const Notice& notice) override;
    void dial(const NetworkAddress& address) override;

    boost::asio::any_io_executor executor_;
    Parameters parameters_;
    DriverOptions options_;
    PeerLinks* links_ = nullptr;
    std::unique_ptr<Recorder> recorder_;
    std::unique_ptr<StoredParticipant> participant_;
    TimerQueue timers_;
    std::vector<NodeListener*> listeners_;
    HeldNotices notices_;
    std::vector<SigningInput> kept_files_;  ///< until the participant has begun

    bool has_met_first_peer_ = false;
    bool handling_ = false;
    Time now_;  ///< of the current event
    boost::asio::steady_timer sync_timer_;
    bool will_flush_ = false;
    /// Memory of the blocks and coins that requests have read since `make_room` last forgot.
    std::size_t loaded_bytes_ = 0;

    std::optional<ReadAhead> read_ahead_;
    MiningPause pause_;
    boost::asio::steady_timer pause_timer_;
    std::optional<MiningJob> job_;
    bool is_job_begun_ = false;
    Lifetime lifetime_;
    MiningThreads miner_;
    system::CheckingPool pool_;  ///< destroyed first: its threads use the members above
};

}  // namespace bezant::node
