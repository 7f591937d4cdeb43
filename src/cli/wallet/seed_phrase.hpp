// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.hpp"
#include "core/base/result.hpp"
#include "core/crypto/secret.hpp"

namespace bezant::cli {

/// Returns the lines that show the seed phrase of this entropy on standard output. A terminal gets
/// a numbered grid that fits its width, so that it cuts no word in two. The grid is filled row by
/// row, so a copy of it has the words in their order. A pipe or file gets one line of words.
[[nodiscard]] SecretBuffer seed_phrase_lines(ByteView entropy);

/// Reads the text of a seed phrase from standard input, to its end. On a terminal it asks for it,
/// and takes either one line of at least eight words, or the grid and an empty line after it. It
/// does not stop in a grid at a valid checksum: one in 16 phrases of 24 words begins with the
/// phrase of another wallet. A user can still stop after 12 words, so the caller must tell her how
/// many were read.
[[nodiscard]] Result<SecretBuffer> read_seed_phrase();

}  // namespace bezant::cli
