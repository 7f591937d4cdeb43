// SPDX-License-Identifier: Apache-2.0
#include "study/report/event_log.hpp"

#include "core/base/hex.hpp"
#include "core/text/json.hpp"
#include "sim/observed_world.hpp"
#include "study/report/blocks/order_json.hpp"

namespace bezant::report {

namespace {

json::object line_of(const sim::ObservedWorld& world, std::string_view what) {
    return {{"time_us", world.elapsed().microseconds}, {"event", what}};
}

/// Makes the JSON line of a notice.
struct Describe {
    const sim::ObservedWorld& world;
    sim::ParticipantId who;

    [[nodiscard]] std::string hash(BlockIndex block) const {
        return to_hex_reversed(world.archive().blocks()[block].hash.view());
    }
    [[nodiscard]] std::string id(TransactionIndex payment) const {
        return to_hex_reversed(world.archive().transactions()[payment].id.view());
    }
    [[nodiscard]] json::object line(std::string_view what) const {
        json::object object = line_of(world, what);
        object["participant"] = who;
        return object;
    }

    json::object operator()(const TipMoved& moved) const {
        json::object object = line("tip_moved");
        object["block"] = hash(moved.change.to);
        object["height"] = world.archive().blocks()[moved.change.to].height.value;
        object["disconnected"] = moved.change.disconnected.size();
        object["connected"] = moved.change.connected.size();
        object["payments_returned"] = moved.pool.returned.size();
        object["payments_dropped"] = moved.pool.dropped.size();
        if (const sim::BlockHistory* history = world.history(moved.change.to);
            history != nullptr && history->round) {
            object["round"] = *history->round;
            object["proposer"] = history->proposer.value();
        }
        return object;
    }
    json::object operator()(const BlockMined& mined) const {
        json::object object = line("block_mined");
        object["block"] = hash(mined.block);
        object["height"] = world.archive().blocks()[mined.block].height.value;
        object["previous"] =
            to_hex_reversed(world.archive().blocks()[mined.block].header.previous.view());
        return object;
    }
    json::object operator()(const BlockRefused& refused) const {
        json::object object = line("block_refused");
        object["block"] = hash(refused.block);
        object["reason"] = to_text(refused.rejection.reason);
        object["detail"] = to_text(refused.rejection);
        return object;
    }
    json::object operator()(const SubmissionRefused& refused) const {
        json::object object = line("submission_refused");
        object["block"] = to_hex_reversed(refused.block.view());
        if (refused.rejection != nullptr) object["reason"] = to_text(refused.rejection->reason);
        return object;
    }
    json::object operator()(const BlockLeftStale& stale) const {
        json::object object = line("block_left_stale");
        object["block"] = hash(stale.block);
        return object;
    }
    json::object operator()(const PaymentAccepted& accepted) const {
        json::object object = line(accepted.from ? "payment_accepted" : "payment_made");
        object["payment"] = id(accepted.payment);
        return object;
    }
    json::object operator()(const PaymentRefused& refused) const {
        json::object object = line("payment_refused");
        object["payment"] = id(refused.payment);
        object["reason"] = to_text(refused.refusal);
        return object;
    }
    json::object operator()(const DoubleSpendAttempted& attempt) const {
        json::object object = line("double_spend_attempted");
        object["held"] = id(attempt.held);
        object["offered"] = id(attempt.offered);
        object["pays_us"] = attempt.pays_us;
        return object;
    }
    json::object operator()(const OrderPaid& paid) const {
        json::object object = line("order_paid");
        object["order"] = paid.order;
        object["payment"] = id(paid.payment);
        return object;
    }
    json::object operator()(const OrderFailed& failed) const {
        json::object object = line("order_failed");
        object["order"] = failed.order;
        object["reason"] = to_text(failed.error);
        return object;
    }
    json::object operator()(const PeerDropped& dropped) const {
        json::object object = line("peer_dropped");
        object["misconduct"] = to_text(dropped.misconduct);
        return object;
    }
    json::object operator()(const DataRefused& refused) const {
        json::object object = line("data_refused");
        object["subject"] = refused.what;
        object["reason"] = to_text(refused.refusal);
        return object;
    }
    json::object operator()(const ClockDiffers& clock) const {
        json::object object = line("clock_differs");
        object["peers_ahead_us"] = clock.peers_ahead.microseconds;
        return object;
    }
};

}  // namespace

void EventLog::round_started(const sim::ObservedWorld& world, std::uint32_t round) {
    json::object object = line_of(world, "round_started");
    object["round"] = round;
    sink_(json_text(std::move(object)) + "\n");
}

void EventLog::round_ended(const sim::ObservedWorld& world, std::uint32_t round) {
    json::object object = line_of(world, "round_ended");
    object["round"] = round;
    sink_(json_text(std::move(object)) + "\n");
}

void EventLog::noticed(const sim::ObservedWorld& world, sim::ParticipantId who,
                       const Notice& notice) {
    sink_(json_text(std::visit(Describe{world, who}, notice)) + "\n");
}

void EventLog::voted(const sim::ObservedWorld& world, sim::ParticipantId who,
                     const CastVote& vote) {
    const Describe describe{world, who};
    json::object object = describe.line("vote");
    object["kind"] = vote.name();
    object["height"] = vote.height.value;
    object["round"] = vote.round;
    if (vote.block != no_block) object["block"] = describe.hash(vote.block);
    sink_(json_text(std::move(object)) + "\n");
}

void EventLog::order_result(const sim::ObservedWorld& world, const sim::OrderResult& result) {
    json::object object = line_of(world, "order_result");
    const json::object order = order_object(result);
    object.insert(order.begin(), order.end());
    const Describe describe{world, 0};
    if (result.payment != no_transaction) object["payment"] = describe.id(result.payment);
    if (result.block != no_block) object["block"] = describe.hash(result.block);
    sink_(json_text(std::move(object)) + "\n");
}

void EventLog::fault(const sim::ObservedWorld& world, const sim::FaultEvent& event) {
    json::object object = line_of(world, "fault");
    object["what"] = std::string_view{sentence_of(event)};
    object["fault"] = to_text(event.kind);
    object["participants"] = json::array(event.participants.begin(), event.participants.end());
    sink_(json_text(std::move(object)) + "\n");
}

}  // namespace bezant::report
