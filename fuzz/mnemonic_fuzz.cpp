// SPDX-License-Identifier: Apache-2.0
// Checks that any text is either refused with an explanation, or is the phrase of its entropy,
// apart from capitals, abbreviations and what stands around the words.
#include <algorithm>
#include <string>

#include "core/base/check.hpp"
#include "core/crypto/mnemonic.hpp"
#include "core/crypto/mnemonic_text.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace bezant;
    const std::string_view text{reinterpret_cast<const char*>(data), size};
    const auto entropy = mnemonic_entropy(text);
    if (!entropy) {
        CHECK(!entropy.error().text.empty(), "an error has an explanation");
        return 0;
    }
    CHECK(is_mnemonic_entropy_size(entropy->size()), "entropy has one of five sizes");
    const SecretBuffer phrase = mnemonic_phrase(*entropy);
    CHECK(mnemonic_entropy(as_text(phrase)) == *entropy, "a phrase has one entropy");
    CHECK(std::ranges::equal(mnemonic_words_in(text), mnemonic_words_in(as_text(phrase)), {},
                             mnemonic_word_index, mnemonic_word_index),
          "a text names the words of its entropy, in order");
    return 0;
}
