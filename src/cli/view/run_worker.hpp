// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "web/run_host.hpp"

namespace bezant::cli {

// The process in which one run lives, and what it exchanges with the server. Both are the same
// program, so the heads of messages travel as they are in memory.

/// The most memory that one run may use.
inline constexpr std::size_t run_memory_bytes_max = 2'000'000'000;

/// The texts from which a worker makes its loader. They may hold any bytes.
using Briefing = std::vector<std::string>;

/// Encodes a message to a worker. The first is the briefing; each other has the target and the body
/// of a request.
[[nodiscard]] std::string message_to_worker(std::span<const std::string> texts);

/// Precedes the body of a reply.
struct ReplyHead {
    std::uint64_t status = 0;
    std::uint64_t form = 0;
    std::uint64_t body_bytes = 0;
};

/// Lets a RunHost answer the requests on standard input, and simulate between them. Ends the
/// process when the input ends, or more than so many bytes are resident.
[[noreturn]] void work_on_run(const std::function<web::Loader(Briefing)>& make_loader,
                              std::size_t memory_bytes_max = run_memory_bytes_max) noexcept;

}  // namespace bezant::cli
