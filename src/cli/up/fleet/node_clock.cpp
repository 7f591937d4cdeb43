// SPDX-License-Identifier: Apache-2.0
#include "cli/up/fleet/node_clock.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "system/files.hpp"

namespace bezant::fleet {

bool sets_clocks(const sim::Scenario& scenario) {
    return std::ranges::count(scenario.faults, sim::FaultKind::clock_skew, &sim::Fault::kind) > 0;
}

// Debian has it in a folder for the architecture, and other systems one level above.
std::optional<std::filesystem::path> clock_library() {
    std::error_code ignored;
    std::vector<std::filesystem::path> folders{"/usr/lib", "/usr/lib64", "/usr/local/lib"};
    for (const auto& each : std::filesystem::directory_iterator{"/usr/lib", ignored})
        folders.push_back(each.path());
    for (const std::filesystem::path& folder : folders)
        if (auto library = folder / "faketime/libfaketimeMT.so.1"; exists(library, ignored))
            return library;
    return std::nullopt;
}

std::vector<std::string> own_clock_words(const std::filesystem::path& folder) {
    return {"env", "LD_PRELOAD=" + clock_library().value().string(),
            "FAKETIME_TIMESTAMP_FILE=" + (folder / "clock.txt").string(), "FAKETIME_NO_CACHE=1",
            "FAKETIME_DONT_FAKE_MONOTONIC=1"};
}

Result<void> set_clock(const std::filesystem::path& folder, Duration skew) {
    const std::string offset =
        fmt::format("{:+.6f}\n", static_cast<double>(skew.microseconds) / 1e6);
    return system::write_file(folder / "clock.txt", as_bytes(offset));
}

}  // namespace bezant::fleet
