// SPDX-License-Identifier: Apache-2.0
#include "node/stratum/share_judge.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/ledger/target.hpp"
#include "node/stratum/block_verdict.hpp"
#include "node/stratum/limits.hpp"
#include "node/stratum/stratum_job.hpp"

namespace bezant::stratum {

namespace {

unexpected<ShareRefusal> refuse(StratumError error, std::string_view why, ShareOutcome outcome) {
    return unexpected{ShareRefusal{.error = error, .why = why, .outcome = outcome}};
}

}  // namespace

ShareJudge::ShareJudge(StratumContext& context, const ProgramExtranonce& program)
    : context_(context),
      program_(program),
      control_(context.node.now(),
               context.fixed_difficulty.value_or(DifficultyControl::default_start())) {}

Result<void, ShareRefusal> ShareJudge::judge(const Share& share, const std::string& worker) {
    const auto job = std::ranges::find(jobs_, share.job, &Job::number);
    const auto work = job == jobs_.end() ? nullptr : context_.works.find(job->work);
    if (!work) {
        return refuse(StratumError::job_not_found, "this job is unknown or no longer valid",
                      ShareOutcome::stale);
    }
    if (auto timely = check_time(*work, share.time); !timely) return timely;
    Share of_work = share;
    of_work.job = job->work;
    if (shares_.contains(of_work)) {
        return refuse(StratumError::duplicate_share, "this share was submitted before",
                      ShareOutcome::duplicate);
    }
    // A program may apply a lower difficulty at once, or with its next job.
    const ShareDifficulty difficulty =
        std::min(job->difficulty, sent_difficulty_.value_or(job->difficulty));
    const Solution solution = solution_of(share);
    const BlockHash hash = block_hash(work->header_with(solution));
    if (!meets_target(hash, difficulty.target()))
        return refuse(StratumError::low_difficulty_share, "low difficulty share",
                      ShareOutcome::low);
    remember(of_work);
    control_.count_share();
    context_.workers.count_accepted(worker, difficulty, context_.node.now());
    if (!meets_target(hash, work->target())) return {};
    const BlockVerdict verdict = stratum::submit(context_.node, work->block_with(solution));
    if (verdict.kind == BlockVerdict::Kind::accepted) context_.workers.count_block(worker);
    return {};
}

Result<void, ShareRefusal> ShareJudge::check_time(const BlockWork& work, std::uint32_t time) const {
    const Time now = context_.node.participant().ledger_time(context_.node.now());
    const std::int64_t latest = latest_time(now, context_.node.archive().parameters());
    if (time >= work.time_min() && time <= latest) return {};
    return refuse(StratumError::other, "the time is out of range", ShareOutcome::malformed);
}

Solution ShareJudge::solution_of(const Share& share) const {
    Solution solution{.extranonce = {}, .time = share.time, .nonce = share.nonce};
    const auto end = solution.extranonce.end();
    std::ranges::copy(program_, end - program_bytes - rolled_bytes);
    std::ranges::copy(share.rolled, end - rolled_bytes);
    return solution;
}

bool ShareJudge::is_flooded() const {
    return !context_.fixed_difficulty && !jobs_.empty() && control_.is_flooded(context_.node.now());
}

/// Adjusts the difficulty. A share is never harder than a block.
void ShareJudge::choose_difficulty(const BlockWork& work) {
    const ShareDifficulty highest = ShareDifficulty::below(work.target());
    if (!context_.fixed_difficulty) control_.adjust(context_.node.now(), highest);
    sent_difficulty_ = std::min(control_.current(), highest);
}

std::string ShareJudge::make_job(const WorkSource::Issued& issued, bool clean) {
    const auto before = sent_difficulty_;
    choose_difficulty(*issued.work);
    if (jobs_.size() >= jobs_per_client_max) forget_oldest_work();
    jobs_.push_back(
        {.number = next_job_++, .work = issued.number, .difficulty = *sent_difficulty_});
    std::string text;
    if (sent_difficulty_ != before)
        text = stratum_notice("mining.set_difficulty", json::array{sent_difficulty_->value()});
    const std::string name = fmt::format("{:x}", jobs_.back().number);
    return text + stratum_notice("mining.notify", notify_params(*issued.work, name, clean,
                                                                program_bytes + rolled_bytes));
}

void ShareJudge::remember(const Share& share) {
    if (shares_.size() >= shares_remembered_max) forget_oldest_work();
    shares_.insert(share);
}

/// Forgets the work of the oldest job, with all its jobs and shares.
void ShareJudge::forget_oldest_work() {
    const std::uint64_t work = jobs_.front().work;
    std::erase_if(jobs_, [&](const Job& job) { return job.work == work; });
    std::erase_if(shares_, [&](const Share& share) { return share.job == work; });
}

}  // namespace bezant::stratum
