// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <span>
#include <vector>

#include "wallet/books/payment_facts.hpp"

namespace bezant {

/// What one confirmed payment gives one address of a wallet.
struct Income {
    const PaymentFacts* payment = nullptr;
    Height height;
    std::uint32_t position = 0;  ///< in the block
    Amount sum;
    Amount smallest;  ///< of its outputs to that address
};

/// The confirmed payments to each address of a wallet, in the order of the chain. Changes are cheap
/// at the chain's end.
class IncomeIndex {
public:
    /// Adds one output of a payment in this block. Outputs of one payment to one address share an
    /// Income. The caller must not add an output twice.
    void add(const PaymentFacts& payment, const Sighting& block, const Address& address,
             Amount amount);

    /// Removes a payment, if it is there.
    void remove(const PaymentFacts& payment);
    [[nodiscard]] std::span<const Income> of(const Address& address) const;

private:
    std::map<PublicKeyHash, std::vector<Income>> by_key_;  ///< by Address::key
};

}  // namespace bezant
