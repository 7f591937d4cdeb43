// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "core/base/amount.hpp"
#include "core/base/result.hpp"
#include "core/ledger/parameters.hpp"
#include "core/rules/reason.hpp"
#include "core/rules/signature_verifier.hpp"

namespace bezant {

// A payment is *sound* if it obeys all rules that depend on the payment alone: those of its format,
// owners, signatures and sums. They do not depend on the chain, since a coin's name commits to its
// amount and owner. So a sound payment is valid on every chain on which its coins can be spent.
//
// `spent` are the outputs that a payment spends, in the order of its inputs; they may be invalid
// themselves. `supply_max` is maximum_supply of the parameters.

/// Returns the fee of a payment whose format is valid, or the first rule of owners, signatures and
/// sums that it breaks. The spent coins must exist. Verifies the signatures one by one, up to the
/// first invalid one.
[[nodiscard]] Result<Amount, Rejection> check_spending(const Transaction& payment,
                                                       std::span<const Output> spent,
                                                       const Parameters& parameters,
                                                       SignatureVerifier& signatures);

/// Returns the fee of a payment that this program has signed, if it is sound. Its signatures are
/// verified now or later (SignatureVerifier::expect_valid).
[[nodiscard]] std::optional<Amount> fee_of_own(const Transaction& payment,
                                               std::span<const Output> spent,
                                               const Parameters& parameters, Amount supply_max,
                                               SignatureVerifier& signatures);

/// Finds out which of many payments are sound. Their signatures are verified together, which costs
/// much less than one by one. It refuses nothing: a payment that it does not find sound is left to
/// check_payment, which verifies alone. So no peer is blamed on the word of a shared calculation.
class PaymentBatch {
public:
    struct Sound {
        std::size_t number = 0;  ///< as given to `add`
        Amount fee;
    };

    /// `parameters` must outlive the batch.
    PaymentBatch(const Parameters& parameters, Amount supply_max)
        : parameters_(parameters), supply_max_(supply_max) {}

    /// Adds a payment under a number of the caller's choice. Returns false, and adds nothing, if
    /// the payment is not sound whatever its signatures.
    bool add(std::size_t number, const Transaction& payment, std::span<const Output> spent);

    /// The number of signatures that wait to be verified.
    [[nodiscard]] std::size_t signatures() const { return signatures_.size(); }

    /// Verifies the signatures, returns the sound payments in order, and empties the batch.
    std::vector<Sound> verify(SignatureVerifier& verifier);

private:
    struct Waiting {
        Sound if_signed;
        std::size_t signatures_end = 0;  ///< in `signatures_`
    };

    const Parameters& parameters_;
    Amount supply_max_;
    std::vector<Waiting> payments_;
    std::vector<SignedHash> signatures_;
};

}  // namespace bezant
