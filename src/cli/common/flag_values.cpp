// SPDX-License-Identifier: Apache-2.0
#include "cli/common/flag_values.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <utility>

namespace bezant::cli {

ValueCheck allow(std::string allowed, std::function<bool(const std::string&)> test) {
    return [advice = std::move(allowed), passes = std::move(test)](const std::string& value) {
        return passes(value) ? std::string{}
                             : fmt::format("wrong value '{}'; write {}", value, advice);
    };
}

// Numbers are read with the functions by which CLI11 converts them afterwards.
ValueCheck allow_whole_number(std::uint64_t low, std::uint64_t high) {
    return allow(fmt::format("a whole number from {} to {}", low, high),
                 [low, high](const std::string& text) {
                     char* end = nullptr;
                     errno = 0;
                     const std::uint64_t number = std::strtoull(text.c_str(), &end, 0);
                     return !text.empty() && !text.contains('-') && *end == '\0' && errno == 0 &&
                            number >= low && number <= high;
                 });
}

ValueCheck allow_port_or_nothing() {
    return [check = allow_whole_number(0, UINT16_MAX)](const std::string& text) {
        return text.empty() ? std::string{} : check(text);
    };
}

ValueCheck allow_number(double low, double high) {
    return allow(fmt::format("a number from {:g} to {:g}", low, high),
                 [low, high](const std::string& text) {
                     char* end = nullptr;
                     const double number = std::strtod(text.c_str(), &end);
                     return !text.empty() && *end == '\0' && number >= low && number <= high;
                 });
}

ValueCheck allow_one_of(const std::vector<std::string>& words) {
    return allow(
        fmt::format("one of: {}", fmt::join(words, " ")),
        [words](const std::string& text) { return std::ranges::find(words, text) != words.end(); });
}

ValueCheck allow_name_of(const std::string& thing) {
    return allow("the name of a " + thing, [](const std::string& text) { return !text.empty(); });
}

}  // namespace bezant::cli
