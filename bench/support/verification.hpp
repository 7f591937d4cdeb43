// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "bench/support/cost.hpp"
#include "core/crypto/signature_batch.hpp"

namespace bezant::bench {

/// The number of threads that can run at the same time, at least one.
[[nodiscard]] unsigned cores();

/// Measures how long libsodium takes to verify the signatures on all cores.
[[nodiscard]] Cost cost_to_verify(const std::vector<SignedHash>& signatures);

}  // namespace bezant::bench
