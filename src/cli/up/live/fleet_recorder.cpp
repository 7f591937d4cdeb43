// SPDX-License-Identifier: Apache-2.0
#include "cli/up/live/fleet_recorder.hpp"

#include <algorithm>

#include "web/run_summary.hpp"

namespace bezant::live {

namespace {

using sim::ParticipantId;
using Kind = fleet::ReportedEvent::Kind;

/// How long a message is shown to take at most. A node may wait before it passes a payment on.
constexpr Duration flight_max = milliseconds(100);

}  // namespace

FleetRecorder::FleetRecorder(web::Recording& recording, fleet::ObservedFleet& world,
                             const sim::Graph& graph, const report::People& people)
    : recording_(recording),
      world_(world),
      graph_(graph),
      recorder_(recording, people),
      disconnected_(world.size()) {
    recording_.set_world(web::world_of(world, graph, people));
    keep({}, [this] {
        for (ParticipantId who = 0; who < world_.size(); ++who) recorder_.started(world_, who);
        for (const sim::Edge edge : graph_.edges())
            recorder_.connection_changed(world_, edge.low, edge.high, true);
    });
    record_until({});
}

void FleetRecorder::keep(Duration at, std::function<void()> record) {
    steps_.push_back({.at = at, .record = std::move(record)});
}

void FleetRecorder::block_reported(ParticipantId who, const fleet::ReportedEvent& event) {
    if (const auto block = world_.archive().blocks().find(event.block)) {
        keep(event.at - world_.started_at(),
             [this, who, kind = event.kind, block = *block] { record_block(who, kind, block); });
    }
}

void FleetRecorder::payment_reported(ParticipantId who, TransactionIndex payment, Time at) {
    keep(at - world_.started_at(), [this, who, payment] { record_payment(who, payment); });
}

void FleetRecorder::payment_failed(ParticipantId who, const std::string& why, Duration at) {
    keep(at, [this, who, why] { recorder_.payment_failed(who, why); });
}

void FleetRecorder::round_started(const sim::ObservedWorld& world, std::uint32_t round) {
    keep(world.elapsed(), [this, round] { recorder_.round_started(world_, round); });
}

void FleetRecorder::round_ended(const sim::ObservedWorld& world, std::uint32_t round) {
    keep(world.elapsed(), [this, round] { recorder_.round_ended(world_, round); });
}

void FleetRecorder::started(const sim::ObservedWorld& world, ParticipantId who) {
    keep(world.elapsed(), [this, who] { recorder_.started(world_, who); });
}

void FleetRecorder::stopped(const sim::ObservedWorld& world, ParticipantId who) {
    keep(world.elapsed(), [this, who] { recorder_.stopped(world_, who); });
}

void FleetRecorder::connection_changed(const sim::ObservedWorld& world, ParticipantId one,
                                       ParticipantId other, bool is_open) {
    keep(world.elapsed(), [this, one, other, is_open] {
        recorder_.connection_changed(world_, one, other, is_open);
    });
}

void FleetRecorder::fault(const sim::ObservedWorld& world, const sim::FaultEvent& event) {
    keep(world.elapsed(), [this, event] { recorder_.fault(world_, event); });
}

void FleetRecorder::rounds_over(Duration at) {
    keep(at, [this] { recorder_.rounds_over(); });
}

void FleetRecorder::record_until(Duration moment) {
    if (recording_.is_full()) {
        recording_.end(recorded_until_, web::overlong_run());
        return steps_.clear();
    }
    std::ranges::stable_sort(steps_, {}, &Step::at);
    const auto rest = std::ranges::upper_bound(steps_, moment, {}, &Step::at);
    const Duration elapsed = world_.elapsed();
    for (auto step = steps_.begin(); step != rest; ++step) {
        recorded_until_ = std::max(recorded_until_, step->at);
        world_.set_elapsed(recorded_until_);
        step->record();
    }
    world_.set_elapsed(elapsed);
    steps_.erase(steps_.begin(), rest);
    recorded_until_ = std::max(recorded_until_, moment);
    recording_.advance(recorded_until_);
}

void FleetRecorder::record_block(ParticipantId who, Kind kind, BlockIndex block) {
    if (kind == Kind::block_disconnected) return disconnected_[who].push_back(block);
    note_holder(block_holders_[block.value], who, BlockMessage{block});
    if (kind == Kind::block_mined) recorder_.noticed(world_, who, BlockMined{block});
    if (kind == Kind::block_left_stale) recorder_.noticed(world_, who, BlockLeftStale{block});
    if (kind == Kind::block_connected) record_tip(who, block);
}

void FleetRecorder::record_tip(ParticipantId who, BlockIndex tip) {
    TipChange change{.from = tip, .to = tip, .disconnected = {}, .connected = {tip}, .refused = {}};
    PoolChange pool;
    pool.confirmed = payments_in(tip);
    for (const BlockIndex block : std::exchange(disconnected_[who], {})) {
        for (const TransactionIndex payment : payments_in(block))
            if (std::ranges::find(pool.confirmed, payment) == pool.confirmed.end())
                pool.returned.push_back(payment);
        change.disconnected.push_back(block);
    }
    recorder_.noticed(world_, who, TipMoved{.change = change, .pool = pool});
}

void FleetRecorder::record_payment(ParticipantId who, TransactionIndex payment) {
    const Transaction& made = world_.archive().transactions()[payment].transaction;
    const bool is_own = world_.owner_of(public_key_hash(made.inputs.front().public_key)) == who;
    note_holder(payment_holders_[payment.value], who, PaymentMessage{payment});
    const std::optional<PeerId> from = is_own ? std::nullopt : std::optional{PeerId{}};
    recorder_.noticed(world_, who, PaymentAccepted{.from = from, .payment = payment});
}

void FleetRecorder::note_holder(Holders& holders, ParticipantId who, const Message& message) {
    const auto had = [&](ParticipantId one) {
        return std::ranges::find(holders, one, &Holders::value_type::first) != holders.end();
    };
    if (had(who)) return;
    const Duration now = world_.elapsed();
    const auto source = std::ranges::find_if(holders, [&](const auto& holder) {
        return graph_.find(sim::edge_of(holder.first, who)).has_value();
    });
    if (source != holders.end())
        recorder_.sent(world_, source->first, who, message,
                       std::max(source->second, now - flight_max), now);
    holders.emplace_back(who, now);
}

std::vector<TransactionIndex> FleetRecorder::payments_in(BlockIndex block) const {
    const auto body = world_.archive().body(block).subspan(1);
    return {body.begin(), body.end()};
}

}  // namespace bezant::live
