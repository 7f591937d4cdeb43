// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "wallet/light/synchronizer.hpp"

namespace bezant::light {

/// A wallet without a node. Its Synchronizer brings the facts, a UserWallet decides, and this
/// applies the changes to the state that its driver stores.
class LightWallet {
public:
    /// `made` are the payments that are known to be made with these records, with or without a key.
    LightWallet(StoredState stored, keys::Keyring keyring, std::set<TransactionId> made = {});

    [[nodiscard]] Synchronizer& source() { return source_; }
    [[nodiscard]] const Synchronizer& source() const { return source_; }
    [[nodiscard]] const StoredState& stored() const { return stored_; }
    [[nodiscard]] const keys::Keyring& keyring() const { return keyring_; }
    [[nodiscard]] WalletBooks& books() const { return source_.books(); }
    /// Without a synced server, it neither pays nor makes requests.
    [[nodiscard]] UserWallet at(Time now) const;

    /// An unlocked wallet signs, and derives keys as it needs them.
    [[nodiscard]] Result<void, keys::KeyringError> unlock(const SecretBytes<64>& seed);
    void lock() { keyring_.lock(); }

    /// Returns the files that a driver must store, which keeps a base
    /// (wallet/light/stored_state.hpp).
    [[nodiscard]] SplitFile split_file(const std::optional<Hash256>& stored_base) {
        return split(stored_, stored_base);
    }

    /// Labels must pass `check_note`.
    void apply(ChangeSet changes);
    template <class Value, class Failure>
    [[nodiscard]] Result<Value, Failure> apply(Result<Decided<Value>, Failure> decided) {
        if (!decided) return unexpected{decided.error()};
        apply(std::move(decided->changes));
        return std::move(decided->value);
    }
    /// With StoredState::is_cache, returns what was applied since the last call. The driver puts
    /// that into the database first.
    [[nodiscard]] std::vector<ChangeSet> take_applied() { return std::exchange(applied_, {}); }

    // These apply the decisions of the same name.
    [[nodiscard]] Result<Receipt, SendError> pay(const SendOrder& order, Time now) {
        return apply(at(now).pay(order));
    }
    [[nodiscard]] Result<keys::UnsignedPayment, SendError> prepare(const SendOrder& order,
                                                                   Time now) {
        return apply(at(now).prepare(order));
    }
    [[nodiscard]] Result<void> abandon(const TransactionId& payment, Time now);
    [[nodiscard]] Result<RequestReport> request(const RequestTerms& terms, Time now);
    /// Keeps and offers a payment of the wallet's coins that was signed elsewhere.
    [[nodiscard]] Result<void> submit(const Transaction& payment, Time now);

private:
    [[nodiscard]] std::vector<TransactionId> found() const;

    StoredState stored_;
    keys::Keyring keyring_;
    Synchronizer source_{stored_, keyring_};
    std::set<TransactionId> made_;
    std::vector<ChangeSet> applied_;
};

}  // namespace bezant::light
