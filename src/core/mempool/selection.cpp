// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <queue>

#include "core/mempool/mempool.hpp"
#include "core/mempool/pool_walk.hpp"

namespace bezant {

namespace {

/// A payment together with its unconfirmed ancestors that are not selected yet.
struct Package {
    FeeRate rate;
    std::uint64_t sequence = 0;
    TransactionIndex payment;

    /// Puts the highest fee rate on top of a priority queue, and the oldest among equals.
    bool operator<(const Package& other) const {
        if (rate.pays_less_than(other.rate)) return true;
        if (other.rate.pays_less_than(rate)) return false;
        return sequence > other.sequence;
    }
};

/// Selects the package with the highest fee rate again and again, so that a child pays for its
/// parents. When a part of a package was selected, its rate is computed again.
///
/// Disconnected blocks may return chains of payments of any length. To bound the work for a
/// payment, packages have a maximum size. A payment with more ancestors is offered when enough of
/// them are selected.
class Selector {
public:
    Selector(const PoolGraph& graph, std::size_t bytes_max, std::size_t package_max,
             const PaymentSet* only)
        : graph_(graph), bytes_max_(bytes_max), package_max_(package_max), only_(only) {
        for (const TransactionIndex payment : graph.in_order()) offer(payment);
    }

    Mempool::Selection select() {
        unsigned misfits = 0;
        while (!packages_.empty() && misfits < misfits_max) {
            const Package package = packages_.top();
            packages_.pop();
            if (selected_.contains(package.payment)) continue;
            const auto members = members_of(package.payment);
            if (rate_of(members).bytes != package.rate.bytes) continue;  // there is a newer offer
            if (bytes_ + package.rate.bytes > bytes_max_) {
                ++misfits;
            } else {
                take(package, members);
                misfits = 0;
            }
        }
        return std::move(selection_);
    }

private:
    /// Selection ends after this many packages in a row did not fit into a nearly full block.
    static constexpr unsigned misfits_max = 1'000;

    /// The payment and its ancestors that are not selected. The list ends when it has more than
    /// `package_max_`.
    [[nodiscard]] std::vector<TransactionIndex> members_of(TransactionIndex payment) const {
        return walk(graph_, payment, &PoolEntry::parents, package_max_,
                    [this](TransactionIndex parent) { return !selected_.contains(parent); });
    }

    [[nodiscard]] FeeRate rate_of(const std::vector<TransactionIndex>& members) const {
        FeeRate rate;
        for (const TransactionIndex payment : members) rate.add(*graph_.find(payment));
        return rate;
    }

    /// Adds the payment's package to the queue; returns false if it is left out, or has too many
    /// payments.
    bool offer(TransactionIndex payment) {
        if (only_ != nullptr && !only_->contains(payment)) return false;
        const auto members = members_of(payment);
        if (members.size() > package_max_) return false;
        packages_.push({rate_of(members), graph_.find(payment)->sequence, payment});
        return true;
    }

    void take(const Package& package, std::vector<TransactionIndex> members) {
        std::ranges::sort(members, {}, [this](TransactionIndex payment) {
            return graph_.find(payment)->sequence;
        });
        selected_.insert(members.begin(), members.end());
        selection_.payments.insert(selection_.payments.end(), members.begin(), members.end());
        selection_.fees.value += package.rate.fee;
        bytes_ += package.rate.bytes;
        offer_descendants_of(members);
    }

    /// Offers the descendants of newly selected payments again. If the package of one is still too
    /// large, so are those of its descendants.
    void offer_descendants_of(const std::vector<TransactionIndex>& selected) {
        DistinctPayments descendants;
        const auto add_children = [&](TransactionIndex payment) {
            for (const TransactionIndex child : graph_.find(payment)->children())
                if (!selected_.contains(child)) descendants.add(child);
        };
        for (const TransactionIndex payment : selected) add_children(payment);
        for (std::size_t next = 0; next < descendants.size(); ++next)
            if (offer(descendants[next])) add_children(descendants[next]);
    }

    const PoolGraph& graph_;
    std::size_t bytes_max_;
    std::size_t package_max_;  ///< maximum number of payments in a package
    const PaymentSet* only_;
    std::size_t bytes_ = 0;
    std::priority_queue<Package> packages_;
    PaymentSet selected_;
    Mempool::Selection selection_;
};

}  // namespace

Mempool::Selection Mempool::select(std::size_t bytes_max, const PaymentSet* only) const {
    return Selector{graph_, bytes_max, std::max<std::size_t>(limits_.ancestors_max, 1), only}
        .select();
}

}  // namespace bezant
