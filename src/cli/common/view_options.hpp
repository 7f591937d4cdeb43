// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "cli/common/commands.hpp"

namespace bezant::cli {

inline constexpr std::uint16_t view_port_default = 7'390;

/// Whether and where a command shows its network in a browser.
struct ViewOptions {
    bool on = false;
    std::optional<std::uint16_t> port;  ///< left out: the default, or any other if that is taken
    std::string path{};                 ///< of the page, behind the first slash
};

/// Adds the flags --view and --view-port.
void add_view_flags(CLI::App& app, ViewOptions& options);
/// Adds only --view-port, for a command that always has a page.
void add_view_port_flag(CLI::App& app, ViewOptions& options);

}  // namespace bezant::cli
