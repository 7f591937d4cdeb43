// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/ledger.hpp"

#include <algorithm>

#include "core/ledger/codec.hpp"
#include "tests/torture/node.hpp"

namespace bezant::torture {

namespace {

void add(Recount& recount, const Transaction& transaction) {
    const TransactionId id = transaction_id(transaction);
    const bool is_payment = !transaction.is_coinbase();
    if (is_payment) recount.payments.insert(id);
    if (transaction.inputs.size() == 1) recount.spent_alone.insert(transaction.inputs[0].previous);
    for (const Input& input : transaction.inputs) {
        if (is_payment && recount.coins.erase(input.previous) == 0)
            broken(Promise::coins, hash_text(id) + " spends a coin that its chain does not have");
    }
    for (std::uint32_t i = 0; i < transaction.outputs.size(); ++i) {
        const Output& output = transaction.outputs[i];
        recount.coins[{id, i}] = {output, recount.height, !is_payment && recount.height != 0};
        recount.outputs[{id, i}] = output;
        recount.paid.emplace(output.owner, OutPoint{id, i});
    }
}

}  // namespace

std::optional<Chain> Ledger::chain(Node& node, const std::string& tip) {
    Chain chain;
    for (std::string hash = tip; hash != hash_text(BlockHash{});) {
        if (!blocks_.contains(hash)) {
            const Answer bytes = node.call("getblock", json::array{hash, 0});
            if (!bytes) return std::nullopt;
            const Block block = block_from_bytes(from_hex(bytes.text()).value()).value();
            if (hash_text(block_hash(block.header)) != hash ||
                merkle_root(block) != block.header.merkle_root)
                broken(Promise::loss, node.name + " gives other bytes for the block " + hash);
            blocks_.emplace(hash, block);
        }
        chain.push_back(&blocks_.at(hash));
        hash = hash_text(chain.back()->header.previous);
    }
    std::ranges::reverse(chain);
    return chain;
}

std::optional<Recount> Ledger::recount(Node& node, const std::string& tip) {
    const auto blocks = chain(node, tip);
    if (!blocks) return std::nullopt;
    Recount recount;
    recount.blocks = *blocks;
    for (const Block* block : *blocks) {
        if (block != blocks->front()) ++recount.height;
        for (const Transaction& transaction : block->transactions) add(recount, transaction);
    }
    return recount;
}

}  // namespace bezant::torture
