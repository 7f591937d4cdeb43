// SPDX-License-Identifier: Apache-2.0
#include "cli/common/memory.hpp"

#ifdef BEZANT_MIMALLOC
#include <mimalloc.h>

#include <cstddef>
#include <cstdint>
#include <unordered_set>
#include <vector>
#endif

namespace bezant::cli {

#if defined(BEZANT_MIMALLOC) && MI_MALLOC_VERSION >= 212

void keep_freed_memory_for(std::chrono::milliseconds time) {
    mi_option_set(mi_option_purge_delay, time.count());
}

void return_freed_memory() { mi_collect(true); }

void use_memory_freely() {
    mi_option_enable(mi_option_allow_large_os_pages);
    mi_option_set(mi_option_purge_delay, -1);  // never
}

#elif defined(BEZANT_MIMALLOC)

namespace {

/// mimalloc takes address space from the system in segments of this size, and returns a free part
/// of a segment only when it is next asked for memory there.
constexpr std::size_t segment_bytes = std::size_t{32} << 20U;
constexpr std::size_t largest_part_bytes = segment_bytes / 2;
constexpr std::size_t smallest_part_bytes = std::size_t{64} << 10U;

using Segments = std::unordered_set<std::uintptr_t>;

std::uintptr_t segment_of(const void* address) {
    return reinterpret_cast<std::uintptr_t>(address) / segment_bytes;
}

bool note_segment(const mi_heap_t* /*heap*/, const mi_heap_area_t* area, void* /*block*/,
                  std::size_t /*block_bytes*/, void* segments) {
    static_cast<Segments*>(segments)->insert(segment_of(area->blocks));
    return true;
}

/// Allocates all free parts of the segments in use, the largest first, without touching them.
std::vector<void*> take_free_parts() {
    Segments used;
    (void)mi_heap_visit_blocks(mi_heap_get_default(), false, note_segment, &used);
    std::vector<void*> parts;
    for (std::size_t bytes = largest_part_bytes; bytes >= smallest_part_bytes; bytes /= 2) {
        void* part = mi_malloc(bytes);
        for (; used.contains(segment_of(part)); part = mi_malloc(bytes)) parts.push_back(part);
        mi_free(part);
    }
    return parts;
}

}  // namespace

void keep_freed_memory_for(std::chrono::milliseconds time) {
    mi_option_set(mi_option_decommit_delay, time.count());
    mi_option_set(mi_option_segment_decommit_delay, 0);
}

void return_freed_memory() {
    const long milliseconds_kept = mi_option_get(mi_option_decommit_delay);
    mi_option_set(mi_option_decommit_delay, 0);
    for (void* part : take_free_parts()) mi_free(part);
    mi_option_set(mi_option_decommit_delay, milliseconds_kept);
}

void use_memory_freely() {
    mi_option_enable(mi_option_large_os_pages);
    mi_option_disable(mi_option_allow_decommit);
}

#else  // a sanitizer has its own allocator

void keep_freed_memory_for(std::chrono::milliseconds /*time*/) {}

void return_freed_memory() {}

void use_memory_freely() {}

#endif

}  // namespace bezant::cli
