// SPDX-License-Identifier: Apache-2.0
#include "cli/show/path_text.hpp"

#include <fmt/format.h>

#include <ranges>

#include "core/base/hex.hpp"
#include "study/report/wrapped_text.hpp"

namespace bezant::show {

namespace {

struct TreeLines {
    std::string_view first_child;
    std::string_view last_child;
    std::string_view passing;
};

/// A left sibling is drawn above the nodes below it on the path, and a right one after them all.
std::string tree_of(const report::TextStyle& style, const report::ShownPath& path) {
    const TreeLines lines =
        style.unicode ? TreeLines{"├─", "└─", "│ "} : TreeLines{"|-", "`-", "| "};
    const auto on_path = [&](ByteView hash, std::string_view what) {
        const std::string digits = report::short_digits(style, to_hex_reversed(hash));
        return fmt::format("{}{}{}\n", report::toned(style, report::Tone::accent, digits),
                           what.empty() ? "" : "  ", what);
    };
    std::string indent = "    ";
    std::string above = indent;
    std::string below;
    for (const auto& step : std::views::reverse(path.steps)) {
        const bool is_root = &step == &path.steps.back();
        above += on_path(step.hashes.parent.view(), is_root ? "merkle root" : "");
        const std::string sibling = fmt::format(
            "{}  {}\n", report::short_digits(style, to_hex_reversed(step.hashes.sibling.view())),
            step.covers);
        if (step.hashes.is_sibling_left) {
            above += fmt::format("{0}{1}{2}{0}{3}", indent, lines.first_child, sibling,
                                 lines.last_child);
            indent += "  ";
        } else {
            above += fmt::format("{}{}", indent, lines.first_child);
            below.insert(0, fmt::format("{}{}{}", indent, lines.last_child, sibling));
            indent += lines.passing;
        }
    }
    return above + on_path(path.leaf.view(), path.position == 0 ? "this reward" : "this payment") +
           below;
}

}  // namespace

void print_path(std::ostream& out, const report::TextStyle& style, const report::ShownPath& path) {
    out << '\n' << report::heading(style, "Its path to the merkle root");
    if (path.steps.empty()) {
        out << report::wrapped(
            style, "  ",
            "The block has no other transaction, so the full hash is the merkle root.");
        return;
    }
    out << tree_of(style, path) << '\n';
    out << report::wrapped(
        style, "  ",
        fmt::format("The path begins with the full hash. Each parent is SHA-256 of SHA-256 of its "
                    "two children, and the root is in the block's header. So the header and {} "
                    "prove that this is one of the block's {} transactions.",
                    report::counted(path.steps.size(), "other hash", "other hashes"),
                    report::grouped(path.count)));
}

}  // namespace bezant::show
