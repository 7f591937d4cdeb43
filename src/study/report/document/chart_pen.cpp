// SPDX-License-Identifier: Apache-2.0
#include "study/report/document/chart_pen.hpp"

#include <fmt/format.h>

#include <array>
#include <cmath>
#include <numbers>

namespace bezant::report {

namespace {

/// A marker is a regular polygon, or a star if every second corner is nearer to the centre.
struct MarkerShape {
    int corners = 0;
    double turn_degrees = 0;  ///< of the first corner, clockwise from the top
    double radius = 0;
    double inner_radius = 0;
};

struct PenLook {
    std::string_view colour;  ///< a class of `chart_style`
    std::string_view dashes;
    MarkerShape marker;
};

constexpr std::string_view theory_dashes = "5 4";

constexpr std::array<PenLook, chart_looks> pen_looks{{
    {"first", "none", {16, 0, 3.8, 3.8}},
    {"second", "7 4", {4, 45, 4.9, 4.9}},
    {"third", "2 3", {3, 0, 5.4, 5.4}},
    {"fourth", "9 3 2 3", {4, 0, 5, 5}},
    {"first", "14 5", {3, 180, 5.4, 5.4}},
    {"second", "9 3 2 3 2 3", {10, 0, 6, 2.6}},
    {"third", "2 7", {8, 45, 6.2, 2.2}},
    {"fourth", "4 8", {3, 90, 5.4, 5.4}},
}};

}  // namespace

std::string ChartPen::line(std::string_view path) const {
    const PenLook& look = pen_looks[look_];
    return fmt::format(R"(<path class="line {}" stroke-dasharray="{}" d="{}"/>)", look.colour,
                       is_theory_ ? theory_dashes : look.dashes, path);
}

std::string ChartPen::marker(double x, double y) const {
    const MarkerShape& shape = pen_looks[look_].marker;
    std::string path;
    for (int i = 0; i < shape.corners; ++i) {
        const double degrees = shape.turn_degrees + 360.0 * i / shape.corners;
        const double angle = degrees * std::numbers::pi / 180;
        const double radius = i % 2 == 0 ? shape.radius : shape.inner_radius;
        path += fmt::format("{}{:.1f} {:.1f}", i == 0 ? 'M' : 'L', x + radius * std::sin(angle),
                            y - radius * std::cos(angle));
    }
    return fmt::format(R"(<path class="{} {}" d="{}Z"/>)", is_theory_ ? "line thin" : "dot",
                       pen_looks[look_].colour, path);
}

std::string ChartPen::bar(double x, double bottom, double top) const {
    return fmt::format(
        R"(<path class="line thin {0}" d="M{1:.1f} {2:.1f}V{3:.1f}M{4:.1f} {2:.1f}h6M{4:.1f} {3:.1f}h6"/>)",
        pen_looks[look_].colour, x, bottom, top, x - 3);
}

std::string ChartPen::level_bar(double y, double left, double right) const {
    return fmt::format(
        R"(<path class="line thin {0}" d="M{2:.1f} {1:.1f}H{3:.1f}M{2:.1f} {4:.1f}v6M{3:.1f} {4:.1f}v6"/>)",
        pen_looks[look_].colour, y, left, right, y - 3);
}

std::string ChartPen::tile(double left, double top, double width, double height, double depth) {
    const auto part = [&](double light, double dark) {
        return std::lround(std::lerp(light, dark, depth));
    };
    return fmt::format(
        R"(<rect class="tile" x="{:.1f}" y="{:.1f}" width="{:.1f}" height="{:.1f}" fill="#{:02x}{:02x}{:02x}"/>)",
        left, top, width, height, part(232, 0), part(243, 52), part(250, 110));
}

std::string ChartPen::theory_sample(double x, double y, double width) {
    return fmt::format(R"(<path class="axis" stroke-dasharray="{0}" d="M{1:.1f} {2:.1f}h{3}"/>)"
                       R"(<circle class="axis" cx="{4:.1f}" cy="{2:.1f}" r="3.8"/>)",
                       theory_dashes, x, y, width, x + width / 2);
}

}  // namespace bezant::report
