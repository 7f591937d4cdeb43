// SPDX-License-Identifier: Apache-2.0
#include "core/text/number_text.hpp"

#include <gtest/gtest.h>

#include <array>
#include <bit>
#include <charconv>
#include <cmath>
#include <string>

#include "core/base/random.hpp"

namespace bezant {
namespace {

#ifdef __cpp_lib_to_chars
void expect_as_from_chars(const std::string& text) {
    double value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    const auto number = leading_number(text);
    ASSERT_EQ(number.has_value(), error == std::errc{}) << text;
    if (!number) return;
    EXPECT_EQ(number->rest.data(), end) << text;
    if (std::isnan(value) && std::isnan(number->value)) return;
    EXPECT_EQ(std::bit_cast<std::uint64_t>(number->value), std::bit_cast<std::uint64_t>(value))
        << text;
}

TEST(LeadingNumber, ReadsWhatFromCharsReads) {
    constexpr std::array pieces{"0",
                                "1",
                                "7",
                                "00",
                                "12345678901234567",
                                "9007199254740993",
                                ".",
                                ".",
                                "-",
                                "+",
                                "e",
                                "E-",
                                "e30",
                                "x",
                                " ",
                                ",",
                                "ms",
                                "inf",
                                "inity",
                                "NaN"};
    Random random{1};
    for (int i = 0; i < 50'000 && !HasFailure(); ++i) {
        std::string text;
        for (std::uint64_t left = random.below(7); left > 0; --left) text += random.pick(pieces);
        expect_as_from_chars(text);
    }
}
#endif

TEST(LeadingNumber, RefusesWhatIsOutOfRange) {
    EXPECT_FALSE(leading_number("1e309"));
    EXPECT_FALSE(leading_number("1e-400"));
    EXPECT_FALSE(leading_number("1e99999999999999999999999"));
    EXPECT_EQ(leading_number("0e99999999999999999999999").value().value, 0);
    EXPECT_EQ(leading_number("0." + std::string(400, '0') + "25e401 ms").value().value, 2.5);
}

}  // namespace
}  // namespace bezant
