// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/result.hpp"
#include "core/base/uint256.hpp"
#include "core/chain/recent_headers.hpp"
#include "core/chain/tip_coins.hpp"
#include "core/ledger/parameters.hpp"
#include "core/rules/epochs.hpp"
#include "core/rules/header_rules.hpp"
#include "core/rules/signature_verifier.hpp"

namespace bezant {

/// The totals of a valid ledger.
struct LedgerAccount {
    Parameters parameters;
    Height height;
    BlockHash tip;
    Uint256 work;                    ///< expected number of hashes to mine the whole chain again
    std::uint64_t transactions = 0;  ///< coinbases included
    std::uint64_t coins = 0;         ///< number of unspent coins
    Amount supply;                   ///< sum of the unspent coins
    Amount fees;                     ///< of all payments
    std::optional<Epochs> epochs{};  ///< of a signed network
};

/// The first violation found in a ledger.
struct LedgerViolation {
    std::optional<Height> height;  ///< of the invalid block; empty if the file itself is damaged
    std::optional<BlockHash> block;
    std::optional<std::uint32_t> transaction;  ///< its position in the block
    std::string check;                         ///< name of the check that failed
    std::string detail;                        ///< what was found and what was expected
};

/// Checks a chain block by block, by all rules but the clock's. It keeps the unspent coins in
/// memory, and a hash of eight bytes for each spent one.
class ChainVerification {
public:
    /// Starts at the genesis block. `signatures` must outlive the object. A forced handover counts
    /// only if it is among `accepted`.
    ChainVerification(const Parameters& parameters, SignatureVerifier& signatures,
                      std::vector<Certificate> accepted = {});

    /// Checks the next block, and returns what it does to the ledger, or its violation. After a
    /// violation, no other block may be added.
    Result<BlockEffect, LedgerViolation> add(const Block& block,
                                             const std::optional<Certificate>& certificate = {});

    /// The coins after the last block.
    [[nodiscard]] const TipCoins& coins() const { return coins_; }
    [[nodiscard]] Height height() const { return account_.height; }

    /// The totals of the ledger. Fails if there is more money in coins than the schedule allows.
    [[nodiscard]] Result<LedgerAccount, LedgerViolation> close();

private:
    [[nodiscard]] static LedgerViolation violation(const Block& block, Height height,
                                                   const Rejection& rejection);
    [[nodiscard]] std::string_view fault_of(const Block& block,
                                            const std::optional<Certificate>& certificate) const;
    void add_work(const BlockHeader& header);

    SignatureVerifier& signatures_;
    TipCoins coins_;
    RecentHeaders recent_;
    LedgerAccount account_;
    std::vector<Certificate> accepted_;
};

}  // namespace bezant
