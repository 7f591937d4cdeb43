// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "node/rpc/json/wallet_json.hpp"

namespace bezant::cli {

// These read a node's answers. Each returns nothing if a member lacks that every release has.

/// Reads the members that gettransaction and listtransactions share.
[[nodiscard]] std::optional<HistoryItem> state_in(const json::value& answer);
[[nodiscard]] std::optional<rpc::ListedPayment> payment_in(const json::value& answer);
[[nodiscard]] std::optional<rpc::ListedRequest> request_in(const json::value& answer);
[[nodiscard]] std::optional<rpc::ListedBalance> balance_in(const json::value& answer);

}  // namespace bezant::cli
