// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>
#include "core/base/result.hpp"
#include "core/chain/block_tree.hpp"
#include "core/chain/tables/violation_table.hpp"
#include "core/ledger/parameters.hpp"
#include "core/rules/header_rules.hpp"
#include "core/rules/reason.hpp"

namespace bezant {

/// Checks headers by all rules but the clock's, and remembers the verdicts.
class HeaderValidator {
public:
    /// Both must outlive the validator.
    HeaderValidator(const Parameters& parameters, const BlockTree& blocks)
        : parameters_(parameters), blocks_(blocks) {}

    /// The rule that the header or one of its ancestors breaks; nullptr if there is none. Each
    /// header is checked once.
    [[nodiscard]] const Rejection* violation(BlockIndex block);

    /// Checks a header that need not be in the tree, on a parent whose header is valid.
    [[nodiscard]] Result<void, Rejection> check(const BlockHeader& header, BlockIndex parent) const;

    /// Remembers that the header and all its ancestors are valid.
    void mark_valid(BlockIndex block) { violations_.mark_valid(block); }

    /// What the rules need to know of the chain up to `parent` to check a child of it.
    [[nodiscard]] ParentContext context_of(BlockIndex parent) const;

private:
    [[nodiscard]] RealtimeState realtime_after(BlockIndex block) const;

    const Parameters& parameters_;
    const BlockTree& blocks_;
    ViolationTable violations_;
    mutable std::vector<RealtimeState> realtime_{1};  ///< by block, as far as they were needed
};

}  // namespace bezant
