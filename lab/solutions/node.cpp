// SPDX-License-Identifier: Apache-2.0
// A node that passes all stages of handout.md. It replaces node.cpp of the starter for C++.
//
// Each valid block keeps its own copy of the coins that exist after it. So a block on any branch is
// checked in the same way, and a reorganisation has nothing to undo. A real node has too many coins
// for that: it keeps one set, and for each block what it has spent.
#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "plumbing.hpp"

using Amount = std::uint64_t;
using Height = std::uint32_t;

constexpr Amount subsidy = 1'000'000'000;
constexpr std::size_t max_bytes = 20'000;  ///< of a transaction, and of a block
constexpr Height maturity = 3;             ///< a reward can be spent so many blocks later
constexpr std::size_t median_blocks = 11;
constexpr std::uint64_t future_seconds = 7'200;
constexpr std::uint32_t coinbase_index = 0xffffffff;

// ---- Hashes and signatures

Hash double_hash(const Bytes& message) { return sha256(sha256(message)); }

Hash tagged_hash(const std::string& tag, const Bytes& message) {
    return sha256(join(sha256(tag), sha256(tag), message));
}

Hash block_hash(const Header& header) { return double_hash(encode_header(header)); }

Hash owner_of(const PublicKey& key) { return tagged_hash("bezant/public-key", join(key)); }

Hash id_of(const Transaction& transaction) {
    return tagged_hash("bezant/transaction-id", encode_unsigned(transaction));
}

Hash merkle_root(std::span<const Transaction> transactions) {
    std::vector<Hash> level;
    for (const auto& each : transactions) level.push_back(double_hash(encode_transaction(each)));
    while (level.size() > 1) {
        std::vector<Hash> parents;
        for (std::size_t i = 0; i + 1 < level.size(); i += 2) {
            parents.push_back(double_hash(join(level[i], level[i + 1])));
        }
        if (level.size() % 2 == 1) parents.push_back(level.back());
        level = parents;
    }
    return level.empty() ? Hash{} : level.front();
}

std::span<const Transaction> payments_of(const Block& block) {
    return std::span(block.transactions).subspan(1);
}

Hash payment_hash(const Hash& genesis_hash, const Transaction& payment,
                  const std::vector<Output>& spent) {
    Bytes message = join(genesis_hash, encode_unsigned(payment));
    for (const Output& each : spent) message = join(message, encode_output(each));
    return tagged_hash("bezant/signature", message);
}

Hash coinbase_hash(const Hash& genesis_hash, const Block& block) {
    Transaction coinbase = block.transactions.at(0);
    coinbase.inputs.at(0).transaction = Hash{};
    return tagged_hash("bezant/coinbase",
                       join(genesis_hash, block.header.previous, encode_unsigned(coinbase),
                            merkle_root(payments_of(block))));
}

bool is_signed(const Transaction& transaction, const Hash& message) {
    return std::ranges::all_of(transaction.inputs, [&](const Input& input) {
        return ed25519::verify(input.public_key, message, input.signature);
    });
}

// ---- Payments and coins

/// A payment or block breaks the rule that the exception names.
struct Invalid : std::runtime_error {
    using std::runtime_error::runtime_error;
};

void require(bool condition, const char* rule) {
    if (!condition) throw Invalid(rule);
}

struct Coin {
    Output output;
    Height mature_at = 0;  ///< the lowest height of a block that may spend it
};

/// The id of a transaction, and a position among its outputs.
using CoinName = std::pair<Hash, std::uint32_t>;
using Coins = std::map<CoinName, Coin>;

void add_coins(Coins& coins, const Transaction& transaction, Height mature_at = 0) {
    const Hash id = id_of(transaction);
    for (std::uint32_t index = 0; index < transaction.outputs.size(); ++index) {
        coins[{id, index}] = {transaction.outputs[index], mature_at};
    }
}

Amount total(const std::vector<Output>& outputs) {
    Amount sum = 0;
    for (const Output& each : outputs) {
        require(each.amount <= UINT64_MAX - sum, "amount_overflow");
        sum += each.amount;
    }
    return sum;
}

/// Checks the rules that a coinbase shares with payments.
void check_transaction(const Transaction& transaction) {
    require(transaction.version == 1, "unknown_transaction_version");
    for (const Output& each : transaction.outputs) require(each.amount > 0, "zero_output");
}

/// Returns the output that each input spends in a block of this height, or throws Invalid.
std::vector<Output> spent_by(const Transaction& payment, const Coins& coins, Height height) {
    std::vector<Output> spent;
    std::set<CoinName> names;
    for (const Input& input : payment.inputs) {
        const CoinName name{input.transaction, input.index};
        require(names.insert(name).second, "duplicate_input");
        require(coins.contains(name), "unknown_coin or coin_already_spent");
        const Coin& coin = coins.at(name);
        require(coin.mature_at <= height, "immature_coinbase");
        require(coin.output.owner == owner_of(input.public_key), "wrong_owner");
        spent.push_back(coin.output);
    }
    return spent;
}

/// Spends and makes coins as the payment does in a block of this height, and returns its fee. An
/// invalid payment throws Invalid, and leaves the coins as they are.
Amount apply_payment(const Hash& genesis_hash, const Transaction& payment, Coins& coins,
                     Height height) {
    check_transaction(payment);
    require(encode_transaction(payment).size() <= max_bytes, "oversized_transaction");
    require(!payment.inputs.empty(), "no_inputs");
    require(!payment.outputs.empty(), "no_outputs");
    require(payment.lock_height <= height, "locked");
    const std::vector<Output> spent = spent_by(payment, coins, height);
    require(total(payment.outputs) <= total(spent), "outputs_exceed_inputs");
    require(is_signed(payment, payment_hash(genesis_hash, payment, spent)), "bad_signature");
    for (const Input& input : payment.inputs) coins.erase({input.transaction, input.index});
    add_coins(coins, payment);
    return total(spent) - total(payment.outputs);
}

// ---- Blocks

/// A valid block, and through `parent` all blocks before it.
struct Chain {
    Block block;
    Hash hash;
    Height height = 0;
    const Chain* parent = nullptr;
    Coins coins;  ///< the unspent coins after this block
};

/// Returns the median time of the last blocks. The next block must be later.
std::uint32_t median_time(const Chain& chain) {
    std::vector<std::uint32_t> times;
    for (const Chain* each = &chain; each && times.size() < median_blocks; each = each->parent) {
        times.push_back(each->block.header.time);
    }
    std::ranges::sort(times);
    return times[times.size() / 2];
}

/// Compares hash and target as numbers of 32 bytes, from the highest byte down.
bool meets_target(const Header& header) {
    const Bytes mantissa = encode_number(header.target, 3);
    const int shift = static_cast<int>(header.target >> 24) - 3;
    const Hash hash = block_hash(header);
    for (int i = 31; i >= 0; --i) {
        const std::uint8_t limit = i >= shift && i < shift + 3 ? mantissa[i - shift] : 0;
        if (hash[i] != limit) return hash[i] < limit;
    }
    return true;
}

bool is_coinbase(const Transaction& transaction) {
    return transaction.inputs.size() == 1 && transaction.inputs[0].index == coinbase_index;
}

void check_header(const Header& header, const Chain& parent, std::uint64_t now) {
    require(header.version == 1, "unknown_block_version");
    require(header.target == parent.block.header.target, "wrong_target");
    require(meets_target(header), "insufficient_work");
    require(header.time > median_time(parent), "time_too_early");
    require(header.time <= now + future_seconds, "time_too_late");
}

void check_coinbase(const Hash& genesis_hash, const Block& block, Height height) {
    require(!block.transactions.empty() && is_coinbase(block.transactions[0]), "missing_coinbase");
    require(std::ranges::none_of(payments_of(block), is_coinbase), "extra_coinbase");
    const Transaction& coinbase = block.transactions[0];
    check_transaction(coinbase);
    require(coinbase.lock_height == height, "coinbase_wrong_height");
    require(is_signed(coinbase, coinbase_hash(genesis_hash, block)), "coinbase_bad_signature");
}

/// Returns the chain that ends with this block, or throws Invalid.
Chain extend(const Hash& genesis_hash, const Chain& parent, const Block& block, std::uint64_t now) {
    const Height height = parent.height + 1;
    check_header(block.header, parent, now);
    require(encode_block(block).size() <= max_bytes, "oversized_block");
    require(block.header.merkle_root == merkle_root(block.transactions), "merkle_root_mismatch");
    check_coinbase(genesis_hash, block, height);
    Coins coins = parent.coins;
    Amount fees = 0;
    for (const auto& each : payments_of(block)) {
        fees += apply_payment(genesis_hash, each, coins, height);
    }
    require(total(block.transactions[0].outputs) <= subsidy + fees, "coinbase_overclaims");
    add_coins(coins, block.transactions[0], height + maturity);
    return {block, block_hash(block.header), height, &parent, coins};
}

/// Returns the payments of the blocks that only the old chain has, oldest first.
std::vector<Transaction> payments_left(const Chain* old_chain, const Chain* new_chain) {
    std::vector<Transaction> payments;
    while (old_chain != new_chain) {
        if (new_chain->height > old_chain->height) {
            new_chain = new_chain->parent;
        } else {
            const auto left = payments_of(old_chain->block);
            payments.insert(payments.begin(), left.begin(), left.end());
            old_chain = old_chain->parent;
        }
    }
    return payments;
}

// ---- The node

/// The valid payments that wait for the next block, in an order in which that block may have them.
struct Mempool {
    Coins coins;  ///< the unspent coins after all its payments
    std::vector<Transaction> payments = {};
    Amount fees = 0;
};

Json block_message(const std::string& peer, const Chain& chain) {
    return {{"to", peer}, {"type", "block"}, {"block", chain.block}};
}

Json sending(const std::vector<Json>& messages) { return {{"send", messages}}; }

class Node {
public:
    Node(const PrivateKey& private_key, const Block& genesis)
        : private_key_(private_key),
          public_key_(ed25519::public_key(private_key)),
          owner_(owner_of(public_key_)),
          genesis_hash_(block_hash(genesis.header)) {
        add_coins(mempool_.coins, genesis.transactions.at(0));
        chains_[genesis_hash_] = {genesis, genesis_hash_, 0, nullptr, mempool_.coins};
        tip_ = &chains_.at(genesis_hash_);
    }

    Json on_compute(const Json& event) const { return {{"value", compute(event)}}; }

    Json on_status(const Json&) const {
        std::map<std::string, Amount> balances;
        for (const auto& [name, coin] : tip_->coins) {
            balances[to_hex(coin.output.owner)] += coin.output.amount;
        }
        std::vector<Hash> ids;
        for (const Transaction& each : mempool_.payments) ids.push_back(id_of(each));
        return {{"tip", tip_->hash}, {"balances", balances}, {"mempool", ids}};
    }

    Json on_payment(const Json& event) {
        const auto payment = event.at("payment").get<Transaction>();
        if (!add_to_mempool(payment)) return {};
        std::vector<Json> messages;
        for (const std::string& peer : peers_) {
            if (event.at("from") == peer) continue;
            messages.push_back({{"to", peer}, {"type", "payment"}, {"payment", payment}});
        }
        return sending(messages);
    }

    Json on_pay(const Json& event) const {
        const Output paid{event.at("amount").get<Amount>(), event.at("owner").get<Hash>()};
        const Amount needed = paid.amount + event.at("fee").get<Amount>();
        Transaction payment{1, {}, {paid}, 0};
        std::vector<Output> spent;
        for (const auto& [amount, name] : spendable_coins()) {
            if (total(spent) >= needed) break;
            payment.inputs.push_back({name.first, name.second, public_key_, {}});
            spent.push_back({amount, owner_});
        }
        if (total(spent) < needed) return {{"payment", nullptr}};
        if (total(spent) > needed) payment.outputs.push_back({total(spent) - needed, owner_});
        const Signature signature = sign(payment_hash(genesis_hash_, payment, spent));
        for (Input& input : payment.inputs) input.signature = signature;
        return {{"payment", payment}};
    }

    Json on_mine(const Json& event) const {
        const Input miner{{}, coinbase_index, public_key_, {}};
        const Output reward{subsidy + mempool_.fees, owner_};
        const auto time = std::max(event.at("time").get<std::uint32_t>(), median_time(*tip_) + 1);
        Block block{{1, tip_->hash, {}, time, tip_->block.header.target, 0}, mempool_.payments};
        block.transactions.insert(block.transactions.begin(),
                                  Transaction{1, {miner}, {reward}, next_height()});
        block.transactions[0].inputs[0].signature = sign(coinbase_hash(genesis_hash_, block));
        // The root covers the signature, so it comes second.
        block.header.merkle_root = merkle_root(block.transactions);
        while (!meets_target(block.header)) ++block.header.nonce;
        return {{"block", block}};
    }

    Json on_block(const Json& event) {
        const auto block = event.at("block").get<Block>();
        const Json& sender = event.at("from");
        if (chains_.contains(block_hash(block.header))) return {};
        if (!chains_.contains(block.header.previous)) return keep_orphan(block, sender);
        const Chain* best = connect(block, event.at("time").get<std::uint64_t>());
        if (best == tip_) return {};
        change_tip(best);
        std::vector<Json> messages;
        for (const std::string& peer : peers_) {
            if (sender == peer && best->block == block) continue;
            messages.push_back(block_message(peer, *best));
        }
        return sending(messages);
    }

    Json on_connected(const Json& event) {
        const auto peer = event.at("peer").get<std::string>();
        peers_.insert(peer);
        if (tip_->height == 0) return {};
        return sending({block_message(peer, *tip_)});
    }

    Json on_get_block(const Json& event) const {
        const auto found = chains_.find(event.at("hash").get<Hash>());
        if (found == chains_.end() || event.at("from").is_null()) return {};
        return sending({block_message(event.at("from"), found->second)});
    }

private:
    Height next_height() const { return tip_->height + 1; }

    Signature sign(const Hash& message) const { return ed25519::sign(private_key_, message); }

    Json compute(const Json& event) const {
        const auto what = event.at("what").get<std::string>();
        if (what == "block_hash") return block_hash(event.at("header"));
        if (what == "owner") return owner_of(event.at("public_key").get<PublicKey>());
        if (what == "id") return id_of(event.at("transaction"));
        if (what == "coinbase_hash") return coinbase_hash(genesis_hash_, event.at("block"));
        if (what == "merkle_root") {
            return merkle_root(event.at("transactions").get<std::vector<Transaction>>());
        }
        const auto payment = event.at("transaction").get<Transaction>();
        const Hash hash = payment_hash(genesis_hash_, payment, event.at("spent"));
        if (what == "payment_hash") return hash;
        if (what == "sign") return sign(hash);
        if (what == "verify") return is_signed(payment, hash);
        throw std::invalid_argument("the event asks for the unknown value " + what);
    }

    /// Returns the own coins that a new payment may spend. The largest come first, which keeps the
    /// payment small.
    std::multimap<Amount, CoinName, std::greater<>> spendable_coins() const {
        std::multimap<Amount, CoinName, std::greater<>> own;
        for (const auto& [name, coin] : mempool_.coins) {
            if (coin.output.owner == owner_ && coin.mature_at <= next_height()) {
                own.emplace(coin.output.amount, name);
            }
        }
        return own;
    }

    /// Adds the payment if it is valid, and returns whether it is. One that is in the mempool
    /// already finds its coins spent.
    bool add_to_mempool(const Transaction& payment) {
        try {
            mempool_.fees += apply_payment(genesis_hash_, payment, mempool_.coins, next_height());
        } catch (const Invalid& rule) {
            log_line("payment", id_of(payment), "is refused:", rule.what());
            return false;
        }
        mempool_.payments.push_back(payment);
        return true;
    }

    /// Keeps a block until its parent is there. The hash does not tell a tampered copy from the
    /// true block, so both stay.
    Json keep_orphan(const Block& block, const Json& sender) {
        std::vector<Block>& siblings = orphans_[block.header.previous];
        if (std::ranges::count(siblings, block) == 0) siblings.push_back(block);
        if (sender.is_null()) return {};
        return sending(
            {Json{{"to", sender}, {"type", "get_block"}, {"hash", block.header.previous}}});
    }

    /// Adds a block whose parent is there, and the orphans that wait for it. Returns the highest of
    /// them, or the tip if none is higher.
    const Chain* connect(const Block& first, std::uint64_t now) {
        const Chain* best = tip_;
        for (std::deque<Block> waiting{first}; !waiting.empty(); waiting.pop_front()) {
            const Block& block = waiting.front();
            const Hash hash = block_hash(block.header);
            try {
                const Chain& parent = chains_.at(block.header.previous);
                chains_.emplace(hash, extend(genesis_hash_, parent, block, now));
            } catch (const Invalid& rule) {
                log_line("block", hash, "is refused:", rule.what());
                continue;
            }
            if (chains_.at(hash).height > best->height) best = &chains_.at(hash);
            for (const Block& orphan : orphans_[hash]) waiting.push_back(orphan);
            orphans_.erase(hash);
        }
        return best;
    }

    void change_tip(const Chain* new_tip) {
        const std::vector<Transaction> left = payments_left(tip_, new_tip);
        const Mempool old = std::exchange(mempool_, Mempool{new_tip->coins});
        tip_ = new_tip;
        for (const Transaction& payment : left) add_to_mempool(payment);
        for (const Transaction& payment : old.payments) add_to_mempool(payment);
    }

    PrivateKey private_key_;
    PublicKey public_key_;
    Hash owner_;
    Hash genesis_hash_;
    std::map<Hash, Chain> chains_;  ///< every valid block; a std::map never moves its values
    const Chain* tip_ = nullptr;
    std::map<Hash, std::vector<Block>> orphans_;  ///< by the hash of the parent that they wait for
    Mempool mempool_;
    std::set<std::string> peers_;
};

int main(int argc, char** argv) { return run<Node>(argc, argv); }
