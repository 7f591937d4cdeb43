// SPDX-License-Identifier: Apache-2.0
// Without a target, the compiler makes vectors of 512 bits out of what any processor has.
#define BEZANT_KERNEL_TARGET
#include "core/base/wide.hpp"
#include "core/crypto/signatures/avx512_processor.hpp"
#include "core/crypto/signatures/vector_field.hpp"
#include "tests/unit/core/crypto/kernels/field_calculator.hpp"

namespace bezant::test {

namespace {

/// VPMADD52LUQ and VPMADD52HUQ: they multiply the lowest 52 bits of each lane, and add the lower or
/// the upper 52 bits of the product to a lane of 64 bits.
struct EmulatedIfma {
    using Word = signatures::EightLanes;

    static void add_low(Word& to, const Word& a, const Word& b) { add_half<0>(to, a, b); }
    static void add_high(Word& to, const Word& a, const Word& b) { add_half<52>(to, a, b); }

    template <unsigned shift>
    __attribute__((noinline, no_sanitize("address", "undefined"))) static void add_half(
        Word& to, const Word& a, const Word& b) {
        constexpr std::uint64_t mask = (std::uint64_t{1} << 52U) - 1;
#pragma GCC unroll 8
        for (unsigned i = 0; i < 8; ++i)
            to[i] += static_cast<std::uint64_t>(Wide{a[i] & mask} * (b[i] & mask) >> shift) & mask;
    }
};

using EmulatedField = signatures::VectorField<signatures::Avx512Processor<EmulatedIfma>>;

}  // namespace

constinit const signatures::KernelFunctions emulated_avx512_functions =
    signatures::functions_of<EmulatedField>();

std::vector<signatures::Limbs> calculate_with_emulated_avx512_field(
    FieldOperation operation, std::span<const Operands> operands) {
    return calculate_in_lanes<EmulatedField>(operation, operands);
}

}  // namespace bezant::test
