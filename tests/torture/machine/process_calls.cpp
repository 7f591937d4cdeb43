// SPDX-License-Identifier: Apache-2.0
// What a process learns of its host, its output, its memory and its end.
#include <malloc.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdarg>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <new>
#include <span>

#include "core/base/check.hpp"
#include "tests/torture/machine/replace.hpp"
#include "tests/torture/machine/scheduler.hpp"

namespace bezant::torture {

namespace {

/// Stands before each piece of memory from `new`.
struct alignas(std::max_align_t) Allocation {
    Process* owner;  ///< null: the machine
    std::uint64_t bytes : 48;
    std::uint64_t offset : 16;  ///< from what `malloc` returned
};

void* allocate(std::size_t bytes, std::size_t alignment) {
    const std::size_t offset = std::max(alignment, sizeof(Allocation));
    void* whole = alignment == 0 ? std::malloc(offset + bytes) : memalign(offset, offset + bytes);
    CHECK(whole != nullptr, "there is enough memory");
    char* const memory = static_cast<char*>(whole) + offset;
    const bool is_counted = running != nullptr && running->depth_in_machine == 0;
    Process* const owner = is_counted ? running->process : nullptr;
    new (memory - sizeof(Allocation))
        Allocation{owner, bytes & 0xffff'ffff'ffffU, static_cast<std::uint16_t>(offset)};
    if (is_counted) {
        owner->bytes += static_cast<std::int64_t>(bytes);
        owner->bytes_peak = std::max(owner->bytes_peak, owner->bytes);
    }
    return memory;
}

void release(void* memory) {
    if (memory == nullptr) return;
    const Allocation& about = static_cast<Allocation*>(memory)[-1];
    if (about.owner != nullptr) about.owner->bytes -= static_cast<std::int64_t>(about.bytes);
    std::free(static_cast<char*>(memory) - about.offset);
}

}  // namespace

BEZANT_REPLACE(int, getentropy, (void* bytes, std::size_t count)) {
    if (running == nullptr) return BEZANT_REAL(getentropy)(bytes, count);
    for (unsigned char& byte : std::span{static_cast<unsigned char*>(bytes), count})
        byte = static_cast<unsigned char>(running->process->entropy.next());
    return 0;
}

BEZANT_REPLACE(int, get_nprocs, ()) {
    return running == nullptr ? BEZANT_REAL(get_nprocs)() : this_host().processors;
}

// RocksDB writes the name into its tables, so its length decides theirs.
BEZANT_REPLACE(int, gethostname, (char* name, std::size_t room)) {
    return std::snprintf(name, room, "torture") < 0 ? -1 : 0;
}

// Signals and priorities are those of the real process.
BEZANT_REPLACE(int, sigaction, (int number, const void* action, void* before)) {
    return running == nullptr ? BEZANT_REAL(sigaction)(number, action, before) : 0;
}

BEZANT_REPLACE(int, setpriority, (int, unsigned, int)) { return 0; }

// A process prints to a file, wherever the real one does.
BEZANT_REPLACE(int, fstat, (int descriptor, struct stat* about)) {
    const int result = BEZANT_REAL(fstat)(descriptor, about);
    if (running != nullptr && (descriptor == STDOUT_FILENO || descriptor == STDERR_FILENO))
        about->st_mode = S_IFREG;
    return result;
}

BEZANT_REPLACE(std::size_t, fwrite,
               (const void* items, std::size_t size, std::size_t count, std::FILE* file)) {
    const bool is_printed = running != nullptr && running->depth_in_machine == 0 &&
                            (file == stderr || file == stdout) && running->process->prints;
    if (!is_printed) return BEZANT_REAL(fwrite)(items, size, count, file);
    const InMachine in_machine;
    running->process->prints({static_cast<const char*>(items), size * count});
    return count;
}

[[gnu::format(printf, 2, 3)]] BEZANT_REPLACE(int, fprintf,
                                             (std::FILE * file, const char* format, ...)) {
    std::va_list values;
    va_start(values, format);
    char* text = nullptr;
    const int count = vasprintf(&text, format, values);
    va_end(values);
    if (count < 0) return count;
    replaced_fwrite(text, 1, static_cast<std::size_t>(count), file);
    std::free(text);
    return count;
}

BEZANT_REPLACE(void, _Exit, (int code)) {
    if (running != nullptr) end_process(*running->process, code);
    BEZANT_REAL(_Exit)(code);
}

// A node returns freed memory to the system in each simulated second, which would take most of the
// real time.
void keep_freed_memory() __asm__("__wrap__ZN6bezant3cli19return_freed_memoryEv");
void keep_freed_memory() {}

}  // namespace bezant::torture

// Every form is replaced, because the program's allocator replaces every form.
// clang-format off
using bezant::torture::allocate;
using bezant::torture::release;
using Alignment = std::align_val_t;
using Quiet = const std::nothrow_t&;
void* operator new(std::size_t bytes) { return allocate(bytes, 0); }
void* operator new[](std::size_t bytes) { return allocate(bytes, 0); }
void* operator new(std::size_t bytes, Quiet) noexcept { return allocate(bytes, 0); }
void* operator new[](std::size_t bytes, Quiet) noexcept { return allocate(bytes, 0); }
void* operator new(std::size_t bytes, Alignment to) { return allocate(bytes, std::size_t(to)); }
void* operator new[](std::size_t bytes, Alignment to) { return allocate(bytes, std::size_t(to)); }
void* operator new(std::size_t bytes, Alignment to, Quiet) noexcept { return allocate(bytes, std::size_t(to)); }
void* operator new[](std::size_t bytes, Alignment to, Quiet) noexcept { return allocate(bytes, std::size_t(to)); }
void operator delete(void* memory) noexcept { release(memory); }
void operator delete[](void* memory) noexcept { release(memory); }
void operator delete(void* memory, std::size_t) noexcept { release(memory); }
void operator delete[](void* memory, std::size_t) noexcept { release(memory); }
void operator delete(void* memory, Quiet) noexcept { release(memory); }
void operator delete[](void* memory, Quiet) noexcept { release(memory); }
void operator delete(void* memory, Alignment) noexcept { release(memory); }
void operator delete[](void* memory, Alignment) noexcept { release(memory); }
void operator delete(void* memory, std::size_t, Alignment) noexcept { release(memory); }
void operator delete[](void* memory, std::size_t, Alignment) noexcept { release(memory); }
void operator delete(void* memory, Alignment, Quiet) noexcept { release(memory); }
void operator delete[](void* memory, Alignment, Quiet) noexcept { release(memory); }
// clang-format on
