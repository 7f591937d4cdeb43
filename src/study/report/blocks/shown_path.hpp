// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <vector>

#include "core/ledger/merkle_branch.hpp"
#include "core/text/message.hpp"

namespace bezant::report {

/// Hashes are in hexadecimal, as they are shown.
struct PathStep {
    std::string sibling;
    OneOf<"left", "right"> side;  ///< of the sibling
    std::string covers;           ///< what is below the sibling, such as "payments 4 to 7"
    std::string parent;
};
BOOST_DESCRIBE_STRUCT(PathStep, (), (sibling, side, covers, parent))

/// A transaction's path to the merkle root of its block: `merkle_path` of docs/output.md.
struct ShownPath {
    std::uint32_t position = 0;
    std::uint32_t count = 0;        ///< of the block's transactions
    std::string leaf;               ///< the transaction's full hash
    std::vector<PathStep> steps{};  ///< from the leaf up; the last parent is the root
};
BOOST_DESCRIBE_STRUCT(ShownPath, (), (position, count, leaf, steps))

/// Returns the path of one of a block's leaves. The cost is linear in their number.
[[nodiscard]] ShownPath shown_path(std::span<const FullTransactionId> leaves,
                                   std::uint32_t position);

}  // namespace bezant::report
