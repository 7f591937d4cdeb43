// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/mnemonic_text.hpp"

#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <string>

#include "core/crypto/mnemonic.hpp"
#include "core/crypto/mnemonic_words.hpp"
#include "tests/support/error_of.hpp"

namespace bezant {
namespace {

using Words = std::vector<std::string_view>;

// The text that `bezant wallet create my.bzw > words` writes before the phrase.
constexpr std::string_view sentences =
    "my.bzw: a wallet on network local, account 0\n"
    "These words are the wallet. Write them down, and show them to nobody: they are not shown\n"
    "again, and whoever has them has the money.\n\n";

Words phrase_words(const SecretBuffer& phrase) { return mnemonic_words_in(as_text(phrase)); }

rc::Gen<Bytes> entropies() {
    return rc::gen::mapcat(rc::gen::element<std::size_t>(16, 20, 24, 28, 32), [](std::size_t size) {
        return rc::gen::container<Bytes>(size, rc::gen::arbitrary<Byte>());
    });
}

/// Writes words down in one of the ways that people use.
std::string written_down(const Words& words) {
    const auto between =
        *rc::gen::element<std::string>(" ", "\n", ", ", ",", " - ", "\r\n", "\n\n");
    const bool is_numbered = *rc::gen::arbitrary<bool>();
    const bool is_short = *rc::gen::arbitrary<bool>();
    const auto after_number = *rc::gen::element<std::string>(". ", ") ", ": ", ".", " ");
    std::string text;
    for (std::size_t i = 0; i < words.size(); ++i) {
        if (i > 0) text += between;
        if (is_numbered) text += std::to_string(i + 1) + after_number;
        text += words[i].substr(0, is_short ? 4 : std::string_view::npos);
    }
    return text;
}

TEST(MnemonicText, APhraseIsReadHoweverItWasWrittenDown) {
    EXPECT_TRUE(rc::check([] {
        const Bytes entropy = *entropies();
        const SecretBuffer phrase = mnemonic_phrase(entropy);
        std::string text = written_down(phrase_words(phrase));
        if (*rc::gen::arbitrary<bool>()) text = std::string{sentences} + text + "\n\n";
        RC_ASSERT(std::ranges::equal(mnemonic_entropy(text).value(), entropy));
    }));
}

TEST(MnemonicText, AWrongWordKeepsItsNumber) {
    EXPECT_TRUE(rc::check([] {
        const SecretBuffer phrase = mnemonic_phrase(*entropies());
        Words words = phrase_words(phrase);
        const auto wrong = *rc::gen::inRange<std::size_t>(0, words.size());
        words[wrong] = "qqqq";
        const std::string text = written_down(words);
        RC_ASSERT(error_of(mnemonic_entropy(text)).value().word_number == wrong + 1);
        const std::string in_a_line = std::string{sentences} + "1. " + text;
        if (text.find("\n\n") == std::string::npos)
            RC_ASSERT(error_of(mnemonic_entropy(in_a_line)).value().word_number == wrong + 1);
    }));
}

TEST(MnemonicText, FourLettersOfAWordAreEnough) {
    for (std::size_t index = 0; index < mnemonic_word_count; ++index) {
        const std::string_view word = mnemonic_words()[index];
        for (std::size_t letters = 4; letters <= word.size(); ++letters)
            EXPECT_EQ(mnemonic_word_index(word.substr(0, letters)), index) << word;
        EXPECT_EQ(mnemonic_word_index(word), index) << word;
    }
    for (const char* wrong : {"a", "ab", "aba", "abandons", "zooo", "qqqq", "\xc3\xa9tude"})
        EXPECT_FALSE(mnemonic_word_index(wrong)) << wrong;
}

TEST(MnemonicText, PartOfAPhraseIsNoPhrase) {
    const std::string six = "abandon abandon abandon abandon abandon abandon\n\n";
    EXPECT_EQ(mnemonic_words_in(six + six + "abandon abandon abandon abandon abandon").size(), 17U);
    EXPECT_EQ(mnemonic_words_in(std::string{sentences} + "abandon abandon").size(), 2U);
    EXPECT_GT(mnemonic_words_in(sentences).size(), 24U) << "there is nothing else";
}

TEST(MnemonicText, EveryLetterAndDigitBelongsToItsWord) {
    EXPECT_EQ(mnemonic_words_in("09Az aZ09 a\x80z"), (Words{"Az", "aZ09", "a\x80z"}));
    EXPECT_EQ(mnemonic_word_index("AMAZING"), mnemonic_word_index("amazing").value());
}

TEST(MnemonicText, AParagraphWithAThirdOfWrongWordsIsNoProse) {
    EXPECT_EQ(mnemonic_words_in("zoo zoo qqqq\n\nzoo").size(), 4U);
    EXPECT_EQ(mnemonic_words_in("zoo qqqq\n\nzoo").size(), 1U);
}

}  // namespace
}  // namespace bezant
