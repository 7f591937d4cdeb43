// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/base/hex.hpp"
#include "system/entropy.hpp"
#include "wallet/books/payment_plan.hpp"

namespace bezant::node {

/// Returns the user's idempotency key for a payment or a request or, if that is empty, one of 128
/// random bits. Its prefix tells the wallet that no earlier payment can have had it.
[[nodiscard]] inline std::string key_or_random(const std::string& key) {
    if (!key.empty()) return key;
    return std::string{random_key_prefix} +
           to_hex(system::random_bytes<Hash256>().view().first(16));
}

}  // namespace bezant::node
