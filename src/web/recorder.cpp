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

void Recorder::add(std::string_view kind, std::optional<sim::ParticipantId> who, Members members) {
    const Duration now = world_.elapsed();
    json::object event{{"at", seconds_in_json(now)}, {"kind", kind}};
    if (who) event["who"] = *who;
    event.insert(members);
    recording_.add_event(now, std::move(event));
}

void Recorder::round_started(const sim::ObservedWorld& /*world*/, std::uint32_t round) {
    add("round", std::nullopt, {{"round", round}});
}

void Recorder::round_ended(const sim::ObservedWorld& /*world*/, std::uint32_t round) {
    add("agreed", std::nullopt, {{"round", round}});
}

void Recorder::rounds_over() { add("roundsOver", std::nullopt); }

void Recorder::payment_failed(sim::ParticipantId who, std::string_view why) {
    add("notPaid", who, {{"detail", why}});
}

void Recorder::started(const sim::ObservedWorld& /*world*/, sim::ParticipantId who) {
    add("started", who, {{"block", number_of(world_.tip_of(who).value_or(genesis_index))}});
}

void Recorder::stopped(const sim::ObservedWorld& /*world*/, sim::ParticipantId who) {
    is_mining_[who] = false;
    add("stopped", who);
}

void Recorder::connection_changed(const sim::ObservedWorld& /*world*/, sim::ParticipantId one,
                                  sim::ParticipantId other, bool is_open) {
    std::uint32_t& count =
        connections_[std::uint64_t{std::min(one, other)} << 32U | std::max(one, other)];
    if (is_open ? ++count == 1 : --count == 0)
        add(is_open ? "connected" : "disconnected", one, {{"other", other}});
}

void Recorder::mining_started(const sim::ObservedWorld& /*world*/, sim::ParticipantId who,
                              const BlockHeader* header, Duration from) {
    if (rates_[who].per_million_seconds == 0) return;
    if (!is_mining_[who]) add("mines", who);
    is_mining_[who] = true;
    if (header == nullptr) return;
    const auto previous = world_.archive().blocks().find(header->previous);
    CHECK(previous, "a miner builds on a block of the archive");
    add("search", who,
        {{"from", seconds_in_json(from)},
         {"previous", number_of(*previous)},
         {"header", to_hex(encoded(*header))}});
}

void Recorder::mining_stopped(const sim::ObservedWorld& /*world*/, sim::ParticipantId who) {
    if (is_mining_[who]) add("rests", who);
    is_mining_[who] = false;
}

void Recorder::fault(const sim::ObservedWorld& /*world*/, const sim::FaultEvent& event) {
    add("fault", std::nullopt,
        {{"fault", to_text(event.kind)},
         {"participants", json::array(event.participants.begin(), event.participants.end())},
         {"detail", people_.named(sentence_of(event))}});
}

void Recorder::sent(const sim::ObservedWorld& /*world*/, sim::ParticipantId from,
                    sim::ParticipantId to, const Message& message, Duration leaves,
                    Duration arrives) {
    if (const auto* block = std::get_if<BlockMessage>(&message)) {
        facts_.add_transfer(from, to, "block", number_of(block->block), leaves, arrives);
    } else if (const auto* compact = std::get_if<CompactBlock>(&message)) {
        facts_.add_transfer(from, to, "block", number_of(compact->block), leaves, arrives);
    } else if (const auto* payment = std::get_if<PaymentMessage>(&message)) {
        if (has_pools_)
            facts_.add_transfer(from, to, "payment", number_of(payment->payment), leaves, arrives);
    }
}

/// The signers are the first participants, in the order of their list.
void Recorder::add_certificate(BlockIndex block) {
    const auto certificate = world_.archive().certificate(block);
    if (!certificate) return;
    json::array signers;
    for (const auto& [signer, vote] : certificate->votes) signers.emplace_back(signer);
    add("certified", std::nullopt, {{"block", number_of(block)}, {"signers", signers}});
}

/// Records a notice.
struct Recorder::Describe {
    Recorder& self;
    sim::ParticipantId who;

    void add(std::string_view kind, Members members) const { self.add(kind, who, members); }

    void operator()(const TipMoved& moved) const {
        const bool is_new = !self.followed_.contains(moved.change.to.value);
        for (const BlockIndex block : moved.change.connected) self.followed_.insert(block.value);
        std::vector<TransactionIndex> removed = moved.pool.confirmed;
        for (const PoolChange::Dropped& dropped : moved.pool.dropped)
            removed.push_back(dropped.payment);
        std::vector<TransactionIndex> added = moved.pool.returned;
        added.insert(added.end(), moved.pool.adopted.begin(), moved.pool.adopted.end());
        if (is_new) self.add_certificate(moved.change.to);
        add("tip", {{"block", self.number_of(moved.change.to)},
                    {"removed", self.payments_in_json(removed)},
                    {"added", self.payments_in_json(added)}});
    }
    void operator()(const BlockMined& mined) const {
        add("mined", {{"block", self.number_of(mined.block)}});
    }
    void operator()(const BlockLeftStale& stale) const {
        add("stale", {{"block", self.number_of(stale.block)}});
    }
    void operator()(const BlockRefused& refused) const {
        add("blockRefused", {{"block", self.number_of(refused.block)},
                             {"rule", to_text(refused.rejection.reason)},
                             {"detail", finding_of(refused.rejection)}});
    }
    void operator()(const PaymentAccepted& accepted) const {
        if (accepted.from && !self.has_pools_) return;
        add(accepted.from ? "held" : "paid", {{"payment", self.number_of(accepted.payment)}});
    }
    void operator()(const PaymentRefused& refused) const {
        if (is_ordinary(refused.refusal)) return;
        add("paymentRefused", {{"payment", self.number_of(refused.payment)},
                               {"rule", to_text(refused.refusal)},
                               {"detail", detail_of(refused.refusal)}});
    }
    void operator()(const DoubleSpendAttempted& attempt) const {
        add("doubleSpend", {{"payment", self.number_of(attempt.held)},
                            {"refused", self.number_of(attempt.offered)}});
    }
    void operator()(const OrderFailed& failed) const {
        add("notPaid", {{"detail", to_text(failed.error)}});
    }
    void operator()(const PeerDropped& dropped) const {
        add("peerDropped", {{"detail", to_text(dropped.misconduct)}});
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

json::array Recorder::payments_in_json(const std::vector<TransactionIndex>& payments) {
    json::array numbers;
    if (!has_pools_) return numbers;
    for (const TransactionIndex payment : payments) numbers.emplace_back(number_of(payment));
    return numbers;
}

}  // namespace bezant::web
