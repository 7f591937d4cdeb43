// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "crypto/signatures/limbs.hpp"

namespace bezant::signatures {

/// Returns the inverse modulo p of a canonical number, or 0 for 0. The result is reduced.
/// This is faster than a power, but its time depends on the number, so the number
/// must be no secret.
[[nodiscard]] Limbs open_inverse(const Limbs& number);

}  // namespace bezant::signatures
