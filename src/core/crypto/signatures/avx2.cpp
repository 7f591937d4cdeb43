// SPDX-License-Identifier: Apache-2.0
#if defined(__x86_64__)

#include "core/crypto/signatures/avx2_processor.hpp"
// It defines BEZANT_KERNEL_TARGET, so it comes first.
#include "core/crypto/signatures/evaluation.hpp"
#include "core/crypto/signatures/vector_field.hpp"

namespace bezant::signatures {

namespace {

/// Keeps floating-point exceptions from trapping while it lives. Then it restores the thread's
/// masks and flags, which belong to the program around us.
class MaskedExceptions {
public:
    MaskedExceptions() { _mm_setcsr(saved_ | _MM_MASK_MASK); }
    MaskedExceptions(const MaskedExceptions&) = delete;
    MaskedExceptions& operator=(const MaskedExceptions&) = delete;
    ~MaskedExceptions() { _mm_setcsr(saved_); }

private:
    unsigned saved_ = _mm_getcsr();
};

using Avx2Evaluation = Evaluation<VectorField<Avx2Processor>>;

// These two lack the kernel's target. So no calculation is inlined into them, where a compiler
// could move it past the change of the masks.

void evaluate_masked(std::span<const Equation> equations, std::span<bool> verdicts) {
    const MaskedExceptions masked;
    Avx2Evaluation::evaluate(equations, verdicts);
}

Fraction multiply_base_masked(const Scalar& number) {
    const MaskedExceptions masked;
    return Avx2Evaluation::multiply_base(number);
}

}  // namespace

constinit const KernelFunctions avx2_functions{.evaluate = evaluate_masked,
                                               .hash = Avx2Evaluation::hash,
                                               .multiply_base = multiply_base_masked};

}  // namespace bezant::signatures

#endif
