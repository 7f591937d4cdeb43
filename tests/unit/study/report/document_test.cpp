// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <regex>
#include <string>

#include "core/base/random.hpp"
#include "study/report/document/chart.hpp"
#include "study/report/document/markup.hpp"
#include "study/report/document/page.hpp"

namespace bezant::test {
namespace {

using report::Chart;
using report::ChartSeries;

RC_GTEST_PROP(Markup, AnyTextStaysTextAndCanBeReadBack, (const std::string& text)) {
    const std::string escaped = report::escaped(text);
    RC_ASSERT(escaped.find_first_of("<>\"'") == std::string::npos);
    RC_ASSERT(std::ranges::none_of(escaped, [](char character) {
        return static_cast<unsigned char>(character) < 0x20 && character != '\n' &&
               character != '\t';
    }));
    const std::string address = report::data_address(text);
    const std::string_view encoded = std::string_view{address}.substr(address.find(',') + 1);
    std::string decoded;
    for (std::size_t i = 0; i < encoded.size(); ++i) {
        if (encoded[i] != '%') {
            decoded += encoded[i];
            continue;
        }
        decoded += static_cast<char>(std::stoi(std::string{encoded.substr(i + 1, 2)}, nullptr, 16));
        i += 2;
    }
    RC_ASSERT(decoded == text);
}

Chart random_chart(Random& random) {
    const double scale = std::pow(10.0, static_cast<double>(random.between(-6, 9)));
    const auto number = [&] { return scale * static_cast<double>(random.below(1'000)) / 1'000; };
    Chart chart{.name = "c", .title = "t", .caption = {}, .x = {}, .y = {}, .series = {}};
    for (std::uint64_t i = random.below(4); i > 0; --i) {
        ChartSeries series{
            .name = "s", .mark = static_cast<ChartSeries::Mark>(random.below(3)), .points = {}};
        for (std::uint64_t k = random.below(20); k > 0; --k) {
            const double y = number();
            series.points.push_back(
                {.x = number(), .y = y, .interval = {{.low = y / 2, .high = y + number()}}});
        }
        std::ranges::sort(series.points, {}, &report::ChartPoint::x);
        chart.series.push_back(std::move(series));
    }
    return chart;
}

TEST(Chart, DrawsNothingOutsideThePicture) {
    for (std::uint64_t seed = 0; seed < 200; ++seed) {
        Random random{seed};
        const std::string svg = report::svg_element(random_chart(random));
        ASSERT_EQ(svg.find("nan"), std::string::npos) << "seed " << seed;
        ASSERT_EQ(svg.find("inf"), std::string::npos) << "seed " << seed;
        const std::regex position{R"re((?:cx="|[MLH ])(-?[0-9.]+)[ "](?:cy=")?(-?[0-9.]+)?)re"};
        for (std::sregex_iterator found{svg.begin(), svg.end(), position}, end; found != end;
             ++found) {
            const double x = std::stod((*found)[1]);
            ASSERT_GE(x, 0) << "seed " << seed << ": " << found->str();
            ASSERT_LE(x, 640) << "seed " << seed << ": " << found->str();
        }
    }
}

TEST(Chart, AxesEndAtRoundNumbersAroundTheValues) {
    const Chart chart{
        .name = "c",
        .title = "t",
        .caption = {},
        .x = {},
        .y = {.label = {}, .is_share = true},
        .series = {{.name = "s", .points = {{.x = 3, .y = 0.1}, {.x = 47, .y = 0.93}}}}};
    const std::string svg = report::svg_element(chart);
    for (const char* label : {">0<", ">10<", ">50<", ">0 %<", ">20 %<", ">100 %<"})
        EXPECT_NE(svg.find(label), std::string::npos) << label;
    EXPECT_EQ(svg.find(">60<"), std::string::npos);
}

TEST(Chart, ItsDataCanBeReadAsATable) {
    const Chart chart{
        .name = "c",
        .title = "t",
        .caption = {},
        .x = {},
        .y = {},
        .series = {
            {.name = "a", .points = {{.x = 1, .y = 0.5, .interval = {{.low = 0.25, .high = 1}}}}},
            {.name = "b", .points = {{.x = 2, .y = 3}}}}};
    EXPECT_EQ(report::chart_csv(chart), "series,x,y,low,high\na,1,0.5,0.25,1\nb,2,3,,\n");
}

TEST(Chart, ACommaInTheNameOfASeriesAddsNoColumn) {
    report::Chart chart;
    chart.series.push_back({.name = "zipf, \"1\"", .points = {{.x = 2, .y = 3}}});
    EXPECT_EQ(report::chart_csv(chart), "series,x,y,low,high\n\"zipf, \"\"1\"\"\",2,3,,\n");
}

TEST(Page, ShowsTextsOfUsersAsText) {
    const std::string evil = R"(<script>alert("1")</script>)";
    report::Page page{evil};
    page.heading(evil);
    page.paragraph(evil);
    page.table({.head = {evil}, .rows = {{evil}}});
    page.literal(evil, evil);
    page.chart({.name = evil,
                .title = evil,
                .caption = evil,
                .x = {.label = evil},
                .y = {.label = evil},
                .series = {{.name = evil, .points = {}}}});
    const std::string html = page.finish();
    EXPECT_EQ(html.find("<script"), std::string::npos);
    EXPECT_NE(html.find("&lt;script&gt;"), std::string::npos);
}

}  // namespace
}  // namespace bezant::test
