// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <boost/unordered/unordered_flat_set.hpp>
#include <cstdint>
#include <vector>

#include "cli/verify/checked_ledger.hpp"
#include "study/report/blocks/block_text.hpp"
#include "study/report/blocks/shown_path.hpp"

namespace bezant::show {

/// Where a transaction is in a chain.
struct Place {
    Height height;
    std::uint32_t position = 0;  ///< 0: the coinbase
};

/// A valid chain in memory, in which transactions and coins can be looked up.
class IndexedLedger {
public:
    struct IndexedTransaction {
        Place place;
        TransactionId id;
    };

    /// The ledger must have its blocks.
    explicit IndexedLedger(cli::CheckedLedger checked);

    [[nodiscard]] const LedgerAccount& account() const { return checked_.account; }
    [[nodiscard]] const Parameters& parameters() const { return account().parameters; }
    /// The blocks by height, genesis first.
    [[nodiscard]] const std::vector<Block>& blocks() const { return checked_.blocks; }
    /// All transactions, in the order of the chain.
    [[nodiscard]] const std::vector<IndexedTransaction>& transactions() const {
        return transactions_;
    }
    [[nodiscard]] const Transaction& transaction(Place place) const {
        return blocks()[place.height.value].transactions[place.position];
    }
    [[nodiscard]] const Archive::Sums& sums(Height height) const { return sums_[height.value]; }
    /// The work of the chain up to this height.
    [[nodiscard]] const Uint256& work(Height height) const { return work_[height.value]; }
    [[nodiscard]] std::uint32_t confirmations(Height height) const {
        return account().height.value - height.value + 1;
    }
    [[nodiscard]] Signers voters(Height height) const {
        return checked_.voters.contains(height) ? checked_.voters.at(height) : Signers{};
    }
    [[nodiscard]] bool is_spent(const OutPoint& coin) const { return spent_.contains(coin); }

    /// The coins that a transaction spends, one for each input; none for a coinbase.
    [[nodiscard]] std::vector<SpentCoin> spent_by(Place place) const;
    [[nodiscard]] report::SpendingTransaction spending(Place place) const;
    [[nodiscard]] report::ShownBlock shown_block(Height height) const;
    [[nodiscard]] report::ShownPath shown_path(Place place) const;

private:
    void add_block(Height height);

    cli::CheckedLedger checked_;
    std::vector<IndexedTransaction> transactions_;
    boost::unordered_flat_map<TransactionId, Place, DigestHasher> places_;
    boost::unordered_flat_set<OutPoint, OutPointHasher> spent_;
    std::vector<Archive::Sums> sums_;
    std::vector<Uint256> work_;
};

}  // namespace bezant::show
