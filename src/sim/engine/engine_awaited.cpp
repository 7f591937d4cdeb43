// SPDX-License-Identifier: Apache-2.0
// Which messages the world waits for before it is quiet.
#include "sim/engine/engine.hpp"

namespace bezant::sim {

namespace {

/// When a block or a payment may follow from a message.
enum class Relevance : std::uint8_t {
    never,
    /// Only where the topology gives the links. Where participants find each other, new peers
    /// always exchange this, and if a payment is news, the question for it counts.
    without_discovery,
    /// With discovery, only if the receiver does not know the sender's tip.
    receiver_behind,
    /// With discovery, only if the sender does not know the receiver's tip.
    sender_behind,
    always,
};

// A new message does not compile until its answer is here.
struct RelevanceOf {
    using enum Relevance;

    Relevance operator()(const Ping&) const { return never; }
    Relevance operator()(const Pong&) const { return never; }
    Relevance operator()(const ClockMessage&) const { return never; }
    Relevance operator()(const GetAddresses&) const { return never; }
    Relevance operator()(const Addresses&) const { return never; }
    Relevance operator()(const FeeFloor&) const { return without_discovery; }
    Relevance operator()(const SendCompact&) const { return without_discovery; }
    Relevance operator()(const Inventory&) const { return without_discovery; }
    Relevance operator()(const InventoryWindow&) const { return without_discovery; }
    Relevance operator()(const Hello&) const { return receiver_behind; }
    Relevance operator()(const Headers&) const { return receiver_behind; }
    Relevance operator()(const GetHeaders&) const { return sender_behind; }
    Relevance operator()(const NewHeaders&) const { return always; }
    Relevance operator()(const GetData&) const { return always; }
    Relevance operator()(const NotFound&) const { return always; }
    Relevance operator()(const PaymentMessage&) const { return always; }
    Relevance operator()(const NewPayment&) const { return always; }
    Relevance operator()(const BlockMessage&) const { return always; }
    Relevance operator()(const NewBlock&) const { return always; }
    Relevance operator()(const CompactBlock&) const { return always; }
    Relevance operator()(const NewCompactBlock&) const { return always; }
    Relevance operator()(const GetCompactBlock&) const { return always; }
    Relevance operator()(const GetMissingTransactions&) const { return always; }
    Relevance operator()(const MissingTransactions&) const { return always; }
    Relevance operator()(const SigningMessage& message) const {
        if (std::holds_alternative<RunningKeys>(*message.content)) return never;
        // Each new peer hears that the signers run.
        if (const auto* votes = std::get_if<RoundVotes>(&*message.content);
            votes != nullptr && !votes->block && votes->ballots.back().phase == VotePhase::wish)
            return without_discovery;
        const auto* status = std::get_if<SigningStatus>(&*message.content);
        return status != nullptr && status->handovers ? receiver_behind : always;
    }
    Relevance operator()(const Malformed&) const { return always; }
};

}  // namespace

bool Engine::is_relevant(ParticipantId from, ParticipantId to, const Message& message) const {
    const Relevance relevance = visit_inline(RelevanceOf{}, message);
    switch (relevance) {
        case Relevance::never:
            return false;
        case Relevance::without_discovery:
            return !has_discovery();
        case Relevance::receiver_behind:
            return !has_discovery() || lacks_tip_of(to, from);
        case Relevance::sender_behind:
            return !has_discovery() || lacks_tip_of(from, to);
        case Relevance::always:
            break;
    }
    return true;
}

bool Engine::lacks_tip_of(ParticipantId who, ParticipantId other) const {
    const Participant* behind = participant(who);
    const Participant* ahead = participant(other);
    return behind != nullptr && ahead != nullptr &&
           !behind->chain().has_header(ahead->chain().tip());
}

}  // namespace bezant::sim
