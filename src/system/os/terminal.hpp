// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include "core/base/bytes.hpp"

namespace bezant::system {

// The descriptors of the standard streams.
inline constexpr int standard_input = 0;
inline constexpr int standard_output = 1;
inline constexpr int standard_error = 2;

/// Lets the standard streams carry bytes unchanged, and a terminal show UTF-8 and colours.
void prepare_standard_streams();

/// Whether a stream is a terminal. For output, it must obey escape sequences.
[[nodiscard]] bool is_terminal(int descriptor);

/// Whether standard output is a file, and no pipe.
[[nodiscard]] bool is_output_file();

/// Returns the width of the terminal at standard output, or 0.
[[nodiscard]] std::size_t terminal_columns();

enum class Typing : std::uint8_t {
    shown,
    secret,  ///< without echo and line buffer; Ctrl+C is a character, so the old mode is restored
};

/// Asks at the user's terminal, whatever the standard streams are. `take` gets each byte of the
/// answer in UTF-8, until it returns false or the input ends. Returns false if there is no
/// terminal.
[[nodiscard]] bool ask_at_terminal(std::string_view question, Typing typing,
                                   const std::function<bool(Byte)>& take);

}  // namespace bezant::system
