// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/text/json.hpp"

namespace bezant::stratum {

/// A request of a mining program: a line of JSON-RPC in the form of Stratum v1.
struct StratumRequest {
    json::value id;  ///< a number, a string or null
    std::string method;
    json::array params;
};

/// Reads a request. Returns nothing if the line is malformed.
[[nodiscard]] std::optional<StratumRequest> stratum_request(std::string_view line);

/// Error numbers of Stratum, which pools and programs agree on.
enum class StratumError : int {
    other = 20,
    job_not_found = 21,
    duplicate_share = 22,
    low_difficulty_share = 23,
    unauthorized_worker = 24,
    not_subscribed = 25,
};

// A line with the result of a request. All lines end with a newline.
[[nodiscard]] std::string stratum_result(const json::value& id, const json::value& result);
/// A line with the error of a request.
[[nodiscard]] std::string stratum_refusal(const json::value& id, StratumError error,
                                          std::string_view why);
/// A line that is not an answer, such as a new job.
[[nodiscard]] std::string stratum_notice(std::string_view method, const json::array& params);

}  // namespace bezant::stratum
