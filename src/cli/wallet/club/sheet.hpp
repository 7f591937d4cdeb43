// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include "core/light/link.hpp"

namespace bezant::cli {

CLI::Option* add_sheet_flag(CLI::App& app, std::string& path);

/// Writes a page to print, with a card for each voucher or request. Only this user can read it.
[[nodiscard]] Result<void> write_sheet(const std::string& path, std::span<const light::Link> links);

}  // namespace bezant::cli
