// SPDX-License-Identifier: Apache-2.0
#include "core/base/check.hpp"

#include <cstdio>
#include <cstdlib>

namespace bezant {

void check_failed(const char* condition, const char* expectation, const char* file, int line) {
    std::fprintf(stderr, "bezant: internal error at %s:%d: %s\n  expected: %s\n", file, line,
                 condition, expectation);
    std::abort();
}

}  // namespace bezant
