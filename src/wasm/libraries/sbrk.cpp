// SPDX-License-Identifier: Apache-2.0
// Where malloc gets its memory, in whole pages. The C library's own version grows the module by
// 64 kB at a time, and each step costs the browser a pass over its heap. This one grows it by a
// sixteenth, or near the limit by what is asked.
#include <algorithm>
#include <cstdint>
#include <utility>

extern "C" void* sbrk(std::intptr_t bytes);

void* sbrk(std::intptr_t bytes) {
    constexpr std::size_t page = 65'536;
    static std::size_t used = __builtin_wasm_memory_size(0);
    const std::size_t pages = __builtin_wasm_memory_size(0);
    const std::size_t needed = used + static_cast<std::size_t>(bytes) / page;
    const auto grow = [](std::size_t by) { return __builtin_wasm_memory_grow(0, by) != SIZE_MAX; };
    if (needed > pages && !grow(std::max(needed - pages, pages / 16)) && !grow(needed - pages))
        return reinterpret_cast<void*>(-1);
    return reinterpret_cast<void*>(std::exchange(used, needed) * page);
}
