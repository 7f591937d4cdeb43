// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/problem.hpp"
#include "page/page_file.hpp"
#include "server/http_service.hpp"
#include "view/recording.hpp"

namespace bezant::view {

// What all sites with the page have in common.

/// Refuses what comes from pages of others, or from a name that is not this machine's, and all
/// methods but GET and POST.
[[nodiscard]] std::optional<server::HttpResponse> refuse_strangers(const server::RequestHead& head);

using page::page_file;

[[nodiscard]] server::HttpResponse json_response(std::string body);
/// A response with the number of a run that has started.
[[nodiscard]] server::HttpResponse run_response(std::uint64_t run);
/// A response with a `Failure`.
[[nodiscard]] server::HttpResponse failure_response(unsigned status, const Problem& problem);

/// A target such as "/api/run?run=3" without what follows the question mark.
[[nodiscard]] std::string_view path_of(std::string_view target);
/// The value of a parameter of the target; empty if it has none. Nothing is decoded: values are
/// numbers and names.
[[nodiscard]] std::string_view parameter_of(std::string_view target, std::string_view name);
/// The same as a number; 0 for anything else.
[[nodiscard]] std::uint64_t number_of(std::string_view target, std::string_view name);
/// How much of a run the page has that asks for this target.
[[nodiscard]] Seen seen_in(std::string_view target);

}  // namespace bezant::view
