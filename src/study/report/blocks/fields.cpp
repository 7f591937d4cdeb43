// SPDX-License-Identifier: Apache-2.0
#include "study/report/blocks/fields.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/base/text_encoding.hpp"
#include "study/report/wrapped_text.hpp"

namespace bezant::report {

namespace {

constexpr std::size_t digits_per_line = 64;
constexpr std::size_t short_digit_count = 12;

std::string field_lead(std::string_view label) { return fmt::format("    {:<9} ", label); }

std::string_view dots(const TextStyle& style) { return style.unicode ? "…" : "..."; }

}  // namespace

void Fields::title(std::string_view text, Tone tone, std::string_view beside) const {
    if (beside.empty()) {
        out_ << toned(style_, tone, fmt::format("  {}", text)) << '\n';
    } else {
        out_ << wrapped(style_, fmt::format("  {:<11} ", text), beside, tone);
    }
}

void Fields::text(std::string_view label, std::string_view text) const {
    out_ << wrapped(style_, field_lead(label), text);
}

void Fields::digits(std::string_view label, std::string_view hex, std::optional<Tone> tone) const {
    for (std::size_t at = 0; at < hex.size(); at += digits_per_line) {
        const std::string_view line = hex.substr(at, digits_per_line);
        out_ << field_lead(std::exchange(label, ""))
             << (tone ? toned(style_, *tone, line) : std::string{line}) << '\n';
    }
}

void Fields::rows(std::string_view label, std::span<const std::string> rows) const {
    const std::size_t indent = field_lead(label).size();
    const bool all_fit = std::ranges::all_of(rows, [&](const std::string& row) {
        return indent + display_width(row) <= style_.columns;
    });
    for (const std::string& row : rows) {
        const std::string lead = field_lead(std::exchange(label, ""));
        out_ << (all_fit ? lead + row + '\n' : wrapped(style_, lead, row));
    }
}

std::string short_digits(const TextStyle& style, std::string_view hex) {
    return fmt::format("{}{}", hex.substr(0, short_digit_count), dots(style));
}

std::string padded(std::string_view text, std::size_t columns) {
    return std::string{text}.append(columns - std::min(columns, display_width(text)), ' ');
}

std::string clipped(const TextStyle& style, std::string_view text, std::size_t columns) {
    if (display_width(text) <= columns) return std::string{text};
    const std::size_t room = columns - std::min(columns, display_width(dots(style)));
    std::size_t end = 0;
    for (std::string_view rest = text;; end = text.size() - rest.size())
        if (display_width(text.substr(0, end + take_character(rest).bytes.size())) > room) break;
    return fmt::format("{}{}", text.substr(0, end), dots(style));
}

std::string listed(std::span<const std::string> names, std::size_t named_max) {
    const std::size_t named = std::min(names.size(), named_max);
    std::string text;
    for (std::size_t i = 0; i < named; ++i) {
        if (i > 0) text += i + 1 == names.size() ? " and " : ", ";
        text += names[i];
    }
    if (named < names.size()) text += fmt::format(" and {} more", grouped(names.size() - named));
    return text;
}

}  // namespace bezant::report
