// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <regex>
#include <set>
#include <string>

#include "core/base/random.hpp"
#include "study/report/document/chart.hpp"
#include "study/report/document/chart_pen.hpp"
#include "study/report/document/chart_scale.hpp"
#include "study/report/document/markup.hpp"
#include "study/report/document/page.hpp"
#include "study/report/document/rounded.hpp"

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
            .name = "s", .mark = static_cast<ChartSeries::Mark>(random.below(4)), .points = {}};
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

std::string tick_labels(const report::ChartScale& scale) {
    std::string labels;
    for (const auto& tick : scale.ticks) labels += tick.label + '|';
    return labels;
}

TEST(ChartScale, ValuesOfManySizesAreNotCrowdedAtZero) {
    const auto scale = report::scale_for({}, {0.08, 0.4, 2});
    EXPECT_EQ(tick_labels(scale), "0.05|0.1|0.2|0.5|1|2|");
    EXPECT_NEAR(scale.position(0.4) - scale.position(0.08), 1 - scale.position(0.4), 1e-12);
    EXPECT_EQ(tick_labels(report::scale_for({}, {1e4, 8.64e7})), "10⁴|10⁵|10⁶|10⁷|10⁸|");
}

TEST(ChartScale, EvenStepsAndZeroStayLinear) {
    EXPECT_FALSE(report::scale_for({}, {1, 25, 50, 75, 100}).is_logarithmic);
    EXPECT_FALSE(report::scale_for({}, {0, 1, 10, 1'000}).is_logarithmic);
    EXPECT_FALSE(report::scale_for({}, {1, 2, 10}).is_logarithmic);
}

TEST(ChartScale, AnIntervalDownToZeroEndsAtTheLogarithmicAxis) {
    const auto scale = report::scale_for({}, {1, 10, 1'000}, {-1, 0, 1e-9, 2'000});
    EXPECT_EQ(tick_labels(scale), "1|10|100|1,000|10,000|");
    EXPECT_EQ(scale.position(0), 0);
}

TEST(ChartScale, HasFewDistinctLabelsAroundAnyValues) {
    for (std::uint64_t seed = 0; seed < 1'000; ++seed) {
        Random random{seed};
        std::vector<double> values;
        for (std::uint64_t i = random.below(5); i < 5; ++i) {
            values.push_back(static_cast<double>(random.between(-20, 999)) *
                             std::pow(10.0, static_cast<double>(random.between(-12, 18))));
        }
        const auto scale = report::scale_for({.label = {}, .is_share = seed % 2 == 0}, values);
        std::set<std::string> labels;
        for (const auto& tick : scale.ticks) labels.insert(tick.label);
        ASSERT_EQ(labels.size(), scale.ticks.size()) << "seed " << seed;
        ASSERT_GE(labels.size(), 2U) << "seed " << seed;
        ASSERT_LE(labels.size(), 10U) << "seed " << seed;
        const double slack = 1e-8 * (scale.to - scale.from);
        ASSERT_LE(scale.from - slack, std::ranges::min(values)) << "seed " << seed;
        ASSERT_GE(scale.to + slack, std::ranges::max(values)) << "seed " << seed;
    }
}

TEST(ChartPen, SeriesDoNotDifferByColourAlone) {
    const std::regex colour{"first|second|third|fourth"};
    std::set<std::string> markers;
    for (const bool is_theory : {false, true}) {
        std::set<std::string> lines;
        for (std::size_t look = 0; look < report::chart_looks; ++look) {
            const report::ChartPen pen{
                {.name = {}, .look = look, .is_theory = is_theory, .points = {}}};
            lines.insert(std::regex_replace(pen.line("M0 0h9"), colour, ""));
            markers.insert(std::regex_replace(pen.marker(9, 9), colour, ""));
        }
        EXPECT_EQ(lines.size(), is_theory ? 1U : report::chart_looks) << "theory has one legend";
    }
    EXPECT_EQ(markers.size(), 2 * report::chart_looks);
}

TEST(Chart, ALongLegendDoesNotLeaveThePicture) {
    Chart chart;
    for (std::size_t look = 0; look < report::chart_looks; ++look)
        chart.series.push_back({.name = std::string(30, 'x'), .look = look, .points = {}});
    const std::string svg = report::svg_element(chart);
    const std::regex name{R"re(class="name" x="([0-9.]+)")re"};
    std::size_t names = 0;
    for (std::sregex_iterator found{svg.begin(), svg.end(), name}, end; found != end;
         ++found, ++names)
        EXPECT_LE(std::stod((*found)[1]) + 30 * 7, 640);
    EXPECT_EQ(names, report::chart_looks);
}

TEST(RoundedText, HasNoDigitsThatTheIntervalDoesNotSupport) {
    using report::rounded_text;
    EXPECT_EQ(rounded_text(0.233333, {{0.117924, 0.409283}}), "0.23");
    EXPECT_EQ(rounded_text(0.5, {{0.498, 0.502}}), "0.5000");
    EXPECT_EQ(rounded_text(123'456.7, {{120'000, 127'000}}), "123500");
    EXPECT_EQ(rounded_text(-1e-17, {{-0.3, 0.3}}), "0.00");
    EXPECT_EQ(rounded_text(-0.0012, {{-0.6, -0.0012}}), "-0.001") << "it does not reach 0";
    EXPECT_EQ(rounded_text(-0.166667, {{-0.324987, -0.0309752}}), "-0.17");
}

TEST(RoundedText, KeepsAnExactNumberReadable) {
    using report::rounded_text;
    EXPECT_EQ(rounded_text(1'234'567), "1234567");
    EXPECT_EQ(rounded_text(10, {{10, 10}}), "10");
    EXPECT_EQ(rounded_text(0.3, {{0.3, 0.1 + 0.2}}), "0.3");
    EXPECT_EQ(rounded_text(2.4, {{2.4 - 1e-10, 2.4 + 1e-10}}), "2.4");
    EXPECT_EQ(rounded_text(1.0 / 3), "0.33333");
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
