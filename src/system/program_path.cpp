// SPDX-License-Identifier: Apache-2.0
#include "system/program_path.hpp"
#include "system/os/machine.hpp"

#include <cstdlib>
#include <ranges>

namespace bezant::system {

namespace {

std::optional<std::filesystem::path>& remembered_program() {
    static std::optional<std::filesystem::path> path;
    return path;
}

std::optional<std::filesystem::path> program_at(const std::filesystem::path& path) {
    std::error_code failure;
    auto real = std::filesystem::canonical(path, failure);
    if (failure || !std::filesystem::is_regular_file(real, failure)) return std::nullopt;
    using std::filesystem::perms;
    if ((std::filesystem::status(real, failure).permissions() & perms::owner_exec) == perms::none)
        return std::nullopt;
    return real;
}

}  // namespace

std::optional<std::filesystem::path> find_program(std::string_view name, std::string_view folders) {
    if (name.contains('/')) return program_at(name);
    for (const auto folder : std::views::split(folders, ':')) {
        if (auto path = program_at(std::filesystem::path{std::string_view{folder}} / name))
            return path;
    }
    return std::nullopt;
}

void remember_program_name(const char* argv0) {
    // What the system tells is right even if the caller has passed another name.
    remembered_program() = program_at(own_program());
    if (remembered_program() || argv0 == nullptr) return;
    const char* folders = std::getenv("PATH");
    remembered_program() = find_program(argv0, folders == nullptr ? "" : folders);
}

Result<std::filesystem::path> program_path() {
    if (const auto& path = remembered_program()) return *path;
    return unexpected{
        environment_error("cannot find the file of this program", "start it by its full path")};
}

}  // namespace bezant::system
