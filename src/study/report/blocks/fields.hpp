// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <ostream>
#include <span>
#include <string>
#include <string_view>

#include "study/report/text_style.hpp"

namespace bezant::report {

/// Prints labels with their values. A value has 66 of 80 columns, which is enough for a hash, an
/// address or the longest name.
class Fields {
public:
    /// The stream must outlive the object.
    Fields(std::ostream& out, TextStyle style) : out_(out), style_(style) {}

    [[nodiscard]] const TextStyle& style() const { return style_; }

    /// Prints what the following fields belong to, such as "Block 1", and a text beside it.
    void title(std::string_view text, Tone tone, std::string_view beside = {}) const;
    /// Prints a text, in as many lines as it needs. The label may be empty.
    void text(std::string_view label, std::string_view text) const;
    /// Prints hexadecimal digits, 64 a line.
    void digits(std::string_view label, std::string_view hex, std::optional<Tone> tone = {}) const;
    /// Prints rows whose columns are aligned by blanks. If one is too wide, all are printed as
    /// texts.
    void rows(std::string_view label, std::span<const std::string> rows) const;

private:
    std::ostream& out_;
    TextStyle style_;
};

/// Returns the first twelve digits of a hash or a key, followed by dots.
[[nodiscard]] std::string short_digits(const TextStyle& style, std::string_view hex);

/// Returns the text with blanks after it, so that it takes at least this many columns.
[[nodiscard]] std::string padded(std::string_view text, std::size_t columns);

/// Returns the text, or its beginning and dots if it takes more than this many columns.
[[nodiscard]] std::string clipped(const TextStyle& style, std::string_view text,
                                  std::size_t columns);

/// Returns "A", "A and B" or "A, B and C". Of more than `named_max` it counts the rest.
[[nodiscard]] std::string listed(std::span<const std::string> names, std::size_t named_max);

}  // namespace bezant::report
