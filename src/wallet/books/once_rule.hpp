// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>

#include "wallet/books/wallet_records.hpp"
#include "wallet/books/wallet_state.hpp"

namespace bezant {

/// What a wallet's source (a node, or the servers of a light wallet) tells it beyond the books.
struct SourceFacts {
    WalletState state{};
    Time now;
    bool lacks_seen_blocks = false;  ///< the wallet has seen a chain with more work
    Amount dust_limit{};             ///< mempools refuse smaller amounts
    /// Returns the wallet's own payments that it has only found in a block or a mempool. Another
    /// device made them, or this one before it was restored, so their idempotency keys are unknown.
    std::function<std::vector<TransactionId>()> found;
    /// Returns whether a mempool holds a payment, and nothing is known to keep it from a block.
    std::function<bool(const PaymentFacts&)> is_on_its_way;
    /// The payees of pending payments that may be the wallet's own, but cannot be verified. The
    /// wallet does not pay them until a block has shown what is true.
    std::set<PublicKeyHash> unverified_payees{};
};

/// The result of a decision, and what must be stored for it.
template <class Value>
struct Decided {
    Value value;
    ChangeSet changes{};
};

/// How a wallet makes sure that it pays each order once. There are two rules, and the network
/// decides between them:
///
/// - With a currency, each payment carries the ids of its order, and the ledger confirms an id
///   once for each payer (once_by_ids.cpp). That holds on every device, and across undone blocks.
/// - Otherwise the wallet records its idempotency keys, and a repeat spends a coin of the payment
///   that it replaces (once_by_records.cpp).
class OnceRule {
public:
    OnceRule(WalletBooks& books, const keys::Keyring& keyring, const WalletRecords& records,
             SourceFacts facts)
        : source(std::move(facts)), books_(books), keyring_(keyring), records_(records) {}
    OnceRule(const OnceRule&) = delete;
    OnceRule& operator=(const OnceRule&) = delete;
    virtual ~OnceRule() = default;

    /// Returns the payment that was made for an order, unless that is lost or abandoned. It fails
    /// if the order's key or id was used for something else.
    [[nodiscard]] virtual Result<std::optional<Receipt>, SendError> made_before(
        const SendOrder& order) const = 0;
    /// Returns the newest payment that may have been made for this order, although nothing proves
    /// that; null if there is none.
    [[nodiscard]] virtual const PaymentFacts* may_have_paid(const SendOrder& order) const = 0;
    /// Returns all payments that were made for this order, whatever their status. It fails if one
    /// of the order's ids is in use for something else.
    [[nodiscard]] virtual Result<std::set<TransactionId>, SendError> attempts_at(
        const SendOrder& order) const = 0;
    /// Whether all payments to this address are for one request.
    [[nodiscard]] virtual bool serves_one_request(const Address& payee) const = 0;
    /// Whether the order's own key or id sets it apart, so that it does not count as the repeat of
    /// a failed payment just because payee and amount are equal.
    [[nodiscard]] virtual bool is_distinct(const SendOrder& order) const = 0;
    /// Whether the ledger itself, by an order id, refuses to confirm both a failed payment and the
    /// order's new one. `is_attempt` says that `attempts_at` has returned the failed payment.
    [[nodiscard]] virtual bool is_excluded(const PaymentFacts& failed, bool is_attempt) const = 0;

    /// Adds to the coins that an order's payment must spend.
    virtual void add_coins(const SendOrder& order, std::vector<keys::SpentCoin>& coins) const = 0;
    /// Whether a payment to the wallet's first key (`lasting_key_of`) must gather these coins
    /// before they can pay an order. An order id protects only if that key owns the first input.
    [[nodiscard]] virtual bool needs_sweep(const keys::CoinChoice& choice) const = 0;
    /// Returns the outputs of an order's payment, with its change, and sorts its coins.
    [[nodiscard]] virtual Result<Decided<std::vector<Output>>, SendError> lay_out(
        keys::CoinChoice& choice, SendOrder order, Random random) const = 0;
    /// Adds what the wallet must remember of a payment that it has signed.
    virtual void record(const SendOrder& order, const Receipt& receipt,
                        WalletRecords& changes) const = 0;

    /// Returns one past the last paid key of a branch that a wallet restored from the seed phrase
    /// would find. While a node downloads blocks again, its books lack payments, so the keyring's
    /// count is used.
    [[nodiscard]] std::uint32_t restorable_keys(keys::KeyBranch branch) const {
        return source.lacks_seen_blocks ? keyring_.keys().at(std::to_underlying(branch)).used
                                        : books_.restorable_keys(branch);
    }

    const SourceFacts source;

protected:
    [[nodiscard]] PublicKeyHash first_owner() const {
        return public_key_hash(lasting_key_of(keyring_));
    }

    WalletBooks& books_;
    const keys::Keyring& keyring_;
    const WalletRecords& records_;
};

[[nodiscard]] std::shared_ptr<const OnceRule> once_by_ids(WalletBooks& books,
                                                          const keys::Keyring& keyring,
                                                          const WalletRecords& records,
                                                          SourceFacts source);
[[nodiscard]] std::shared_ptr<const OnceRule> once_by_records(WalletBooks& books,
                                                              const keys::Keyring& keyring,
                                                              const WalletRecords& records,
                                                              SourceFacts source);

}  // namespace bezant
