// SPDX-License-Identifier: Apache-2.0
#include "node/serving/payment_prover.hpp"

#include <algorithm>
#include <map>

#include "node/serving/limits.hpp"

namespace bezant::serving {

namespace {

constexpr std::size_t kept_blocks_max = 4;

/// Merges the histories of owners in the chain's order, up to the end of a block.
class MergedHistory {
public:
    MergedHistory(const store::IndexReader& index, const light::GetPayments& question)
        : index_(index), last_(question.last.height) {
        const light::Place first = std::max(question.first, light::Place{Height{1}, 0});
        look_up(question.owners, {first.height, first.position});
    }

    [[nodiscard]] bool is_over() const { return next_.empty(); }
    [[nodiscard]] std::size_t lookups() const { return lookups_; }

    [[nodiscard]] store::TransactionLocation take() {
        const auto taken = next_.extract(next_.begin());
        look_up(taken.mapped(), {taken.key().height, taken.key().position + 1});
        return taken.key();
    }

private:
    void look_up(std::span<const PublicKeyHash> owners, const store::TransactionLocation& from) {
        const auto locations = index_.next_entries(owners, from);
        lookups_ += owners.size();
        for (std::size_t i = 0; i < owners.size(); ++i) {
            const auto& location = locations[i];
            if (location && location->height <= last_) next_[*location].push_back(owners[i]);
        }
    }

    store::IndexReader index_;
    Height last_;
    /// The owners by their next transaction.
    std::map<store::TransactionLocation, std::vector<PublicKeyHash>> next_;
    std::size_t lookups_ = 0;
};

/// What a page has taken so far.
struct PageCost {
    std::size_t blocks = 0;
    std::size_t block_bytes = 0;
    std::size_t reply_bytes = 0;

    /// Counts the bytes of all blocks but the last, so that a large one is not read for one
    /// payment.
    [[nodiscard]] bool is_enough() const {
        return blocks >= page_blocks_max || block_bytes >= page_block_bytes_max ||
               reply_bytes >= light::reply_bytes_max / 2;
    }
};

std::size_t bytes_at_most(const light::ProvenPayment& payment) {
    constexpr std::size_t header_and_numbers = 100;
    return header_and_numbers + encoded_size(payment.transaction) +
           payment.proof.siblings.size() * sizeof(Hash256);
}

}  // namespace

light::Payments PaymentProver::find(const light::GetPayments& question,
                                    const store::LedgerIndex& index, const Archive& archive) {
    const BlockTree& tree = archive.blocks();
    MergedHistory history{index.reader(), question};
    light::Payments page;
    PageCost cost;
    const ReadBlock* block = nullptr;
    while (!history.is_over()) {
        const auto [height, position] = history.take();
        const BlockHash& hash = tree[tree.ancestor(archive.stored_tip(), height)].hash;
        if (block == nullptr || block->hash != hash) {
            ++cost.blocks;
            cost.block_bytes += block == nullptr ? 0 : block->bytes;
            block = &read(hash, index.ledger());
        }
        if (position >= block->block.transactions.size())
            index.ledger().database().fail("the index names a transaction that its block lacks");
        page.payments.push_back({.height = height,
                                 .header = block->block.header,
                                 .transaction = block->block.transactions[position],
                                 .proof = block->tree.proof(position)});
        cost.reply_bytes += bytes_at_most(page.payments.back());
        if (cost.is_enough() || page.payments.size() == light::proofs_max ||
            history.lookups() >= page_lookups_max)
            break;
    }
    page.is_complete = history.is_over();
    return page;
}

// The archive would look up each coin of a block that it loads, and keep them.
const PaymentProver::ReadBlock& PaymentProver::read(const BlockHash& hash,
                                                    const store::StoredLedger& ledger) {
    if (const auto kept = std::ranges::find(blocks_, hash, &ReadBlock::hash);
        kept != blocks_.end()) {
        blocks_.splice(blocks_.begin(), blocks_, kept);
        return blocks_.front();
    }
    auto block = ledger.block(hash);
    if (!block) ledger.database().fail("a block of the best chain is not in the store");
    std::vector<FullTransactionId> ids;
    ids.reserve(block->transactions.size());
    for (const Transaction& each : block->transactions) ids.push_back(full_transaction_id(each));
    const std::size_t bytes = encoded_size(*block);
    if (blocks_.size() == kept_blocks_max) blocks_.pop_back();
    blocks_.push_front({hash, *std::move(block), MerkleTree{ids}, bytes});
    return blocks_.front();
}

}  // namespace bezant::serving
