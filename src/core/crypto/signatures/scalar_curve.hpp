// SPDX-License-Identifier: Apache-2.0
#pragma once

#define BEZANT_KERNEL_TARGET
#include "core/crypto/signatures/curve.hpp"
#include "core/crypto/signatures/scalar_field.hpp"

namespace bezant::signatures {

/// Points one at a time, for any processor.
using ScalarCurve = Curve<ScalarField>;

}  // namespace bezant::signatures
