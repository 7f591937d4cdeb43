// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "wallet/light/synchronizer.hpp"

namespace bezant::light {

/// A wallet without a node. Its Synchronizer gathers payments from servers, a UserWallet decides,
/// and this class applies the decisions to the state, which the caller (the driver) stores.
class LightWallet {
public:
    /// `made` lists the payments that this copy of the wallet has made. `stored` has their
    /// idempotency keys, if any. Any other payment that spends the wallet's coins may come from
    /// another device, so its idempotency key is unknown.
    LightWallet(StoredState stored, keys::Keyring keyring, std::set<TransactionId> made = {});

    [[nodiscard]] Synchronizer& source() { return source_; }
    [[nodiscard]] const Synchronizer& source() const { return source_; }
    [[nodiscard]] const StoredState& stored() const { return stored_; }
    [[nodiscard]] const keys::Keyring& keyring() const { return keyring_; }
    [[nodiscard]] WalletBooks& books() const { return source_.books(); }
    /// Returns the UserWallet for this moment. Unless a server is synced, it refuses to pay and to
    /// make payment requests.
    [[nodiscard]] UserWallet at(Time now) const;

    /// An unlocked wallet signs, and derives keys as it needs them.
    [[nodiscard]] Result<void, keys::KeyringError> unlock(const SecretBytes<64>& seed);
    void lock() { keyring_.lock(); }

    /// Encodes the state as a large base file and a small file of later changes. `stored_base` is
    /// the checksum of the base that the driver has.
    [[nodiscard]] SplitFile split_file(const std::optional<Hash256>& stored_base) {
        return split(stored_, stored_base);
    }

    /// Applies a decision, in memory. The texts of its labels must pass `check_note`.
    void apply(ChangeSet changes);
    template <class Value, class Failure>
    [[nodiscard]] Result<Value, Failure> apply(Result<Decided<Value>, Failure> decided) {
        if (!decided) return unexpected{decided.error()};
        apply(std::move(decided->changes));
        return std::move(decided->value);
    }
    /// If a database keeps the wallet's records (StoredState::is_cache), returns the decisions that
    /// were applied since the last call. The driver stores them there before it writes the state.
    [[nodiscard]] std::vector<ChangeSet> take_applied() { return std::exchange(applied_, {}); }

    // These call the method of UserWallet with the same name, and apply its decision.
    [[nodiscard]] Result<Receipt, SendError> pay(const SendOrder& order, Time now) {
        return apply(at(now).pay(order));
    }
    [[nodiscard]] Result<keys::UnsignedPayment, SendError> prepare(const SendOrder& order,
                                                                   Time now) {
        return apply(at(now).prepare(order));
    }
    [[nodiscard]] Result<void> abandon(const TransactionId& payment, Time now);
    [[nodiscard]] Result<RequestReport> request(const RequestTerms& terms, Time now);
    /// Keeps a payment of the wallet's coins that was signed elsewhere, to be sent to the servers.
    [[nodiscard]] Result<void> submit(const Transaction& payment, Time now);

private:
    /// Returns the sorted ids of the payments of the wallet's coins that are not in `made_`.
    [[nodiscard]] std::vector<TransactionId> found() const;

    StoredState stored_;
    keys::Keyring keyring_;
    Synchronizer source_{stored_, keyring_};
    std::set<TransactionId> made_;
    std::vector<ChangeSet> applied_;
};

}  // namespace bezant::light
