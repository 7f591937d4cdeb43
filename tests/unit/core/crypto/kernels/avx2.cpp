// SPDX-License-Identifier: Apache-2.0
#if defined(__x86_64__)

#include "core/crypto/signatures/avx2_processor.hpp"
// It defines BEZANT_KERNEL_TARGET, so it comes first.
#include "core/crypto/signatures/vector_field.hpp"
#include "tests/unit/core/crypto/kernels/field_calculator.hpp"

namespace bezant::test {

std::vector<signatures::Limbs> calculate_with_avx2_field(FieldOperation operation,
                                                         std::span<const Operands> operands) {
    using Field = signatures::VectorField<signatures::Avx2Processor>;
    return calculate_in_lanes<Field>(operation, operands);
}

}  // namespace bezant::test

#endif
