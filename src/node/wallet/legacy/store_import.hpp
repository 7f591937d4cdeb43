// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "node/driver/driver.hpp"
#include "node/wallet/wallet_database.hpp"

namespace bezant::node {

/// The first release kept a wallet's records in the node's store. This adds them to a wallet's
/// database, unless it has them: unconfirmed payments, idempotency keys and the number of issued
/// addresses. The wallet then reads the chain again for the rest. The records stay unchanged, and
/// the database gets all or nothing, so a kill does no harm. `content` is what the database held;
/// the result says whether that has changed.
[[nodiscard]] Result<bool> import_released_records(Driver& driver, const PublicKeyHash& wallet,
                                                   const WalletContent& content,
                                                   WalletDatabase& database, Time now);

}  // namespace bezant::node
