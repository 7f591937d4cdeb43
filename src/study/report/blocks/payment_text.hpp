// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "core/ledger/parameters.hpp"
#include "study/report/blocks/fields.hpp"

namespace bezant::report {

/// Returns what people call an owner. All keys of one participant have the same name.
using NameOf = std::function<std::string(const PublicKeyHash&)>;

/// A valid transaction, and the coins that it spends.
struct SpendingTransaction {
    const Transaction& transaction;
    std::vector<Output> spent;  ///< one for each input; none for a coinbase
};

/// A payment as people see it: who pays whom, without the change.
struct PaymentStory {
    std::string payer;
    std::string payee;
    Amount amount;
    Amount fee;
};

[[nodiscard]] PaymentStory story_of(const SpendingTransaction& payment, const NameOf& name_of);

/// Prints a line for each payment: the beginning of its hash, who pays whom how much, and the fee.
void print_payment_rows(const Fields& fields, std::span<const SpendingTransaction> payments,
                        const NameOf& name_of, const std::optional<Currency>& currency);

/// Prints all of a payment or a coinbase: its hashes, each coin that it spends with key and
/// signature, and its outputs.
void print_transaction(const Fields& fields, const SpendingTransaction& spending,
                       const Parameters& parameters, const NameOf& name_of);

/// Returns "Payment 2 of block 7", or "Reward of block 7" for position 0.
[[nodiscard]] std::string transaction_title(Height height, std::size_t position);

}  // namespace bezant::report
