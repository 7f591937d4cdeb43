// SPDX-License-Identifier: Apache-2.0
#include "sim/relay/relay_engine.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "sim/links/link.hpp"
#include "sim/results/measurement.hpp"

namespace bezant::sim {

RelayEngine::RelayEngine(const RelayNetwork& network, const RelaySettings& settings,
                         const Random& random)
    : network_(network),
      settings_(settings),
      random_(random.stream("relaying")),
      blocks_(1),
      locals_(network.size()),
      tip_blocks_{0} {
    blocks_.front().tips = network.size();
    blocks_.front().is_secret = false;
}

void RelayEngine::advance_to(std::uint64_t at_us) {
    CHECK(at_us >= now_us_, "time does not go back");
    const RelayEvent end{at_us, RelayEventKind::moment, 0, 0, 0};
    queue_.push(end);
    for (RelayEvent event = queue_.pop(); event != end; event = queue_.pop()) handle(event);
    now_us_ = at_us;
}

void RelayEngine::finish() {
    while (!queue_.empty()) handle(queue_.pop());
    retire_blocks();
}

BlockKnowledge RelayEngine::knowledge(RelayBlockIndex block, ParticipantId who) const {
    CHECK(blocks_[block].slot, "the block is under way");
    return relayed_[*blocks_[block].slot].knowledge[who];
}

void RelayEngine::schedule(std::uint64_t at_us, RelayEventKind kind, std::uint32_t slot,
                           ParticipantId to, ParticipantId from) {
    queue_.push({at_us, kind, slot, to, from});
    ++relayed_[slot].pending;
}

void RelayEngine::handle(const RelayEvent& event) {
    constexpr std::uint64_t events_of_pulse = 4'096;
    if (++events_ % events_of_pulse == 0 && pulse_) pulse_();
    now_us_ = event.microseconds();
    digest_.word(event.microseconds());
    digest_.word(event.what());
    --relayed_[event.block_slot()].pending;
    sender_ = {event.block_slot(), event.from()};
    react(event);
    sender_.reset();
    const bool is_news =
        event.kind() != RelayEventKind::asked && event.kind() != RelayEventKind::asked_again;
    if (!is_honest(event.to()) && is_news)
        secret_miners_->heard(event.to(), relayed_[event.block_slot()].block);
}

inline void RelayEngine::react(const RelayEvent& event) {
    const std::uint32_t slot = event.block_slot();
    if (observer_ != nullptr &&
        (settings_.push == RelayPush::none ||
         !relayed_[slot].knowledge[event.to()].is_received()) &&
        event.kind() == (are_compact(event.to(), event.from()) ? RelayEventKind::compact
                                                               : RelayEventKind::whole))
        observer_->arrived(relayed_[slot].block, event.to(), event.from(), now_us_);
    switch (event.kind()) {
        case RelayEventKind::moment:
            return;
        case RelayEventKind::announced:
            return request(event.to(), event.from(), slot);
        case RelayEventKind::asked:
            return send_block(event.to(), event.from(), slot);
        case RelayEventKind::asked_again:
            return send_missing(event.to(), event.from(), slot);
        case RelayEventKind::compact:
            return receive_compact(event.to(), event.from(), slot);
        case RelayEventKind::whole:
            return receive(event.to(), slot);
        case RelayEventKind::pushed:
            return receive_pushed(event.to(), event.from(), slot);
    }
}

/// How long the link needs for the bytes of an announcement or a request.
std::uint64_t RelayEngine::sending_small_message_us(ParticipantId from, ParticipantId to) const {
    if (settings_.message_bytes == 0) return 0;
    const std::uint64_t bps = network_.rate(from, to).link_bps;
    return static_cast<std::uint64_t>(
        serialisation_time(settings_.message_bytes, bps).microseconds);
}

std::uint64_t RelayEngine::small_message_arrives(ParticipantId from, ParticipantId to) {
    return now_us_ + static_cast<std::uint64_t>(settings_.message_time.microseconds) +
           sending_small_message_us(from, to) + network_.draw_latency_us(from, to, random_) +
           network_.draw_disturbance_us(random_);
}

/// Requests an announced block, and the blocks before it that are missing, from the peer that
/// announced it, which has them all. Blocks below the participant's own tip are not requested.
void RelayEngine::request(ParticipantId who, ParticipantId from, std::uint32_t slot) {
    // Most announcements end here, and this costs least, so it comes first.
    if (!relayed_[slot].knowledge[who].is_missing()) return;
    if (blocks_[relayed_[slot].block].height < locals_[who].height) return;
    request_from(who, from, slot);
}

void RelayEngine::request_from(ParticipantId who, ParticipantId from,
                               std::optional<std::uint32_t> wanted) {
    while (wanted) {
        RelayedBlock& relayed = relayed_[*wanted];
        if (!relayed.knowledge[who].is_missing()) return;
        relayed.knowledge[who] = BlockKnowledge::requested();
        schedule(small_message_arrives(who, from), RelayEventKind::asked, *wanted, from, who);
        wanted = blocks_[blocks_[relayed.block].parent].slot;
    }
}

/// Sends this many bytes now and returns when they arrive. A sender uploads one block after the
/// other; with `one_at_a_time` it begins only when the last one has arrived.
std::uint64_t RelayEngine::upload(ParticipantId from, ParticipantId to, std::uint64_t bytes) {
    const RelayRate rate = network_.rate(from, to);
    std::uint64_t& busy_until = locals_[from].busy_until_us;
    const std::uint64_t begun = std::max(now_us_, busy_until) +
                                static_cast<std::uint64_t>(settings_.send_time.microseconds);
    const auto after = [&](std::uint64_t bps) {
        return begun + static_cast<std::uint64_t>(serialisation_time(bytes, bps).microseconds);
    };
    const std::uint64_t sent = after(rate.upload_bps);
    const std::uint64_t received = rate.link_bps == rate.upload_bps ? sent : after(rate.link_bps);
    const std::uint64_t arrives = received + network_.draw_latency_us(from, to, random_) +
                                  network_.draw_disturbance_us(random_);
    busy_until = settings_.one_at_a_time ? arrives : sent;
    return arrives;
}

std::uint64_t RelayEngine::bytes_to_send(ParticipantId from, ParticipantId to,
                                         std::uint32_t slot) const {
    return are_compact(from, to) ? settings_.compact_bytes : blocks_[relayed_[slot].block].bytes;
}

void RelayEngine::send_block(ParticipantId from, ParticipantId to, std::uint32_t slot) {
    schedule(upload(from, to, bytes_to_send(from, to, slot)),
             are_compact(from, to) ? RelayEventKind::compact : RelayEventKind::whole, slot, to,
             from);
}

/// Uploads a block to all peers but the one that has just sent it. Each copy takes its time, since
/// the sender cannot know who has the block.
void RelayEngine::push(ParticipantId who, std::uint32_t slot) {
    for (const RelayLink link : network_.links_of(who)) {
        const ParticipantId to = link.neighbour();
        if (sender_ != std::pair{slot, to})
            schedule(upload(who, to, bytes_to_send(who, to, slot)), RelayEventKind::pushed, slot,
                     to, who);
    }
}

/// A full block may overtake a copy that was requested. A compact one counts only as the first.
void RelayEngine::receive_pushed(ParticipantId who, ParticipantId from, std::uint32_t slot) {
    BlockKnowledge& knowledge = relayed_[slot].knowledge[who];
    const RelayBlock& block = blocks_[relayed_[slot].block];
    const bool is_compact = are_compact(who, from);
    if (knowledge.is_received() || block.height < locals_[who].height ||
        (is_compact && !knowledge.is_missing()))
        return;
    knowledge = BlockKnowledge::requested();
    if (observer_ != nullptr) observer_->arrived(relayed_[slot].block, who, from, now_us_);
    request_from(who, from, blocks_[block.parent].slot);
    if (is_compact) return receive_compact(who, from, slot);
    receive(who, slot);
}

void RelayEngine::send_missing(ParticipantId from, ParticipantId to, std::uint32_t slot) {
    const std::uint64_t bytes = missing_bytes(to, blocks_[relayed_[slot].block].bytes);
    schedule(upload(from, to, bytes), RelayEventKind::whole, slot, to, from);
}

/// Draws how much of a block a participant lacks, by linear interpolation between the quantiles.
std::uint64_t RelayEngine::missing_bytes(ParticipantId who, std::uint64_t block_bytes) {
    const std::vector<PartsPerMillion>& shares =
        network_.profile(who).churning ? settings_.missing_churning : settings_.missing_staying;
    const std::uint64_t drawn = random_.below((shares.size() - 1) * one_million + 1);
    const auto low = static_cast<std::size_t>(drawn / one_million);
    const std::size_t high = std::min(low + 1, shares.size() - 1);
    const std::uint64_t part = drawn % one_million;
    const std::uint64_t share =
        (shares[low] * (one_million - part) + shares[high] * part) / one_million;
    return block_bytes * share / one_million;
}

void RelayEngine::receive_compact(ParticipantId who, ParticipantId from, std::uint32_t slot) {
    const PartsPerMillion failure =
        network_.profile(who).churning ? settings_.failure_churning : settings_.failure_staying;
    if (!random_.chance(failure, one_million)) return receive(who, slot);
    schedule(small_message_arrives(who, from), RelayEventKind::asked_again, slot, from, who);
}

void RelayEngine::receive(ParticipantId who, std::uint32_t slot) {
    const auto parent_slot = blocks_[blocks_[relayed_[slot].block].parent].slot;
    if (parent_slot && !relayed_[*parent_slot].knowledge[who].is_received()) {
        relayed_[*parent_slot].waiting.emplace_back(who, slot);
        return;
    }
    accept(who, slot);
}

void RelayEngine::accept(ParticipantId who, std::uint32_t slot) {
    const RelayBlockIndex block = relayed_[slot].block;
    if (relayed_[slot].knowledge[who].is_received()) return;  // it was handed over meanwhile
    note_reached(who, relayed_[slot]);
    if (blocks_[block].height > locals_[who].height) {
        move_tip(who, block);
        note_height(who);
        announce(who, slot);
    }
    if (!relayed_[slot].waiting.empty()) accept_waiting(who, slot);
}

void RelayEngine::note_reached(ParticipantId who, RelayedBlock& relayed) {
    RelayBlock& block = blocks_[relayed.block];
    const std::uint64_t after = now_us_ - block.published_us;
    relayed.knowledge[who] = BlockKnowledge::received_at(after);
    if (after >= BlockKnowledge::time_us_max) relayed.late_us.push_back(after);
    if (observer_ != nullptr) observer_->reached(relayed.block, who, now_us_);
    ++relayed.reached;
    if (relayed.reached == half_of(network_.size())) block.half_us = after;
    if (relayed.reached == nine_tenths_of(network_.size())) block.nine_tenths_us = after;
}

void RelayEngine::move_tip(ParticipantId who, RelayBlockIndex block) {
    Local& local = locals_[who];
    if (blocks_[block].parent != local.tip && is_honest(who))
        reorganisations_.add(local.height - blocks_[fork_point(local.tip, block)].height);
    --blocks_[local.tip].tips;
    if (blocks_[block].tips++ == 0) tip_blocks_.push_back(block);
    local.tip = block;
    local.height = blocks_[block].height;
}

void RelayEngine::note_height(ParticipantId who) {
    if (hash_rates_.empty() || hash_rates_[who] == 0) return;
    const std::uint64_t after_us = now_us_ - first_found_us_[locals_[who].height];
    hash_rate_times_.add(Duration{static_cast<std::int64_t>(after_us)}, hash_rates_[who]);
}

void RelayEngine::announce(ParticipantId who, std::uint32_t slot) {
    if (settings_.push == RelayPush::all ||
        (settings_.push == RelayPush::miner && blocks_[relayed_[slot].block].miner == who)) {
        push(who, slot);
    } else if (network_.link_values().empty()) {
        const std::span<const LatencyLaw> laws = network_.laws_from(network_.profile(who).region);
        const std::span<const RelayLink> links = network_.links_of(who);
        announce_by(who, slot,
                    [&](std::size_t i) -> const LatencyLaw& { return laws[links[i].region()]; });
    } else {
        const std::size_t first = network_.first_link(who);
        announce_by(who, slot,
                    [&](std::size_t i) { return network_.link_values().latency(first + i); });
    }
}

template <class LatencyOf>
void RelayEngine::announce_by(ParticipantId who, std::uint32_t slot, const LatencyOf& latency_of) {
    RelayedBlock& relayed = relayed_[slot];
    const std::uint64_t found = blocks_[relayed.block].published_us;
    const std::uint64_t leaves =
        now_us_ + static_cast<std::uint64_t>(settings_.message_time.microseconds) - found;
    const std::span<const RelayLink> links = network_.links_of(who);
    for (std::size_t i = 0; i < links.size(); ++i) {
        const ParticipantId neighbour = links[i].neighbour();
        BlockKnowledge& knowledge = relayed.knowledge[neighbour];
        const auto& latency = latency_of(i);
        if (!knowledge.is_news(leaves + latency.least_us())) continue;
        const std::uint64_t arrives = leaves + sending_small_message_us(who, neighbour) +
                                      latency.draw_us(random_) +
                                      network_.draw_disturbance_us(random_);
        if (!knowledge.is_news(arrives)) continue;
        knowledge = BlockKnowledge::announced_at(arrives);
        schedule(found + arrives, RelayEventKind::announced, slot, neighbour, who);
    }
}

void RelayEngine::accept_waiting(ParticipantId who, std::uint32_t parent_slot) {
    auto& waiting = relayed_[parent_slot].waiting;
    for (std::size_t i = 0; i < waiting.size();) {
        const auto [waiter, slot] = waiting[i];
        if (waiter != who) {
            ++i;
            continue;
        }
        waiting.erase(waiting.begin() + static_cast<std::ptrdiff_t>(i));
        accept(who, slot);
    }
}

}  // namespace bezant::sim
