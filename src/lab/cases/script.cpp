// SPDX-License-Identifier: Apache-2.0
#include "lab/cases/script.hpp"

#include <algorithm>
#include <utility>

#include "core/base/wide.hpp"
#include "lab/network.hpp"
#include "sim/attacks/support/altered_block.hpp"
#include "sim/links/network_parameters.hpp"
#include "study/report/people.hpp"

namespace bezant::lab {

namespace {

constexpr std::uint32_t person_count = std::to_underlying(Person::you) + 1;

}  // namespace

Script::Script(Stage stage, Random random) : random_(random) {
    Setting& setting = history_.setting;
    setting.stage = stage;
    auto names = report::labels_of(person_count - 1, {});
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
    set_hashes_per_block(700 + random_.below(600));
    now_ = genesis().header.time + 100 + static_cast<std::uint32_t>(random_.below(1'000));
}

void Script::set_hashes_per_block(std::uint64_t hashes) {
    sim::NetworkSettings network = lab_network();
    network.hashes_per_block = hashes;
    history_.setting.parameters = sim::network_parameters(network, {}, allocation_);
    note_outputs(genesis().transactions.front());
    heights_[parameters().genesis_hash] = Height{0};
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
        spent.push_back(found != outputs_.end() ? found->second : spent.at(0));
    }
    return spent;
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
    const Hash256 message =
        signature_message(payment, spent_by(payment), parameters().genesis_hash);
    for (Input& input : payment.inputs)
        input.signature = key_of(public_key_hash(input.public_key)).sign_openly(message.view());
    note_outputs(payment);
}

Block Script::block(const Block& parent, const std::vector<Transaction>& payments,
                    const BlockChange& change, Person miner) {
    const BlockHash previous = block_hash(parent.header);
    const Height height = next(heights_.at(previous));
    std::uint64_t reward = subsidy_at(height, parameters()).value;
    for (const Transaction& payment : payments) {
        Wide in = 0;
        Wide out = 0;
        for (const Output& spent : spent_by(payment)) in += spent.amount.value;
        for (const Output& made : payment.outputs) out += made.amount.value;
        if (in > out) reward += static_cast<std::uint64_t>(in - out);
    }
    const Transaction coinbase{.inputs = {{.previous = {.transaction = any<TransactionId>(),
                                                        .index = coinbase_output_index},
                                           .public_key = key(miner).public_key(),
                                           .signature = {}}},
                               .outputs = {{.amount = Amount{reward}, .owner = owner(miner)}},
                               .lock_height = height};
    Block block{.header = {.previous = previous,
                           .merkle_root = {},
                           .time = std::max(now_, parent.header.time + 1),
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

void Script::seal(Block& block) {
    block.header.merkle_root = merkle_root(block);
    sim::redo_work(block.header, parameters());
    heights_[block_hash(block.header)] = next(heights_.at(block.header.previous));
}

void Script::add(NodeEvent event, std::string lesson) {
    history_.steps.push_back({.event = std::move(event),
                              .time = now_,
                              .lesson = std::move(lesson),
                              .is_handed_back = true});
    wait(5 + static_cast<std::uint32_t>(random_.below(10)));
}

void Script::give(const Transaction& payment, std::string lesson) {
    add(PaymentArrives{.from = std::nullopt, .payment = payment}, std::move(lesson));
}

Block Script::give(const Block& block, std::string lesson) {
    add(BlockArrives{.from = std::nullopt, .block = block}, std::move(lesson));
    return block;
}

Block Script::grow(Block parent, std::uint32_t count) {
    for (std::uint32_t i = 0; i < count; ++i) parent = give(block(parent));
    return parent;
}

Block Script::send(Person peer, const Block& block) {
    add(BlockArrives{.from = name(peer), .block = block});
    return block;
}

void Script::order(Person payee, Amount amount, Amount fee) {
    add(Pay{.owner = owner(payee), .amount = amount, .fee = fee});
}

}  // namespace bezant::lab
