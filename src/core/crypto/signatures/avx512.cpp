// SPDX-License-Identifier: Apache-2.0
#if defined(__x86_64__)

#include <immintrin.h>

#define BEZANT_KERNEL_TARGET [[gnu::target("avx512f,avx512dq,avx512ifma")]]
#include "core/crypto/signatures/avx512_processor.hpp"
#include "core/crypto/signatures/evaluation.hpp"
#include "core/crypto/signatures/vector_field.hpp"

namespace bezant::signatures {

namespace {

struct IfmaInstructions {
    using Word = EightLanes;

    BEZANT_KERNEL_INLINE static void add_low(Word& to, const Word& a, const Word& b) {
        to = reinterpret_cast<Word>(_mm512_madd52lo_epu64(reinterpret_cast<__m512i>(to),
                                                          reinterpret_cast<__m512i>(a),
                                                          reinterpret_cast<__m512i>(b)));
    }
    BEZANT_KERNEL_INLINE static void add_high(Word& to, const Word& a, const Word& b) {
        to = reinterpret_cast<Word>(_mm512_madd52hi_epu64(reinterpret_cast<__m512i>(to),
                                                          reinterpret_cast<__m512i>(a),
                                                          reinterpret_cast<__m512i>(b)));
    }
};

}  // namespace

constinit const KernelFunctions avx512_functions =
    functions_of<VectorField<Avx512Processor<IfmaInstructions>>>();

}  // namespace bezant::signatures

#endif
