// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "core/base/amount.hpp"
#include "core/base/result.hpp"
#include "core/chain/indexed_coins.hpp"
#include "core/chain/payment_checks.hpp"
#include "core/chain/tables/fact_tables.hpp"
#include "core/ledger/parameters.hpp"
#include "core/rules/reason.hpp"
#include "core/rules/signature_verifier.hpp"

namespace bezant {

/// Checks payments of an archive on coins as they are at some point of the ledger. What depends on
/// the payment alone is worked out once; its fee (TransactionFact::fee) is set from then on.
class PaymentValidator {
public:
    /// All of them must outlive the validator. `supply_max` is maximum_supply of the parameters.
    PaymentValidator(const Parameters& parameters, Amount supply_max, FactTables& facts,
                     SignatureVerifier& signatures)
        : parameters_(parameters),
          supply_max_(supply_max),
          facts_(facts),
          signatures_(signatures) {}

    /// The fee of a payment that is valid in a block of this height on these coins, or the first
    /// rule that it breaks.
    [[nodiscard]] Result<Amount, Rejection> check(TransactionIndex payment, Height height,
                                                  const IndexedCoins& coins);

    /// The same for the child of `tip` on the coins of the chain alone; nothing if the payment's
    /// fee is not set, or it is confirmed already, or cannot be confirmed there.
    [[nodiscard]] std::optional<Amount> fee_if_confirmable(TransactionIndex payment,
                                                           BlockIndex tip);

    /// Sets the fees of those payments that are sound and have none yet. `checks` verifies them in
    /// parallel.
    void set_fees(std::span<const TransactionIndex> transactions, PaymentChecks& checks);

    /// Sets the fee of a payment that was signed by this program, if it is sound but for its
    /// signatures. They are verified now or later (SignatureVerifier::expect_valid).
    void set_fee_of_own(TransactionIndex payment);

private:
    [[nodiscard]] std::optional<PaymentCheck> check_for(TransactionIndex payment) const;
    [[nodiscard]] Result<void, Rejection> check_ids(const TransactionFact& fact,
                                                    const IndexedCoins& coins) const;
    [[nodiscard]] std::span<const CoinLookup> find_coins(const TransactionFact& fact,
                                                         const IndexedCoins& coins);

    const Parameters& parameters_;
    Amount supply_max_;
    FactTables& facts_;
    SignatureVerifier& signatures_;
    std::vector<CoinLookup> found_;  ///< a buffer, so that a check allocates nothing
};

}  // namespace bezant
