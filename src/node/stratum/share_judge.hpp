// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "node/stratum/difficulty_control.hpp"
#include "node/stratum/stratum_context.hpp"
#include "node/stratum/stratum_message.hpp"

namespace bezant::stratum {

/// The last bytes of the extranonce: `program_bytes` identify the program, and the `rolled_bytes`
/// after them are changed by the program.
inline constexpr std::size_t program_bytes = 4;
inline constexpr std::size_t rolled_bytes = 8;

/// A share that a program submits.
struct Share {
    std::uint64_t job = 0;
    std::array<Byte, rolled_bytes> rolled{};
    std::uint32_t time = 0;
    std::uint32_t nonce = 0;

    friend auto operator<=>(const Share&, const Share&) = default;
};

/// Why a share is refused.
struct ShareRefusal {
    StratumError error{};
    std::string_view why;
    ShareOutcome outcome{};
};

/// Makes the jobs of one mining program, and checks its shares.
class ShareJudge {
public:
    using ProgramExtranonce = std::array<Byte, program_bytes>;

    /// `context` must outlive this object. `program` must differ from that of all other programs.
    ShareJudge(StratumContext& context, const ProgramExtranonce& program);

    /// Makes a job of this work, and returns the lines that tell the program about it and about a
    /// new difficulty. If `clean` is set, the program must drop all earlier jobs.
    [[nodiscard]] std::string make_job(const WorkSource::Issued& issued, bool clean);

    /// Checks a share and counts it for the worker. If it solves the block, submits the block.
    Result<void, ShareRefusal> judge(const Share& share, const std::string& worker);

    /// Whether shares arrive so fast that the program should get a new job now, with a higher
    /// difficulty.
    [[nodiscard]] bool is_flooded() const;

private:
    struct Job {
        std::uint64_t number = 0;  ///< among the jobs of this program
        std::uint64_t work = 0;    ///< in the `WorkSource`
        ShareDifficulty difficulty;
    };

    [[nodiscard]] Result<void, ShareRefusal> check_time(const BlockWork& work,
                                                        std::uint32_t time) const;
    [[nodiscard]] Solution solution_of(const Share& share) const;
    void choose_difficulty(const BlockWork& work);
    void remember(const Share& share);
    void forget_oldest_work();

    StratumContext& context_;
    ProgramExtranonce program_;
    DifficultyControl control_;
    std::optional<ShareDifficulty> sent_difficulty_;  ///< the last one that the program got
    std::uint64_t next_job_ = 1;
    std::deque<Job> jobs_;    ///< oldest first
    std::set<Share> shares_;  ///< accepted ones, where `job` is the number of the work
};

}  // namespace bezant::stratum
