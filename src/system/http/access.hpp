// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace bezant::system {

// Checks of who may send requests. Each looks at a single header.

/// Whether a `Host` header names this machine by an IP address, as `localhost`, or by one of
/// `names`. Any other name could be made to point at this machine by its owner: a browser would
/// then take this server for the owner's own (DNS rebinding).
[[nodiscard]] bool is_trusted_host(std::string_view host, std::span<const std::string> names);

/// Whether the `Origin` header belongs to a page of this server itself. `host` is the request's
/// `Host` header, which must be trusted.
[[nodiscard]] bool is_own_origin(std::string_view origin, std::string_view host);

/// Whether two texts are equal. The time depends only on their lengths, so it does not reveal how
/// much of a secret was right.
[[nodiscard]] bool equal_in_constant_time(std::string_view left, std::string_view right);

/// The value of the `Authorization` header for this user and password, written USER:PASSWORD (RFC
/// 7617).
[[nodiscard]] std::string basic_authorization(std::string_view user_and_password);
/// The user and password, written USER:PASSWORD, in the value of an `Authorization` header; nothing
/// if it has none.
[[nodiscard]] std::optional<std::string> user_and_password_in(std::string_view authorization);

}  // namespace bezant::system
