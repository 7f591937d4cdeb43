// SPDX-License-Identifier: Apache-2.0
#include "web/recorder.hpp"

#include <algorithm>

#include "core/base/hex.hpp"
#include "core/ledger/codec.hpp"
#include "web/finding.hpp"

namespace bezant::web {

namespace {

/// Refusals that are no fault of the payment, and happen all the time.
bool is_ordinary(const Refusal& refusal) {
    return std::holds_alternative<AlreadyHeld>(refusal) ||
           std::holds_alternative<AlreadyConfirmed>(refusal) ||
           std::holds_alternative<MissingParents>(refusal);
}

std::string detail_of(const Refusal& refusal) {
    const auto* invalid = std::get_if<Invalid>(&refusal);
    return invalid == nullptr ? std::string{} : finding_of(invalid->rejection);
}

RecordedFacts::Source source_of(const sim::ObservedWorld& world) {
    const bool is_attacked = world.scenario().attack.kind != sim::AttackKind::none;
    return {.elapsed = [&world] { return world.elapsed(); },
            .owner_of = [&world](const PublicKeyHash& owner) { return world.owner_of(owner); },
            .was_mined =
                [&world, is_attacked](BlockIndex block) {
                    return !is_attacked || world.history(block) != nullptr;
                }};
}

}  // namespace

Recorder::Recorder(Recording& recording, const report::People& people)
    : recording_(recording),
      people_(people),
      world_(people.world()),
      has_pools_(world_.size() <= participants_with_pools_max),
      rates_(sim::hash_rates(world_.scenario())),
      is_mining_(world_.size()),
      facts_(recording, world_.archive(), source_of(world_)) {}

void Recorder::add(const page::Happening& event) {
    recording_.add_event(world_.elapsed(), {page_json(event)});
}

void Recorder::round_started(const sim::ObservedWorld& /*world*/, std::uint32_t round) {
    add(page::RoundEvent{"round", round});
}

void Recorder::round_ended(const sim::ObservedWorld& /*world*/, std::uint32_t round) {
    add(page::RoundEvent{"agreed", round});
}

void Recorder::rounds_over() { add(page::RoundsOverEvent{}); }

void Recorder::payment_failed(sim::ParticipantId who, std::string_view why) {
    add(page::TroubleEvent{"notPaid", who, std::string{why}});
}

void Recorder::started(const sim::ObservedWorld& /*world*/, sim::ParticipantId who) {
    add(page::BlockEvent{"started", who, number_of(world_.tip_of(who).value_or(genesis_index))});
}

void Recorder::stopped(const sim::ObservedWorld& /*world*/, sim::ParticipantId who) {
    is_mining_[who] = false;
    add(page::ParticipantEvent{"stopped", who});
}

void Recorder::connection_changed(const sim::ObservedWorld& /*world*/, sim::ParticipantId one,
                                  sim::ParticipantId other, bool is_open) {
    std::uint32_t& count =
        connections_[std::uint64_t{std::min(one, other)} << 32U | std::max(one, other)];
    if (is_open ? ++count == 1 : --count == 0)
        add(page::LinkEvent{is_open ? "connected" : "disconnected", one, other});
}

void Recorder::mining_started(const sim::ObservedWorld& /*world*/, sim::ParticipantId who,
                              const BlockHeader* header, Duration from) {
    if (rates_[who].per_million_seconds == 0) return;
    if (!is_mining_[who]) add(page::ParticipantEvent{"mines", who});
    is_mining_[who] = true;
    if (header == nullptr) return;
    const auto previous = world_.archive().blocks().find(header->previous);
    CHECK(previous, "a miner builds on a block of the archive");
    add(page::SearchEvent{"search", who, from, number_of(*previous), to_hex(encoded(*header))});
}

void Recorder::mining_stopped(const sim::ObservedWorld& /*world*/, sim::ParticipantId who) {
    if (is_mining_[who]) add(page::ParticipantEvent{"rests", who});
    is_mining_[who] = false;
}

void Recorder::fault(const sim::ObservedWorld& /*world*/, const sim::FaultEvent& event) {
    const std::vector<page::ParticipantNumber> them{event.participants.begin(),
                                                    event.participants.end()};
    add(page::FaultEvent{"fault", event.kind, them, people_.named(sentence_of(event))});
}

void Recorder::sent(const sim::ObservedWorld& /*world*/, sim::ParticipantId from,
                    sim::ParticipantId to, const Message& message, Duration leaves,
                    Duration arrives) {
    const page::Journey journey{from, to, leaves, arrives};
    if (const auto* block = std::get_if<BlockMessage>(&message)) {
        facts_.add_transfer(journey, true, number_of(block->block));
    } else if (const auto* compact = std::get_if<CompactBlock>(&message)) {
        facts_.add_transfer(journey, true, number_of(compact->block));
    } else if (const auto* payment = std::get_if<PaymentMessage>(&message)) {
        if (has_pools_) facts_.add_transfer(journey, false, number_of(payment->payment));
    }
}

/// The signers are the first participants, in the order of their list.
void Recorder::add_certificate(BlockIndex block) {
    const auto certificate = world_.archive().certificate(block);
    if (!certificate) return;
    page::CertificateEvent event{"certified", number_of(block)};
    for (const auto& [signer, vote] : certificate->votes) event.signers.emplace_back(signer);
    add(event);
}

/// Records a notice.
struct Recorder::Describe {
    Recorder& self;
    sim::ParticipantId who;

    void operator()(const TipMoved& moved) const {
        const bool is_new = !self.followed_.contains(moved.change.to.value);
        for (const BlockIndex block : moved.change.connected) self.followed_.insert(block.value);
        std::vector<TransactionIndex> removed = moved.pool.confirmed;
        for (const PoolChange::Dropped& dropped : moved.pool.dropped)
            removed.push_back(dropped.payment);
        std::vector<TransactionIndex> added = moved.pool.returned;
        added.insert(added.end(), moved.pool.adopted.begin(), moved.pool.adopted.end());
        if (is_new) self.add_certificate(moved.change.to);
        self.add(page::TipEvent{.who = who,
                                .block = self.number_of(moved.change.to),
                                .removed = self.numbers_of(removed),
                                .added = self.numbers_of(added)});
    }
    void operator()(const BlockMined& mined) const {
        self.add(page::BlockEvent{"mined", who, self.number_of(mined.block)});
    }
    void operator()(const BlockLeftStale& stale) const {
        self.add(page::BlockEvent{"stale", who, self.number_of(stale.block)});
    }
    void operator()(const BlockRefused& refused) const {
        self.add(page::BlockRefusal{.who = who,
                                    .block = self.number_of(refused.block),
                                    .rule = to_text(refused.rejection.reason),
                                    .detail = finding_of(refused.rejection)});
    }
    void operator()(const PaymentAccepted& accepted) const {
        if (accepted.from && !self.has_pools_) return;
        self.add(page::PaymentEvent{accepted.from ? "held" : "paid", who,
                                    self.number_of(accepted.payment)});
    }
    void operator()(const PaymentRefused& refused) const {
        if (is_ordinary(refused.refusal)) return;
        self.add(page::PaymentRefusal{.who = who,
                                      .payment = self.number_of(refused.payment),
                                      .rule = to_text(refused.refusal),
                                      .detail = detail_of(refused.refusal)});
    }
    void operator()(const DoubleSpendAttempted& attempt) const {
        self.add(page::DoubleSpendEvent{.who = who,
                                        .payment = self.number_of(attempt.held),
                                        .refused = self.number_of(attempt.offered)});
    }
    void operator()(const OrderFailed& failed) const {
        self.payment_failed(who, to_text(failed.error));
    }
    void operator()(const PeerDropped& dropped) const {
        self.add(page::TroubleEvent{"peerDropped", who, std::string{to_text(dropped.misconduct)}});
    }
    void operator()(const ClockDiffers& /*clock*/) const {}
    void operator()(const DataRefused& /*refused*/) const {}
    void operator()(const OrderPaid& /*paid*/) const {}
    void operator()(const SubmissionRefused& /*refused*/) const {}
};

void Recorder::noticed(const sim::ObservedWorld& /*world*/, sim::ParticipantId who,
                       const Notice& notice) {
    std::visit(Describe{*this, who}, notice);
}

std::vector<page::PaymentNumber> Recorder::numbers_of(
    const std::vector<TransactionIndex>& payments) {
    std::vector<page::PaymentNumber> numbers;
    if (!has_pools_) return numbers;
    for (const TransactionIndex payment : payments) numbers.emplace_back(number_of(payment));
    return numbers;
}

}  // namespace bezant::web
