// SPDX-License-Identifier: Apache-2.0
#include "lab/cases/script.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "core/rules/header_rules.hpp"
#include "lab/network.hpp"
#include "sim/attacks/support/altered_block.hpp"
#include "sim/links/network_parameters.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"

namespace bezant::lab {

namespace {

constexpr std::uint32_t person_count = std::to_underlying(Person::you) + 1;
constexpr std::array peers{Person::first, Person::second, Person::third};

}  // namespace

Script::Script(Stage stage, Random random) : random_(random) {
    Setting& setting = history_.setting;
    setting.stage = stage;
    auto names = sim::labels_of(person_count - 1, {});
    random_.shuffle(names);
    // No two coins have the same amount, so that an amount tells them apart.
    std::vector<std::uint64_t> amounts{4, 5, 6, 8, 9, 12, 15, 16, 20, 25, 30, 40, 50};
    random_.shuffle(amounts);
    for (std::uint32_t i = 0; i < person_count; ++i) {
        setting.private_key = SecretSeed{any<Hash256>().bytes};
        keys_.push_back(SigningKey::from_seed(setting.private_key));
        const PublicKeyHash person = public_key_hash(keys_.back().public_key());
        if (i < names.size()) setting.names[person] = names[i];
        for (int coin = 0; coin < 2; ++coin)
            allocation_.push_back(
                {.amount = bezants(amounts[allocation_.size()]), .owner = person});
    }
    // No target is near a power of two, so it never suffices to count zero bits.
    set_hashes_per_block(600 + random_.below(300));
    now_ = genesis().header.time + 100 + static_cast<std::uint32_t>(random_.below(1'000));
}

void Script::set_hashes_per_block(std::uint64_t hashes) {
    sim::NetworkSettings network = lab_network();
    network.hashes_per_block = hashes;
    history_.setting.parameters = sim::network_parameters(network, {}, allocation_);
    note_outputs(genesis().transactions.front());
}

const SigningKey& Script::key(Person person) const { return keys_[std::to_underlying(person)]; }

PublicKeyHash Script::owner(Person person) const {
    return public_key_hash(key(person).public_key());
}

const std::string& Script::name(Person person) const {
    return history_.setting.names.at(owner(person));
}

OutPoint Script::coin(Person person, std::uint32_t which) const {
    return coin_of(genesis().transactions.front(), 2 * std::to_underlying(person) + which);
}

const SigningKey& Script::key_of(const PublicKeyHash& key_hash) const {
    const auto found = std::ranges::find(
        keys_, key_hash, [](const SigningKey& each) { return public_key_hash(each.public_key()); });
    CHECK(found != keys_.end(), "each coin of a case belongs to one of its people");
    return *found;
}

void Script::note_outputs(const Transaction& transaction) {
    const TransactionId id = transaction_id(transaction);
    for (std::uint32_t i = 0; i < transaction.outputs.size(); ++i)
        outputs_[{.transaction = id, .index = i}] = transaction.outputs[i];
}

std::vector<Output> Script::spent_by(const Transaction& payment) const {
    std::vector<Output> spent;
    for (const Input& input : payment.inputs) {
        const auto found = outputs_.find(input.previous);
        if (found != outputs_.end()) spent.push_back(found->second);
    }
    return spent;
}

Bytes Script::signed_bytes(const Transaction& payment) const {
    Bytes bytes;
    Encoder out{bytes};
    out.raw(parameters().genesis_hash.view());
    encode_without_signatures(out, payment);
    for (const Output& spent : spent_by(payment)) encode(out, spent);
    return bytes;
}

Transaction Script::payment(const std::vector<OutPoint>& coins, Person payee,
                            const PaymentChange& change) {
    Transaction payment;
    std::uint64_t sum = 0;
    for (const OutPoint& name : coins) {
        payment.inputs.push_back({.previous = name,
                                  .public_key = key_of(output(name).owner).public_key(),
                                  .signature = {}});
        sum += output(name).amount.value;
    }
    // The amount is from two fifths to four fifths of the sum, with few digits.
    std::uint64_t step = units_per_bezant;
    while (step > 1 && sum / step < 3) step /= 10;
    const std::uint64_t amount = std::max(step, sum * (40 + random_.below(40)) / 100 / step * step);
    const std::uint64_t fee = step / 100 * (1 + random_.below(9));
    payment.outputs = {{.amount = Amount{amount}, .owner = owner(payee)},
                       {.amount = Amount{sum - amount - fee}, .owner = output(coins[0]).owner}};
    if (change) change(payment);
    sign(payment);
    return payment;
}

void Script::sign(Transaction& payment) {
    const Hash256 message = tagged_hash("bezant/signature", signed_bytes(payment));
    for (Input& input : payment.inputs)
        input.signature = key_of(public_key_hash(input.public_key)).sign_openly(message.view());
    note_outputs(payment);
}

Transaction Script::split(const OutPoint& coin, const std::vector<Person>& owners) {
    constexpr std::uint64_t cent = units_per_bezant / 100;
    const Amount part{(output(coin).amount.value - 1) / owners.size() / cent * cent};
    return payment({coin}, owners.front(), [&](Transaction& t) {
        t.outputs.clear();
        for (const Person each : owners) t.outputs.push_back({part, owner(each)});
    });
}

Payments Script::chained(OutPoint coin, std::size_t count) {
    Payments payments;
    while (payments.size() < count) {
        payments.push_back(payment({coin}, peers.at((payments.size() + 1) % peers.size())));
        coin = coin_of(payments.back());
    }
    return payments;
}

Block Script::block(const Block& parent, const Payments& payments, const BlockChange& change,
                    Person miner) {
    const BlockHash previous = block_hash(parent.header);
    const Height height = height_after(parent);
    parents_[previous] = parent.header;
    // A block is later than its parent, unless that one is far ahead on purpose.
    const std::uint32_t later = parent.header.time < now_ + 100 ? parent.header.time + 2 : now_;
    const Transaction coinbase{
        .inputs = {{.previous = {.transaction = any<TransactionId>(),
                                 .index = coinbase_output_index},
                    .public_key = key(miner).public_key(),
                    .signature = {}}},
        .outputs = {{.amount = subsidy_at(height, parameters()), .owner = owner(miner)}},
        .lock_height = height};
    Block block{.header = {.previous = previous,
                           .merkle_root = {},
                           .time = std::max({now_, later, median_at(parent) + 1}),
                           .target = parameters().first_target()},
                .transactions = {coinbase}};
    block.transactions.insert(block.transactions.end(), payments.begin(), payments.end());
    if (change) change(block);
    if (!block.transactions.empty() && block.transactions.front().is_coinbase()) {
        Transaction& first = block.transactions.front();
        first.inputs.front().signature = key(miner).sign_openly(
            coinbase_signature_message(first, previous, payments_merkle_root(block),
                                       parameters().genesis_hash)
                .view());
        note_outputs(first);
    }
    seal(block);
    return block;
}

void Script::seal(Block& block) const {
    block.header.merkle_root = merkle_root(block);
    sim::redo_work(block.header, parameters());
}

void Script::claim_fees(Block& block) const {
    std::uint64_t& reward = block.transactions[0].outputs[0].amount.value;
    for (const Transaction& payment : std::span{block.transactions}.subspan(1)) {
        for (const Output& spent : spent_by(payment)) reward += spent.amount.value;
        for (const Output& made : payment.outputs) reward -= made.amount.value;
    }
}

Block Script::block_at(const Block& parent, std::uint32_t time) {
    return block(parent, {}, [time](Block& b) { b.header.time = time; });
}

Block Script::rival(const Block& parent, const Payments& payments) {
    return block(parent, payments, {}, Person::third);
}

// It breaks them late in the block, so that a node has begun to apply it.
Block Script::invalid(const Block& parent, Payments payments) {
    payments.push_back(payment({coin(Person::miner, 1)}, Person::third, [&](Transaction& t) {
        t.inputs[0].public_key = key(Person::third).public_key();
        t.outputs[0].amount = bezants(100);
    }));
    return block(parent, payments,
                 [](Block& b) { b.transactions[0].outputs[0].amount = bezants(100); });
}

std::vector<std::uint32_t> Script::times_to(const Block& block) const {
    std::vector times{block.header.time};
    for (auto at = parents_.find(block.header.previous); at != parents_.end();
         at = parents_.find(at->second.previous))
        times.insert(times.begin(), at->second.time);
    return times;
}

Height Script::height_after(const Block& parent) const {
    return Height{static_cast<std::uint32_t>(times_to(parent).size())};
}

std::uint32_t Script::median_at(const Block& block) const {
    const auto times = times_to(block);
    return median_time(std::span{times}.last(std::min(times.size(), median_time_blocks)));
}

void Script::add(NodeEvent event, bool is_handed_back) {
    history_.steps.push_back(
        {.event = std::move(event), .time = now_, .is_handed_back = is_handed_back});
}

std::optional<std::string> Script::next_sender() {
    const std::size_t turn = turn_ ? (*turn_)++ % (peers.size() + 1) : peers.size();
    return turn < peers.size() ? std::optional{name(peers.at(turn))} : std::nullopt;
}

void Script::give(const Transaction& payment) { add(PaymentArrives{next_sender(), payment}); }

void Script::give(const Payments& payments) {
    for (const Transaction& each : payments) give(each);
}

Block Script::give(const Block& block) {
    add(BlockArrives{next_sender(), block});
    return block;
}

Block Script::grow(Block parent, std::size_t count, Person miner) {
    for (std::size_t i = 0; i < count; ++i) parent = give(block(parent, {}, {}, miner));
    return parent;
}

void Script::mine(bool is_handed_back) {
    wait(7);
    add(Mine{}, is_handed_back);
}

void Script::connect_peers(std::size_t first_turn) {
    for (const Person peer : peers) add(PeerConnects{name(peer)});
    turn_ = first_turn;
}

void Script::request_all_blocks() {
    std::set<BlockHash> requested;
    for (const Step& step : std::vector{history_.steps}) {
        const auto* arrived = std::get_if<BlockArrives>(&step.event);
        if (arrived == nullptr) continue;
        for (const BlockHash& hash :
             {block_hash(arrived->block.header), arrived->block.header.previous}) {
            if (requested.insert(hash).second)
                add(BlockRequested{name(peers.at(requested.size() % peers.size())), hash});
        }
    }
}

}  // namespace bezant::lab
