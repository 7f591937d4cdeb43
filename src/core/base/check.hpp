// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace bezant {

/// Prints the condition that failed, where it is and what was expected, then aborts. Only for bugs
/// of this program, never for input.
[[noreturn]] void check_failed(const char* condition, const char* expectation, const char* file,
                               int line);

}  // namespace bezant

/// Stops the program, in every build, if a condition that this program guarantees does not hold.
/// `expectation` is a sentence that states the guarantee. Input from outside is never CHECKed: it
/// is refused with a reason.
#define CHECK(condition, expectation)                                              \
    do {                                                                           \
        if (!(condition)) [[unlikely]] {                                           \
            ::bezant::check_failed(#condition, (expectation), __FILE__, __LINE__); \
        }                                                                          \
    } while (false)
