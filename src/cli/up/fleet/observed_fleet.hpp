// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "cli/up/fleet/preparation.hpp"
#include "core/base/time.hpp"
#include "core/ledger/identifiers.hpp"
#include "core/rules/signature_verifier.hpp"
#include "sim/engine/agreement.hpp"
#include "sim/observed_world.hpp"
#include "sim/results/measurement.hpp"

namespace bezant::fleet {

/// An event about a block or payment that a node reports (docs/api.md, "Events").
struct ReportedEvent {
    enum class Kind : std::uint8_t {
        block_mined,
        block_connected,
        block_disconnected,
        block_left_stale,
        block_refused,
        payment_accepted,
    };
    Kind kind{};
    Time at;
    BlockHash block;      ///< for events about blocks
    std::string payment;  ///< for events about payments: the id as text
    std::string reason;   ///< why a block was refused
};

/// Parses an event. Returns nothing if it is of another kind or not valid.
[[nodiscard]] std::optional<ReportedEvent> reported_event_from(std::string_view line);

/// The state of a fleet, reconstructed from the events that its nodes report: which node is on
/// which block, how blocks spread, and who owns which coins. It trusts no node: it fetches each
/// block and validates it itself.
class ObservedFleet final : public sim::ObservedWorld {
public:
    /// Fetches a block from the node that reported it. An error is a sentence.
    using Fetch = std::function<Result<Block>(const BlockHash&)>;

    ObservedFleet(sim::Scenario scenario, const Preparation& preparation, Time started_at);

    /// Processes an event that a node reports. An error is a sentence that says what is wrong.
    [[nodiscard]] Result<void> process(sim::ParticipantId who, const ReportedEvent& event,
                                       const Fetch& fetch);

    /// A node has stopped, or has started again at this moment with this tip.
    void stopped(sim::ParticipantId who);
    [[nodiscard]] Result<void> started(sim::ParticipantId who, const BlockHash& tip, Time at,
                                       const Fetch& fetch);
    /// Adds a payment that waits for a block, without checking it.
    TransactionIndex add_payment(Transaction payment);

    /// Passes the collected events to the observers, in order of time, since each node reports
    /// independently.
    void notify(const std::vector<sim::Observer*>& observers);

    /// Returns how many nodes have this payment in their pool.
    [[nodiscard]] std::size_t holders_of(const std::string& payment) const;
    /// Returns the ids of the reported payments that the archive lacks, each with a node that had
    /// it.
    [[nodiscard]] std::vector<std::pair<std::string, sim::ParticipantId>> unknown_payments() const;
    /// Fills in the times of payments and the throughput. To be called once, at the end.
    void add_payment_times(sim::Summary& summary);
    /// Returns whether all running nodes have the same tip, above this height.
    [[nodiscard]] bool all_agree_above(Height height) const;
    [[nodiscard]] const sim::Agreement& agreement() const { return agreement_; }
    [[nodiscard]] const sim::Measurement& measurement() const { return measurement_; }
    /// Every key that has owned a coin, and the participant that it belongs to.
    [[nodiscard]] const auto& owners() const { return owners_; }
    [[nodiscard]] std::size_t events() const { return events_; }
    void set_elapsed(Duration elapsed) { elapsed_ = elapsed; }
    /// Notes when the workload has begun and ended, as times since the start of the nodes.
    void set_load(Duration begin, Duration end) {
        measurement_.warm_up_until(started_at_ + begin + scenario_.workload.warm_up);
        load_end_ = end;
    }
    [[nodiscard]] Time started_at() const { return started_at_; }

    [[nodiscard]] const sim::Scenario& scenario() const override { return scenario_; }
    [[nodiscard]] Duration elapsed() const override { return elapsed_; }
    [[nodiscard]] const Archive& archive() const override { return archive_; }
    [[nodiscard]] std::size_t size() const override { return tips_.size(); }
    [[nodiscard]] std::optional<BlockIndex> tip_of(sim::ParticipantId id) const override {
        return tips_[id];
    }
    [[nodiscard]] std::optional<sim::ParticipantId> owner_of(
        const PublicKeyHash& owner) const override;
    [[nodiscard]] BlockIndex common_tip() const override { return agreement_.common_tip(); }
    [[nodiscard]] const sim::BlockHistory* history(BlockIndex block) const override {
        return measurement_.history(block);
    }

private:
    struct Step {
        sim::ParticipantId who = 0;
        ReportedEvent::Kind kind{};
        Time at;
        BlockIndex block;
    };

    [[nodiscard]] Result<BlockIndex> learn(const BlockHash& hash, const Fetch& fetch);
    [[nodiscard]] Result<void> add(const Block& block);
    void learn_owners(TransactionIndex payment);
    void notify_of(const Step& step, const std::vector<sim::Observer*>& observers);
    void forward(const Step& step, const Notice& notice,
                 const std::vector<sim::Observer*>& observers);

    sim::Scenario scenario_;
    DirectVerifier verifier_;
    Archive archive_;
    sim::Agreement agreement_;
    sim::Measurement measurement_;
    boost::unordered_flat_map<PublicKeyHash, sim::ParticipantId, DigestHasher> owners_;
    std::vector<std::optional<BlockIndex>> tips_;  ///< by participant
    std::vector<BlockIndex> reported_tips_;        ///< as last reported to observers
    std::vector<Step> steps_;                      ///< not yet passed to observers
    /// Proposals of signers by their hashes, until they are certified. A node serves no others.
    std::map<BlockHash, Step> proposals_;
    /// When each node first had a payment in its pool, by the payment's id.
    std::map<std::string, std::map<sim::ParticipantId, Time>> payments_;
    std::vector<Step> connections_;  ///< of blocks, which may bring a node payments that it lacks
    std::size_t events_ = 0;
    Time started_at_;
    Duration elapsed_;
    std::optional<Duration> load_end_;
};

}  // namespace bezant::fleet
