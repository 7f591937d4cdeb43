// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>

#include "web/run_host.hpp"

namespace bezant::cli {

// The process in which one run lives, and what it exchanges with the server. Both are the same
// program, so the heads of messages travel as they are in memory.

/// Precedes the target and the body of a request.
struct RequestSizes {
    std::uint64_t target = 0;
    std::uint64_t body = 0;
};

/// Precedes the body of a reply.
struct ReplyHead {
    std::uint64_t status = 0;
    std::uint64_t form = 0;
    std::uint64_t body_bytes = 0;
};

/// What a worker does.
struct RunOrder {
    web::Loader loader;
    std::size_t memory_bytes_max = 0;  ///< resident
};

/// Lets a RunHost answer the requests on this socket, and simulate between them. Ends the process
/// when the socket's other end is closed, or the run needs too much memory.
[[noreturn]] void work_on_run(int socket, const RunOrder& order) noexcept;

}  // namespace bezant::cli
