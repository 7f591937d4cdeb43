// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <set>
#include <vector>

#include "core/chain/signature_memo.hpp"
#include "core/rules/block_rules.hpp"
#include "lab/judge/coins.hpp"

namespace bezant::lab {

/// The blocks that a node was given, and what the rules say of each. `check_block` is the judge.
class KnownBlocks {
public:
    struct Valid {
        Block block;
        BlockHash hash;
        Height height;
        Coins coins;  ///< after the block
    };
    struct Refused {
        Block block;
        Rejection rejection;
    };

    /// Knows the genesis block. The parameters must outlive the object, and have a fixed target.
    explicit KnownBlocks(const Parameters& parameters);

    /// Adds a block that arrives at this time. Returns the blocks that are valid because of it,
    /// parents first: itself, and the orphans that waited for it.
    std::vector<const Valid*> add(const Block& block, std::uint32_t now);

    /// Checks a block on its valid parent, by all rules.
    [[nodiscard]] Result<BlockEffect, Rejection> check(const Block& block, std::uint32_t now);

    // Each returns null if the block with this hash is not of that kind.
    [[nodiscard]] const Valid* valid(const BlockHash& hash) const;
    [[nodiscard]] const Refused* refused(const BlockHash& hash) const;
    [[nodiscard]] const Block* orphan(const BlockHash& hash) const;

    /// Returns the refused block that this one is or builds on, or null.
    [[nodiscard]] const Refused* culprit_of(const BlockHash& hash) const;
    /// Whether a block that was given names this one as its parent.
    [[nodiscard]] bool is_parent(const BlockHash& hash) const { return parents_.contains(hash); }

    /// Returns the chain up to a block, without genesis.
    [[nodiscard]] std::vector<const Valid*> chain_to(const Valid& tip) const;
    /// Whether the block is the tip or one of its ancestors.
    [[nodiscard]] bool is_on_chain(const Valid& block, const Valid& tip) const;
    [[nodiscard]] ParentContext context_of(const Valid& parent) const;

    [[nodiscard]] SignatureVerifier& signatures() { return signatures_; }

private:
    const Parameters& parameters_;
    DirectVerifier verifier_;
    SignatureMemo signatures_{verifier_};
    std::map<BlockHash, Valid> valid_;
    std::map<BlockHash, Refused> refused_;
    std::map<BlockHash, Block> orphans_;
    std::set<BlockHash> parents_;
};

}  // namespace bezant::lab
