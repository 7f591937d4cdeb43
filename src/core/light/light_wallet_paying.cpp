// SPDX-License-Identifier: Apache-2.0
// How a light wallet hands out addresses, and pays.
#include <algorithm>

#include "core/keys/signing.hpp"
#include "core/light/light_wallet.hpp"

namespace bezant::light {

namespace {

Hash256 key_of(const SendOrder& order) { return sha256(as_bytes(order.idempotency_key)); }

}  // namespace

Result<PublicKeyHash> LightWallet::address_for(const std::string& note) {
    if (auto plain = check_note(note); !plain) return unexpected{plain.error()};
    constexpr keys::KeyBranch branch = keys::KeyBranch::receiving;
    const auto owner_at = [&](std::uint32_t index) {
        return public_key_hash(keyring_.public_key({branch, index}));
    };
    const auto is_unpaid = [&](std::uint32_t index) {
        return books().received_by(owner_at(index), 0, true) == Amount{};
    };
    const keys::BranchKeys& known = keyring_.keys().front();
    if (known.issued > known.used && is_unpaid(known.issued - 1)) {
        const auto last = memory_.address_notes.find(owner_at(known.issued - 1));
        if (last != memory_.address_notes.end() && last->second == note) return last->first;
    }
    auto path = keyring_.issue(branch);
    while (path && !is_unpaid(path->index)) path = keyring_.issue(branch);
    if (!path) path = keyring_.next_unused(branch);
    if (!path) return unexpected{input_error(problem_of(ProblemKind::lacks_keys, {}).text)};
    memory_.address_notes[owner_at(path->index)] = note;
    change();
    return owner_at(path->index);
}

std::optional<std::uint64_t> LightWallet::fee_rate(Time now) const {
    std::optional<std::uint64_t> lowest;
    for (const Session& session : sessions_) {
        if (is_level(session, now))
            lowest = std::min(lowest.value_or(UINT64_MAX), session.status->fee_rate);
    }
    return lowest;
}

Result<std::optional<Receipt>, SendError> LightWallet::made_before(const SendOrder& order) const {
    if (order.idempotency_key.empty()) return std::nullopt;
    for (const PaidOrder& paid : memory_.orders) {
        const PaymentFacts* payment = books().graph().find(paid.receipt.payment);
        if (paid.key != key_of(order) || payment == nullptr ||
            books().status_of(payment) >= PaymentStatus::lost)
            continue;
        if (paid.order != bezant::digest_of(order)) return unexpected{SendError::key_of_another};
        return paid.receipt;
    }
    return std::nullopt;
}

// The same order in the same state gives the same coins, so the fee that was shown is the one paid.
// The key after the watched ones has not been shown to anybody, so observers cannot repeat the
// choice.
Random LightWallet::random_for(const SendOrder& order) const {
    Bytes bytes;
    Encoder out{bytes};
    const keys::BranchKeys& branch = keyring_.keys().front();
    out.fields(branch.keys[std::min<std::size_t>(watched().front(), branch.keys.size() - 1)],
               bezant::digest_of(order), static_cast<std::uint64_t>(memory_.orders.size()));
    const Hash256 hash = sha256(bytes);
    return Random{Decoder{hash.view()}.u64("seed")};
}

PaymentPlanner::Plan LightWallet::quote(const SendOrder& order, Time now) const {
    if (level_servers(now).empty() || state(now) > WalletState::unsure)
        return unexpected{SendError::scanning};
    std::set<TransactionId> of_key;
    for (const PaidOrder& paid : memory_.orders) {
        if (!order.idempotency_key.empty() && paid.key == key_of(order))
            of_key.insert(paid.receipt.payment);
    }
    const WalletState present = state(now);
    return plan_order(order, books(), of_key, present, random_for(order));
}

Result<Receipt, SendError> LightWallet::pay(const SendOrder& order, Time now) {
    const auto before = made_before(order);
    if (!before) return unexpected{before.error()};
    if (*before) return **before;
    return carry_out(quote(order, now), order, now);
}

Result<Receipt, SendError> LightWallet::carry_out(const PaymentPlanner::Plan& plan,
                                                  const SendOrder& order, Time now) {
    CHECK(check_note(order.label), "the caller has checked the note");
    if (!keyring_.is_unlocked()) return unexpected{SendError::locked};
    if (level_servers(now).empty()) return unexpected{SendError::scanning};
    if (!plan) return unexpected{plan.error()};
    Random random = random_for(order);
    const auto payment = payment_of(*plan, order, books(), keyring_, random);
    if (!payment) return unexpected{payment.error()};
    const auto done = keys::sign(*payment, keyring_, memory_.parameters.genesis_hash);
    CHECK(done && done->is_complete(), "an unlocked wallet signs what it prepared");
    const Receipt receipt{
        .payment = transaction_id(done->transaction), .paid = plan->paid, .fee = plan->fee};
    keep_own(done->transaction, now);
    if (!order.idempotency_key.empty())
        memory_.orders.push_back({key_of(order), bezant::digest_of(order), receipt});
    if (!order.label.empty()) memory_.payment_notes[receipt.payment] = order.label;
    return receipt;
}

// It may spend change of a payment that another device of the owner has made, which is kept, too.
void LightWallet::keep_own(const Transaction& payment, Time now) {
    std::vector<WalletBooks::Payment> parents;
    for (const Input& input : payment.inputs) {
        if (const auto* parent = books().graph().find(input.previous.transaction))
            parents.push_back(parent);
    }
    std::vector<PaymentFacts> kept;
    for (const PaymentFacts* ancestor : books().with_ancestors(std::move(parents)))
        kept.push_back(*ancestor);
    kept.push_back(facts_of(payment, {}, next(chain().tip().height()), now));
    for (PaymentFacts& facts : kept) learn(std::move(facts));
    // If it was given up or has expired, it begins anew.
    PaymentFacts& own = memory_.payments.at(transaction_id(payment));
    own.is_given_up = false;
    own.seen_at = now;
}

Result<keys::UnsignedPayment, SendError> LightWallet::prepare(const SendOrder& order, Time now) {
    const auto plan = quote(order, now);
    if (!plan) return unexpected{plan.error()};
    Random random = random_for(order);
    auto payment = payment_of(*plan, order, books(), keyring_, random);
    change();  // the key for its change
    return payment;
}

Result<void> LightWallet::submit(const Transaction& payment, Time now) {
    const PaymentFacts facts = facts_of(payment, {}, {}, {});
    (void)books();
    if (!concerns({}, facts.spent, keyring_) || !ledger_->may_be_valid(payment)) {
        return unexpected{input_error("this is not a signed payment of this wallet's coins",
                                      "give the file that 'bezant wallet sign' wrote")};
    }
    keep_own(payment, now);
    return {};
}

bool LightWallet::is_delivered(const TransactionId& payment) const {
    const PaymentFacts* facts = books().graph().find(payment);
    return facts != nullptr && (ledger_->holds(payment) || books().on_chain(facts) != nullptr);
}

Result<void> LightWallet::give_up(const TransactionId& payment, Time now) {
    const auto found = memory_.payments.find(payment);
    if (found == memory_.payments.end() || !concerns({}, found->second.spent, keyring_))
        return unexpected{input_error("this wallet has made no payment of this id")};
    if (level_servers(now).empty())
        return unexpected{input_error(std::string{to_text(SendError::scanning)})};
    if (is_delivered(payment))
        return unexpected{input_error("the payment is confirmed, or waits in a server's mempool",
                                      "it cannot be given up")};
    found->second.is_given_up = true;
    change();
    return {};
}

}  // namespace bezant::light
