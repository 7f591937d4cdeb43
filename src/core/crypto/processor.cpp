// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/processor.hpp"

#if defined(__x86_64__)
#include <cpuid.h>
#endif

namespace bezant {

namespace {

/// The bits are those of CPUID and XGETBV in Intel's manual, volume 2.
ProcessorFeatures ask_processor() {
#if defined(__x86_64__)
    const auto has = [](unsigned bits, unsigned wanted) { return (bits & wanted) == wanted; };
    unsigned eax = 0;
    unsigned ecx = 0;
    unsigned edx = 0;
    unsigned basic = 0;
    unsigned extended = 0;
    if (__get_cpuid(1, &eax, &extended, &basic, &edx) == 0 ||
        __get_cpuid_count(7, 0, &eax, &extended, &ecx, &edx) == 0)
        return {};
    // NOLINTNEXTLINE(misc-const-correctness): the instruction writes it
    unsigned saved = 0;  // the registers that the system saves for a thread
    if (has(basic, bit_OSXSAVE)) __asm__ volatile("xgetbv" : "=a"(saved), "=d"(edx) : "c"(0));
    const bool avx = has(basic, bit_AVX) && has(saved, 0x06);
    const bool avx512 = has(extended, bit_AVX512F) && has(saved, 0xe6);
    return {.sha = has(extended, bit_SHA) && has(basic, bit_SSE4_1),
            .avx2 = avx && has(extended, bit_AVX2),
            .fma = avx && has(basic, bit_FMA),
            .avx512 = avx512,
            .avx512_ifma = avx512 && has(extended, bit_AVX512DQ | bit_AVX512IFMA)};
#else
    return {};
#endif
}

}  // namespace

const ProcessorFeatures& processor_features() {
    static const ProcessorFeatures features = ask_processor();
    return features;
}

}  // namespace bezant
