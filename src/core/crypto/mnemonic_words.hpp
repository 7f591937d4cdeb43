// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <span>
#include <string_view>

namespace bezant {

inline constexpr std::size_t mnemonic_word_count = 2048;

/// Returns the English word list of BIP 39, which never changes. It is sorted; each word has three
/// to eight lower-case letters, and no two words share the first four. data/bip39_english.txt holds
/// it as published (bips/bip-0039/english.txt, by its authors under the MIT licence).
[[nodiscard]] std::span<const std::string_view, mnemonic_word_count> mnemonic_words();

}  // namespace bezant
