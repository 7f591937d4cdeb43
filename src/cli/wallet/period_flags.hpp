// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>

#include "club/club_report.hpp"
#include "core/base/error.hpp"
#include "core/base/result.hpp"

namespace bezant::cli {

/// Reads 2026-12-31, 2026-12-31T18:30 or 2026-12-31T18:30:59; a space may replace the T, and a
/// final Z is ignored. A day or minute means its first second, or with `is_end` its last. The
/// result is in seconds since 1970 on the text's own clock, clamped to 32 bits.
[[nodiscard]] std::optional<std::uint32_t> moment_from_text(std::string text, bool is_end);

/// The flags --since and --until, which limit a report to a period. An empty one sets no limit.
struct PeriodFlags {
    std::string since;
    std::string until;

    /// `zone` only names the time zone in the help text.
    void add_to(CLI::App& app, const std::string& zone = "UTC");
    /// Returns the period in the local time of `zone`. A moment with Z is converted from UTC.
    [[nodiscard]] Result<Period> read(const TimeZone& zone = {}) const;
};

}  // namespace bezant::cli
