// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/time.hpp"

namespace bezant::rpc {

// Limits on what callers can make a node store or do, besides those of every HTTP server
// (system/http/http_server.hpp). docs/api.md lists them all.

/// Maximum size of a request's body: twice the largest block in hexadecimal digits. Beyond it, the
/// answer is status 413.
inline constexpr std::size_t body_bytes_max = 16'777'216;
/// Maximum nesting of arrays and objects in a request.
inline constexpr std::size_t json_depth_max = 16;
/// Maximum number of calls in a batch.
inline constexpr std::size_t calls_per_batch_max = 1'000;
/// Maximum size of all answers to a batch. The calls that are left when it is reached get an error.
inline constexpr std::size_t answer_bytes_max = 67'108'864;
/// A subscriber to events is disconnected if more events than this wait for it for longer than
/// `events_behind_max`, and it still does not read.
inline constexpr std::size_t events_waiting_max = 1'000;
inline constexpr Duration events_behind_max = seconds(10);
/// Maximum size of a message from a subscriber. Such messages are ignored.
inline constexpr std::size_t event_message_bytes_max = 4'096;

/// Maximum number of headers in one answer; bitcoind's MAX_REST_HEADERS_RESULTS.
inline constexpr std::uint32_t headers_per_answer_max = 2'000;
/// Maximum number of an address's transactions or coins in one answer.
inline constexpr std::uint32_t address_entries_per_answer_max = 1'000;
/// Maximum number of coins in one request to /rest/getutxos; bitcoind's MAX_GETUTXOS_OUTPOINTS.
inline constexpr std::size_t asked_coins_max = 15;
/// Maximum number of mining threads: more than any machine of today has processors.
inline constexpr std::uint32_t mining_threads_max = 1'024;
/// Maximum number of blocks that one call can make.
inline constexpr std::uint32_t generated_blocks_max = 10'000;
/// Maximum time that a call waits for the tip to change. bitcoind's getblocktemplate looks for new
/// payments after the same time.
inline constexpr Duration long_poll_max = seconds(60);

}  // namespace bezant::rpc
