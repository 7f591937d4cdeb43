// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <dlfcn.h>

#include <atomic>

/// Begins the definition of a function of the C library. The program and all its libraries then
/// call this one.
#define BEZANT_REPLACE(result, name, parameters)      \
    result replaced_##name parameters __asm__(#name); \
    result replaced_##name parameters

/// The C library's own function, where it is replaced. A new thread runs beside its creator until
/// it waits for its turn. So the pointer has no guard, which would wait by a replaced call.
#define BEZANT_REAL(name)                                                 \
    ([] {                                                                 \
        static constinit std::atomic<void*> real = nullptr;               \
        if (real == nullptr) real = dlsym(RTLD_NEXT, #name);              \
        return reinterpret_cast<decltype(&replaced_##name)>(real.load()); \
    }())
