// SPDX-License-Identifier: Apache-2.0
// Passes a light wallet's facts to UserWallet, and applies its decisions to the state in memory.
#include "wallet/light/light_wallet.hpp"

namespace bezant::light {

LightWallet::LightWallet(StoredState stored, keys::Keyring keyring, std::set<TransactionId> made)
    : stored_(std::move(stored)), keyring_(std::move(keyring)), made_(std::move(made)) {}

// No server tells its dust limit. That limit follows from a fee rate, and a server advises at least
// that rate, so the wallet derives the limit from the advice. Without a synced server there is no
// advice, and the state `catching_up` keeps the wallet from paying.
UserWallet LightWallet::at(Time now) const {
    const auto rate = source_.fee_rate(now);
    return {books(),
            keyring_,
            stored_.records,
            {.state = rate ? source_.state(now) : WalletState::catching_up,
             .now = now,
             .dust_limit = keys::dust_limit(std::min<std::uint64_t>(rate.value_or(0), UINT32_MAX)),
             .found = [this] { return found(); },
             .is_on_its_way =
                 [this, now](const PaymentFacts& payment) {
                     return source_.is_delivered(payment.id) &&
                            !source_.is_refused(payment.id, now);
                 },
             .unverified_payees = source_.ledger().unverified_payees()}};
}

// Returns the wallet's own payments that `made_` lacks. They may be from another device, or from
// before a restore. In a browser, `made_` starts empty each time the wallet is opened.
std::vector<TransactionId> LightWallet::found() const {
    std::vector<TransactionId> ids;
    for (const PaymentFacts* payment : books().own_payments())
        if (!made_.contains(payment->id)) ids.push_back(payment->id);
    std::ranges::sort(ids);
    return ids;
}

Result<void, keys::KeyringError> LightWallet::unlock(const SecretBytes<64>& seed) {
    const std::pair before{keyring_.key_count(), keyring_.gap_limit()};
    const bool has_lacked = keyring_.lacks_keys();
    if (auto unlocked = keyring_.unlock(seed); !unlocked) return unlocked;
    keyring_.upgrade_gap_limit();
    // Unlocking may derive keys or raise the gap limit. Servers must then be asked about more keys.
    if (before != std::pair{keyring_.key_count(), keyring_.gap_limit()})
        source_.follow_keys(has_lacked);
    return {};
}

void LightWallet::apply(ChangeSet changes) {
    for (const auto& [subject, note] : changes.records.labels)
        CHECK(check_note(note), "the caller has checked the note");
    const auto keep = [&](const PaymentFacts& facts) {
        PaymentFacts& kept = stored_.payments.try_emplace(facts.id, facts).first->second;
        // A known payment keeps its facts, and takes only the user's decision, such as abandoning.
        copy_decision(facts, kept);
        source_.change(kept);
    };
    std::ranges::for_each(changes.payments, keep);
    if (changes.made) {
        keep(*changes.made);
        made_.insert(changes.made->id);
    }
    stored_.records.add(changes.records);
    if (stored_.recent) stored_.recent->records.add(changes.records);
    source_.change_records();
    if (changes.issued) {
        keyring_.note_issued(changes.issued->index + 1, changes.issued->branch);
        if (changes.issued->branch == keys::KeyBranch::receiving) source_.follow_keys();
    }
    // In a terminal (`is_cache`) the driver takes these changes, and stores them in a database.
    if (stored_.is_cache) applied_.push_back(std::move(changes));
}

Result<void> LightWallet::abandon(const TransactionId& payment, Time now) {
    auto changes = at(now).abandon(payment);
    if (!changes) return unexpected{changes.error()};
    apply(*std::move(changes));
    return {};
}

Result<RequestReport> LightWallet::request(const RequestTerms& terms, Time now) {
    if (auto plain = check_note(terms.note); !plain) return unexpected{plain.error()};
    if (stored_.ignores_crumbs && terms.amount > Amount{} && keys::is_crumb(terms.amount)) {
        return unexpected{
            input_error(phrase("this wallet ignores such small amounts"),
                        phrase("ask for at least {amount} BZT", {{"amount", keys::crumb_limit}}))};
    }
    return apply(at(now).request(terms));
}

Result<void> LightWallet::submit(const Transaction& payment, Time now) {
    // Given an empty transaction, `concerns` tests only whether a spent coin is the wallet's.
    if (!concerns({}, facts_of(payment, {}, {}, {}).spent, keyring_) ||
        !source_.ledger().may_be_valid(payment)) {
        return unexpected{input_error("this is not a signed payment of this wallet's coins",
                                      "give the file that 'bezant wallet sign' wrote")};
    }
    apply(at(now).keep(payment, {}));
    return {};
}

}  // namespace bezant::light
