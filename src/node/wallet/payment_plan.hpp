// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/keys/coin_choice.hpp"
#include "node/wallet/wallet_books.hpp"

namespace bezant::node {

/// Limits on the cost of a payment.
struct FeeOrder {
    std::uint64_t units_per_byte = 0;
    Amount fee_max = keys::fee_max_default;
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
};

enum class SendError : std::uint8_t {
    scanning,            ///< some blocks have not been read yet, so coins may be missing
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
    nothing_to_merge,  ///< there are fewer than two such coins
};
[[nodiscard]] std::string_view to_text(SendError error);

/// Chooses the coins of payments. The cost does not depend on the number of coins that are not
/// spent, unless an order is refused.
class PaymentPlanner {
public:
    using Plan = Result<keys::CoinChoice, SendError>;

    /// The books must be up to date.
    PaymentPlanner(WalletBooks& books, const Driver& driver)
        : books_(books), archive_(driver.archive()), pool_(driver.participant().mempool()) {}

    /// Chooses confirmed coins or, if they are not enough, also change of the wallet's own waiting
    /// payments, as far as the pool allows chains of payments.
    [[nodiscard]] Plan choose(const SendOrder& order, Random& random);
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
    [[nodiscard]] Plan merge(Amount amount_max, const FeeOrder& fee);

private:
    [[nodiscard]] keys::ChoiceOrder choice_order(const SendOrder& order, Amount amount) const;
    [[nodiscard]] Plan choose_with_change(const keys::ChoiceOrder& order, SendError without,
                                          Random& random);
    [[nodiscard]] Result<keys::SpentCoin, SendError> coin_to_bump(
        TransactionIndex payment, const keys::Keyring& keyring) const;
    [[nodiscard]] std::uint64_t missing_fee(TransactionIndex payment, std::uint64_t rate) const;
    [[nodiscard]] bool has_room_for_a_coin(const keys::CoinChoice& choice) const;

    WalletBooks& books_;
    const Archive& archive_;
    const Mempool& pool_;
};

}  // namespace bezant::node
