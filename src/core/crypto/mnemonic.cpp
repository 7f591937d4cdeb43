// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/mnemonic.hpp"

#include <algorithm>
#include <span>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/suggestion.hpp"
#include "core/crypto/hash.hpp"
#include "core/crypto/mnemonic_text.hpp"
#include "core/crypto/mnemonic_words.hpp"
#include "core/crypto/pbkdf2.hpp"

namespace bezant {

namespace {

constexpr std::size_t bits_per_word = 11;
constexpr std::size_t entropy_bits_per_checksum_bit = 32;
constexpr std::uint32_t seed_rounds = 2048;

unexpected<MnemonicError> refusal(MnemonicReason reason, const Phrase& why,
                                  std::size_t word_number = 0) {
    return unexpected{MnemonicError{
        .reason = reason, .word_number = word_number, .text = to_text(why), .phrase = why}};
}

unexpected<MnemonicError> wrong_word_count(std::uint64_t words) {
    return refusal(MnemonicReason::word_count,
                   phrase("a seed phrase has 12, 15, 18, 21 or 24 words, this one has {number}",
                          {{"number", words}}));
}

unexpected<MnemonicError> unknown_word(std::string_view word, std::size_t number) {
    constexpr std::size_t shown_max = 32;
    const auto similar = nearest(word, mnemonic_words());
    const std::string_view id =
        similar ? phrase_id(
                      "word {number}, \"{word}\", is not in the word list of BIP 39; did you mean "
                      "\"{similar}\"?")
                : phrase_id("word {number}, \"{word}\", is not in the word list of BIP 39");
    return refusal(MnemonicReason::unknown_word,
                   phrase(id, {{"number", std::uint64_t{number}},
                               {"word", std::string{word.substr(0, shown_max)}},
                               {"similar", std::string{similar.value_or("")}}}),
                   number);
}

unexpected<MnemonicError> wrong_checksum() {
    return refusal(
        MnemonicReason::wrong_checksum,
        phrase("each word is in the word list, but the checksum does not match: a word was "
               "replaced by another, or two were swapped; compare them with your backup"));
}

bool bit_at(ByteView bytes, std::size_t position) {
    return (bytes[position / 8] >> (7 - position % 8) & 1U) != 0;
}

void append_bits(SecretBuffer& bits, std::size_t value, std::size_t count) {
    while (count-- > 0) bits.push_back(static_cast<Byte>(value >> count & 1U));
}

std::size_t from_bits(std::span<const Byte> bits) {
    std::size_t value = 0;
    for (const Byte bit : bits) value = value << 1U | bit;
    return value;
}

/// Returns the bits of the entropy and of its checksum, one in each byte, highest first.
SecretBuffer checked_bits(ByteView entropy) {
    SecretBuffer bits;
    Hash256 hash = sha256(entropy);
    const std::size_t entropy_bits = entropy.size() * 8;
    for (std::size_t i = 0; i < entropy_bits; ++i) append_bits(bits, bit_at(entropy, i), 1);
    for (std::size_t i = 0; i < entropy_bits / entropy_bits_per_checksum_bit; ++i) {
        append_bits(bits, bit_at(hash.view(), i), 1);
    }
    wipe(hash.bytes);
    return bits;
}

}  // namespace

SecretBuffer mnemonic_phrase(ByteView entropy) {
    CHECK(is_mnemonic_entropy_size(entropy.size()), "entropy has 16, 20, 24, 28 or 32 bytes");
    const SecretBuffer bits = checked_bits(entropy);
    SecretBuffer phrase;
    for (std::size_t position = 0; position < bits.size(); position += bits_per_word) {
        const std::size_t index = from_bits(std::span{bits}.subspan(position, bits_per_word));
        const ByteView word = as_bytes(mnemonic_words()[index]);
        if (!phrase.empty()) phrase.push_back(' ');
        phrase.insert(phrase.end(), word.begin(), word.end());
    }
    return phrase;
}

Result<SecretBuffer, MnemonicError> mnemonic_entropy(std::string_view phrase) {
    const std::vector<std::string_view> words = mnemonic_words_in(phrase);
    if (!is_mnemonic_word_count(words.size())) return wrong_word_count(words.size());
    SecretBuffer bits;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const auto index = mnemonic_word_index(words[i]);
        if (!index) return unknown_word(words[i], i + 1);
        append_bits(bits, *index, bits_per_word);
    }
    // Three words hold 33 bits: 32 of entropy and one of the checksum.
    SecretBuffer entropy(words.size() / 3 * 4);
    for (std::size_t i = 0; i < entropy.size(); ++i) {
        entropy[i] = static_cast<Byte>(from_bits(std::span{bits}.subspan(i * 8, 8)));
    }
    if (checked_bits(entropy) != bits) return wrong_checksum();
    return entropy;
}

bool is_mnemonic_passphrase(std::string_view passphrase) {
    return std::ranges::all_of(passphrase, [](char c) { return c >= ' ' && c <= '~'; });
}

SecretBytes<64> mnemonic_seed(ByteView entropy, std::string_view passphrase) {
    CHECK(is_mnemonic_passphrase(passphrase), "the passphrase is printable ASCII");
    SecretBuffer salt = secret_copy(as_bytes("mnemonic"));
    const ByteView bytes = as_bytes(passphrase);
    salt.insert(salt.end(), bytes.begin(), bytes.end());
    return pbkdf2_hmac_sha512(mnemonic_phrase(entropy), salt, seed_rounds);
}

}  // namespace bezant
