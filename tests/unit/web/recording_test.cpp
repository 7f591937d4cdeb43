// SPDX-License-Identifier: Apache-2.0
#include "web/recording.hpp"

#include <gtest/gtest.h>

#include <boost/json.hpp>

namespace bezant::web {
namespace {

namespace json = boost::json;

json::object part_of(const Recording& recording, const Seen& seen) {
    return json::parse(recording.part(seen)).as_object();
}

TEST(Recording, IsReadInPartsThatMakeTheWhole) {
    constexpr std::size_t events = 45'000;  // more than two parts
    Recording recording;
    recording.set_world({.seed = 1});
    recording.add_block({});
    for (std::size_t i = 0; i < events; ++i)
        recording.add_event(milliseconds(static_cast<std::int64_t>(i)),
                            {json::object{{"number", i}}});
    recording.end(seconds(60), page::Result{.tips = 1});

    Seen seen;
    std::size_t parts = 0;
    for (bool is_over = false; !is_over; ++parts) {
        const json::object part = part_of(recording, seen);
        EXPECT_EQ(part.contains("world"), seen.events == 0);
        for (const json::value& event : part.at("events").as_array())
            ASSERT_EQ(event.at("number").to_number<std::size_t>(), seen.events++);
        seen.blocks += part.at("blocks").as_array().size();
        is_over = part.at("isOver").as_bool();
        EXPECT_EQ(part.contains("result"), is_over);
        // Up to `now` everything is known: the next event comes at that moment.
        const double now = part.at("now").to_number<double>();
        EXPECT_DOUBLE_EQ(now, is_over ? 60 : static_cast<double>(seen.events) / 1'000);
    }
    EXPECT_EQ(seen.events, events);
    EXPECT_EQ(seen.blocks, 1U);
    EXPECT_EQ(parts, 3U);
}

TEST(Recording, GivesNothingToAPageThatClaimsToHaveMore) {
    Recording recording;
    recording.set_world({});
    recording.add_event(seconds(1), {page_json(page::RoundsOverEvent{})});
    const json::object part =
        part_of(recording, {.events = 9, .blocks = 9, .payments = 9, .transfers = 9});
    EXPECT_TRUE(part.at("events").as_array().empty());
    EXPECT_FALSE(part.at("isOver").as_bool());
}

}  // namespace
}  // namespace bezant::web
