// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>

#include "wallet/light/problem.hpp"

namespace bezant::light {

/// Asks one server for the payments of some owners in a range of blocks, a page at a time. A wallet
/// and a club's books both read the chain through it. Only a reply moves it on, so after a lost
/// reply it asks the same question again.
///
/// It proves that each payment is in the block of the header that comes with it. The caller must
/// prove that this block is on its chain. Nothing proves that the server has left no payment out.
class Scan {
public:
    Scan(std::vector<PublicKeyHash> owners, Height after, const BlockName& last)
        : owners_(std::move(owners)), after_(after), last_(last), next_{next(after), 0} {}

    [[nodiscard]] bool is_done() const { return owners_.empty(); }
    [[nodiscard]] const BlockName& last() const { return last_; }
    /// Returns the height up to which the server has answered for the present batch of owners.
    [[nodiscard]] Height height() const { return Height{next_.height.value - 1}; }
    [[nodiscard]] GetPayments question() const {
        const auto batch = std::span{owners_}.last(batch_size());
        return {.first = next_, .last = last_, .owners = {batch.begin(), batch.end()}};
    }

    /// Takes the next payment of a reply. Fails unless its Merkle proof holds, it is in the range,
    /// and it follows the one before. After a failure the scan is of no use.
    [[nodiscard]] Result<void, ProblemKind> take(const ProvenPayment& payment) {
        const Place place{payment.height, payment.proof.position};
        if (payment.transaction.is_coinbase() != (place.position == 0) ||
            !proves(payment.proof, full_transaction_id(payment.transaction),
                    payment.header.merkle_root))
            return unexpected{ProblemKind::false_proof};
        if (place.height > last_.height) return unexpected{ProblemKind::stale_proof};
        if (place < next_) return unexpected{ProblemKind::malformed};
        next_ = {place.height, place.position + 1};
        return {};
    }
    /// Goes on to the next batch of owners; a request names at most `owners_max`. Call it after a
    /// reply with `is_complete`. A payment comes once in each batch that it concerns.
    void end_batch() {
        owners_.resize(owners_.size() - batch_size());
        next_ = {next(after_), 0};
    }

private:
    [[nodiscard]] std::size_t batch_size() const { return std::min(owners_.size(), owners_max); }

    std::vector<PublicKeyHash> owners_;  ///< still to ask for; the present batch is at the end
    Height after_;
    BlockName last_;
    Place next_;  ///< where the next page begins
};

}  // namespace bezant::light
