// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/signatures/scalar_curve.hpp"
// It defines BEZANT_KERNEL_TARGET, so it comes first.
#include "tests/unit/core/crypto/kernels/field_calculator.hpp"

namespace bezant::test {

std::vector<signatures::Limbs> calculate_with_scalar_field(FieldOperation operation,
                                                           std::span<const Operands> operands) {
    return calculate_in_lanes<signatures::ScalarField>(operation, operands);
}

}  // namespace bezant::test
