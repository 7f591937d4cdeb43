// SPDX-License-Identifier: Apache-2.0
// Parses --since and --until, which limit a report to a period.
#include "cli/wallet/period_flags.hpp"

#include <algorithm>
#include <chrono>

#include "cli/common/failure.hpp"
#include "cli/common/flag_values.hpp"

namespace bezant::cli {

std::optional<std::uint32_t> moment_from_text(std::string text, bool is_end) {
    // `whole` completes a text that ends after the day (10 letters) or the minute (16). It also
    // shows where the digits must stand.
    const std::string whole = is_end ? "0000-00-00 23:59:59" : "0000-00-00 00:00:00";
    if (text.ends_with('Z')) text.pop_back();
    if (text.size() != 10 && text.size() != 16 && text.size() != 19) return std::nullopt;
    text += whole.substr(text.size());
    if (text[10] == 'T') text[10] = ' ';
    const auto is_digit = [](char letter) { return letter >= '0' && letter <= '9'; };
    for (std::size_t i = 0; i < whole.size(); ++i)
        if (is_digit(whole[i]) ? !is_digit(text[i]) : text[i] != whole[i]) return std::nullopt;
    const auto part = [&](std::size_t at) {
        return static_cast<unsigned>(std::stoi(text.substr(at, 2)));
    };
    namespace chrono = std::chrono;
    const chrono::year_month_day date{chrono::year{std::stoi(text)}, chrono::month{part(5)},
                                      chrono::day{part(8)}};
    if (!date.ok() || part(11) > 23 || part(14) > 59 || part(17) > 59) return std::nullopt;
    const auto moment = chrono::sys_days{date} + chrono::hours{part(11)} +
                        chrono::minutes{part(14)} + chrono::seconds{part(17)};
    return static_cast<std::uint32_t>(
        std::clamp<std::int64_t>(moment.time_since_epoch().count(), 0, UINT32_MAX));
}

void PeriodFlags::add_to(CLI::App& app, const std::string& zone) {
    const ValueCheck is_date =
        allow("a date, such as 2026-12-31 or 2026-12-31T18:30",
              [](const std::string& text) { return moment_from_text(text, false).has_value(); });
    app.add_option("--since", since, "First day or moment to list, in " + zone)
        ->option_text("DATE")
        ->check(is_date);
    app.add_option("--until", until, "Last day or moment to list, in " + zone)
        ->option_text("DATE")
        ->check(is_date);
}

// A Period is in the local time of `zone`. So is a typed date, unless it ends with Z: then it is
// UTC, and is converted. An empty flag does not parse, and sets no limit.
Result<Period> PeriodFlags::read(const TimeZone& zone) const {
    const auto local = [&](const std::string& text, bool is_end) {
        const std::uint32_t moment =
            moment_from_text(text, is_end).value_or(is_end ? UINT32_MAX : 0);
        if (!text.ends_with('Z')) return moment;
        return static_cast<std::uint32_t>(
            std::clamp<std::int64_t>(zone.local(moment), 0, UINT32_MAX));
    };
    Period period{local(since, false), local(until, true), zone};
    if (period.since <= period.until) return period;
    return unexpected{usage_error("--since is later than --until", "exchange the two")};
}

}  // namespace bezant::cli
