// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <vector>

#include "core/ledger/merkle_branch.hpp"
#include "core/text/json.hpp"

namespace bezant::report {

/// A transaction's path to the merkle root of its block, with all that a drawing needs.
struct ShownPath {
    struct Step {
        MerkleStep hashes;
        std::string covers;  ///< what is below the sibling, such as "payments 4 to 7"
    };

    std::uint32_t position = 0;
    std::uint32_t count = 0;  ///< of the block's transactions
    FullTransactionId leaf;
    std::vector<Step> steps{};  ///< from the leaf up
};

/// Returns the path of one of a block's leaves. The cost is linear in their number.
[[nodiscard]] ShownPath shown_path(std::span<const FullTransactionId> leaves,
                                   std::uint32_t position);

/// Returns the object that docs/output.md describes as `merkle_path`.
[[nodiscard]] json::object path_in_json(const ShownPath& path);

}  // namespace bezant::report
