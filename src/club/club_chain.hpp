// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <set>

#include "club/journal.hpp"
#include "club/register_keys.hpp"
#include "core/base/error.hpp"
#include "core/ledger/certificate.hpp"

namespace bezant {

/// What a source says of a part of the chain.
struct FetchedPayments {
    std::vector<ChainPayment> payments{};  ///< in the order of the chain, without coinbases
    bool has_all_owners = false;           ///< it has the payments of all others, too
    bool is_other_chain = false;           ///< the first block is no ancestor of the last
};

/// Returns the payments to and from some owners, after one block and up to another. It fails rather
/// than return a payment that these blocks lack, but a server may leave some out.
using ChainSource = std::function<Result<FetchedPayments>(
    std::span<const PublicKeyHash> owners, const BlockName& after, const BlockName& last)>;

/// Whose payments a reader needs. Each scope includes the ones before it.
enum class BooksScope : std::uint8_t {
    board,      ///< only the entries, which give the register
    office,     ///< also all treasurers, the wallet and its vouchers, which give the dues
    everybody,  ///< also the bar, the members and all vouchers, which give the balances
};

/// The part of a club's chain that its books follow from. It is only a cache.
struct ClubChain {
    /// Catches up with a tip, or starts again if that is on another branch. It follows the owners
    /// of a scope, and these further ones. Returns how many entries that counted before no longer
    /// do. After a failure it is consistent, but may be behind.
    [[nodiscard]] Result<std::size_t> follow(const ClubIdentity& club, const ChainSource& source,
                                             const BlockName& last, BooksScope scope,
                                             const std::set<PublicKeyHash>& further = {});

    BlockName tip{};  ///< zeros before the first call
    std::set<PublicKeyHash> owners{};
    bool has_all_owners = false;
    std::vector<ChainPayment> payments{};
    std::uint64_t revision = 0;  ///< rises whenever `payments` changes before its end
    /// A treasurer's device keeps the journal's rows of undone blocks, except for transfers. Only
    /// it may still know them.
    std::vector<JournalRow> undone{};
};

/// What a device keeps between two commands (docs/formats.md, "Books file").
struct BooksCache {
    ClubChain chain{};
    RegisterKeys keys{};  ///< without the secrets of vouchers

    [[nodiscard]] Bytes bytes(const ClubIdentity& club) const;
    /// Returns an empty cache for bytes that are damaged, or of another version, club or wallet.
    [[nodiscard]] static BooksCache from_bytes(ByteView bytes, const ClubIdentity& club);
};

}  // namespace bezant
