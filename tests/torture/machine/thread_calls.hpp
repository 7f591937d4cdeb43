// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <pthread.h>

#include <cstdint>

namespace bezant::torture {

// The system's own calls, on which the scheduler is built.

int real_pthread_create(pthread_t* handle, void* (*body)(void*), void* argument);
void real_futex(std::uint32_t* word, int operation, std::uint32_t value);

}  // namespace bezant::torture
