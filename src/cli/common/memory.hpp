// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <chrono>

namespace bezant::cli {

/// Makes the allocator keep freed memory for at least this time, because the system must fill it
/// with zeros before it can be used again. For a long-running process, which must call
/// `return_freed_memory` from time to time: otherwise some of it is kept for good.
void keep_freed_memory_for(std::chrono::milliseconds time);

/// Returns the memory that this thread has freed to the system, so that the process stays small
/// after peers made it grow. Takes a few milliseconds.
void return_freed_memory();

/// Makes the allocator use pages of two megabytes where the system allows it, and keep freed memory
/// for reuse. For a short-lived process with random access to much memory: fewer TLB misses, for a
/// few megabytes more. A run of ten-thousand takes 1.3 times as long with small pages (Zen 3),
/// and iblock-80 takes 5 % less time because freed memory is kept.
void use_memory_freely();

}  // namespace bezant::cli
