// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace bezant::cli {

/// Checks the value of a flag. It returns an empty text if the value is allowed, and otherwise the
/// value and what to write instead. CLI11 puts the flag's name before it.
using ValueCheck = std::function<std::string(const std::string&)>;

/// Allows the values that pass a test. `allowed` describes them, and follows the word "write".
[[nodiscard]] ValueCheck allow(std::string allowed, std::function<bool(const std::string&)> test);

[[nodiscard]] ValueCheck allow_whole_number(std::uint64_t low, std::uint64_t high);
/// Allows the empty text, too, which means the default: scripts write --rpc-port "$PORT".
[[nodiscard]] ValueCheck allow_port_or_nothing();
[[nodiscard]] ValueCheck allow_number(double low, double high);
[[nodiscard]] ValueCheck allow_one_of(const std::vector<std::string>& words);

/// Allows any text but the empty one. `thing` is "file" or "folder".
[[nodiscard]] ValueCheck allow_name_of(const std::string& thing);

}  // namespace bezant::cli
