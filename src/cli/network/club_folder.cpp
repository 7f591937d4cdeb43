// SPDX-License-Identifier: Apache-2.0
#include "cli/network/club_folder.hpp"

#include <string>
#include <tuple>

#include "system/files.hpp"
#include "system/os/machine.hpp"
#include "system/private_file.hpp"

namespace bezant::cli {

namespace {

std::filesystem::path own_folder() { return system::home_folder() / ".bezant"; }

std::filesystem::path note_of_club() { return own_folder() / "last-club.txt"; }

}  // namespace

Result<void> write_club_network(const std::filesystem::path& folder, const NetworkFile& file) {
    if (auto made = system::make_private_folder(folder); !made) return made;
    return system::write_private_file(folder / club_network_name,
                                      as_bytes(text_of(file, parameters_of(file).value())));
}

void remember_club(const std::filesystem::path& folder) {
    std::error_code ignored;
    if (system::make_private_folder(own_folder()))
        std::ignore = system::write_private_file(
            note_of_club(), as_bytes(std::filesystem::absolute(folder, ignored).string()));
}

std::filesystem::path last_club_folder() {
    constexpr std::size_t path_bytes_max = 4'096;
    const auto noted = system::read_file(note_of_club(), path_bytes_max);
    if (!noted) return {};
    return std::string{noted->begin(), noted->end()};
}

std::filesystem::path usual_club_folder() {
    const std::filesystem::path folder = last_club_folder();
    const bool is_meant = !folder.empty() && system::is_taken(folder / club_network_name) &&
                          !system::is_taken(own_folder() / "local");
    return is_meant ? folder : std::filesystem::path{};
}

}  // namespace bezant::cli
