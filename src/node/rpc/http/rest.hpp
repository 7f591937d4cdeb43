// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "node/running_node.hpp"

namespace bezant::rpc {

/// The body of an answer with status 200.
struct RestAnswer {
    std::string_view content_type;
    std::string body;
};

/// Why a path is refused.
struct RestError {
    unsigned status = 404;  ///< HTTP status: 400 if the path is malformed, 404 if nothing was found
    std::string message;
    bool needs_index = false;  ///< only a node with an index could answer, and this one keeps none
};

/// Answers a request for a path that begins with /rest/. docs/api.md lists the paths; they are
/// bitcoind's where the meaning is the same.
[[nodiscard]] Result<RestAnswer, RestError> answer_rest(node::RunningNode& node,
                                                        std::string_view path);

}  // namespace bezant::rpc
