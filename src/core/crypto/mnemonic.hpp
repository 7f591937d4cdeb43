// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/crypto/secret.hpp"

namespace bezant {

// Secrets that a person can write on paper (BIP 39): entropy as words of an English list. Each word
// stands for 11 bits. After the entropy come the first bits of its SHA-256 as a checksum, one for
// each 32 bits of entropy. One wrong word goes unnoticed with probability 1/16 in a phrase of
// twelve words, and 1/256 with twenty-four.

/// Returns whether entropy can have this size: 16, 20, 24, 28 or 32 bytes, written as 12, 15, 18,
/// 21 or 24 words.
[[nodiscard]] constexpr bool is_mnemonic_entropy_size(std::size_t bytes) {
    return bytes >= 16 && bytes <= 32 && bytes % 4 == 0;
}

/// Why a phrase is refused, in the order of the checks.
enum class MnemonicReason : Byte {
    word_count,      ///< not 12, 15, 18, 21 or 24 words
    unknown_word,    ///< a word that is not in the list
    wrong_checksum,  ///< a word was replaced by another of the list, or words were swapped
};

struct MnemonicError {
    MnemonicReason reason{};
    std::size_t word_number = 0;  ///< position of an unknown word, from 1
    /// Describes the error in plain English, without a full stop, for the person who typed the
    /// phrase. It names an unknown word with its position and the most similar word of the list, so
    /// it is as secret as the phrase.
    std::string text;
    Phrase phrase{};  ///< says the same for a translated page
};

/// Returns the phrase of this entropy: words with a space between them. The entropy must have one
/// of the five sizes, and must come from a random device.
[[nodiscard]] SecretBuffer mnemonic_phrase(ByteView entropy);

/// Returns the entropy of the phrase that the text contains; see mnemonic_words_in(). The first
/// four letters of each word are enough.
[[nodiscard]] Result<SecretBuffer, MnemonicError> mnemonic_entropy(std::string_view phrase);

/// Returns whether the passphrase is accepted: printable ASCII and spaces, or empty. BIP 39
/// requires Unicode normalisation form NFKD, which does not change such text. Other text is refused
/// rather than normalised: Unicode's tables grow, and a passphrase that led to another key under a
/// newer table would lose the money.
[[nodiscard]] bool is_mnemonic_passphrase(std::string_view passphrase);

/// Returns the 64 bytes from which keys are derived (core/crypto/key_derivation.hpp):
/// PBKDF2-HMAC-SHA512 of the phrase in 2,048 rounds, salted with "mnemonic" and the passphrase,
/// which must be acceptable. Every passphrase leads to another seed, so none is wrong. Takes about
/// 3 ms.
[[nodiscard]] SecretBytes<64> mnemonic_seed(ByteView entropy, std::string_view passphrase);

}  // namespace bezant
