// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "node/wallet/wallet_database.hpp"
#include "wallet/light/stored_state.hpp"

namespace bezant::node {

/// Release 28a4b0d kept the owner's labels, idempotency keys and unconfirmed payments in the light
/// file. This copies them from such a file into the wallet's database, in one transaction, and does
/// nothing for a newer file (StoredState::is_cache). Doing so again changes nothing. If both have a
/// label for one subject, the two are joined.
[[nodiscard]] Result<void> import_light_records(const light::StoredState& stored,
                                                WalletDatabase& database);

}  // namespace bezant::node
