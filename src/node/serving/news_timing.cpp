// SPDX-License-Identifier: Apache-2.0
#include "node/serving/news_timing.hpp"

#include <algorithm>

#include "node/serving/limits.hpp"

namespace bezant::serving {

namespace {

/// A request for news leaves time for its last turn.
constexpr Duration news_wait_max = light::wait_max - turn_wait_max;

/// Whether the network is signed, and the wallet lacks nothing but blocks on top of its own tip.
bool only_follows(const light::GetStatus& question, const light::Status& status) {
    return status.signing && !status.signing->handovers && !status.signing->is_disputed &&
           status.shared == 0 && question.seen &&
           question.seen->tip == question.locator.front().hash;
}

}  // namespace

Hold NewsTiming::hold(const light::GetStatus& question, const light::Status& status,
                      const std::vector<TransactionId>& told, const RecentOwners& recent,
                      Clock::time_point now) {
    if (!question.seen) return {};
    const bool follows = only_follows(question, status);
    Hold hold{.end = asked_at_ + node::real(news_wait_max),
              .end_after_block = follows ? asked_at_ + node::real(others_blocks_hold) : asked_at_};
    if (question.seen->tip != status.tip.hash) {
        const Height known = question.locator.front().height;
        if (!follows || recent.tip() != status.tip.height || !recent.knows_above(known) ||
            recent.concerns(question.owners, known))
            return {};
        hold.end = hold.end_after_block;
    }
    if (light::digest_of(told) != question.seen->waiting) {
        if (!follows || told.empty()) return {};
        if (!payment_seen_at_) payment_seen_at_ = now;
        hold.end = std::min(hold.end, *payment_seen_at_ + node::real(new_payment_hold));
    }
    return hold;
}

}  // namespace bezant::serving
