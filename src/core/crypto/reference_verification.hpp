// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/crypto/signature_batch.hpp"

namespace bezant {

/// Returns whether libsodium accepts the signature. It is what tests and benchmarks compare
/// `verify` with: its equation may change with its release, so no rule uses it.
[[nodiscard]] bool does_libsodium_accept(const SignedHash& signature);

}  // namespace bezant
