// SPDX-License-Identifier: Apache-2.0
// How a node carries out what its UserWallet decides: it stores each payment through the scanner,
// which writes the wallet's database, and then submits the payment to its own mempool.
#include <algorithm>
#include <tuple>

#include "node/wallet/node_wallet.hpp"

namespace bezant::node {

/// Returns the UserWallet for this moment. `found` are the payments of the wallet's coins that were
/// made on another device or before a restore, so that their idempotency keys are unknown.
UserWallet NodeWallet::decider() {
    const Mempool& pool = driver_.participant().mempool();
    const auto is_on_its_way = [this, &pool](const PaymentFacts& payment) {
        return pool.find(payment.id) && !refusal_by_peers(payment) &&
               std::ranges::count(scanner_->offered(options_.clock()), &payment) > 0;
    };
    const std::set<TransactionId>& found = scanner_->content().found;
    return {scanner_->books(),
            keyring_,
            records(),
            {.state = state(),
             .now = options_.clock(),
             .lacks_seen_blocks = scanner_->state() != WalletState::up_to_date,
             .dust_limit = pool.limits().dust_limit,
             .found = [&found] { return std::vector(found.begin(), found.end()); },
             .is_on_its_way = is_on_its_way}};
}

Result<keys::UnsignedPayment, SendError> NodeWallet::prepare(const SendOrder& order) {
    auto decided = decider().prepare(order);
    if (!decided) return unexpected{decided.error()};
    std::ignore = scanner_->add(decided->changes);  // at worst, a key for change is used again
    return std::move(decided->value);
}

/// Speeds up a payment by a child with a higher fee (CPFP). It fails if all peers refuse the
/// payment itself, because a child cannot help then.
NodeWallet::Paid NodeWallet::bump(const TransactionId& payment, const FeeOrder& fee) {
    if (const auto* const known = scanner_->graph().find(payment);
        known != nullptr && driver_.participant().mempool().find(payment) &&
        refusal_by_peers(*known, /*by_all=*/true))
        return unexpected{SendError::not_relayed};
    const UserWallet wallet = decider();
    return carry_out(wallet.sign(wallet.planner().bump(payment, fee, keyring_)));
}

NodeWallet::Paid NodeWallet::merge(Amount amount_max, const FeeOrder& fee) {
    const UserWallet wallet = decider();
    return carry_out(wallet.sign(wallet.planner().merge(amount_max, fee)));
}

/// Stores and submits a signed payment. An order that was paid before only returns its receipt.
NodeWallet::Paid NodeWallet::carry_out(const UserWallet::Payment& decided) {
    if (!decided) return unexpected{decided.error()};
    const auto& [receipt, changes] = *decided;
    if (!changes.made) return receipt;
    has_new_changes_ = true;
    // An order id needs the lasting key as its payer, so the coins may first be swept to that key.
    // Only such a sweep can be a new ancestor. It pays nobody else, so it is safe to send first.
    for (const PaymentFacts& ancestor : changes.payments) {
        if (scanner_->graph().find(ancestor.id) != nullptr) continue;
        if (auto swept = submit(ancestor.transaction); !swept) return unexpected{swept.error()};
    }
    const auto sent = submit(changes.made->transaction, &changes);
    const PaymentFacts* const stored = scanner_->graph().find(receipt.payment);
    // `submit` can fail after it has stored the payment, if a full mempool evicts that at once.
    // The user then gets an error, so abandon the payment, or the wallet would send it again.
    if (!sent && stored != nullptr) {
        PaymentFacts abandoned = *stored;
        abandoned.is_abandoned = true;
        scanner_->learn(abandoned);
        std::ignore = scanner_->add({});  // writes what `learn` has added
    }
    update();
    if (!sent) return unexpected{sent.error()};
    if (const auto obstacle = refusal_by_peers(*stored)) note_stuck(*stored, *obstacle, stuck_);
    return receipt;
}

Result<void> NodeWallet::abandon(const TransactionId& payment) {
    const auto changes = decider().abandon(payment);
    if (!changes) return unexpected{changes.error()};
    if (auto added = scanner_->add(*changes); !added) return added;
    has_new_changes_ = true;
    if (const auto held = driver_.participant().mempool().find(payment))
        driver_.handle(PaymentExpired{*held});  // drops it from the mempool
    update();
    return {};
}

}  // namespace bezant::node
