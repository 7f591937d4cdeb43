// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>

#include "wallet/books/orders.hpp"
#include "wallet/books/wallet_records.hpp"

namespace bezant {

/// The terms of a request for money. A *standing* request can be paid any number of times; a
/// *single* one is for one payment, or its instalments.
struct RequestTerms {
    Amount amount{};  ///< 0 if the payer chooses
    std::string note{};
    bool is_standing = false;
    /// The last request is returned again if it has these terms, and nobody has paid it.
    bool may_repeat_last = false;
    /// On a network with a currency, the topic of a single request follows from this text, so the
    /// same key gives the same request on each device. It must not be empty there: a caller who has
    /// no name for the request makes a random one that begins with `random_key_prefix`.
    std::string key{};
    // For dues on such a network: the name of their run, and the member who owes them.
    std::string run{};
    std::string member{};
};

/// A single request that is paid after its withdrawal counts as paid.
enum class RequestState : std::uint8_t { open, paid_in_part, paid, paid_more_than_once, withdrawn };
[[nodiscard]] std::string_view to_text(RequestState state);

/// A request, and what the present chain has paid for it.
struct RequestReport {
    PublicKeyHash owner;
    PaymentRequest request;
    std::string note;
    RequestState state{};
    // A block with unusually little work counts as less than one confirmation (usual_work.hpp).
    Amount received{};  ///< with a full confirmation; for a single request, less refunds
    Amount waiting{};   ///< without one, including payments whose block was undone
    std::vector<TransactionId> payments{};  ///< of both sums, newest first
    PaymentTopic topic{};
    std::string run{};
    std::string member{};

    [[nodiscard]] Address address() const { return {owner, topic}; }
};

/// Returns the note of a member's request for dues, such as "Dues, June: Mia".
[[nodiscard]] std::string note_of_dues(std::string_view title, std::string_view run,
                                       std::string_view member);
/// Returns the note of a request for dues without its run and member. If the owner has changed that
/// text, it may have a name anywhere, and must not become public; the result is then "Dues".
[[nodiscard]] std::string title_of_dues(const RequestReport& request);

/// Makes all decisions of a person's wallet, for node, terminal and phone: pay, repeat, abandon,
/// which address. It changes nothing, and is valid until its books or records change.
class UserWallet {
public:
    /// Chooses the network's OnceRule: order ids if it has a currency, and otherwise the records.
    UserWallet(WalletBooks& books, const keys::Keyring& keyring, const WalletRecords& records,
               SourceFacts source)
        : books_(books),
          keyring_(keyring),
          records_(records),
          once_((currency() ? once_by_ids : once_by_records)(books, keyring, records,
                                                             std::move(source))),
          source_(once_->source) {}

    [[nodiscard]] Time now() const { return source_.now; }

    [[nodiscard]] const std::optional<Currency>& currency() const {
        return books_.ledger().parameters().currency;
    }

    // Paying (user_wallet_paying.cpp and user_wallet_signing.cpp).

    using Payment = Result<Decided<Receipt>, SendError>;
    /// Returns the payment that was made for an order, unless that is lost or abandoned.
    [[nodiscard]] Result<std::optional<Receipt>, SendError> made_before(
        const SendOrder& order) const;
    struct PaidTo {
        Amount sum;  ///< less the confirmed refunds of these payments
        std::optional<Receipt> newest;
    };
    /// Returns what own payments that have not failed give an address, or only those of one amount.
    /// It is linear in the wallet's own payments.
    [[nodiscard]] PaidTo paid_to(const Address& payee, std::optional<Amount> only = {}) const;

    /// Returns whether an own payment that has not failed pays this key hash, with any topic.
    [[nodiscard]] bool has_paid(const PublicKeyHash& owner) const;

    struct EarlierPayment {
        Receipt receipt;
        bool is_of_order = false;  ///< it has the order's idempotency key, and is not just similar
    };
    /// Finds a payment that a person should see before she pays an order with one payee. That is
    /// the payment of its idempotency key or, unless she `may_repeat`, the newest one of any device
    /// that gave the payee the same amount; for a single request, any amount. Failed payments do
    /// not count. It is linear in the wallet's own payments.
    [[nodiscard]] std::optional<EarlierPayment> paid_before(SendOrder order, bool may_repeat) const;
    /// Returns the newest payment that may have been made for this order, although the records
    /// lack its idempotency key; null if there is none, or the owner has given it a comment.
    [[nodiscard]] const PaymentFacts* may_have_paid(const SendOrder& order) const {
        return once_->may_have_paid(order);
    }
    /// Returns by how much the wallet's own payments that were seen or confirmed after this time,
    /// in seconds since 1970, have lowered its money, fees included. Those that can never be
    /// confirmed do not count.
    [[nodiscard]] Amount spent_after(std::int64_t time) const;
    /// Returns the coins that `pay` or `prepare` would choose.
    [[nodiscard]] PaymentPlanner::Plan quote(const SendOrder& order) const;
    /// Signs a payment for an order, unless `made_before` finds one: then nothing changes. If the
    /// new payment repeats one that is lost or abandoned, no chain can have both.
    [[nodiscard]] Payment pay(const SendOrder& order) const;
    /// Signs what the planner has planned, such as a fee bump (CPFP) or a merge of coins.
    [[nodiscard]] Payment sign(const PaymentPlanner::Plan& plan, const SendOrder& order = {}) const;
    [[nodiscard]] Amount dust_limit() const { return source_.dust_limit; }
    [[nodiscard]] PaymentPlanner planner() const { return PaymentPlanner{books_}; }
    /// Makes a payment for another machine to sign. Its coins are not reserved.
    [[nodiscard]] Result<Decided<keys::UnsignedPayment>, SendError> prepare(
        const SendOrder& order) const;
    /// Returns the changes that store a signed payment and its waiting ancestors. `spent` has the
    /// coins of its inputs, in order, or is empty if they are unknown.
    [[nodiscard]] ChangeSet keep(const Transaction& payment, std::vector<Output> spent) const;
    /// Abandons a payment that is neither confirmed nor on its way, and all that depend on it. That
    /// frees their coins, but whoever has the payment can still have it confirmed.
    [[nodiscard]] Result<ChangeSet> abandon(const TransactionId& payment) const;

    // Receiving (user_wallet_receiving.cpp).

    /// `one_payer` asks for an address that identifies its payer, so nobody else may have got it.
    enum class AddressUse : std::uint8_t { any, one_payer };
    /// Returns an address that was neither paid nor handed out, and is within the gap limit.
    [[nodiscard]] Result<keys::KeyPath, keys::KeyringError> next_address(AddressUse use) const;
    /// Returns the wallet's first address with a topic. The network must have a currency.
    [[nodiscard]] Address address_for(const PaymentTopic& topic) const {
        return {address_at(0), topic};
    }

    /// Returns whether no address is left for a request, and unlocking the wallet would add some.
    [[nodiscard]] bool needs_keys_to_request() const;
    /// Returns how many more requests the gap limit allows while none is paid.
    [[nodiscard]] std::uint32_t requests_left() const;
    /// Makes a request. A standing one is made only once with the same terms.
    [[nodiscard]] Result<Decided<RequestReport>> request(const RequestTerms& terms) const;
    /// Withdraws a request: it no longer counts as owed. A payer who has its link can still pay it.
    /// Making a standing request again cancels its withdrawal.
    [[nodiscard]] Result<ChangeSet> withdraw(const Address& request) const;

    /// Returns all standing requests and the newest `single_max` single ones, newest first. The
    /// cost is linear in all requests, and in the payments to the returned requests.
    [[nodiscard]] std::vector<RequestReport> requests(std::size_t single_max = SIZE_MAX) const;

private:
    [[nodiscard]] SendOrder as_next_instalment(SendOrder order) const;
    [[nodiscard]] std::optional<SendError> refusal_of_payees(const SendOrder& order) const;
    [[nodiscard]] bool counts_earlier_payments(const SendOrder& order) const;
    [[nodiscard]] Result<ChangeSet, SendError> signed_changes(const keys::CoinChoice& choice,
                                                              const SendOrder& order) const;
    [[nodiscard]] Result<ChangeSet, SendError> swept_changes(keys::CoinChoice choice,
                                                             const SendOrder& order) const;
    [[nodiscard]] Result<Decided<RequestReport>> request_by_topic(const RequestTerms& terms) const;
    [[nodiscard]] std::vector<RequestReport> reports_on(std::span<const PublicKeyHash> keys) const;
    [[nodiscard]] Random random_for(const SendOrder& order) const;
    [[nodiscard]] Result<Decided<keys::UnsignedPayment>, SendError> draw_up(
        keys::CoinChoice choice, const SendOrder& order) const;
    [[nodiscard]] std::uint32_t gap_for(AddressUse use) const;
    [[nodiscard]] std::uint32_t next_index(AddressUse use) const;
    [[nodiscard]] PublicKeyHash address_at(std::uint32_t index) const;

    WalletBooks& books_;
    const keys::Keyring& keyring_;
    const WalletRecords& records_;
    std::shared_ptr<const OnceRule> once_;
    const SourceFacts& source_;
};

/// Returns how many addresses a new request skips at most, in case another device has handed them
/// out. A light wallet must watch them for ever, so the large default gap limit is divided by 4.
[[nodiscard]] constexpr std::uint32_t addresses_to_skip(std::uint32_t gap_limit) {
    return gap_limit / (gap_limit == keys::gap_limit_default ? 4 : 2);
}

/// Marks the first address of a restored wallet as handed out. The wallet has no record of that
/// address, so its next request skips ahead (`addresses_to_skip`), even if no address was paid.
/// That avoids the addresses of earlier requests, unless they lie beyond the skipped ones.
[[nodiscard]] inline ChangeSet changes_of_restoring() {
    return {.issued = keys::KeyPath{keys::KeyBranch::receiving, 0}};
}

/// Returns whether a payment was offered to mempools at least two weeks ago (`pool_time_max`).
[[nodiscard]] bool has_expired(const PaymentFacts& payment, Time now);
/// Returns the payments that mempools should have, parents first: all that wait and have not
/// expired, also those of others, and their ancestors.
[[nodiscard]] std::vector<WalletBooks::Payment> payments_to_offer(const WalletBooks& books,
                                                                  Time now);

}  // namespace bezant
