// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

#include "core/base/bytes.hpp"

namespace bezant {

/// The text of docs/spec/formats.md.
[[nodiscard]] std::string formats_document();

/// The lines of the fenced block "```example NAME" in docs/spec/formats.md or
/// docs/spec/vectors.txt. The test fails if there is none.
[[nodiscard]] std::string example(std::string_view name);

/// The bytes of an example: the first word of each line that does not begin with "=>".
[[nodiscard]] Bytes bytes_of_example(const std::string& lines);

/// Checks that each field of the example has a row in a table of docs/spec/formats.md.
void expect_fields_in_tables(const std::string& lines);

}  // namespace bezant
