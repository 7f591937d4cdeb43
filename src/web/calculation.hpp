// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/ledger/target.hpp"
#include "core/text/json.hpp"
#include "sim/observed_world.hpp"

namespace bezant::web {

// What visitors calculate by hand. Each function takes the body of a request and returns the
// answer; page/src/protocol.ts describes both.

/// Hashes a text of at most 100,000 bytes.
[[nodiscard]] Result<json::object> hash_by_hand(const json::value& request);
/// Hashes a header with up to 100 nonces in a row.
[[nodiscard]] Result<json::object> attempts_by_hand(const json::value& request);
/// Makes a payment of a participant's first coin, and signs it with any participant's key.
[[nodiscard]] Result<json::object> sign_by_hand(const sim::ObservedWorld& world,
                                                const json::value& request);
/// Makes such a payment, and checks a signature of it with the payer's public key.
[[nodiscard]] Result<json::object> verify_by_hand(const sim::ObservedWorld& world,
                                                  const json::value& request);
/// Returns a payment's path to the merkle root of a block. The lists give the page's numbers.
[[nodiscard]] Result<json::object> path_by_hand(const Archive& archive,
                                                std::span<const BlockIndex> blocks,
                                                std::span<const TransactionIndex> payments,
                                                const json::value& request);

/// Returns a target as a hash is shown, so that the two can be compared digit by digit. It is empty
/// for a malformed target.
[[nodiscard]] std::string target_text(CompactTarget target);
/// Returns the mean number of attempts for a block with this target, which must be well-formed.
[[nodiscard]] double hashes_per_block(CompactTarget target);

}  // namespace bezant::web
