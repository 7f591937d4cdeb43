// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/hex.hpp"
#include "core/ledger/block.hpp"

namespace bezant::torture {

class Node;

/// Blocks by height.
using Chain = std::vector<const Block*>;

/// What follows from the blocks of one chain, by the plainest count.
struct Recount {
    struct Coin {
        Output output;
        std::uint32_t height = 0;
        bool is_reward = false;
    };

    std::uint32_t height = 0;
    Chain blocks;
    std::map<OutPoint, Coin> coins;  ///< unspent
    std::map<OutPoint, Output> outputs;
    std::set<OutPoint> spent_alone;               ///< by payments with one input
    std::multimap<PublicKeyHash, OutPoint> paid;  ///< all outputs, by owner
    std::set<TransactionId> payments;
};

/// The blocks that nodes have shown.
class Ledger {
public:
    /// Asks the node for the blocks that it lacks. Returns nothing if the node does not give them.
    [[nodiscard]] std::optional<Chain> chain(Node& node, const std::string& tip);
    [[nodiscard]] std::optional<Recount> recount(Node& node, const std::string& tip);

private:
    std::map<std::string, Block> blocks_;
};

/// Returns a hash as calls show it.
template <class Hash>
[[nodiscard]] std::string hash_text(const Hash& hash) {
    return to_hex_reversed(hash.view());
}

}  // namespace bezant::torture
