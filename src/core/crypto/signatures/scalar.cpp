// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/signatures/scalar_curve.hpp"
// It defines BEZANT_KERNEL_TARGET, so it comes first.
#include "core/crypto/signatures/evaluation.hpp"

namespace bezant::signatures {

constinit const KernelFunctions scalar_functions = functions_of<ScalarField>();

}  // namespace bezant::signatures
