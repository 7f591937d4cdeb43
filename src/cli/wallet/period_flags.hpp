// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>

#include "club/club_report.hpp"
#include "core/base/error.hpp"
#include "core/base/result.hpp"

namespace bezant::cli {

/// Reads a date with or without a time of day. Missing parts are those of the first second,
/// or with `is_end` of the last. The result is in seconds since 1970.
[[nodiscard]] std::optional<std::uint32_t> moment_from_text(std::string text, bool is_end);

/// The flags --since and --until.
struct PeriodFlags {
    std::string since;
    std::string until;

    void add_to(CLI::App& app, const std::string& zone = "UTC");
    /// A moment that ends with Z is in UTC, whatever the zone.
    [[nodiscard]] Result<Period> read(const TimeZone& zone = {}) const;
};

}  // namespace bezant::cli
