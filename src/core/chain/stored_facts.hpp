// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "core/ledger/block.hpp"
#include "core/ledger/certificate.hpp"
#include "core/rules/block_rules.hpp"
#include "core/rules/coin_view.hpp"

namespace bezant {

/// Reads facts that an archive does not have in memory: stored blocks, and the coins after one of
/// them, the stored tip. Anything written to the storage can be read at once.
///
/// If the storage cannot be read, a call does not return: the program ends with a message to the
/// operator.
class StoredFacts {
public:
    StoredFacts() = default;
    StoredFacts(const StoredFacts&) = delete;
    StoredFacts& operator=(const StoredFacts&) = delete;
    virtual ~StoredFacts() = default;

    /// The coin if it is unspent after the stored tip.
    [[nodiscard]] virtual std::optional<Coin> coin(const OutPoint& outpoint) const = 0;
    /// The block if it is stored.
    [[nodiscard]] virtual std::optional<Block> block(const BlockHash& hash) const = 0;
    /// The certificate of a stored block, if the network is signed.
    [[nodiscard]] virtual std::optional<Certificate> certificate(const BlockHash& /*hash*/) const {
        return std::nullopt;
    }

    /// The coins that this block spent, in the order of the inputs, if it is the stored tip or its
    /// ancestor.
    [[nodiscard]] virtual std::optional<std::vector<SpentCoin>> spent_by(
        const BlockHash& hash) const = 0;
    /// Visits the coins that are unspent after the stored tip, until `visit` returns false.
    virtual void each_coin(
        const std::function<bool(const OutPoint& outpoint, const Coin& coin)>& visit) const = 0;
};

}  // namespace bezant
