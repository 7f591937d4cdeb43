// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/crypto/hash.hpp"
#include "study/sweep/jobs.hpp"

namespace bezant::sweep {

/// The first message of each process but the first: what it has read, and how many threads it has.
struct Hello {
    Hash256 plan_hash;  ///< of the plan, its files, and the version of the program
    std::string error;  ///< why the process cannot do runs; if set, the other members are ignored
    std::uint32_t workers = 0;
};

/// A worker's request for its next run, with the run that it has finished, if any.
struct WorkRequest {
    std::uint32_t worker = 0;
    std::optional<FinishedJob> finished;
};

/// The worker's next run; nothing if there are no more.
struct WorkReply {
    std::uint32_t worker = 0;
    std::optional<Job> job;
};

[[nodiscard]] Bytes to_bytes(const RunResult& result);
[[nodiscard]] Bytes to_bytes(const Hello& hello);
[[nodiscard]] Bytes to_bytes(const WorkRequest& request);
[[nodiscard]] Bytes to_bytes(const WorkReply& reply);

/// Reads a message. Malformed bytes are a bug, because the sender is the same program.
[[nodiscard]] RunResult run_result_from(ByteView bytes);
[[nodiscard]] Hello hello_from(ByteView bytes);
[[nodiscard]] WorkRequest request_from(ByteView bytes);
[[nodiscard]] WorkReply reply_from(ByteView bytes);

}  // namespace bezant::sweep
