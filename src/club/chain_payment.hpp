// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/ledger/address.hpp"
#include "core/ledger/transaction.hpp"
#include "wallet/keys/keyring.hpp"

namespace bezant {

/// The height of a payment's block, and its position there.
using ChainPlace = std::pair<Height, std::uint32_t>;

/// A confirmed payment of anybody.
struct ChainPayment {
    TransactionId id;
    Height height;
    std::uint32_t position = 0;  ///< in its block
    std::uint32_t time = 0;      ///< of its block, in seconds since 1970
    PublicKeyHash payer;         ///< the owner of its first input
    Transaction transaction;

    [[nodiscard]] ChainPlace place() const { return {height, position}; }
};

/// The transaction must have an input.
[[nodiscard]] inline ChainPayment chain_payment(Transaction payment, Height height,
                                                std::uint32_t position, std::uint32_t time) {
    return {transaction_id(payment),
            height,
            position,
            time,
            public_key_hash(payment.inputs.front().public_key),
            std::move(payment)};
}

/// A club with its own money, and the wallet that reads its books.
struct ClubIdentity {
    BlockHash genesis;
    Transaction first_coins;     ///< of the genesis block; its first owner is the first treasurer
    std::string prefix;          ///< of addresses
    PublicKeyHash own;           ///< the wallet's lasting owner
    keys::KeyAccount account{};  ///< of the wallet's keys; only what needs its seed needs this
};

}  // namespace bezant
