// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <dlfcn.h>

/// Begins the definition of a function of the C library. The program and all its libraries then
/// call this one.
#define BEZANT_REPLACE(result, name, parameters)      \
    result replaced_##name parameters __asm__(#name); \
    result replaced_##name parameters

/// The C library's own function, where it is replaced.
#define BEZANT_REAL(name)                                                          \
    ([] {                                                                          \
        static const auto real =                                                   \
            reinterpret_cast<decltype(&replaced_##name)>(dlsym(RTLD_NEXT, #name)); \
        return real;                                                               \
    }())
