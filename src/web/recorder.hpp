// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <boost/unordered/unordered_flat_set.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/mining/hash_rate.hpp"
#include "sim/observer.hpp"
#include "study/report/people.hpp"
#include "web/recorded_facts.hpp"

namespace bezant::web {

/// In larger worlds the recorder leaves out whose pool has which payment, and how payments travel:
/// nobody could look at it all.
inline constexpr std::size_t participants_with_pools_max = 200;

/// Watches a world, simulated or real, and records it for the page.
class Recorder final : public sim::Observer {
public:
    /// Both must outlive the recorder.
    Recorder(Recording& recording, const report::People& people);

    void round_started(const sim::ObservedWorld& world, std::uint32_t round) override;
    void round_ended(const sim::ObservedWorld& world, std::uint32_t round) override;
    void started(const sim::ObservedWorld& world, sim::ParticipantId who) override;
    void stopped(const sim::ObservedWorld& world, sim::ParticipantId who) override;
    void connection_changed(const sim::ObservedWorld& world, sim::ParticipantId one,
                            sim::ParticipantId other, bool is_open) override;
    [[nodiscard]] bool wants_messages() const override { return true; }
    void sent(const sim::ObservedWorld& world, sim::ParticipantId from, sim::ParticipantId to,
              const Message& message, Duration leaves, Duration arrives) override;
    void mining_started(const sim::ObservedWorld& world, sim::ParticipantId who,
                        const BlockHeader* header, Duration from) override;
    void mining_stopped(const sim::ObservedWorld& world, sim::ParticipantId who) override;
    void noticed(const sim::ObservedWorld& world, sim::ParticipantId who,
                 const Notice& notice) override;
    void fault(const sim::ObservedWorld& world, const sim::FaultEvent& event) override;

    /// Adds an event that happens now.
    void add(const page::Happening& event);

    /// All rounds of a fleet's nodes are over. The nodes keep running.
    void rounds_over();
    /// Somebody wanted this participant to pay, and it could not.
    void payment_failed(sim::ParticipantId who, std::string_view why);

    /// The number that the page knows a block or payment by. What has none yet is described first.
    std::uint32_t number_of(BlockIndex block) { return facts_.number_of(block); }
    std::uint32_t number_of(TransactionIndex payment) { return facts_.number_of(payment); }
    /// What the numbers stand for.
    [[nodiscard]] const std::vector<BlockIndex>& blocks() const { return facts_.blocks(); }
    [[nodiscard]] const std::vector<TransactionIndex>& payments() const {
        return facts_.payments();
    }
    /// Whether a participant has had this block in its best chain. Such a block is valid.
    [[nodiscard]] bool was_followed(BlockIndex block) const {
        return followed_.contains(block.value);
    }

private:
    struct Describe;
    void add_certificate(BlockIndex block);

    [[nodiscard]] std::vector<page::PaymentNumber> numbers_of(
        const std::vector<TransactionIndex>& payments);

    Recording& recording_;
    const report::People& people_;
    const sim::ObservedWorld& world_;
    bool has_pools_;
    std::vector<sim::HashRate> rates_;  ///< by participant
    std::vector<bool> is_mining_;       ///< by participant
    /// How many connections each pair has. The page learns of the first one and the last one.
    boost::unordered_flat_map<std::uint64_t, std::uint32_t> connections_;
    boost::unordered_flat_set<std::uint32_t> followed_;  ///< indices of blocks
    RecordedFacts facts_;
};

}  // namespace bezant::web
