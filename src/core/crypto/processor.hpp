// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace bezant {

/// The extensions of x86-64 that the processor has and the system has enabled.
struct ProcessorFeatures {
    bool sha = false;  ///< with SSE 4.1
    bool avx2 = false;
    bool fma = false;
    bool avx512 = false;
    bool avx512_ifma = false;  ///< with DQ
};

/// Replaces __builtin_cpu_supports, whose run-time part the compiler for Windows lacks.
[[nodiscard]] const ProcessorFeatures& processor_features();

}  // namespace bezant
