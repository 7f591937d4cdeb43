// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/error.hpp"
#include "server/http_service.hpp"

namespace bezant::view {

// What all sites with the page have in common.

/// Refuses what comes from pages of others, or from a name that is not this machine's, and all
/// methods but GET and POST.
[[nodiscard]] std::optional<server::HttpResponse> refuse_strangers(const server::RequestHead& head);

[[nodiscard]] server::HttpResponse json_response(std::string body);
/// A response with the number of a run that has started.
[[nodiscard]] server::HttpResponse run_response(std::uint64_t run);
/// A response with a `Failure`.
[[nodiscard]] server::HttpResponse failure_response(unsigned status, const Error& problem);

}  // namespace bezant::view
