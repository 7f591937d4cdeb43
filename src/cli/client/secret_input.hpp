// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <optional>
#include "cli/common/failure.hpp"
#include "core/crypto/secret.hpp"

namespace bezant::cli {

/// Asks for a secret on the terminal, without showing what is typed. Fails if there is no terminal,
/// and after Ctrl-C.
[[nodiscard]] Result<SecretBuffer> ask_secretly(std::string_view question);

// Files and standard input are in UTF-8, or have a byte order mark. The results are in
// UTF-8.

/// Reads the first line of a file, without its end.
[[nodiscard]] Result<SecretBuffer> read_secret_file(const std::string& path);

/// Reads standard input to its end; at most 4,096 bytes. From a terminal it stops at the end of a
/// line as soon as `is_whole` accepts all lines so far.
[[nodiscard]] Result<SecretBuffer> read_secret_input(bool (*is_whole)(std::string_view lines));

/// The passwords to try on a wallet, in this order. They come from the first line of the file or,
/// without a file name, from the terminal. There are two if the line is not plain UTF-8: the text
/// converted to UTF-8, and the unchanged bytes, which are the password of wallets made by programs
/// that did not convert. A file that is no text gives the password that release 0.4.0 made of it.
[[nodiscard]] Result<std::vector<SecretBuffer>> passwords_from(const std::string& file);
/// Reads a new password from the file or, without a file name, asks for it twice. It is not empty.
[[nodiscard]] Result<SecretBuffer> new_password_from(const std::string& file);

/// Asks for a line on the terminal. Returns nothing without a terminal.
[[nodiscard]] std::optional<std::string> ask_line(std::string_view question);

/// Asks a question on the terminal, and returns whether the answer is yes. False without a
/// terminal.
[[nodiscard]] bool confirm(std::string_view question);

/// Writes a secret to standard output without a buffer that would keep a copy. Returns false,
/// and sets errno, if not all was written, as to a full disk or to a pipe without a reader.
[[nodiscard]] bool print_secret(ByteView text);

}  // namespace bezant::cli
