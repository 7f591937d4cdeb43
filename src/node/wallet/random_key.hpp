// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/base/hex.hpp"
#include "system/entropy.hpp"
#include "wallet/books/payment_plan.hpp"

namespace bezant::node {

/// Returns the user's key for a payment or a request or, if that is empty, a random one.
[[nodiscard]] inline std::string key_or_random(const std::string& key) {
    if (!key.empty()) return key;
    return std::string{random_key_prefix} +
           to_hex(system::random_bytes<Hash256>().view().first(16));
}

}  // namespace bezant::node
