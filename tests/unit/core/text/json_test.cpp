// SPDX-License-Identifier: Apache-2.0
#include "core/text/json.hpp"

#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <boost/json.hpp>
#include <limits>

namespace bezant {
namespace {

TEST(JsonText, AmountsHaveEightDecimals) {
    EXPECT_EQ(json_text(in_json(Amount{0})), "0.00000000");
    EXPECT_EQ(json_text(in_json(Amount{10'000'000})), "0.10000000");
    EXPECT_EQ(json_text(in_json(Amount{2'100'000'000'000'001})), "21000000.00000001");
    EXPECT_EQ(json_text(in_json(Amount{UINT64_MAX})), "184467440737.09551615");
}

TEST(JsonText, DifferencesMayBeBelowZero) {
    EXPECT_EQ(json_text(difference_in_json(Amount{5}, Amount{5})), "0.00000000");
    EXPECT_EQ(json_text(difference_in_json(Amount{7}, Amount{5})), "0.00000002");
    EXPECT_EQ(json_text(difference_in_json({}, Amount{150'000'000})), "-1.50000000");
}

TEST(JsonText, EveryAmountIsExact) {
    EXPECT_TRUE(rc::check([](std::uint64_t units) {
        const std::string text = json_text(in_json(Amount{units}));
        RC_ASSERT(amount_from_text(text) == Amount{units});
        RC_ASSERT(amount_from_json(json_or_null(text)) == Amount{units});
        RC_ASSERT(amount_from_json(json_or_null(std::to_string(units) + "e-8")) == Amount{units});
    }));
}

TEST(JsonText, AmountsAreReadFromTheirDigits) {
    for (const char* text : {"1.5", "1.500000000000", "15e-1", "0.015E+2", "\"1.5\""})
        EXPECT_EQ(amount_from_json(json_or_null(text)), Amount{150'000'000}) << text;
    EXPECT_EQ(amount_from_json(json_or_null("1e-05")), Amount{1'000});
    EXPECT_EQ(amount_from_json(json_or_null("2")), bezants(2));
    EXPECT_EQ(amount_from_json(json_or_null("90071992.54740993")), Amount{9'007'199'254'740'993});
    for (const char* text :
         {"-1", "-0.5", "-1e-30", "1e-9", "1.000000001", "1e12", "184467440737.09551616",
          "1e2000000000", "1e-2000000000", "\"1e1\"", "[1]", "true", "null"})
        EXPECT_EQ(amount_from_json(json_or_null(text)), std::nullopt) << text;
}

TEST(JsonText, AnAmountThatWasPrintedWithSeventeenDigitsIsAccepted) {
    EXPECT_EQ(amount_from_json(json_or_null("0.10000000000000001")), Amount{10'000'000});
    EXPECT_EQ(amount_from_json(json_or_null("0.29999999999999999")), Amount{30'000'000});
    EXPECT_EQ(amount_from_json(json_or_null("0.30000000000000004")), std::nullopt);
}

TEST(JsonText, SecondsHaveSixDecimals) {
    EXPECT_EQ(json_text(seconds_in_json(microseconds(1'250'007))), "1.250007");
    EXPECT_EQ(json_text(seconds_in_json(Duration{} - milliseconds(20))), "-0.020000");
}

TEST(JsonText, DoublesHaveTwoForms) {
    const json::array numbers{1.0, 0.1, 4.656542373906925e-10,
                              std::numeric_limits<double>::infinity(), UINT64_MAX};
    EXPECT_EQ(json_text(numbers), "[1E0,1E-1,4.656542373906925E-10,null,18446744073709551615]");
    EXPECT_EQ(json_text(numbers, Doubles::shortest),
              "[1,0.1,4.656542373906925e-10,null,18446744073709551615]");
}

TEST(JsonText, WritesEverythingElseLikeTheLibrary) {
    const std::string text = R"({"a":[1,"\"\\\u0001é",null,[],{}],"b\n":{"c":true},"d":-1,"e":")" +
                             std::string(5'000, 'x') + "\\n\"}";
    EXPECT_EQ(json_or_null(text), json::parse(text));
    EXPECT_EQ(json_text(json::parse(text)), text);
}

TEST(JsonText, DataFromOutsideIsNeverMistakenForAnAmount) {
    for (const char* text : {R"({"\u0001amount":1})", R"({"\u0001debt":"x"})", R"([1e999,"1.5"])",
                             R"([null,"1.5"])"}) {
        EXPECT_EQ(json_text(json_or_null(text)), text);
        EXPECT_EQ(amount_from_json(json_or_null(text)), std::nullopt);
    }
    EXPECT_EQ(json_text(json::array{std::numeric_limits<double>::quiet_NaN(), "1"}),
              R"([null,"1"])");
}

TEST(JsonText, NumbersAreCopiedUnchangedWhereverTheyStand) {
    for (const std::string number :
         {"0.10000000", "-1.5", "-0.0", "1E+2", "1e-05", "1e999", "18446744073709551616",
          "-12345678901234567890.123456789012"}) {
        const std::string list =
            "[" + number + "," + json_text(json::value(std::string(40, 'x'))) + "]";
        for (const std::string& text : {number, "[" + number + "]", list})
            EXPECT_EQ(json_text(json_or_null(text)), text);
        EXPECT_EQ(array_in(json_or_null(number)), nullptr);
        EXPECT_TRUE(is_call_id(json_or_null(number)));
    }
    EXPECT_EQ(double_from_json(json_or_null("0.1")), 0.1);
    EXPECT_EQ(double_from_json(json_or_null("1e999")), std::nullopt);
}

TEST(JsonText, MalformedTextIsRefusedAsByTheLibrary) {
    for (const char* text : {"", "[1", "1.", "1.5e", "1 2", "{}x", "NaN", "\"\xff\"", "[[[1]]]"}) {
        json::parse_options options;
        options.max_depth = 2;
        boost::system::error_code error;
        json::parse(text, error, {}, options);
        const auto value = json_from_text(text, 2);
        ASSERT_FALSE(value) << text;
        EXPECT_EQ(value.error().advice, error.message());
    }
    EXPECT_TRUE(json_from_text(" [[1.5]] \n", 2));
}

TEST(JsonText, ANameThatAnObjectHasTwiceIsRefused) {
    for (const char* text : {R"({"a":1,"b":{},"a":2})", R"([{"b":{"a":1,"\u0061":[{"c":1}]}}])"})
        EXPECT_EQ(json_from_text(text).error().advice, "an object has \"a\" twice") << text;
    EXPECT_EQ(json_text(json_or_null(R"({"a":{"a":1,"":2},"\u0062":[{"a":1},{"a":1}],"":0})")),
              R"({"a":{"a":1,"":2},"b":[{"a":1},{"a":1}],"":0})");
}

TEST(JsonText, IndentingKeepsNumbersAndStrings) {
    EXPECT_EQ(indented_json_text(json_or_null(R"({"a":0.10000000,"b":[1,"x,{}\"[",[ ]],"c":{}})")),
              "{\n  \"a\": 0.10000000,\n  \"b\": [\n    1,\n    \"x,{}\\\"[\",\n    []\n  ],\n"
              "  \"c\": {}\n}");
}

TEST(JsonText, WhatIsMissingIsEmpty) {
    const json::value value = json_or_null(R"({"a":"x\"","b":[1,2],"c":0.5})");
    EXPECT_EQ(text_in(value, "a"), "x\"");
    EXPECT_EQ(text_in(value, "b"), "");
    EXPECT_EQ(items_of(member_of(value, "b")).size(), 2U);
    EXPECT_TRUE(items_of(member_of(value, "c")).empty());
    EXPECT_TRUE(member_of(member_of(value, "d"), "e").is_null());
}

TEST(JsonText, AnyPartOfAListIsAnArray) {
    JsonList list;
    for (const char* item : {"1", "{\"a\":0.50}", "\",\""}) list.add(json_or_null(item));
    EXPECT_EQ(json_text(json::object{{"all", list.slice(0, 3)}}), R"({"all":[1,{"a":0.50},","]})");
    EXPECT_EQ(json_text(list.slice(1, 2)), R"([{"a":0.50}])");
    EXPECT_EQ(json_text(list.slice(3, 3)), "[]");
}

TEST(JsonText, NoTimeHasNoSign) { EXPECT_EQ(json_text(seconds_in_json({})), "0.000000"); }

TEST(JsonText, AnExponentMayHaveASignAndAnyLength) {
    EXPECT_EQ(amount_from_json(json_or_null("9007199.254740993e+1")),
              Amount{9'007'199'254'740'993});
    EXPECT_EQ(amount_from_json(json_or_null("1e-2200000000")), std::nullopt);
}

TEST(JsonText, OnlyAShortNameIsQuotedInAnError) {
    const auto advice = [](std::size_t letters) {
        const std::string member = '"' + std::string(letters, 'a') + "\":1";
        return json_from_text("{" + member + "," + member + "}").error().advice;
    };
    EXPECT_TRUE(advice(80).contains("aaa"));
    EXPECT_EQ(advice(81), "an object has one name twice");
}

}  // namespace
}  // namespace bezant
