// SPDX-License-Identifier: Apache-2.0
#include "view/recorder.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "base/hex.hpp"
#include "ledger/address.hpp"

namespace bezant::view {

namespace {

/// A key of Recorder::arrivals_.
std::uint64_t arrival_key(bool is_block, std::uint32_t number, sim::ParticipantId who) {
    return (std::uint64_t{number} << 32U | who) << 1U | (is_block ? 1U : 0U);
}

/// Adds values to the text of a JSON list.
void append(std::string& list, std::string_view values) {
    if (!list.empty() && !values.empty()) list += ',';
    list += values;
}

/// Refusals that are no fault of the payment, and happen all the time.
bool is_ordinary(const Refusal& refusal) {
    return std::holds_alternative<AlreadyHeld>(refusal) ||
           std::holds_alternative<AlreadyConfirmed>(refusal) ||
           std::holds_alternative<MissingParents>(refusal);
}

std::string detail_of(const Refusal& refusal) {
    const auto* invalid = std::get_if<Invalid>(&refusal);
    return invalid == nullptr ? std::string{} : to_text(invalid->rejection);
}

}  // namespace

Recorder::Recorder(Recording& recording, const report::People& people)
    : recording_(recording),
      people_(people),
      world_(people.world()),
      has_pools_(world_.size() <= participants_with_pools_max) {
    describe(genesis_index);
}

void Recorder::add(std::string_view members) {
    const Duration now = world_.elapsed();
    recording_.add_event(now, fmt::format(R"({{"at":{},{}}})", seconds_in_json(now), members));
}

void Recorder::round_started(const sim::ObservedWorld& /*world*/, std::uint32_t round) {
    add(fmt::format(R"("kind":"round","round":{})", round));
}

void Recorder::round_ended(const sim::ObservedWorld& /*world*/, std::uint32_t round) {
    add(fmt::format(R"("kind":"agreed","round":{})", round));
}

void Recorder::rounds_over() { add(R"("kind":"roundsOver")"); }

void Recorder::payment_failed(sim::ParticipantId who, std::string_view why) {
    add(fmt::format(R"("kind":"notPaid","who":{},"detail":{})", who, text_in_json(why)));
}

void Recorder::started(const sim::ObservedWorld& /*world*/, sim::ParticipantId who) {
    add(fmt::format(R"("kind":"started","who":{})", who));
}

void Recorder::stopped(const sim::ObservedWorld& /*world*/, sim::ParticipantId who) {
    add(fmt::format(R"("kind":"stopped","who":{})", who));
}

void Recorder::connection_changed(const sim::ObservedWorld& /*world*/, sim::ParticipantId one,
                                  sim::ParticipantId other, bool is_open) {
    add(fmt::format(R"("kind":"{}","who":{},"other":{})", is_open ? "connected" : "disconnected",
                    one, other));
}

void Recorder::fault(const sim::ObservedWorld& /*world*/, const std::string& what) {
    add(fmt::format(R"("kind":"fault","detail":{})", text_in_json(people_.named(what))));
}

void Recorder::sent(const sim::ObservedWorld& /*world*/, sim::ParticipantId from,
                    sim::ParticipantId to, const Message& message, Duration leaves,
                    Duration arrives) {
    if (const auto* block = std::get_if<BlockMessage>(&message)) {
        add_transfer(from, to, "block", number_of(block->block), leaves, arrives);
    } else if (const auto* compact = std::get_if<CompactBlock>(&message)) {
        add_transfer(from, to, "block", number_of(compact->block), leaves, arrives);
    } else if (const auto* payment = std::get_if<PaymentMessage>(&message)) {
        if (has_pools_)
            add_transfer(from, to, "payment", number_of(payment->payment), leaves, arrives);
    }
}

/// Only what is new to the receiver is recorded.
void Recorder::add_transfer(sim::ParticipantId from, sim::ParticipantId to, std::string_view what,
                            std::uint32_t number, Duration leaves, Duration arrives) {
    const bool is_block = what == "block";
    arrivals_.emplace(arrival_key(is_block, number, from), leaves);
    const auto [known, is_first] = arrivals_.emplace(arrival_key(is_block, number, to), arrives);
    if (!is_first && known->second <= arrives) return;
    known->second = arrives;
    recording_.add_transfer(
        world_.elapsed(),
        fmt::format(R"({{"from":{},"to":{},"leaves":{},"arrives":{},"what":"{}","number":{}}})",
                    from, to, seconds_in_json(leaves), seconds_in_json(arrives), what, number));
}

/// Records a notice.
struct Recorder::Describe {
    Recorder& self;
    sim::ParticipantId who;

    void add(std::string_view kind, std::string_view members) const {
        self.add(fmt::format(R"("kind":"{}","who":{},{})", kind, who, members));
    }
    void add_detail(std::string_view kind, std::string_view detail) const {
        add(kind, fmt::format(R"("detail":{})", text_in_json(detail)));
    }

    void operator()(const TipMoved& moved) const {
        std::vector<TransactionIndex> removed = moved.pool.confirmed;
        for (const PoolChange::Dropped& dropped : moved.pool.dropped)
            removed.push_back(dropped.payment);
        std::vector<TransactionIndex> added = moved.pool.returned;
        added.insert(added.end(), moved.pool.adopted.begin(), moved.pool.adopted.end());
        add("tip",
            fmt::format(R"("block":{},"removed":{},"added":{})", self.number_of(moved.change.to),
                        self.payments_in_json(removed), self.payments_in_json(added)));
    }
    void operator()(const BlockMined& mined) const {
        add("mined", fmt::format(R"("block":{})", self.number_of(mined.block)));
    }
    void operator()(const BlockLeftStale& stale) const {
        add("stale", fmt::format(R"("block":{})", self.number_of(stale.block)));
    }
    void operator()(const BlockRefused& refused) const {
        add("blockRefused",
            fmt::format(R"("block":{},"rule":"{}","detail":{})", self.number_of(refused.block),
                        to_text(refused.rejection.reason),
                        text_in_json(self.people_.named(to_text(refused.rejection)))));
    }
    void operator()(const PaymentAccepted& accepted) const {
        if (accepted.from && !self.has_pools_) return;
        add(accepted.from ? "held" : "paid",
            fmt::format(R"("payment":{})", self.number_of(accepted.payment)));
    }
    void operator()(const PaymentRefused& refused) const {
        if (is_ordinary(refused.refusal)) return;
        add("paymentRefused",
            fmt::format(R"("payment":{},"rule":"{}","detail":{})", self.number_of(refused.payment),
                        to_text(refused.refusal), text_in_json(detail_of(refused.refusal))));
    }
    void operator()(const DoubleSpendAttempted& attempt) const {
        add("doubleSpend", fmt::format(R"("payment":{},"refused":{})", self.number_of(attempt.held),
                                       self.number_of(attempt.offered)));
    }
    void operator()(const OrderFailed& failed) const {
        add_detail("notPaid", to_text(failed.error));
    }
    void operator()(const PeerDropped& dropped) const {
        add_detail("peerDropped", to_text(dropped.misconduct));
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

std::uint32_t Recorder::number_of(BlockIndex block) {
    const BlockTree& tree = world_.archive().blocks();
    std::vector<BlockIndex> unknown;
    for (BlockIndex next = block; !block_numbers_.contains(next.value); next = tree[next].parent)
        unknown.push_back(next);
    std::ranges::for_each(unknown.rbegin(), unknown.rend(),
                          [this](BlockIndex next) { describe(next); });
    return block_numbers_.at(block.value);
}

std::uint32_t Recorder::number_of(TransactionIndex payment) {
    if (!payment_numbers_.contains(payment.value)) describe(payment);
    return payment_numbers_.at(payment.value);
}

void Recorder::describe(BlockIndex block) {
    const Archive& archive = world_.archive();
    const BlockNode& node = archive.blocks()[block];
    const bool is_genesis = block == genesis_index;
    std::string payments;
    std::uint64_t fees = 0;
    std::string created;
    std::string miner = "null";
    if (archive.has_body(block) && archive.is_loaded(block)) {
        const auto body = archive.body(block);
        const Transaction& coinbase = archive.transactions()[body.front()].transaction;
        created = coins_in_json(coinbase.outputs);
        for (const TransactionIndex payment : body.subspan(1)) {
            const std::uint32_t number = number_of(payment);
            append(payments, std::to_string(number));
            fees += fees_[number];
        }
        if (!is_genesis) {
            const auto owner = world_.owner_of(public_key_hash(coinbase.inputs.front().public_key));
            if (owner) miner = std::to_string(*owner);
        }
    }
    const std::string previous =
        is_genesis ? "null" : std::to_string(block_numbers_.at(node.parent.value));
    const std::string found = is_genesis ? "null" : seconds_in_json(world_.elapsed());
    block_numbers_.emplace(block.value, static_cast<std::uint32_t>(blocks_.size()));
    blocks_.push_back(block);
    recording_.add_block(fmt::format(
        R"({{"hash":"{}","previous":{},"height":{},"miner":{},"found":{},"created":[{}],)"
        R"("fees":{},"payments":[{}],"bytes":{},"nonce":{},"merkleRoot":"{}"}})",
        to_hex_reversed(node.hash.view()), previous, node.height.value, miner, found, created, fees,
        payments, archive.is_loaded(block) ? archive.body_bytes(block) : 0, node.header.nonce,
        to_hex_reversed(node.header.merkle_root.view())));
}

void Recorder::describe(TransactionIndex payment) {
    const Archive& archive = world_.archive();
    const TransactionFact& fact = archive.transactions()[payment];
    std::vector<Output> inputs;
    std::uint64_t in = 0;
    for (const CoinIndex coin : fact.spends) {
        const Output* output = archive.coins().output(coin);
        if (output == nullptr) continue;
        inputs.push_back(*output);
        in += output->amount.value;
    }
    std::uint64_t out = 0;
    for (const Output& output : fact.transaction.outputs) out += output.amount.value;
    const std::uint64_t fee = in > out ? in - out : 0;
    payment_numbers_.emplace(payment.value, static_cast<std::uint32_t>(fees_.size()));
    payments_.push_back(payment);
    fees_.push_back(fee);
    recording_.add_payment(
        fmt::format(R"({{"id":"{}","inputs":[{}],"outputs":[{}],"fee":{},"bytes":{}}})",
                    to_hex_reversed(fact.id.view()), coins_in_json(inputs),
                    coins_in_json(fact.transaction.outputs), fee, fact.bytes));
}

std::string Recorder::coins_in_json(const std::vector<Output>& outputs) const {
    std::string json;
    for (const Output& output : outputs) append(json, coin_in_json(output));
    return json;
}

std::string Recorder::coin_in_json(const Output& output) const {
    const auto who = world_.owner_of(output.owner);
    const std::string owner =
        who ? std::to_string(*who)
            : text_in_json(address_of(output.owner, world_.archive().parameters().address_prefix));
    return fmt::format(R"({{"owner":{},"amount":{}}})", owner, output.amount.value);
}

std::string Recorder::payments_in_json(const std::vector<TransactionIndex>& payments) {
    std::string numbers;
    if (has_pools_) {
        for (const TransactionIndex payment : payments)
            append(numbers, std::to_string(number_of(payment)));
    }
    return fmt::format("[{}]", numbers);
}

}  // namespace bezant::view
