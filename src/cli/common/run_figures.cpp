// SPDX-License-Identifier: Apache-2.0
#include "cli/common/run_figures.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "cli/common/flag_values.hpp"
#include "core/base/text_encoding.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

Error unwritable(std::string what) {
    return environment_error(std::move(what), "choose a file in a folder that you can write");
}

Result<void> check_writable(const std::filesystem::path& path) {
    const bool was_there = std::filesystem::exists(path);
    if (!std::ofstream{path, std::ios::app})
        return unexpected(unwritable(fmt::format("cannot write {}", path.string())));
    if (!was_there) std::filesystem::remove(path);
    return {};
}

enum class PlotFormat : std::uint8_t { svg, csv };

/// Returns the format that the file's extension says; SVG if it has none.
Result<PlotFormat> plot_format_of(const std::string& plot) {
    const std::string extension =
        ascii_lower_case(std::filesystem::path{plot}.extension().string());
    if (extension.empty() || extension == ".svg") return PlotFormat::svg;
    if (extension == ".csv") return PlotFormat::csv;
    return unexpected(
        usage_error(fmt::format("--plot {}: a chart cannot be written as {}", plot, extension),
                    "write CHART.svg for the picture, or CHART.csv for its numbers"));
}

Error no_such_chart(const std::string& plot, std::span<const std::string_view> names) {
    std::string advice = names.empty() ? "there is none" : "name the file as one of:";
    for (const std::string_view name : names) advice += fmt::format(" {}.svg", name);
    return usage_error(fmt::format("--plot {}: there is no such chart", plot), std::move(advice));
}

}  // namespace

std::string chart_name(const std::string& plot) {
    return std::filesystem::path{plot}.stem().string();
}

void add_figure_flags(CLI::App& app, FigureChoice& choice) {
    app.add_option("--report", choice.report,
                   "Write a report for a browser or a printer: one HTML file")
        ->option_text("FILE.html")
        ->check(allow_name_of("file"));
    app.add_option("--plot", choice.plots,
                   "Write a chart, chosen by the file's name: propagation.svg as a picture, "
                   "propagation.csv as numbers; may be repeated")
        ->option_text("CHART.svg")
        ->allow_extra_args(false)
        ->check(allow_name_of("file"));
}

Result<void> check_figures(const FigureChoice& choice, std::span<const std::string_view> names) {
    for (const std::string& plot : choice.plots) {
        if (const auto format = plot_format_of(plot); !format) return unexpected(format.error());
        if (std::ranges::find(names, chart_name(plot)) == names.end())
            return unexpected(no_such_chart(plot, names));
        if (auto good = check_writable(plot); !good) return good;
    }
    if (choice.report.empty()) return {};
    const std::filesystem::path report{choice.report};
    if (report.extension() == ".toml" || report.extension() == ".sqlite" ||
        report.extension() == ".csv" || report.extension() == ".pdf") {
        return unexpected(usage_error(fmt::format("--report {}: a report is HTML", choice.report),
                                      "write FILE.html; a browser prints it as PDF"));
    }
    return check_writable(report);
}

Result<void> write_plots(const FigureChoice& choice, std::span<const report::Chart> charts) {
    for (const std::string& plot : choice.plots) {
        const auto chart = std::ranges::find(charts, chart_name(plot), &report::Chart::name);
        if (chart == charts.end()) {
            std::vector<std::string_view> names;
            for (const report::Chart& known : charts) names.emplace_back(known.name);
            return unexpected(no_such_chart(plot, names));
        }
        const auto format = plot_format_of(plot);
        if (!format) return unexpected(format.error());
        const std::string text =
            *format == PlotFormat::csv ? report::chart_csv(*chart) : report::svg_file(*chart);
        if (auto done = system::write_file(plot, as_bytes(text)); !done)
            return unexpected(unwritable(done.error().what));
    }
    return {};
}

Result<void> write_report(const FigureChoice& choice, std::string_view page) {
    if (choice.report.empty()) return {};
    if (auto done = system::write_file(choice.report, as_bytes(page)); !done)
        return unexpected(unwritable(done.error().what));
    return {};
}

}  // namespace bezant::cli
