// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <spdlog/fwd.h>
#include <array>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string_view>

#include "core/base/result.hpp"

namespace bezant::node {

/// What a line of the log is about.
enum class LogCategory : std::uint8_t {
    node,     ///< start, stop and disk
    network,  ///< connections
    chain,    ///< blocks
    pool,     ///< payments
    mining,
    wallet,
    rpc,
};
inline constexpr std::size_t log_category_count = 7;

enum class LogLevel : std::uint8_t { debug, info, warning, error, off };

/// The names of the levels, as operators write them.
inline constexpr std::array<std::string_view, 5> log_level_names{"debug", "info", "warning",
                                                                 "error", "off"};

/// A node's log. Each line has time, level, category and text, and goes to standard error or a
/// file. Never write secrets to it.
class Log {
public:
    /// Opens a log on standard error or, if a file is given, at the end of that file.
    [[nodiscard]] static Result<std::unique_ptr<Log>> open(
        LogLevel level, const std::optional<std::filesystem::path>& file);
    ~Log();

    [[nodiscard]] spdlog::logger& of(LogCategory category) const;

    /// Closes the file and opens the one that now has its name, for log rotation.
    void reopen();

private:
    struct Parts;
    explicit Log(std::unique_ptr<Parts> parts);

    std::unique_ptr<Parts> parts_;
};

}  // namespace bezant::node
