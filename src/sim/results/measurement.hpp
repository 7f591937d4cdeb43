// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/chain/archive.hpp"
#include "core/participant/effects.hpp"
#include "core/participant/message.hpp"
#include "sim/results/quantiles.hpp"
#include "sim/results/waiting_times.hpp"
#include "sim/scenario.hpp"
#include "sim/summary.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

/// What a copy of a block means to the participant that receives it.
enum class BlockCopy : std::uint8_t {
    first,      ///< the first copy
    further,    ///< another copy has come, but the participant does not have the whole block yet
    of_no_use,  ///< the participant has the block already
};

/// Counts compact blocks and how many of them could be reconstructed, from the messages that
/// arrive.
class CompactCounts {
public:
    /// The archive must outlive the counts.
    explicit CompactCounts(const Archive& archive) : archive_(archive) {}

    void arriving(const CompactBlock& message, BlockCopy copy, std::size_t bytes);
    void arriving(const GetMissingTransactions& message);
    void arriving(const MissingTransactions& message, std::size_t bytes);

    /// Counts a block that arrives in full.
    void whole_arriving(BlockCopy copy);

    [[nodiscard]] const CompactBlocks& so_far() const { return counts_; }

private:
    [[nodiscard]] std::size_t whole_bytes(BlockIndex block) const;

    const Archive& archive_;
    CompactBlocks counts_;
};

/// Counts what happens, and measures how fast blocks spread. The time at which each participant got
/// a block is kept until the block is `buried_depth` below the best tip, and all honest
/// participants have that tip's block of its height. Then these times go into the quantiles if the
/// block is on that tip's chain, and are dropped, so that memory does not grow with participants
/// times blocks.
class Measurement {
public:
    static constexpr std::uint32_t buried_depth = 100;

    /// On a mined network, a block with this many `confirmations` is final.
    Measurement(const Archive& archive, std::uint32_t participants,
                std::uint32_t confirmations = FinalitySettings{}.confirmations)
        : archive_(archive),
          participants_(participants),
          final_depth_(archive.parameters().is_signed() ? 1 : confirmations),
          is_off_(participants),
          receivers_(participants),
          compact_(archive) {}

    /// Tells that a participant is not honest. It may keep its blocks secret, so they count from
    /// the moment at which they are in the chain that it shows to others.
    void distrust(ParticipantId who) { adversaries_.insert(who); }
    /// Leaves out the payments that are made before this moment. To be called before the first.
    void warm_up_until(Time end) { measured_from_ = end; }
    void started(ParticipantId who, Time at) {
        is_off_[who] = false;
        receivers_[who].starts.push_back(at);
    }
    void stopped(ParticipantId who);
    void arriving(ParticipantId from, ParticipantId to, const Message& message, std::size_t bytes);
    void noticed(ParticipantId who, const Notice& notice, Time at);
    void voted(ParticipantId who, const CastVote& vote);
    /// Tells that a participant has the payments of a block. `noticed` does so for those that have
    /// been made by then.
    void payments_arrived(ParticipantId who, BlockIndex block, Time at);

    /// The history of a block, or null if no participant has mined it.
    [[nodiscard]] const BlockHistory* history(BlockIndex block) const;
    [[nodiscard]] std::uint64_t blocks_mined() const { return mined_; }
    /// Returns how many of them are invalid: refused by a participant, or built on such a block.
    [[nodiscard]] std::uint64_t blocks_invalid() const;
    /// Returns the times from the publication of a block to its acceptance by each other
    /// participant, for all blocks on the chain of this tip. Honest miners publish at once.
    [[nodiscard]] Summary::Propagation propagation(BlockIndex tip) const;
    /// Ends the measurement with the main chain of this tip, and fills in the summary's
    /// confirmation, finality and stalls. The summary must have its `transactions`. Payments that
    /// are still valid have waited until `end`, or until the last block if that is later.
    void add_payment_times(Summary& summary, BlockIndex tip, Time end, Duration stall_min);
    /// Fills in the summary's throughput and the propagation of payments, for the main chain of
    /// this tip and a load that lasted until `end`. The summary must have its `transactions`.
    void add_throughput(Summary& summary, BlockIndex tip, Time end) const;
    /// Whether a payment counts in Summary::Finality::undone. Before the end, only reorganisations
    /// are known.
    [[nodiscard]] bool was_undone(TransactionIndex payment) const {
        return undone_.contains(payment);
    }
    /// Returns the figures of the chain of this tip, in a run that began at `start`.
    [[nodiscard]] ChainFigures chain_figures(BlockIndex tip, const Scenario& scenario,
                                             Time start) const;
    /// When the first participant accepted this payment; nothing if none has.
    [[nodiscard]] std::optional<Time> made_at(TransactionIndex payment) const {
        return payment.value < made_.size() && made_[payment.value] != Time{}
                   ? std::optional{made_[payment.value]}
                   : std::nullopt;
    }
    [[nodiscard]] std::vector<Count> rejections() const { return counts_of(rejections_); }
    [[nodiscard]] std::vector<Count> dropped_peers() const { return counts_of(dropped_peers_); }
    [[nodiscard]] std::vector<Count> votes() const { return counts_of(votes_); }
    [[nodiscard]] std::vector<Count> messages() const { return by_kind(&MessageCount::count); }
    [[nodiscard]] std::vector<Count> bytes_by_kind() const { return by_kind(&MessageCount::bytes); }
    [[nodiscard]] std::uint64_t message_bytes() const;
    [[nodiscard]] const CompactBlocks& compact_blocks() const { return compact_.so_far(); }
    /// Whether a participant has refused this payment, or dropped it for another one.
    [[nodiscard]] bool was_turned_down(TransactionIndex payment) const {
        return turned_down_.contains(payment.value);
    }

private:
    using Counts = std::map<std::string, std::uint64_t, std::less<>>;

    /// A block that still has its times.
    struct Fresh {
        std::uint32_t history;      ///< into histories_
        std::vector<bool> was_off;  ///< by participant: its time would include an absence
    };
    struct Arrivals {
        Quantiles times;
        std::uint64_t offline = 0;
    };
    struct Receiver {
        IndexSet payments;         ///< those that it has had
        std::vector<Time> starts;  ///< ascending
    };
    struct MessageCount {
        std::string_view name;
        std::uint64_t count = 0;
        std::uint64_t bytes = 0;
    };

    [[nodiscard]] std::vector<Count> by_kind(std::uint64_t MessageCount::* member) const;
    void made(ParticipantId who, TransactionIndex payment, Time at);
    void payment_arrived(ParticipantId who, TransactionIndex payment, Time at);
    void mined(ParticipantId who, BlockIndex block, Time at);
    /// Notes that a copy of a block arrives, and returns what it means to the receiver.
    BlockCopy note_copy(ParticipantId from, ParticipantId to, BlockIndex block);
    void accepted(ParticipantId who, BlockIndex block, Time at);
    void refused(BlockIndex block, Reason reason);
    // Finality (measurement_payments.cpp)
    void note_final(BlockIndex tip, Time at);
    void note_undone(const TipChange& change);
    [[nodiscard]] std::span<const TransactionIndex> payments_of(BlockIndex block) const;
    [[nodiscard]] std::uint64_t close_undone(BlockIndex tip);
    [[nodiscard]] std::vector<Wait> waits_of_beaten(BlockIndex tip) const;
    /// Moves the times of blocks that are deep enough below this tip into the quantiles.
    void retire_histories(BlockIndex tip);
    [[nodiscard]] bool is_still_spreading(BlockIndex block) const;
    void add_times(const Fresh& block, Arrivals& arrivals) const;
    static void add_one(Counts& counts, std::string_view name);
    [[nodiscard]] static std::vector<Count> counts_of(const Counts& counts);

    const Archive& archive_;
    std::uint32_t participants_;
    std::uint32_t final_depth_;        ///< the confirmations of a block that has just become final
    std::vector<bool> is_off_;         ///< by participant
    std::vector<Receiver> receivers_;  ///< by participant
    Time measured_from_;               ///< the end of the warm-up
    Arrivals payment_arrivals_;
    std::set<ParticipantId> adversaries_;
    boost::unordered_flat_map<std::uint32_t, std::uint32_t> by_block_;  ///< into histories_
    std::deque<BlockHistory> histories_;                                ///< in order of mining
    std::deque<Fresh> fresh_;                                           ///< in order of mining
    Height best_height_;
    Arrivals buried_;
    std::uint64_t mined_ = 0;
    std::array<MessageCount, std::variant_size_v<Message>> messages_{};
    std::vector<Time> made_;  ///< by payment; Time{}: no participant has accepted it
    std::deque<std::vector<TransactionIndex>> bodies_;  ///< the payments of each of `histories_`
    Reorganisations reorganisations_;
    CompactCounts compact_;
    Counts rejections_;
    Counts dropped_peers_;
    Counts votes_;
    IndexSet turned_down_;
    IndexSet honest_tips_;  ///< blocks that have been the tip of an honest participant
    std::set<TransactionIndex> undone_;
};

/// How many participants are half of them, and nine in ten, rounded up.
[[nodiscard]] constexpr std::uint32_t half_of(std::uint32_t all) { return (all + 1) / 2; }
[[nodiscard]] constexpr std::uint32_t nine_tenths_of(std::uint32_t all) {
    return (all * 9 + 9) / 10;
}

/// Returns what the miner of a block with these sums got: subsidy and fees.
[[nodiscard]] inline Amount reward_of(const Archive::Sums& sums) {
    return Amount{sums.issued.value + sums.fees.value - sums.destroyed.value};
}

/// Returns the quantiles that a summary shows. `arrivals` counts also those without a time.
[[nodiscard]] Summary::Propagation propagation_of(const Quantiles& times, std::uint64_t arrivals,
                                                  std::uint64_t offline = 0);

}  // namespace bezant::sim
