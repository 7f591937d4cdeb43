// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

#include "core/crypto/signatures/equations.hpp"

namespace bezant::test {

/// The source of the AVX-512 kernel, compiled for any processor with its two instructions emulated.
extern const signatures::KernelFunctions emulated_avx512_functions;

struct TestedKernel {
    std::string_view name;
    const signatures::KernelFunctions* functions;
};

/// Returns the kernels that this processor can run, and the emulated one.
inline std::vector<TestedKernel> tested_kernels() {
    std::vector<TestedKernel> kernels;
    for (const SignatureKernel kernel : available_signature_kernels())
        kernels.push_back({to_text(kernel), &signatures::kernel_functions(kernel)});
    kernels.push_back({"emulated avx512", &emulated_avx512_functions});
    return kernels;
}

inline bool has_avx2_kernel() {
    return std::ranges::count(available_signature_kernels(), SignatureKernel::avx2) > 0;
}

enum class FieldOperation {
    sum,
    difference,
    product,
    square,
    widen,
    plus,
    minus,
    factor,
    reduce,
    canonical,
    inverse,
};

/// An operation with one operand takes `a`.
struct Operands {
    signatures::Limbs a, b;
};

/// Applies an operation of one kernel's field to all operands, which fill its lanes in turn.
using FieldCalculator = std::vector<signatures::Limbs>(FieldOperation, std::span<const Operands>);
FieldCalculator calculate_with_scalar_field;
FieldCalculator calculate_with_avx2_field;
FieldCalculator calculate_with_emulated_avx512_field;

}  // namespace bezant::test
