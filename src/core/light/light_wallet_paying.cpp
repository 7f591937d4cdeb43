// SPDX-License-Identifier: Apache-2.0
// How a light wallet hands out addresses, and pays.
#include <algorithm>

#include "core/keys/signing.hpp"
#include "core/light/light_wallet.hpp"

namespace bezant::light {

namespace {

Hash256 key_of(const SendOrder& order) { return sha256(as_bytes(order.idempotency_key)); }

/// Nodes relay no lower fee rate by default, so a lower advice does not bound the others.
constexpr std::uint64_t usual_fee_rate_min = 2;

/// Keeps the note of an address that another payer has got before, as far as there is room.
void add_note(std::string& notes, const std::string& note) {
    if (note.empty() || (" / " + notes + " / ").contains(" / " + note + " / ")) return;
    const std::string both = notes.empty() ? note : notes + " / " + note;
    if (both.size() <= note_bytes_max) notes = both;
}

}  // namespace

// A key stays marked as used when its block leaves the chain. A wallet from the words would not see
// that, so new addresses and change count the gap limit from what the present chain shows.
keys::Keyring LightWallet::restorable_keys() const {
    std::set<std::pair<std::size_t, std::uint32_t>> paid;
    for (const PaymentFacts& payment : books().graph().all()) {
        if (books().on_chain(&payment) == nullptr) continue;
        for (const Output& output : payment.transaction.outputs) {
            if (const auto path = keyring_.path_of(output.owner))
                paid.emplace(static_cast<std::size_t>(path->branch), path->index);
        }
    }
    keys::AccountKeys all = keyring_.keys();
    for (keys::BranchKeys& branch : all) branch.used = 0;
    for (const auto& [branch, index] : paid) {
        if (index < all.at(branch).used + keyring_.gap_limit()) all.at(branch).used = index + 1;
    }
    return keys::Keyring{keyring_.account(), keyring_.gap_limit(), std::move(all)};
}

Result<PublicKeyHash> LightWallet::address_for(const std::string& note) {
    if (auto plain = check_note(note); !plain) return unexpected{plain.error()};
    const keys::Keyring restorable = restorable_keys();
    const keys::BranchKeys& known = restorable.keys().front();
    const std::size_t end =
        std::min<std::size_t>(known.keys.size(), known.used + restorable.gap_limit());
    if (known.used == end)
        return unexpected{input_error(problem_of(ProblemKind::lacks_keys, {}).text)};
    const auto owner_at = [&](std::uint32_t index) { return public_key_hash(known.keys[index]); };
    // The lowest comes first: unpaid, then the last one with this note, a new one, one without a
    // note, and the oldest.
    const auto rank_of = [&](std::uint32_t index) {
        const auto kept = memory_.address_notes.find(owner_at(index));
        const bool has_note = kept != memory_.address_notes.end();
        return std::tuple{books().received_by(owner_at(index), 0, true) > Amount{},
                          !(has_note && kept->second == note && index + 1 == known.issued),
                          index < known.issued, has_note && kept->second != note, index};
    };
    auto best = rank_of(known.used);
    for (std::uint32_t index = known.used + 1; index < end; ++index)
        best = std::min(best, rank_of(index));
    const std::uint32_t index = std::get<4>(best);
    keyring_.note_issued(index + 1);
    std::string& notes = memory_.address_notes[owner_at(index)];
    if (index < known.issued && notes.empty() && !note.empty()) notes = "(no note)";
    add_note(notes, note);
    change();
    return owner_at(index);
}

bool LightWallet::is_shared(const PublicKeyHash& owner, const std::string& note) const {
    const auto notes = memory_.address_notes.find(owner);
    return notes != memory_.address_notes.end() && notes->second != note;
}

bool LightWallet::has_new_address() const {
    const keys::BranchKeys& known = keyring_.keys().front();
    return std::max(known.used, known.issued) <
           restorable_keys().keys().front().used + keyring_.gap_limit();
}

// With the lowest advice, one liar could have every payment refused.
std::optional<std::uint64_t> LightWallet::fee_rate(Time now) const {
    std::set<std::uint64_t> rates;
    for (const Session& session : sessions_) {
        if (is_level(session, now)) rates.insert(session.status->fee_rate);
    }
    if (rates.empty()) return std::nullopt;
    const std::uint64_t lowest = std::clamp<std::uint64_t>(*rates.begin(), usual_fee_rate_min,
                                                           UINT64_MAX / peers_factor_max);
    const auto above = rates.upper_bound(lowest * peers_factor_max);
    return above == rates.begin() ? *above : *std::prev(above);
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
    // The owner was told that she may pay it again, but the servers hold it after all.
    const auto has_come_back = [&](const PaymentFacts* payment) {
        return payment->is_given_up && repeats(order, *payment);
    };
    if (std::ranges::any_of(books().waiting(), has_come_back))
        return unexpected{SendError::cannot_exclude};
    auto plan = plan_order(order, books(), of_key, state(now), random_for(order));
    // Servers would refuse it only after it was signed, and it would reserve its coins.
    const auto is_dust = [&](const Output& output) {
        return (order.meaning == keys::AmountMeaning::paid ? output.amount : plan->paid) <
               keys::dust_limit(order.fee.units_per_byte);
    };
    if (plan && std::ranges::any_of(order.outputs, is_dust)) return unexpected{SendError::dust};
    return plan;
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
    const auto payment = draw_up(*plan, order);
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
    // These begin anew: an ancestor that was given up and has come back, because the payment needs
    // it, and the payment itself, which may have been given up or have expired.
    std::vector renewed{transaction_id(payment)};
    for (const PaymentFacts* ancestor : books().with_ancestors(std::move(parents))) {
        kept.push_back(*ancestor);
        if (ancestor->is_given_up && books().status_of(ancestor) < PaymentStatus::lost)
            renewed.push_back(ancestor->id);
    }
    kept.push_back(facts_of(payment, {}, next(chain().tip().height()), now));
    for (PaymentFacts& facts : kept) learn(std::move(facts));
    for (const TransactionId& id : renewed) {
        PaymentFacts& known = memory_.payments.at(id);
        known.is_given_up = false;
        known.seen_at = now;
    }
}

Result<keys::UnsignedPayment, SendError> LightWallet::prepare(const SendOrder& order, Time now) {
    const auto plan = quote(order, now);
    if (!plan) return unexpected{plan.error()};
    return draw_up(*plan, order);
}

Result<keys::UnsignedPayment, SendError> LightWallet::draw_up(const keys::CoinChoice& choice,
                                                              const SendOrder& order) {
    Random random = random_for(order);
    keys::Keyring restorable = restorable_keys();
    auto payment = payment_of(choice, order, books(), restorable, random);
    CHECK(keyring_.merge(restorable.keys(), restorable.gap_limit()), "they are the same keys");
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

Result<void> LightWallet::check_giving_up(const TransactionId& payment, Time now) const {
    const auto found = memory_.payments.find(payment);
    if (found == memory_.payments.end() || !concerns({}, found->second.spent, keyring_))
        return unexpected{input_error("this wallet has made no payment of this id")};
    if (level_servers(now).empty())
        return unexpected{input_error(std::string{to_text(SendError::scanning)})};
    const auto refuses = [&](const Session& each) { return is_refused(each, payment, now); };
    if (is_delivered(payment) && std::ranges::none_of(sessions_, refuses))
        return unexpected{input_error("the payment is confirmed, or waits in a server's mempool",
                                      "it cannot be given up")};
    return {};
}

// The payments that spend its change are given up with it. A stranger's payment that it spends from
// may count as lost from now on. The blocks that must pass before it or a descendant is paid again
// (exclusion.hpp) are counted from here, too.
Result<void> LightWallet::give_up(const TransactionId& payment, Time now) {
    if (auto allowed = check_giving_up(payment, now); !allowed) return allowed;
    std::set<TransactionId> with_descendants;
    const auto descends = [&](const Input& input) {
        return with_descendants.contains(input.previous.transaction);
    };
    for (const PaymentFacts* each : books().with_ancestors(books().waiting())) {
        if (each->id != payment && std::ranges::none_of(each->transaction.inputs, descends))
            continue;
        with_descendants.insert(each->id);
        const auto kept = memory_.payments.find(each->id);
        if (kept == memory_.payments.end()) continue;
        kept->second.seen_height = next(chain().tip().height());
        if (concerns({}, kept->second.spent, keyring_)) kept->second.is_given_up = true;
    }
    memory_.payments.at(payment).is_given_up = true;
    change();
    return {};
}

}  // namespace bezant::light
