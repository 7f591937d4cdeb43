// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/time.hpp"
#include "node/stratum/share_difficulty.hpp"

namespace bezant::stratum {

/// The result of checking a share.
enum class ShareOutcome : std::uint8_t {
    accepted,
    stale,      ///< its job is no longer valid
    duplicate,  ///< it was submitted before
    low,        ///< its hash is above the target for shares
    malformed,
};
[[nodiscard]] std::string_view to_text(ShareOutcome outcome);
inline constexpr std::size_t share_outcomes = 5;

/// The shares of one worker since the server was started.
struct WorkerCounts {
    std::array<std::uint64_t, share_outcomes> shares{};  ///< by outcome
    std::uint64_t blocks = 0;                            ///< how many of its shares became the tip
    double hashes = 0;                    ///< expected number of tries behind the accepted shares
    double hashes_per_second = 0;         ///< estimated at the last accepted share
    std::optional<Time> last_share_at{};  ///< when the last share was accepted

    [[nodiscard]] std::uint64_t of(ShareOutcome outcome) const {
        return shares[static_cast<std::size_t>(outcome)];
    }
};

/// Counts the shares of each worker that mines for the node over Stratum. If there are more than
/// `workers_max` workers, the others are counted together under the name "others".
class WorkerBook {
public:
    void count(const std::string& worker, ShareOutcome outcome);
    void count_accepted(const std::string& worker, ShareDifficulty difficulty, Time now);
    void count_block(const std::string& worker);

    [[nodiscard]] const std::map<std::string, WorkerCounts>& workers() const { return workers_; }
    /// The worker's current hash rate, estimated from the shares of the last minutes. It decays
    /// while no shares arrive.
    [[nodiscard]] static double hashes_per_second(const WorkerCounts& worker, Time now);

    /// The number of connected programs.
    std::size_t clients = 0;

private:
    WorkerCounts& counts_of(const std::string& worker);

    std::map<std::string, WorkerCounts> workers_;
};

}  // namespace bezant::stratum
