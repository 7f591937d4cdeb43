// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <string_view>

#include "node/rpc/method.hpp"

namespace bezant::rpc {

// The method table as text and documents.

/// All methods with their parameters, one on each line, by group.
[[nodiscard]] std::string list_of_methods();
/// The help for one method, as plain text.
[[nodiscard]] std::string help_of(const Method& method);
/// The content of docs/api.md: access, limits, protocols and all methods.
[[nodiscard]] std::string api_document();

/// The method table as an OpenRPC document (https://spec.open-rpc.org, version 1.3.2). `version` is
/// that of the program.
[[nodiscard]] json::object open_rpc_document(std::string_view version);

/// The names of the groups, in the order in which they are shown.
[[nodiscard]] std::vector<std::string_view> method_groups();

}  // namespace bezant::rpc
