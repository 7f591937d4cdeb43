// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>

#include "core/base/result.hpp"
#include "core/ledger/parameters.hpp"
#include "core/rules/coin_view.hpp"
#include "core/rules/reason.hpp"
#include "core/rules/signature_verifier.hpp"

namespace bezant::lab {

/// All coins of one chain, spent or not, as a value. The lab's chains are short enough to copy them
/// for each block.
class Coins {
public:
    [[nodiscard]] CoinLookup find(const OutPoint& name) const;
    /// Returns the id of the payment that spent a coin; nothing if none did.
    [[nodiscard]] std::optional<TransactionId> spender_of(const OutPoint& name) const;

    /// Spends the inputs of a valid transaction in a block of this height, and adds its outputs.
    void apply(const Transaction& transaction, Height height);

    /// Returns the fee of a payment in a block of this height, or the first rule that it breaks.
    [[nodiscard]] Result<Amount, Rejection> check(const Transaction& payment, Height height,
                                                  const Parameters& parameters,
                                                  SignatureVerifier& signatures) const;

    /// Returns the sum of the unspent coins of each owner that has some.
    [[nodiscard]] std::map<PublicKeyHash, Amount> balances() const;
    /// Returns what an owner can spend in a block of this height.
    [[nodiscard]] Amount spendable(const PublicKeyHash& owner, Height height,
                                   const Parameters& parameters) const;

private:
    std::map<OutPoint, Coin> coins_;
    std::map<OutPoint, TransactionId> spenders_;
};

}  // namespace bezant::lab
