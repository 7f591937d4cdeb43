// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/ledger/block.hpp"
#include "core/ledger/parameters.hpp"

namespace bezant {

/// The ledger of the examples in docs/spec/formats.md. On network "local", Alice has 10 BZT in the
/// genesis block and pays 3 of them to Bob with a fee of 0.0001. Carol mines that payment in
/// block 1. The seeds of their keys are 32 bytes of 1, of 2 and of 3.
struct ExampleLedger {
    Parameters parameters;
    Output coin;  ///< Alice's coin, which the payment spends
    Transaction payment;
    Block block;  ///< of height 1; its first transaction is Carol's coinbase
};

[[nodiscard]] ExampleLedger example_ledger();

}  // namespace bezant
