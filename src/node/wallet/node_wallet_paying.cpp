// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <utility>

#include <tuple>
#include "core/base/check.hpp"
#include "core/books/orders.hpp"
#include "core/crypto/hash.hpp"
#include "core/keys/signing.hpp"
#include "node/wallet/node_wallet.hpp"

namespace bezant::node {

const PaymentFacts* NodeWallet::may_have_paid(const SendOrder& order) const {
    if (order.idempotency_key.starts_with(random_key_prefix)) return nullptr;
    const PaymentFacts* newest = nullptr;
    for (const TransactionId& id : live_->content().found) {
        const PaymentFacts* const payment = live_->graph().find(id);
        if (payment == nullptr || books().status_of(payment) >= PaymentStatus::lost ||
            !repeats(order, *payment))
            continue;
        if (newest == nullptr || payment->seen_height > newest->seen_height) newest = payment;
    }
    if (newest == nullptr || !label({LabelKind::payment, newest->id.bytes}).empty()) return nullptr;
    const auto is_its_key = [&](const auto& each) {
        return each.second.receipt.payment == newest->id;
    };
    return std::ranges::any_of(live_->content().invoices, is_its_key) ? nullptr : newest;
}

PaymentPlanner::Plan NodeWallet::quote(const SendOrder& order) {
    if (state() > WalletState::unsure) return unexpected{SendError::scanning};
    std::set<TransactionId> of_key;
    const auto [first, end] = live_->content().invoices.equal_range(invoice_key(order));
    for (auto each = first; each != end; ++each) of_key.insert(each->second.receipt.payment);
    return plan_order(order, live_->books(), of_key, state(), Random{next_choice_});
}

Result<keys::UnsignedPayment, SendError> NodeWallet::prepare(const SendOrder& order) {
    auto plan = quote(order);
    if (!plan) return unexpected{plan.error()};
    auto payment = draw_up(*plan, order);
    std::ignore = live_->add({});  // the key for its change
    return payment;
}

NodeWallet::Paid NodeWallet::pay(const SendOrder& order) {
    const auto before = made_before(order);
    if (!before) return unexpected{before.error()};
    if (*before) return **before;
    return carry_out(quote(order), order);
}

NodeWallet::Paid NodeWallet::bump(const TransactionId& payment, const FeeOrder& fee) {
    if (const auto* const known = live_->graph().find(payment);
        known != nullptr && driver_.participant().mempool().find(payment) &&
        refusal_by_peers(*known, true))
        return unexpected{SendError::not_relayed};
    return carry_out(planner().bump(payment, fee, keyring_), {});
}

NodeWallet::Paid NodeWallet::merge(Amount amount_max, const FeeOrder& fee) {
    return carry_out(planner().merge(amount_max, fee), {});
}

Result<keys::UnsignedPayment, SendError> NodeWallet::draw_up(const keys::CoinChoice& choice,
                                                             const SendOrder& order) {
    next_choice_ = random_.next();
    return payment_of(choice, order, books(), keyring_, random_);
}

NodeWallet::Paid NodeWallet::carry_out(PaymentPlanner::Plan plan, const SendOrder& order) {
    if (!keyring_.is_unlocked()) return unexpected{SendError::locked};
    if (state() > WalletState::unsure) return unexpected{SendError::scanning};
    if (!plan) return unexpected{plan.error()};
    const auto payment = draw_up(*plan, order);
    if (!payment) return unexpected{payment.error()};
    const auto done = keys::sign(*payment, keyring_, file_.genesis);
    CHECK(done && done->is_complete(), "an unlocked wallet signs what it prepared");
    const Height height = next(live_->scanned_height());
    LiveWallet::Deeds deeds{
        .payments = {facts_of(done->transaction, payment->spent, height, options_.clock())}};
    const Receipt receipt{
        .payment = deeds.payments.front().id, .paid = plan->paid, .fee = plan->fee};
    if (!order.idempotency_key.empty())
        deeds.invoices.push_back({invoice_key(order), digest_of(order), receipt});
    if (!order.label.empty())
        deeds.labels.push_back({{LabelKind::payment, receipt.payment.bytes}, order.label});
    if (!order.payee.empty())
        deeds.labels.push_back({{LabelKind::payee, receipt.payment.bytes}, order.payee});
    has_new_deeds_ = true;
    const auto sent = submit(done->transaction, std::move(deeds));
    const PaymentFacts* const stored = live_->graph().find(receipt.payment);
    // A full pool can evict a payment at once, after it was stored.
    if (!sent && stored != nullptr) {
        PaymentFacts withdrawn = *stored;
        withdrawn.is_given_up = true;
        live_->learn(withdrawn);
        std::ignore = live_->add({});
    }
    update();
    if (!sent) return unexpected{sent.error()};
    if (const auto obstacle = refusal_by_peers(*stored)) note_stuck(*stored, *obstacle, stuck_);
    return receipt;
}

Hash256 NodeWallet::invoice_key(const SendOrder& order) const {
    Bytes named;
    Encoder out{named};
    out.raw(id_.view());
    out.raw(as_bytes(order.idempotency_key));
    return sha256(named);
}

/// A key has several payments if earlier ones were given up. Released programs forgot those.
Result<std::optional<Receipt>, SendError> NodeWallet::made_before(const SendOrder& order) const {
    if (order.idempotency_key.empty()) return std::nullopt;
    const Invoice* made = nullptr;
    PaymentStatus best = PaymentStatus::abandoned;
    const auto [first, end] = live_->content().invoices.equal_range(invoice_key(order));
    for (auto each = first; each != end; ++each) {
        const PaymentFacts* const payment = live_->graph().find(each->second.receipt.payment);
        if (payment == nullptr || books().status_of(payment) >= best) continue;
        best = books().status_of(payment);
        made = &each->second;
    }
    // One that was given up may be in a block that the wallet lacks.
    if (made == nullptr && first != end && live_->state() != WalletState::up_to_date)
        return unexpected{SendError::scanning};
    if (first == end && may_have_paid(order) != nullptr) return unexpected{SendError::may_be_paid};
    if (made == nullptr) return std::nullopt;
    if (made->order != digest_of(order)) return unexpected{SendError::key_of_another};
    return made->receipt;
}

Result<void> NodeWallet::give_up(const TransactionId& payment) {
    const auto refusal = [](std::string_view why) {
        return unexpected{input_error(std::string{why})};
    };
    const PaymentFacts* const first = live_->graph().find(payment);
    if (!books().item_of(first)) return refusal("the wallet has no payment of this id");
    if (books().status_of(first) == PaymentStatus::confirmed || first->transaction.is_coinbase())
        return refusal("the payment is confirmed, or a reward: it cannot be given up");
    if (books().status_of(first) == PaymentStatus::abandoned)
        return refusal("the payment was given up already");
    if (state() > WalletState::unsure) return refusal(to_text(SendError::scanning));
    const Mempool& pool = driver_.participant().mempool();
    if (pool.find(payment) && !refusal_by_peers(*first) &&
        std::ranges::count(live_->offered(options_.clock()), first) > 0) {
        return refusal(
            "the payment waits for a block in this node's mempool: speed it up with "
            "bumppayment, or give it up when it has waited for two weeks");
    }
    LiveWallet::Deeds deeds{.payments = {*first}};
    std::set<TransactionId> listed{payment};
    for (std::size_t next = 0; next < deeds.payments.size(); ++next) {
        deeds.payments[next].is_given_up = true;
        for (std::uint32_t i = 0; i < deeds.payments[next].transaction.outputs.size(); ++i)
            for (const PaymentFacts* child : live_->graph().spenders({deeds.payments[next].id, i}))
                if (listed.insert(child->id).second) deeds.payments.push_back(*child);
    }
    if (auto added = live_->add(std::move(deeds)); !added) return added;
    has_new_deeds_ = true;
    if (const auto held = pool.find(payment)) driver_.handle(PaymentExpired{*held});
    update();
    return {};
}

}  // namespace bezant::node
