// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string_view>

#include "core/base/result.hpp"
#include "core/ledger/transaction.hpp"
#include "wallet/keys/unsigned_payment.hpp"

namespace bezant::keys {

/// Why a payment was not signed, in the order of the checks.
enum class SigningError : Byte {
    locked,           ///< the keyring is locked
    other_network,    ///< the payment is for another network than the wallet
    not_owner,        ///< an input's public key is not the one that owns its coin
    more_than_spent,  ///< the outputs are worth more than the coins, or a sum is not an amount
    nothing_ours,     ///< no coin belongs to a known key of the wallet
};

/// Describes the error in plain English, without a full stop.
[[nodiscard]] std::string_view to_text(SigningError error);

/// A payment with the signatures that a wallet could add.
struct SignedPayment {
    Transaction transaction;
    std::size_t signed_inputs = 0;   ///< by this keyring
    std::size_t missing_inputs = 0;  ///< other people's inputs without a valid signature yet

    [[nodiscard]] bool is_complete() const { return missing_inputs == 0; }
};

/// Signs each input whose coin belongs to the keyring, and leaves the others unchanged, so that
/// several people can sign in turn. `genesis` is that of the wallet's network. Costs one derivation
/// and one signature for each own input, and one verification for each other one.
[[nodiscard]] Result<SignedPayment, SigningError> sign(const UnsignedPayment& payment,
                                                       const Keyring& keyring,
                                                       const BlockHash& genesis);

}  // namespace bezant::keys
