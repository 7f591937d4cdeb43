// SPDX-License-Identifier: Apache-2.0
// A sheet is an HTML page to print and cut, with a QR code for each voucher or request for money.
#pragma once

#include <CLI/CLI.hpp>
#include "wallet/light/link.hpp"

namespace bezant::cli {

CLI::Option* add_sheet_flag(CLI::App& app, std::string& path);

// Call both checks before paying for a sheet's vouchers, or making its requests.

/// Refuses a sheet that could not be written. It changes no file. After a success, only a change on
/// the disk can make `write_sheet` fail.
[[nodiscard]] Result<void> check_sheet(const std::string& path);
/// Refuses a sheet whose links would name no server, because `server` is empty.
[[nodiscard]] Result<void> check_server_of_sheet(std::string_view server);

/// Writes a page to print, with a card for each voucher or request. Only this user can read it. It
/// replaces an earlier file. A card for which no QR code can be drawn shows its link as text.
[[nodiscard]] Result<void> write_sheet(const std::string& path, std::span<const light::Link> links,
                                       const std::optional<Currency>& currency);

}  // namespace bezant::cli
