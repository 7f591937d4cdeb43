// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "node/stratum/share_judge.hpp"
#include "node/stratum/stratum_context.hpp"
#include "node/stratum/stratum_message.hpp"

namespace bezant::stratum {

/// The conversation with one mining program in Stratum v1, as cpuminer speaks it (docs/mining.md),
/// without sockets.
class StratumSession {
public:
    /// `context` must outlive the session. `number` must differ from that of all other sessions.
    StratumSession(StratumContext& context, std::uint32_t number);

    struct Reply {
        std::string text;              ///< lines to send
        bool must_disconnect = false;  ///< the connection should end: this is not a mining program
        bool is_free = false;          ///< the line does not count towards the program's rate
    };
    /// Answers a line. If it has a share that solves a block, the block is submitted before this
    /// returns.
    [[nodiscard]] Reply answer(std::string_view line);

    /// Whether the program has subscribed and named a worker, so that it can use jobs.
    [[nodiscard]] bool is_ready() const { return subscribed_ && !workers_.empty(); }
    /// Whether the program should get a new job now, because its shares are too easy.
    [[nodiscard]] bool is_flooding() const { return judge_.is_flooded(); }

    /// Makes a job of this work, and returns the lines to send. If `clean` is set, the program must
    /// drop all earlier jobs.
    [[nodiscard]] std::string job(const WorkSource::Issued& issued, bool clean) {
        return context_.node.withholds_work() ? "" : judge_.make_job(issued, clean);
    }

private:
    [[nodiscard]] std::string answer_request(const StratumRequest& request);
    [[nodiscard]] std::string subscribe(const StratumRequest& request);
    [[nodiscard]] std::string authorize(const StratumRequest& request);
    [[nodiscard]] Reply submit(const StratumRequest& request);
    [[nodiscard]] Reply refuse_share(const StratumRequest& request, const ShareRefusal& refusal,
                                     const std::string& worker);

    StratumContext& context_;
    ShareJudge::ProgramExtranonce extranonce_;
    ShareJudge judge_;
    bool subscribed_ = false;
    std::set<std::string> workers_;
};

}  // namespace bezant::stratum
