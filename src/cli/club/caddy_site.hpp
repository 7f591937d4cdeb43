// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "core/base/result.hpp"

namespace bezant::cli {

/// Fails unless Debian's Caddy is installed.
[[nodiscard]] Result<void> check_caddy();

/// Lets Debian's Caddy get a certificate for a host name, and pass its requests to this port on
/// loopback. It appends a site to /etc/caddy/Caddyfile, if need be through sudo, and reloads Caddy.
/// It changes nothing that the file has: a name that Caddy serves in another way is an error.
/// `scratch` is a folder for a draft.
[[nodiscard]] Result<void> add_caddy_site(const std::string& name, std::uint16_t port,
                                          const std::filesystem::path& scratch);

}  // namespace bezant::cli
