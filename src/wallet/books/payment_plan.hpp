// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "wallet/books/wallet_books.hpp"
#include "wallet/keys/coin_choice.hpp"

namespace bezant {

// An order to pay, the reasons to refuse it, and the planner that chooses its coins.

/// Limits on the cost of a payment.
struct FeeOrder {
    std::uint64_t units_per_byte = 0;
    Amount fee_max = keys::fee_max_default;
};

/// Returns the least whole fee rate for each byte that reaches a fee for each kilobyte.
[[nodiscard]] inline std::uint64_t fee_rate_to_reach(Amount per_kilobyte) {
    return per_kilobyte.value / 1'000 + (per_kilobyte.value % 1'000 == 0 ? 0 : 1);
}

/// A wallet does not adopt a fee rate from a peer or a server that is more than this many times
/// its node's lowest rate, or the lowest that its servers advise. The payer can still choose it.
inline constexpr std::uint64_t peers_factor_max = 50;

/// A club's `send all` and `hand-over` first merge coins until at most so many are left.
inline constexpr std::size_t coins_of_payment_max = 500;

/// An idempotency key that begins so was drawn at random, so no older payment can have had it.
inline constexpr std::string_view random_key_prefix = "random-";

/// What an order says of one payee. All but `voucher_name` need a network with a currency.
struct Purpose {
    PaymentTopic topic{};
    std::optional<OrderId> id{};  ///< its order id, in place of one from the idempotency key
    /// The payee's link is a one-time request, so the order is refused if this wallet has paid
    /// her address before. With `SendOrder::requested` instead, a request can be paid in parts.
    bool is_single_request = false;
    std::uint32_t instalment = 0;  ///< numbers the payments to one request; set by UserWallet
    std::string voucher_name{};    ///< of the member whose voucher this output funds
};

/// An order to pay.
struct SendOrder {
    std::vector<Output> outputs;  ///< exactly one unless `meaning` is `paid`
    FeeOrder fee;
    keys::AmountMeaning meaning = keys::AmountMeaning::paid;
    /// The user's own name for this payment, which is made only once for each name. Empty if
    /// there is none.
    std::string idempotency_key{};
    std::string label{};  ///< of the payment
    std::string payee{};  ///< a name for who is paid
    /// The amount of the one-time request that this order pays; 0 if there is none. The wallet's
    /// earlier payments to the request's address count towards it.
    Amount requested{};
    std::vector<std::string> notes{};  ///< none, or one for each output
    std::string run{};                 ///< the name under which a table is paid, such as "June"
    std::vector<Purpose> purposes{};   ///< none, or one for each output

    [[nodiscard]] Purpose purpose_at(std::size_t output) const {
        return purposes.empty() ? Purpose{} : purposes[output];
    }

    [[nodiscard]] Address payee_at(std::size_t output) const {
        return {outputs[output].owner, purpose_at(output).topic};
    }

    void add_payee(const Address& address, Amount amount) {
        purposes.resize(outputs.size());
        purposes.push_back({address.topic});
        outputs.push_back({amount, address.owner});
    }

    /// Whether a person or a program has chosen the idempotency key, and so may give it again.
    [[nodiscard]] bool has_named_key() const {
        return !idempotency_key.empty() && !idempotency_key.starts_with(random_key_prefix);
    }
};

/// Returns the references (outputs of amount 0, with a topic and an id) that follow one payee's
/// output on a network with a currency. The first has `Purpose::id`, or the id from the idempotency
/// key. If the output pays a one-time request, a second has the id of that request.
[[nodiscard]] std::vector<Reference> references_of(const SendOrder& order, std::size_t output);

/// The result of an order to pay.
struct Receipt {
    TransactionId payment;
    Amount paid;  ///< to the payees
    Amount fee;

    friend bool operator==(const Receipt&, const Receipt&) = default;
};

enum class SendError : std::uint8_t {
    scanning,            ///< the wallet lacks blocks, so coins may be missing or spent
    out_of_range,        ///< as ChoiceError
    insufficient_funds,  ///< as ChoiceError
    too_many_coins,      ///< as ChoiceError
    fee_above_amount,    ///< as ChoiceError
    fee_too_high,        ///< as ChoiceError
    chain_too_long,      ///< enough money, but it depends on too many waiting payments
    change_not_held,     ///< enough money, but it is change of payments that are not in the pool
    no_key_for_change,
    key_of_another,  ///< the idempotency key was used for a different order
    locked,
    not_held,          ///< the payment to speed up is not in the pool
    no_coin_to_bump,   ///< it has no coin that a child could spend
    fee_is_enough,     ///< it pays the fee rate already
    nothing_to_merge,  ///< fewer than two coins qualify for PaymentPlanner::merge
    not_relayed,       ///< peers refuse the payment to speed up, whatever its child pays
    cannot_exclude,    ///< it repeats a failed payment, and both could be confirmed
    lost_key,          ///< the idempotency key's payment is lost; the owner must abandon it
    paid_by_rival,     ///< the key's payment has failed, but a conflicting one pays the same
    above_request,     ///< with earlier payments, it gives a request more than that asks for
    may_be_paid,       ///< a similar payment exists whose idempotency key is unknown
    database_locked,
    dust,
    voucher_address,  ///< it pays a voucher's key, which no wallet watches
    // The rest occur only on a network with a currency.
    fractional_amount,  ///< an amount has more than two decimals
    request_is_paid,    ///< the wallet has paid this request by a different order
    /// A payment to sign elsewhere has no coin of the wallet's first key, which its order ids need.
    needs_sweep,
    no_fees,  ///< the network has no fees, so nothing can be sped up
};
[[nodiscard]] std::string_view to_text(SendError error);

/// Chooses the coins of payments. The running time hardly depends on how many other coins the
/// wallet has, unless an order is refused.
class PaymentPlanner {
public:
    using Plan = Result<keys::CoinChoice, SendError>;

    /// The books must be up to date.
    explicit PaymentPlanner(WalletBooks& books) : books_(books), pool_(books.ledger()) {}

    /// Chooses confirmed coins or, if they are not enough, also change of the wallet's own waiting
    /// payments, as far as the pool allows chains of payments.
    /// The `required` coins are spent in any case.
    [[nodiscard]] Plan choose(const SendOrder& order, Random& random,
                              std::vector<keys::SpentCoin> required = {});
    /// Returns whether a payment of these coins depends on no more payments than the pool allows.
    [[nodiscard]] bool fits_pool(const keys::CoinChoice& choice) const;
    /// Returns the most that one payment can pay now under this order's conditions, whatever its
    /// amount.
    [[nodiscard]] Amount payable(const SendOrder& order);
    /// Plans a child that brings a payment in the pool and its ancestors to a fee rate. It spends
    /// the wallet's largest coin in that payment or its descendants and, if that is too small,
    /// confirmed coins. All but the fee is change.
    [[nodiscard]] Plan bump(const TransactionId& payment, const FeeOrder& fee,
                            const keys::Keyring& keyring);
    /// Plans a payment that turns the smallest confirmed coins into one: as many as fit, of those
    /// that are worth their fee and at most `amount_max`. All but the fee is change.
    [[nodiscard]] Plan merge(Amount amount_max, FeeOrder fee);

private:
    [[nodiscard]] keys::ChoiceOrder choice_order(const SendOrder& order, Amount amount) const;
    [[nodiscard]] Plan choose_with_change(const keys::ChoiceOrder& order, SendError without,
                                          Random& random);
    [[nodiscard]] Result<keys::SpentCoin, SendError> coin_to_bump(
        const TransactionId& payment, const keys::Keyring& keyring) const;
    [[nodiscard]] std::uint64_t missing_fee(const TransactionId& payment, std::uint64_t rate) const;
    [[nodiscard]] bool has_room_for_a_coin(const keys::CoinChoice& choice) const;

    WalletBooks& books_;
    const LedgerView& pool_;
};

}  // namespace bezant
