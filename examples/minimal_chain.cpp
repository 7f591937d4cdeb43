// SPDX-License-Identifier: Apache-2.0
// A whole blockchain in one file, to be read from top to bottom. Ten participants sign payments,
// mine, broadcast, validate, and follow the longest chain. Blocks and rules are Bezant's real ones,
// so `bezant verify` accepts the ledger. docs/read-the-code.md leads from here to the real code.
//
// Usage: example_minimal_chain [LEDGER_FILE]
#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <fstream>
#include <map>
#include <variant>
#include <vector>

#include "core/base/hex.hpp"
#include "core/crypto/hash.hpp"
#include "core/ledger/ledger_file.hpp"
#include "core/rules/block_rules.hpp"
#include "core/rules/transaction_rules.hpp"

using namespace bezant;  // NOLINT(google-build-using-namespace)

namespace {

// 1. Keys and coins. A coin (UTXO) is an amount that belongs to the hash of a public key.

constexpr std::size_t participant_count = 10;

/// Real keys come from a secret random seed.
SigningKey key_of(std::size_t number) {
    const Hash256 seed = sha256(as_bytes(std::to_string(number)));
    return SigningKey::from_seed(SecretSeed{std::span{seed.bytes}});
}

PublicKeyHash owner_of(std::size_t number) { return public_key_hash(key_of(number).public_key()); }

/// The first block, the genesis block, gives everybody one coin of 50 BZT.
const Parameters& network() {
    static const Parameters parameters = [] {
        std::vector<Output> coins;
        for (std::size_t i = 0; i < participant_count; ++i)
            coins.push_back({bezants(50), owner_of(i)});
        return built_in_parameters("classroom", coins).value();
    }();
    return parameters;
}

/// A valid block, and the state of all coins after it.
struct ChainState : CoinView {
    Block block;
    Height height;
    std::map<OutPoint, CoinLookup> coins;

    CoinLookup find(const OutPoint& name) const override {
        return coins.contains(name) ? coins.at(name) : CoinLookup{};
    }
};

/// The whole network is a queue of messages, each with the number of its receiver.
using Message = std::variant<Transaction, Block>;
std::deque<std::pair<std::size_t, Message>> in_transit;  // NOLINT(*-global-variables)

struct Participant {
    std::size_t number;
    DirectVerifier signatures{};
    std::map<BlockHash, ChainState> blocks{};   // all that it has validated, on any branch
    BlockHash tip = network().genesis_hash;     // the last block of its chain
    std::map<OutPoint, Transaction> mempool{};  // payments that wait, by the one coin they spend

    explicit Participant(std::size_t its_number) : number(its_number) {
        blocks[tip].block = network().genesis;
        const Transaction& first = network().genesis.transactions.front();
        for (std::uint32_t i = 0; i < participant_count; ++i)
            blocks[tip].coins[{transaction_id(first), i}] = {CoinState::unspent,
                                                             {first.outputs[i], {}}};
    }

    // 2. Paying. A payment spends a whole coin, and creates one for the payee and one for change.
    // A miner's reward (a coinbase) cannot be spent for some blocks.

    Transaction sign_payment(std::size_t payee, Amount amount) {
        for (const auto& [name, entry] : blocks[tip].coins) {
            const Output& coin = entry.coin.output;
            if (entry.state != CoinState::unspent || entry.coin.coinbase ||
                coin.owner != owner_of(number) || coin.amount <= amount)
                continue;
            Transaction payment;
            payment.inputs = {Input{name, key_of(number).public_key(), Signature{}}};
            payment.outputs = {{amount, owner_of(payee)},
                               {Amount{coin.amount.value - amount.value}, coin.owner}};
            const Hash256 message =
                signature_message(payment, std::span{&coin, 1}, network().genesis_hash);
            payment.inputs[0].signature = key_of(number).sign(message.view());
            return payment;
        }
        CHECK(false, "the payer has a coin that is large enough");
    }

    // 3. Broadcast. Each passes on what is new and valid to the neighbours in its adjacency list.

    void broadcast(const Message& message) const {
        static const std::vector<std::vector<std::size_t>> adjacency_lists{
            {1, 6, 7}, {0, 2}, {1, 3}, {2, 4, 9}, {3, 5, 8}, {4}, {0}, {0}, {4}, {3}};
        for (const auto peer : adjacency_lists[number]) in_transit.emplace_back(peer, message);
    }

    // 4. The mempool. Of two payments of one coin, a participant keeps the first that it sees.
    // Payments here are well-formed and have one input; a real node checks their format first.

    void receive(const Transaction& payment) {
        const OutPoint& name = payment.inputs[0].previous;
        if (mempool.contains(name)) {
            if (mempool[name] != payment)
                fmt::print("  {} refuses a payment: a double spend\n", number);
            return;
        }
        // A coin that the chain has spent is found in the state `spent`, and refused here.
        const CoinLookup coin = blocks[tip].find(name);
        if (!check_payment(payment, std::span{&coin, 1}, next(blocks[tip].height), {}, network(),
                           signatures))
            return;
        mempool[name] = payment;
        broadcast(payment);
    }

    // 5. Mining. A block has a hash pointer to its parent. Its coinbase has the miner's key.

    Block mine() {
        const ChainState& parent = blocks[tip];
        const OutPoint no_coin{.transaction = {}, .index = coinbase_output_index};
        Transaction coinbase;
        coinbase.inputs = {Input{no_coin, key_of(number).public_key(), Signature{}}};
        coinbase.outputs = {{subsidy_at(next(parent.height), network()), owner_of(number)}};
        coinbase.lock_height = next(parent.height);
        Block block{.header = {}, .transactions = {coinbase}};
        for (const auto& [coin, payment] : mempool) block.transactions.push_back(payment);
        const Hash256 message = coinbase_signature_message(
            coinbase, tip, payments_merkle_root(block), network().genesis_hash);
        block.transactions[0].inputs[0].signature = key_of(number).sign(message.view());
        block.header = {.previous = tip,
                        .merkle_root = merkle_root(block),
                        .time = parent.block.header.time + 10,
                        .target = network().first_target(),
                        .nonce = 0};

        // Proof of work: try nonces until the header's hash is at most the target.
        const Uint256 target = target_from_compact(block.header.target).value();
        while (!meets_target(block_hash(block.header), target)) ++block.header.nonce;
        return block;
    }

    // 6. Validation. Nobody trusts a miner: each validates a block before it passes it on.

    void receive(const Block& block) {
        const BlockHash hash = block_hash(block.header);
        if (blocks.contains(hash) || !blocks.contains(block.header.previous)) return;
        const ChainState& parent = blocks[block.header.previous];
        const std::uint32_t time = parent.block.header.time;
        const ParentContext context{.height = parent.height,
                                    .time = time,
                                    .median_time_past = time,
                                    .target = parent.block.header.target};
        // All rules: proof of work, signatures, sums, and that no coin is spent twice.
        const auto effect = check_block(block, context, parent, network(), signatures);
        if (!effect)
            return fmt::print("  {} refuses a block: {}\n", number, to_text(effect.error().reason));
        ChainState& state = blocks[hash];
        state.block = block;
        state.height = next(parent.height);
        state.coins = parent.coins;
        for (const auto& [name, coin] : effect->created)
            state.coins[name] = {CoinState::unspent, coin};
        for (const auto& [name, coin] : effect->spent) state.coins[name].state = CoinState::spent;
        broadcast(block);

        // 7. The longest chain wins. All blocks here have one target, so it has the most work.
        if (state.height <= blocks[tip].height) return;
        if (block.header.previous != tip) fmt::print("  {} changes to the longer branch\n", number);
        tip = hash;
        std::erase_if(mempool, [&](const auto& each) {
            return state.find(each.first).state != CoinState::unspent;
        });
    }
};

// 8. The world. It delivers messages, and decides who is first to find a block.

using Participants = std::deque<Participant>;

void deliver_all(Participants& all) {
    for (; !in_transit.empty(); in_transit.pop_front()) {
        Participant& receiver = all[in_transit.front().first];
        std::visit([&](const auto& message) { receiver.receive(message); },
                   in_transit.front().second);
    }
}

/// All hash equally fast, so the lowest nonce is found first. With two winners, the chain forks.
void race(Participants& all, std::size_t winners) {
    std::multimap<std::uint32_t, std::pair<std::size_t, Block>> by_nonce;
    for (Participant& miner : all) {
        const Block block = miner.mine();
        by_nonce.insert({block.header.nonce, {miner.number, block}});
    }
    for (auto found = by_nonce.begin(); winners-- > 0; ++found) {
        const auto& [miner, block] = found->second;
        fmt::print("  {} mines block {:.12} with nonce {}\n", miner,
                   to_hex_reversed(block_hash(block.header).view()), block.header.nonce);
        all[miner].receive(block);
    }
    deliver_all(all);
}

bool write_ledger(Participant& who, const char* path) {
    std::deque<Block> chain;
    for (BlockHash at = who.tip; at != network().genesis_hash; at = chain.front().header.previous)
        chain.push_front(who.blocks[at].block);
    std::ofstream file{path, std::ios::binary};
    LedgerWriter writer{network(), who.blocks[who.tip].height.value,
                        [&](ByteView bytes) { file << std::string{bytes.begin(), bytes.end()}; }};
    for (const Block& block : chain) writer.add(block);
    writer.finish();
    if (!file.flush()) fmt::print(stderr, "cannot write {}\n", path);
    return file.good();
}

}  // namespace

int main(int count, char** arguments) {
    Participants all;
    for (std::size_t i = 0; i < participant_count; ++i) all.emplace_back(i);
    Participant& cheat = all[9];
    const Transaction first = cheat.sign_payment(0, bezants(40));
    const Transaction second = cheat.sign_payment(1, bezants(40));  // of the same coin

    for (std::size_t round = 1; round <= 5; ++round) {
        fmt::print("Round {0}: {0} pays {1}\n", round, round + 1);
        all[round].receive(all[round].sign_payment(round + 1, bezants(5)));
        if (round == 2) cheat.receive(first);
        deliver_all(all);
        if (round == 2) cheat.broadcast(second);
        if (round == 3) {  // The cheat mines the second payment itself.
            cheat.mempool[second.inputs[0].previous] = second;
            cheat.broadcast(cheat.mine());
            cheat.mempool.erase(second.inputs[0].previous);
        }
        deliver_all(all);
        race(all, round == 4 ? 2 : 1);
    }
    const auto agreeing = std::ranges::count(all, all[0].tip, &Participant::tip);
    fmt::print("{} of {} agree on block {}\n", agreeing, all.size(),
               all[0].blocks[all[0].tip].height.value);
    return agreeing == std::ssize(all) && (count < 2 || write_ledger(all[0], arguments[1])) ? 0 : 1;
}
