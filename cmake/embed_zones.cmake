# SPDX-License-Identifier: Apache-2.0
# Makes a C++ file that holds the zones of a zoneinfo folder, and lets cctz read these and no files. The input names the zones.
# Run as: cmake -DOUTPUT=FILE -DINPUT=FOLDER/tzdata.zi -P embed_zones.cmake
cmake_path(GET INPUT PARENT_PATH folder)
file(STRINGS ${INPUT} names REGEX "^[ZL] ")
list(TRANSFORM names REPLACE "^(Z|L [^ ]+) ([^ ]+).*" "\\2")
set(entries "")
foreach(name IN LISTS names)
  file(READ ${folder}/${name} bytes HEX)
  string(REGEX REPLACE ".." "\\\\x\\0" bytes ${bytes})
  string(APPEND entries "    {\"${name}\", \"${bytes}\"sv},\n")
endforeach()
file(WRITE ${OUTPUT} "// Made by cmake/embed_zones.cmake.
#include <cctz/zone_info_source.h>

#include <algorithm>
#include <string_view>
#include <utility>

namespace {

using namespace std::literals;

constexpr std::pair<std::string_view, std::string_view> zones[] = {
${entries}};

struct BuiltInZone : cctz::ZoneInfoSource {
    std::string_view rest;

    explicit BuiltInZone(std::string_view bytes) : rest(bytes) {}
    std::size_t Read(void* to, std::size_t size) override {
        size = rest.copy(static_cast<char*>(to), size);
        rest.remove_prefix(size);
        return size;
    }
    int Skip(std::size_t size) override {
        rest.remove_prefix(std::min(size, rest.size()));
        return 0;
    }
};

// With MinGW a second definition cannot be relied on to replace that of the library.
[[maybe_unused]] const auto factory = cctz_extension::zone_info_source_factory =
    [](const std::string& wanted, const auto& /*files*/) -> std::unique_ptr<cctz::ZoneInfoSource> {
    for (const auto& [name, bytes] : zones)
        if (name == wanted) return std::make_unique<BuiltInZone>(bytes);
    return nullptr;
};

}  // namespace
")
