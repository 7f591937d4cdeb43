// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/json/array.hpp>
#include <span>
#include <vector>

#include "core/ledger/transaction.hpp"

namespace bezant::rpc {

/// Returns the payments that these calls submit (`sendrawtransaction`). Calls with an error in them
/// are left out: they are answered when their turn comes.
[[nodiscard]] std::vector<Transaction> submitted_payments(
    std::span<const boost::json::value> calls);

}  // namespace bezant::rpc
