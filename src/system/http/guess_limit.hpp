// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "core/participant/addresses/network_address.hpp"

namespace bezant::system {

/// Slows down whoever guesses passwords. After a wrong one, no password of that host is checked for
/// a while. To delay only the answer would not stop a guesser with many connections.
class GuessLimit {
public:
    using Clock = std::chrono::steady_clock;
    static constexpr std::chrono::milliseconds pause{250};
    static constexpr std::chrono::minutes report_interval{1};

    /// Those who wait are served in order, so that a guesser cannot starve a user of its host.
    [[nodiscard]] std::uint64_t join_line(const Host& host) {
        line_.emplace(host, ++tickets_);
        return tickets_;
    }
    [[nodiscard]] bool is_first(const Host& host, std::uint64_t ticket) const {
        return line_.lower_bound({host, 0})->second == ticket;
    }
    void leave_line(const Host& host, std::uint64_t ticket) { line_.erase({host, ticket}); }

    /// From when a password of this host may be checked.
    [[nodiscard]] Clock::time_point next_check(const Host& host) const {
        const auto found = next_checks_.find(host);
        return found == next_checks_.end() ? Clock::time_point{} : found->second;
    }

    /// Notes a wrong password. Returns the number of all so far, if it is time to report them.
    [[nodiscard]] std::optional<std::uint64_t> note_wrong(const Host& host, Clock::time_point now) {
        std::erase_if(next_checks_, [&](const auto& entry) { return entry.second <= now; });
        next_checks_[host] = now + pause;
        ++wrong_;
        if (now < next_report_) return std::nullopt;
        next_report_ = now + report_interval;
        return wrong_;
    }

private:
    std::map<Host, Clock::time_point> next_checks_;
    std::set<std::pair<Host, std::uint64_t>> line_;
    std::uint64_t tickets_ = 0;
    Clock::time_point next_report_;
    std::uint64_t wrong_ = 0;
};

}  // namespace bezant::system
