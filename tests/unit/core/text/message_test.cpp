// SPDX-License-Identifier: Apache-2.0
#include "core/text/message.hpp"

#include <gtest/gtest.h>

#include "core/base/random.hpp"
#include "core/text/message_reader.hpp"

namespace bezant {
namespace {

struct Stop {
    OneOf<"rest", "wait"> kind;
    Duration length;
};
BOOST_DESCRIBE_STRUCT(Stop, (), (kind, length))

struct Ticket {
    OneOf<"ticket"> kind{};
    Amount full_price;
};
BOOST_DESCRIBE_STRUCT(Ticket, (), (kind, full_price))

struct Traveller {
    std::string given_name{};
    std::optional<std::uint16_t> age{};
};
BOOST_DESCRIBE_STRUCT(Traveller, (), (given_name, age))

struct Trip : Traveller {
    std::vector<std::variant<Stop, Ticket>> steps{};
    Omitted<std::pair<Index<"Seat">, std::int32_t>> seat{};
    Joined<Only<"is_late", bool>, Only<"minutes", std::uint64_t>> delay{};
};
BOOST_DESCRIBE_STRUCT(Trip, (Traveller), (steps, seat, delay))

Trip drawn_trip(Random& random) {
    Trip trip{{std::string(random.below(4), '"')}};
    if (random.chance(1, 2)) trip.age = static_cast<std::uint16_t>(random.next());
    for (std::uint64_t left = random.below(4); left > 0; --left) {
        const Duration length{static_cast<std::int64_t>(random.below(1'000'000'000'000))};
        if (random.chance(1, 2)) {
            trip.steps.emplace_back(Stop{random.chance(1, 2) ? "rest" : "wait", length});
        } else {
            trip.steps.emplace_back(Ticket{.full_price = Amount{random.below(exact_number_max)}});
        }
    }
    if (random.chance(1, 2)) trip.seat.emplace(static_cast<std::uint32_t>(random.next()), -1);
    trip.delay = {{random.chance(1, 2)}, {random.below(exact_number_max)}};
    return trip;
}

TEST(Message, IsReadAsItWasWritten) {
    for (std::uint64_t seed = 0; seed < 500; ++seed) {
        Random random{seed};
        const std::string text = page_text(drawn_trip(random));
        const auto read = checked_message<Trip>(json_from_text(text), "the trip");
        ASSERT_TRUE(read) << "seed " << seed << ": " << read.error().what;
        EXPECT_EQ(page_text(*read), text) << "seed " << seed;
    }
}

TEST(Message, HasTheNamesAndAmountsOfItsDialect) {
    const Ticket ticket{.full_price = Amount{150}};
    EXPECT_EQ(page_text(ticket), R"({"kind":"ticket","fullPrice":150})");
    EXPECT_EQ(json_text(message_json(ticket)), R"({"kind":"ticket","full_price":0.00000150})");
}

TEST(Message, HasNullForAnEmptyOptionalAndNothingForAnOmittedMember) {
    EXPECT_EQ(page_text(Trip{}),
              R"({"givenName":"","age":null,"steps":[],"delay":{"isLate":false,"minutes":0}})");
}

std::string error_with(const std::string& members) {
    const auto read = checked_message<Trip>(
        json_from_text(R"({"givenName": "", "delay": {"isLate": true, "minutes": 1.0}, )" +
                       members + "}"),
        "it");
    return read ? "" : read.error().what + "; " + read.error().advice;
}

TEST(Message, NamesItsFirstMisfit) {
    EXPECT_EQ(error_with(R"("unknown": 1)"), "");
    EXPECT_EQ(error_with(R"("age": 65536, "seat": 1)"),
              "it has no valid 'age'; give a whole number up to 65535");
    EXPECT_EQ(error_with(R"("seat": [1])"), "it has no valid 'seat'; give a pair");
    EXPECT_EQ(error_with(R"("steps": [{"kind": "fly"}])"),
              "it has no valid 'kind'; give rest or wait or ticket");
    EXPECT_EQ(error_with(R"("steps": [{"kind": "wait", "length": -1}])"),
              "it has no valid 'length'; give a number of seconds");
    EXPECT_EQ(error_with(R"("steps": [{"kind": "ticket", "fullPrice": 9007199254740992}])"),
              "it has no valid 'fullPrice'; give a whole number up to 9007199254740991");
}

TEST(Message, ThatIsReadLenientlyLosesOnlyItsWrongMembers) {
    const auto trip = lenient_message<Trip>(
        json_or_null(R"({"givenName": 7, "age": -1, "seat": [1, -2], "delay": {"minutes": 5}})"));
    EXPECT_EQ(page_text(trip), R"({"givenName":"","age":null,"steps":[],"seat":[1,-2],)"
                               R"("delay":{"isLate":false,"minutes":5}})");
}

TEST(Message, KeepsNoPartOfAListWithAWrongItemAndSaysSo) {
    Joined<Only<"name">, Only<"ids", std::vector<std::string>>> read;
    Misfit misfit;
    EXPECT_FALSE(read_message<Dialect::page>(json_or_null(R"({"ids": ["a", 5]})"), read, misfit));
    EXPECT_TRUE(read.second.value.empty());
    EXPECT_TRUE(misfit.has_broken_list);
}

TEST(Message, FromANodeMustHaveItsLists) {
    Only<"ids", std::vector<std::string>> read;
    Misfit misfit;
    EXPECT_FALSE(read_message(json::object{}, read, misfit));
    EXPECT_EQ(misfit.member, "ids");
}

}  // namespace
}  // namespace bezant
