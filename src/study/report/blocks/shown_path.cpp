// SPDX-License-Identifier: Apache-2.0
#include "study/report/blocks/shown_path.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/check.hpp"
#include "core/base/hex.hpp"

namespace bezant::report {

namespace {

std::string leaves_text(std::uint64_t first, std::uint64_t last) {
    if (last == 0) return "the reward";
    const std::uint64_t from = std::max<std::uint64_t>(first, 1);
    const std::string_view reward = first == 0 ? "the reward and " : "";
    if (from == last) return fmt::format("{}payment {}", reward, last);
    return fmt::format("{}payments {} {} {}", reward, from, from + 1 == last ? "and" : "to", last);
}

}  // namespace

ShownPath shown_path(std::span<const FullTransactionId> leaves, std::uint32_t position) {
    const MerkleProof proof = MerkleTree{leaves}.proof(position);
    ShownPath path{position, proof.count, to_hex_reversed(leaves[position].view())};
    const auto steps = merkle_path(leaves[position], proof);
    CHECK(steps, "a tree's proof fits together");
    for (std::uint64_t width = 1; width < path.count; width *= 2) {
        const std::uint64_t first = ((position / width) ^ 1U) * width;
        if (first >= path.count) continue;
        const std::uint64_t last = std::min<std::uint64_t>(first + width, path.count) - 1;
        const MerkleStep& step = steps->at(path.steps.size());
        path.steps.push_back({.sibling = to_hex_reversed(step.sibling.view()),
                              .side = step.is_sibling_left ? "left" : "right",
                              .covers = leaves_text(first, last),
                              .parent = to_hex_reversed(step.parent.view())});
    }
    return path;
}

}  // namespace bezant::report
