// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <vector>

#include "core/chain/archive.hpp"
#include "core/crypto/ed25519.hpp"

namespace bezant::sim {

/// A coin: its name, and its amount and owner.
struct NamedCoin {
    OutPoint name;
    Output output;
};

/// Returns the largest coin of this owner that a child of `tip` may spend; nothing if there is
/// none. Takes time linear in the number of all coins.
[[nodiscard]] std::optional<NamedCoin> largest_coin(const Archive& archive, BlockIndex tip,
                                                    const PublicKeyHash& owner);

/// The public key that a payment names, and the key that really signs it.
struct PaymentSigner {
    PublicKey public_key;
    const SigningKey& key;
};

/// Makes a well-formed, signed payment of one coin. It is invalid if the signer does not own the
/// coin.
[[nodiscard]] Transaction craft_payment(const NamedCoin& coin, std::vector<Output> outputs,
                                        const PaymentSigner& signer, const BlockHash& genesis);

/// Tells whether the payment is in the chain that ends at `tip`, which must be a valid block.
[[nodiscard]] bool is_confirmed(const Archive& archive, TransactionIndex payment, BlockIndex tip);

/// Tells whether the block has the payment. The archive must have the body of the block.
[[nodiscard]] bool holds(const Archive& archive, BlockIndex block, TransactionIndex payment);

}  // namespace bezant::sim
