// SPDX-License-Identifier: Apache-2.0
#include "study/report/document/page.hpp"

#include <fmt/format.h>

#include "study/report/document/markup.hpp"

namespace bezant::report {

namespace {

constexpr std::string_view page_style = R"(
:root{color-scheme:light dark;--ink:#1b2733;--soft:#55626f;--paper:#fff;--box:#f2f5f7;--rule:#d9dfe5;--link:#0068a8}
body{max-width:44rem;margin:0 auto;padding:2rem 1.25rem 4rem;font:16px/1.5 system-ui,sans-serif;color:var(--ink);background:var(--paper)}
h1{margin:0 0 .75rem;font-size:1.75rem;line-height:1.25}
h2{margin:2.25rem 0 .5rem;font-size:1.2rem}
p{margin:.5rem 0}
a{color:var(--link)}
table{width:100%;border-collapse:collapse;font-variant-numeric:tabular-nums}
th,td{padding:.35rem .75rem .35rem 0;border-bottom:1px solid var(--rule);text-align:right;vertical-align:top;overflow-wrap:anywhere}
th:last-child,td:last-child{padding-right:0}
th:first-child,td:first-child,.steps td{text-align:left}
.steps td:first-child{white-space:nowrap;color:var(--soft)}
.numbers{overflow-x:auto;font-size:.875rem}
.numbers th{overflow-wrap:normal;vertical-align:bottom}
.numbers td{white-space:nowrap}
th{font-weight:600;color:var(--soft)}
pre{margin:.5rem 0;padding:.75rem 1rem;border-radius:.4rem;background:var(--box);font:14px/1.45 ui-monospace,monospace;white-space:pre-wrap;overflow-wrap:anywhere}
figure{margin:1.75rem 0;break-inside:avoid}
figcaption,.save{color:var(--soft);font-size:.9rem}
.chart{display:block;width:100%;height:auto}
@media screen and (prefers-color-scheme:dark){
:root{--ink:#e6ebf0;--soft:#a9b5c1;--paper:#141a21;--box:#1e2731;--rule:#36434f;--link:#7cc0f2}
figure .chart text{fill:#e6ebf0}figure .chart .axis{stroke:#a9b5c1}figure .chart .grid{stroke:#36434f}
figure .chart .warning{fill:#ff9c94}
figure .chart .first{color:#7cc0f2}figure .chart .second{color:#f0a35e}
figure .chart .third{color:#5fd0b0}figure .chart .fourth{color:#d9a0d5}}
@media print{body{max-width:none;padding:0;font-size:11pt}.save{display:none}h2{break-after:avoid}tr{break-inside:avoid}}
)";

std::string row_of(const std::vector<std::string>& cells, std::string_view element) {
    std::string row = "<tr>";
    for (const std::string& cell : cells)
        row += fmt::format("<{0}>{1}</{0}>", element, escaped(cell));
    return row + "</tr>\n";
}

std::string table_of(const Page::Table& table, std::string_view kind) {
    std::string html = fmt::format("<table{}>\n", kind);
    if (!table.head.empty()) html += "<thead>" + row_of(table.head, "th") + "</thead>";
    html += "<tbody>\n";
    for (const auto& row : table.rows) html += row_of(row, "td");
    return html + "</tbody></table>\n";
}

std::string link_to_save(std::string_view text, std::string_view file_name) {
    return fmt::format(R"(<a class="save" download="{0}" href="{1}">Save as {0}</a>)",
                       escaped(file_name), data_address(text));
}

}  // namespace

Page::Page(std::string_view title) {
    html_ = fmt::format(
        "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
        "<meta name=\"viewport\" content=\"width=device-width\">\n"
        "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src "
        "'unsafe-inline'\">\n<title>{0}</title>\n<style>{1}{2}</style>\n</head>\n<body>\n"
        "<h1>{0}</h1>\n",
        escaped(title), chart_style(), page_style);
}

void Page::heading(std::string_view text) { html_ += fmt::format("<h2>{}</h2>\n", escaped(text)); }

void Page::paragraph(std::string_view text) { html_ += fmt::format("<p>{}</p>\n", escaped(text)); }

void Page::table(const Table& table) { html_ += table_of(table, ""); }

void Page::numbers(const Table& table) {
    html_ += fmt::format("<div class=\"numbers\" tabindex=\"0\">{}</div>\n", table_of(table, ""));
}

void Page::steps(const Table& table) { html_ += table_of(table, R"( class="steps")"); }

void Page::literal(std::string_view text, std::string_view file_name) {
    html_ += fmt::format("<pre>{}</pre>\n", escaped(text));
    if (!file_name.empty()) html_ += link_to_save(text, file_name) + '\n';
}

void Page::chart(const Chart& chart) {
    html_ +=
        fmt::format("<figure>{}<figcaption>{} {}</figcaption></figure>\n", svg_element(chart),
                    escaped(chart.caption), link_to_save(chart_csv(chart), chart.name + ".csv"));
}

std::string Page::finish() { return std::move(html_) + "</body>\n</html>\n"; }

}  // namespace bezant::report
