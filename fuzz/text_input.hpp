// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <sys/mman.h>
#include <unistd.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/error.hpp"

namespace bezant::fuzz {

inline std::string_view text_of(const std::uint8_t* data, std::size_t size) {
    return {reinterpret_cast<const char*>(data), size};
}

/// Removes the first line from a text, and returns it without its end.
inline std::string_view take_line(std::string_view& text) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    return line;
}

/// Returns the path of a file in memory that has this content until the next call.
inline std::string file_with(std::string_view content) {
    static const int file = memfd_create("input", 0);
    const bool is_written =
        ftruncate(file, 0) == 0 &&
        std::cmp_equal(pwrite(file, content.data(), content.size(), 0), content.size());
    CHECK(is_written, "the input fits into the memory");
    return "/proc/self/fd/" + std::to_string(file);
}

inline void check_names_place(const Error& error, std::string_view source) {
    CHECK(to_text(error).contains(source), "an error names its file");
}

}  // namespace bezant::fuzz
