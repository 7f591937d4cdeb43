// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <utility>

#include <tuple>
#include "core/base/check.hpp"
#include "core/crypto/hash.hpp"
#include "core/keys/signing.hpp"
#include "node/wallet/exclusion.hpp"
#include "node/wallet/node_wallet.hpp"

namespace bezant::node {

namespace {

/// Identifies what an order pays, and to whom. Its limits on the cost do not matter.
Hash256 digest_of(const SendOrder& order) {
    std::vector<Output> outputs = order.outputs;
    std::ranges::sort(outputs, {},
                      [](const Output& each) { return std::tie(each.owner, each.amount); });
    Bytes bytes;
    Encoder out{bytes};
    out.u8(static_cast<std::uint8_t>(order.meaning));
    for (const Output& output : outputs) encode(out, output);
    return sha256(bytes);
}

/// Returns whether a payment gives one of an order's payees what the order gives them. An amount
/// from which a fee is taken may differ.
bool repeats(const SendOrder& order, const PaymentFacts& payment) {
    return std::ranges::any_of(payment.transaction.outputs, [&](const Output& paid) {
        return std::ranges::any_of(order.outputs, [&](const Output& wanted) {
            return paid.owner == wanted.owner &&
                   (paid.amount == wanted.amount || order.meaning != keys::AmountMeaning::paid);
        });
    });
}

/// Returns whether a payment pays any of these owners.
bool pays_any(const PaymentFacts& payment, const std::set<PublicKeyHash>& owners) {
    return std::ranges::any_of(payment.transaction.outputs,
                               [&](const Output& paid) { return owners.contains(paid.owner); });
}

}  // namespace

/// An order repeats each failed payment of its idempotency key, and each of the same amount to one
/// of its payees.
Result<std::vector<keys::SpentCoin>, SendError> NodeWallet::coins_to_exclude_repeats(
    const SendOrder& order, bool of_any_amount) const {
    std::set<PublicKeyHash> payees;
    for (const Output& output : order.outputs) payees.insert(output.owner);
    const auto [first, end] = live_->content().invoices.equal_range(invoice_key(order));
    std::vector<keys::SpentCoin> coins;
    for (const PaymentFacts* failed : books().failed()) {
        const bool has_key = std::any_of(first, end, [&](const auto& each) {
            return each.second.receipt.payment == failed->id;
        });
        if (!has_key && !pays_any(*failed, payees)) continue;
        const bool is_repeated = has_key || repeats(order, *failed);
        if (!is_repeated && !of_any_amount) continue;
        const Exclusion exclusion = exclusion_of(*failed, books());
        if (exclusion.coin) {
            if (std::ranges::count(coins, exclusion.coin->coin, &keys::SpentCoin::coin) == 0)
                coins.push_back(*exclusion.coin);
        } else if (is_repeated &&
                   exclusion.depth < (state() == WalletState::up_to_date ? safe_confirmations
                                                                         : final_confirmations)) {
            return unexpected{SendError::cannot_exclude};
        }
    }
    return coins;
}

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

/// Failed payments of another amount to the same payee are excluded, too, if that is possible.
PaymentPlanner::Plan NodeWallet::quote(const SendOrder& order) {
    if (state() > WalletState::unsure) return unexpected{SendError::scanning};
    for (bool of_any_amount = true;; of_any_amount = false) {
        const auto required = coins_to_exclude_repeats(order, of_any_amount);
        if (!required) return unexpected{required.error()};
        Random random{next_choice_};
        auto plan = planner().choose(order, random, *required);
        if (plan && !required->empty() && !planner().fits_pool(*plan))
            plan = unexpected{SendError::chain_too_long};
        if (plan || required->empty() || !of_any_amount) return plan;
    }
}

Result<keys::UnsignedPayment, SendError> NodeWallet::prepare(const SendOrder& order) {
    auto plan = quote(order);
    if (!plan) return unexpected{plan.error()};
    auto payment = draw_up(*std::move(plan), order);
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

/// The key for change is new as long as a wallet restored from its words would find it; after
/// that, keys are reused.
Result<keys::UnsignedPayment, SendError> NodeWallet::draw_up(keys::CoinChoice choice,
                                                             const SendOrder& order) {
    next_choice_ = random_.next();
    std::vector<Output> outputs = order.outputs;
    if (order.meaning != keys::AmountMeaning::paid) outputs.front().amount = choice.paid;
    if (choice.change > Amount{}) {
        auto path = keyring_.issue(keys::KeyBranch::change);
        if (!path) path = keyring_.next_unused(keys::KeyBranch::change);
        if (!path) return unexpected{SendError::no_key_for_change};
        // A random position, so that the order does not reveal which output is change.
        const auto index = static_cast<std::ptrdiff_t>(random_.below(outputs.size() + 1));
        outputs.insert(outputs.begin() + index,
                       {choice.change, public_key_hash(keyring_.public_key(*path))});
    }
    auto payment = keys::prepare_payment(choice.coins, std::move(outputs), keyring_, file_.genesis);
    // Without change it could be the same transaction as one that was given up.
    while (live_->graph().find(transaction_id(payment.transaction)) != nullptr)
        ++payment.transaction.lock_height.value;
    return payment;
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
