// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/base/mixer.hpp"
#include "core/base/random.hpp"
#include "sim/engine/radix_heap.hpp"
#include "sim/observer.hpp"
#include "sim/relay/relay_block.hpp"
#include "sim/relay/relay_network.hpp"
#include "sim/results/chain_figures.hpp"
#include "sim/results/quantiles.hpp"

namespace bezant::sim {

/// What reaches a participant that relays blocks, in the order in which events of the same moment
/// happen.
enum class RelayEventKind : std::uint8_t {
    moment,       ///< no event: marks the time at which the engine is to stop
    announced,    ///< a peer announces a block
    asked,        ///< a peer requests a block
    asked_again,  ///< a peer requests payments that it lacks of a compact block
    compact,      ///< a compact block arrives
    whole,        ///< a full block arrives, or the missing payments of a compact one
    pushed,       ///< a full or compact block arrives unasked
};

/// An event in 16 bytes. These are also its position in the total order: by time, kind, block,
/// destination and source.
class RelayEvent {
public:
    static constexpr unsigned slot_bits = 13;  ///< for the slot of a block under way
    static constexpr unsigned end_bits = 24;   ///< for the number of a participant
    static constexpr std::size_t slots_max = std::size_t{1} << slot_bits;

    RelayEvent() = default;
    RelayEvent(std::uint64_t at_us, RelayEventKind kind, std::uint32_t block_slot, ParticipantId to,
               ParticipantId from)
        : at_us_(at_us),
          what_(static_cast<std::uint64_t>(kind) << (slot_bits + 2 * end_bits) |
                static_cast<std::uint64_t>(block_slot) << (2 * end_bits) |
                static_cast<std::uint64_t>(to) << end_bits | from) {}

    [[nodiscard]] std::uint64_t microseconds() const { return at_us_; }
    [[nodiscard]] std::uint64_t what() const { return what_; }
    [[nodiscard]] RelayEventKind kind() const {
        return static_cast<RelayEventKind>(what_ >> (slot_bits + 2 * end_bits));
    }
    [[nodiscard]] std::uint32_t block_slot() const {
        return static_cast<std::uint32_t>(what_ >> (2 * end_bits)) & ((1U << slot_bits) - 1);
    }
    [[nodiscard]] ParticipantId to() const { return end(what_ >> end_bits); }
    [[nodiscard]] ParticipantId from() const { return end(what_); }

    friend auto operator<=>(const RelayEvent&, const RelayEvent&) = default;

private:
    static ParticipantId end(std::uint64_t bits) {
        return static_cast<ParticipantId>(bits) & ((1U << end_bits) - 1);
    }

    std::uint64_t at_us_ = 0;
    std::uint64_t what_ = 0;
};

/// Watches how blocks spread.
class RelayObserver {
public:
    RelayObserver() = default;
    RelayObserver(const RelayObserver&) = delete;
    RelayObserver& operator=(const RelayObserver&) = delete;
    virtual ~RelayObserver() = default;

    /// A participant has received a block, and all before it.
    virtual void reached(RelayBlockIndex /*block*/, ParticipantId /*who*/,
                         std::uint64_t /*at_us*/) {}
    /// The first copy of a block, whole or compact, comes to a participant from this peer.
    virtual void arrived(RelayBlockIndex /*block*/, ParticipantId /*who*/, ParticipantId /*from*/,
                         std::uint64_t /*at_us*/) {}
};

/// Miners that decide themselves when they publish their blocks.
class SecretMiners {
public:
    SecretMiners() = default;
    SecretMiners(const SecretMiners&) = delete;
    SecretMiners& operator=(const SecretMiners&) = delete;
    virtual ~SecretMiners() = default;

    /// One of them has been told of a block, or has received it. It may publish blocks now.
    virtual void heard(ParticipantId who, RelayBlockIndex block) = 0;
    /// The blocks on which they mine. Nothing is forgotten that their branches may still replace.
    [[nodiscard]] virtual std::vector<RelayBlockIndex> secret_tips() const = 0;
};

/// Simulates participants that only relay blocks, as Participant does where there are no payments:
/// - a participant announces each new tip to its peers, and no other block;
/// - whoever learns of a block first by an announcement requests it from that peer, together with
///   the blocks before it that it lacks;
/// - of blocks with equal height, the first seen stays the tip.
///
/// A test compares it with Participant: every participant gets every block at the same time, unless
/// a fork is so deep that a participant announces its new chain by the last header only.
///
/// A participant needs a few bytes for each block under way, and an announcement that comes after
/// another one is not simulated. So a block costs less than a microsecond for each participant;
/// Participant, which keeps a ledger, takes tens of microseconds.
class RelayEngine {
public:
    /// The network and the settings must outlive the engine.
    RelayEngine(const RelayNetwork& network, const RelaySettings& settings, const Random& random);

    /// Sets the observer, which must outlive the engine.
    void watch(RelayObserver& observer) { observer_ = &observer; }
    /// Sets what is called now and then between events (OwnBehaviour::pulse). It may be empty.
    void set_pulse(std::function<void()> pulse) { pulse_ = std::move(pulse); }

    /// Sets the miners that are not honest, which must outlive the engine.
    void distrust(SecretMiners& miners, std::span<const ParticipantId> them);
    /// Sets each participant's part of the hash rate, for `hash_rate_times`. The parts add up to
    /// less than 2^32.
    void set_hash_rates(std::vector<std::uint32_t> parts) { hash_rates_ = std::move(parts); }

    /// Handles all events before this time, which must not be earlier than the last one.
    void advance_to(std::uint64_t at_us);
    /// Handles all events that are left.
    void finish();
    /// Counts the times of all blocks that are still under way, with this tip as the last one.
    void close(RelayBlockIndex tip);
    /// Whether a block stayed secret because too many were under way. Then the run is useless.
    [[nodiscard]] bool has_overflowed() const { return has_overflowed_; }
    /// Lets a participant find a block of this size on its tip now, and publish it.
    RelayBlockIndex find_block(ParticipantId miner, std::uint32_t bytes);
    /// Lets a participant find a block on this parent now, and keep it secret.
    RelayBlockIndex find_secret_block(ParticipantId miner, RelayBlockIndex parent,
                                      std::uint32_t bytes);
    /// Lets the miner of a block publish it, with the secret ones before it. Its peers are told
    /// even if its own tip is as high.
    void publish(RelayBlockIndex last);
    /// Gives a participant a published block at once, with all before it, and makes it its tip. The
    /// block must be at least as high as the tip.
    void hand_over(RelayBlockIndex block, ParticipantId who);

    [[nodiscard]] std::uint64_t now_us() const { return now_us_; }
    [[nodiscard]] std::uint64_t events() const { return events_; }
    [[nodiscard]] std::span<const RelayBlock> blocks() const { return blocks_; }
    [[nodiscard]] RelayBlockIndex tip_of(ParticipantId who) const { return locals_[who].tip; }
    [[nodiscard]] bool is_honest(ParticipantId who) const {
        return secret_miners_ == nullptr || !is_distrusted_[who];
    }
    /// The last block that both are built on, which may be one of them.
    [[nodiscard]] RelayBlockIndex fork_point(RelayBlockIndex one, RelayBlockIndex other) const;
    [[nodiscard]] const Reorganisations& reorganisations() const { return reorganisations_; }
    /// The highest block that any participant has; of equal heights, the one published first.
    [[nodiscard]] RelayBlockIndex best() const { return best_; }
    /// What a participant knows of a block that is under way.
    [[nodiscard]] BlockKnowledge knowledge(RelayBlockIndex block, ParticipantId who) const;

    /// The times from publishing a block until each other participant had it. Only blocks that are
    /// on the chains of all participants, and no longer under way, are counted.
    [[nodiscard]] const Quantiles& times() const { return times_; }
    /// The sum of these times.
    [[nodiscard]] std::uint64_t times_sum_us() const { return times_sum_us_; }

    /// The times from the finding of the first block of each height until the hash rate had a block
    /// of this height: the finder's at once. Each time counts as often as the participant's part of
    /// the hash rate says.
    [[nodiscard]] const Quantiles& hash_rate_times() const { return hash_rate_times_; }

    [[nodiscard]] std::string digest() const { return digest_.to_text(); }

private:
    struct Local {
        std::uint64_t busy_until_us = 0;  ///< when its upload is free
        RelayBlockIndex tip = 0;
        std::uint32_t height = 0;  ///< the tip's
    };

    void handle(const RelayEvent& event);
    void react(const RelayEvent& event);
    void begin_relaying(RelayBlockIndex block);
    [[nodiscard]] bool are_compact(ParticipantId one, ParticipantId other) const {
        return network_.profile(one).compact && network_.profile(other).compact;
    }
    void schedule(std::uint64_t at_us, RelayEventKind kind, std::uint32_t slot, ParticipantId to,
                  ParticipantId from);
    [[nodiscard]] std::uint64_t sending_small_message_us(ParticipantId from,
                                                         ParticipantId to) const;
    [[nodiscard]] std::uint64_t small_message_arrives(ParticipantId from, ParticipantId to);

    void request(ParticipantId who, ParticipantId from, std::uint32_t slot);
    /// Requests a block, if it is under way and missing, and likewise those before it.
    void request_from(ParticipantId who, ParticipantId from, std::optional<std::uint32_t> wanted);
    [[nodiscard]] std::uint64_t bytes_to_send(ParticipantId from, ParticipantId to,
                                              std::uint32_t slot) const;
    void push(ParticipantId who, std::uint32_t slot);
    void receive_pushed(ParticipantId who, ParticipantId from, std::uint32_t slot);
    void send_block(ParticipantId from, ParticipantId to, std::uint32_t slot);
    void send_missing(ParticipantId from, ParticipantId to, std::uint32_t slot);
    [[nodiscard]] std::uint64_t upload(ParticipantId from, ParticipantId to, std::uint64_t bytes);
    [[nodiscard]] std::uint64_t missing_bytes(ParticipantId who, std::uint64_t block_bytes);
    void receive_compact(ParticipantId who, ParticipantId from, std::uint32_t slot);
    void receive(ParticipantId who, std::uint32_t slot);
    void accept(ParticipantId who, std::uint32_t slot);
    void note_reached(ParticipantId who, RelayedBlock& relayed);
    void move_tip(ParticipantId who, RelayBlockIndex block);
    void note_height(ParticipantId who);
    void announce(ParticipantId who, std::uint32_t slot);
    /// Announces a block over all links of a participant. `latency_of` returns a link's latency
    /// law, given its index among these links.
    template <class LatencyOf>
    void announce_by(ParticipantId who, std::uint32_t slot, const LatencyOf& latency_of);
    void accept_waiting(ParticipantId who, std::uint32_t parent_slot);

    [[nodiscard]] std::uint32_t make_slot();
    [[nodiscard]] RelayBlockIndex common_ancestor();
    [[nodiscard]] bool is_ancestor(RelayBlockIndex ancestor, RelayBlockIndex block) const;
    void retire_blocks();
    void retire(std::uint32_t slot, bool on_main_chain);

    const RelayNetwork& network_;
    RelayObserver* observer_ = nullptr;
    std::function<void()> pulse_;
    SecretMiners* secret_miners_ = nullptr;
    std::vector<bool> is_distrusted_;  ///< by participant, if there are secret miners
    const RelaySettings& settings_;
    Random random_;
    RadixHeap<RelayEvent> queue_;
    std::uint64_t now_us_ = 0;
    std::uint64_t events_ = 0;
    /// The slot and the source of the event that is being handled.
    std::optional<std::pair<std::uint32_t, ParticipantId>> sender_;

    std::vector<RelayBlock> blocks_;
    std::vector<RelayedBlock> relayed_;  ///< by slot
    std::vector<std::uint32_t> free_slots_;
    std::vector<std::uint32_t> used_slots_;    ///< in the order in which their blocks were found
    std::vector<Local> locals_;                ///< by participant
    std::vector<RelayBlockIndex> tip_blocks_;  ///< all present tips, and some earlier ones
    RelayBlockIndex best_ = 0;

    bool has_overflowed_ = false;
    Reorganisations reorganisations_;
    Quantiles times_;
    std::uint64_t times_sum_us_ = 0;
    std::vector<std::uint64_t> first_found_us_{0};  ///< by height, when its first block was found
    std::vector<std::uint32_t> hash_rates_;         ///< by participant; empty: none is known
    Quantiles hash_rate_times_;
    Mixer digest_;
};

}  // namespace bezant::sim
