// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/time.hpp"

namespace bezant::stratum {

// All limits on what mining programs can make a node store or do.

/// For each tip, solutions of this many blocks are accepted. When there are more, the oldest is
/// forgotten.
inline constexpr std::size_t works_max = 8;
/// The same block is given out for this long. Then a new one is made, with the current payments and
/// time.
inline constexpr Duration work_age_max = seconds(10);
/// How many headers of getwork are remembered. When there are more, the oldest is forgotten.
inline constexpr std::size_t getworks_max = 4'096;
/// How many nonces are tried before the node's thread continues with other work. They take ten
/// milliseconds on a slow processor.
inline constexpr std::uint64_t search_step_nonces = 32'768;

// Stratum.

/// Maximum number of connected programs. Further ones are disconnected.
inline constexpr std::size_t clients_max = 256;
/// Maximum length of a line from a program. A program that sends a longer one is disconnected. A
/// share takes about 150 bytes.
inline constexpr std::size_t line_bytes_max = 4'096;
/// Maximum of bytes queued for a program. Beyond it, the program is disconnected. A job takes about
/// 1,500 bytes.
inline constexpr std::size_t unsent_bytes_max = 262'144;
/// How many lines of one program are read: on average, and in a burst. Further ones wait in its
/// socket.
inline constexpr std::int64_t lines_per_second_max = 100;
inline constexpr std::int64_t lines_at_once_max = 200;
/// For each tip, this many shares for old jobs are answered at once, whatever the rate: more than
/// the sockets of three programs hold. They take about a second of processor time.
inline constexpr std::size_t stale_shares_max = 200'000;
/// A program must have subscribed and named a worker after this time, or it is disconnected.
inline constexpr Duration setup_time_max = seconds(30);
/// Maximum time between two lines of a program. Shares should arrive every few seconds.
inline constexpr Duration idle_time_max = seconds(3'600);
/// How many workers a program may name, and how many workers are counted by name. Further ones are
/// counted together.
inline constexpr std::size_t workers_per_client_max = 32;
inline constexpr std::size_t workers_max = 1'000;
inline constexpr std::size_t worker_name_bytes_max = 128;
/// For each program, shares of this many jobs are accepted, and this many shares are remembered, so
/// that none counts twice. When one of the two is exceeded, the oldest job is forgotten.
inline constexpr std::size_t jobs_per_client_max = 16;
inline constexpr std::size_t shares_remembered_max = 16'384;
/// Minimum time between two jobs. While a node catches up, its tip changes often.
inline constexpr Duration job_spacing_min = milliseconds(10);

}  // namespace bezant::stratum
