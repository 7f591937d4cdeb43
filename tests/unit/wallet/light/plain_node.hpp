// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <vector>

#include "tests/support/block_builder.hpp"
#include "wallet/light/link.hpp"

namespace bezant::light {

/// A block, and what a light wallet needs in order to start after it.
struct Mined {
    Block block;
    Checkpoint checkpoint;
};

/// A node that serves light wallets in the slowest way: it walks over whole blocks for each
/// request. A copy is a second node, which may then mine a fork.
class PlainNode {
public:
    struct Coin {
        Output output;
        Height height;
        bool is_reward = false;
    };
    using Coins = std::map<OutPoint, Coin>;
    using Owners = std::set<PublicKeyHash>;

    explicit PlainNode(Parameters rules)
        : parameters(std::move(rules)),
          chain{std::make_shared<Mined>(
              Mined{parameters.genesis, Checkpoint::of_genesis(parameters)})} {}

    Parameters parameters;
    std::vector<std::shared_ptr<const Mined>> chain;
    std::vector<Transaction> mempool;
    std::size_t page_size = 3;
    std::uint32_t gap = 1;  ///< seconds from one block to the next

    /// Owns the genesis coins from which `pay` pays.
    static const test::Person& patron() {
        static const test::Person person{"patron"};
        return person;
    }
    static bool touches(const Transaction& payment, const Owners& owners) {
        const auto pays = [&](const Output& each) { return owners.contains(each.owner); };
        const auto signs = [&](const Input& each) {
            return owners.contains(public_key_hash(each.public_key));
        };
        return std::ranges::any_of(payment.outputs, pays) ||
               (!payment.is_coinbase() && std::ranges::any_of(payment.inputs, signs));
    }

    [[nodiscard]] const Checkpoint& tip() const { return chain.back()->checkpoint; }
    [[nodiscard]] std::uint32_t height() const { return tip().height().value; }

    [[nodiscard]] Coins coins(bool with_mempool) const {
        Coins all;
        for (std::uint32_t at = 0; at < chain.size(); ++at)
            for (const Transaction& each : chain[at]->block.transactions) apply(all, each, at);
        for (std::size_t i = 0; with_mempool && i < mempool.size(); ++i)
            apply(all, mempool[i], height() + 1);
        return all;
    }

    /// Mines a block of the mempool with the easiest target. Its reward goes to `miner`, if any.
    void mine(std::optional<PublicKeyHash> miner = {}) {
        const ParentContext parent = tip().recent.context();
        const Height own = next(parent.height);
        Block block{.header = {1, tip().hash, {}, parent.time + gap, {}, 0},
                    .transactions = {test::make_coinbase(own, patron(), {})}};
        block.header.target = easiest_target(parent, block.header.time, parameters);
        // So forks differ from their first block on.
        block.transactions[0].inputs[0].previous.transaction.bytes =
            sha256(as_bytes(std::to_string(++*blocks_))).bytes;
        if (miner) block.transactions[0].outputs = {{subsidy_at(own, parameters), *miner}};
        for (Transaction& each : std::exchange(mempool, {}))
            block.transactions.push_back(std::move(each));
        test::commit(block);
        test::mine(block.header);
        append(std::move(block));
    }
    void append(Block block) {
        Checkpoint after = tip();
        after.hash = block_hash(block.header);
        after.work = after.work + work_of_target(*target_from_compact(block.header.target));
        after.recent.add(block.header, parameters);
        chain.push_back(std::make_shared<Mined>(Mined{std::move(block), after}));
    }
    void mine_to(std::uint32_t wanted) {
        while (height() < wanted) mine();
    }

    /// Drops the blocks above a height, with their payments, and the mempool.
    void cut(std::uint32_t wanted) {
        chain.resize(std::size_t{wanted} + 1);
        mempool.clear();
    }

    /// Takes another node's chain if that has more work, and its mempool.
    void hear(const PlainNode& other) {
        std::vector<Transaction> payments;
        if (other.tip().work > tip().work) {
            for (auto gone = std::ranges::mismatch(chain, other.chain).in1; gone != chain.end();
                 ++gone) {
                const auto& all = (*gone)->block.transactions;
                payments.insert(payments.end(), all.begin() + 1, all.end());
            }
            chain = other.chain;
        }
        payments.insert(payments.end(), mempool.begin(), mempool.end());
        payments.insert(payments.end(), other.mempool.begin(), other.mempool.end());
        mempool.clear();
        Coins all = coins(false);
        for (const Transaction& each : payments) admit(each, all);
    }

    /// Returns a payment of the patron, which no mempool has yet.
    [[nodiscard]] Transaction gift(std::vector<Output> outputs) const {
        const Coins all = coins(true);
        const auto coin = std::ranges::find(
            all, patron().owner, [](const auto& each) { return each.second.output.owner; });
        CHECK(coin != all.end(), "the patron has a coin left");
        const test::Spend spend{coin->first, coin->second.output, &patron()};
        return test::make_payment({&spend, 1}, std::move(outputs), parameters);
    }
    /// Puts a payment of so many made-up coins into the mempool. A light wallet cannot tell, and it
    /// is far quicker than `gift`.
    const Transaction& invent(std::vector<Output> outputs, std::uint32_t inputs = 1) {
        const TransactionId parent{sha256(as_bytes("coin " + std::to_string(++*blocks_))).bytes};
        Transaction& payment = mempool.emplace_back();
        for (std::uint32_t i = 0; i < inputs; ++i)
            payment.inputs.push_back({{parent, i}, patron().public_key, {}});
        payment.outputs = std::move(outputs);
        return payment;
    }
    TransactionId pay(const PublicKeyHash& owner, Amount amount) {
        mempool.push_back(gift({{amount, owner}}));
        return transaction_id(mempool.back());
    }

    [[nodiscard]] ProvenPayment proof_of(std::uint32_t at, std::uint32_t position) const {
        const Block& block = chain.at(at)->block;
        std::vector<FullTransactionId> leaves;
        for (const Transaction& each : block.transactions)
            leaves.push_back(full_transaction_id(each));
        return {Height{at}, block.header, block.transactions.at(position),
                MerkleTree{leaves}.proof(position)};
    }

    [[nodiscard]] Link invitation(const std::string& url, std::uint32_t at) const {
        return invitation_to(url, parameters.genesis_hash, chain.at(at)->checkpoint);
    }

    /// Whether a request only waits, and has no news.
    [[nodiscard]] bool holds_back(const Request& request) const {
        const auto* question = std::get_if<GetStatus>(&request.question);
        if (question == nullptr || !question->seen) return false;
        std::vector<TransactionId> ids;
        for (const Transaction& each : waiting_for(question->owners))
            ids.push_back(transaction_id(each));
        return question->seen == GetStatus::Seen{tip().hash, digest_of(ids)};
    }

    Reply answer(const Request& request) {
        if (!std::holds_alternative<GetNetwork>(request.question) &&
            request.genesis != parameters.genesis_hash)
            return Refusal{Refusal::Why::other_network};
        return std::visit([&](const auto& question) { return reply_to(question); },
                          request.question);
    }

private:
    static void apply(Coins& all, const Transaction& payment, std::uint32_t at) {
        if (payment.outputs.empty()) return;
        for (const Input& input : payment.inputs) all.erase(input.previous);
        const TransactionId id = transaction_id(payment);
        for (std::uint32_t i = 0; i < payment.outputs.size(); ++i)
            all[{id, i}] = {payment.outputs[i], Height{at}, payment.is_coinbase() && at > 0};
    }

    bool admit(const Transaction& payment, Coins& all) {
        std::vector<Output> spent;
        for (const Input& input : payment.inputs) {
            const auto found = all.find(input.previous);
            if (found == all.end()) return false;
            const Coin& coin = found->second;
            if (coin.is_reward && height() + 1 < coin.height.value + parameters.coinbase_maturity)
                return false;
            spent.push_back(coin.output);
        }
        const Hash256 message = signature_message(payment, spent, parameters.genesis_hash);
        for (const Input& input : payment.inputs)
            if (!verify(input.public_key, message.view(), input.signature)) return false;
        apply(all, payment, height() + 1);
        mempool.push_back(payment);
        return true;
    }

    [[nodiscard]] bool has(const BlockName& block) const {
        return block.height.value <= height() &&
               chain[block.height.value]->checkpoint.hash == block.hash;
    }

    [[nodiscard]] std::vector<Transaction> waiting_for(
        const std::vector<PublicKeyHash>& asked) const {
        const Owners owners{asked.begin(), asked.end()};
        std::vector<Transaction> found;
        for (const Transaction& each : mempool)
            if (touches(each, owners)) found.push_back(each);
        return found;
    }

    Reply reply_to(const GetNetwork& question) const {
        const std::uint32_t at = question.checkpoint.value_or(Height{0}).value;
        if (at > height()) return Refusal{Refusal::Why::not_on_chain};
        return Network{parameters, chain[at]->checkpoint};
    }
    Reply reply_to(const GetStatus& question) const {
        std::uint8_t shared = 0;
        while (!has(question.locator.at(shared))) ++shared;
        return Status{tip().name(), tip().work, shared, 2, waiting_for(question.owners)};
    }
    Reply reply_to(const GetHeaders& question) const {
        if (!has(question.after)) return Refusal{Refusal::Why::not_on_chain};
        Headers reply;
        for (std::uint32_t at = question.after.height.value + 1;
             at <= height() && reply.headers.size() < question.count; ++at)
            reply.headers.push_back(chain[at]->block.header);
        return reply;
    }
    Reply reply_to(const GetPayments& question) const {
        if (!has(question.last)) return Refusal{Refusal::Why::not_on_chain};
        const Owners owners{question.owners.begin(), question.owners.end()};
        Payments reply;
        for (Height at = question.first.height; at <= question.last.height; at = next(at)) {
            const std::vector<Transaction>& all = chain[at.value]->block.transactions;
            for (std::uint32_t i = 0; i < all.size(); ++i) {
                if (!touches(all[i], owners) || Place{at, i} < question.first) continue;
                if (reply.payments.size() == page_size) return Payments{reply.payments, false};
                reply.payments.push_back(proof_of(at.value, i));
            }
        }
        return reply;
    }
    static Reply reply_to(const GetServers& /*question*/) { return Servers{}; }
    Reply reply_to(const Submit& question) {
        const auto is_in = [&](const std::vector<Transaction>& all) {
            return std::ranges::count(all, question.payment) > 0;
        };
        Coins all = coins(true);
        if (is_in(mempool) || admit(question.payment, all) ||
            std::ranges::any_of(chain,
                                [&](const auto& each) { return is_in(each->block.transactions); }))
            return Accepted{};
        return Refusal{Refusal::Why::payment, "missing_parents"};
    }

    std::shared_ptr<std::uint64_t> blocks_ = std::make_shared<std::uint64_t>();  ///< of all copies
};

/// Returns the network `local`, in which the patron has so many coins of 100 BZT.
inline Parameters local_network(std::size_t coins = 60, std::vector<Output> allocation = {}) {
    allocation.insert(allocation.end(), coins, {bezants(100), PlainNode::patron().owner});
    return built_in_parameters("local", allocation).value();
}

}  // namespace bezant::light
