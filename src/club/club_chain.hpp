// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <optional>
#include <set>

#include "club/journal.hpp"
#include "club/register_keys.hpp"
#include "core/base/error.hpp"
#include "core/ledger/certificate.hpp"

namespace bezant {

/// Asks for the payments to and from some owners, after one block and up to another.
struct PaymentQuery {
    std::vector<PublicKeyHash> owners;
    BlockName after;
    BlockName last;
};

/// What a source says of a part of the chain.
struct FetchedPayments {
    std::vector<ChainPayment> payments{};  ///< in the order of the chain, without coinbases
    bool has_all_owners = false;           ///< it has the payments of all others, too
    bool is_other_chain = false;           ///< the first block is no ancestor of the last
};

/// Answers a PaymentQuery. It fails rather than return a payment that these blocks lack, but a
/// server may leave some out.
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
    /// Runs a ChainUpdate to its end with a source that blocks, and returns its `undone_entries`.
    /// After a failure the chain is consistent, but may be behind.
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

/// Brings a ClubChain to a block, one query at a time. The chain is consistent after each step. If
/// the block is on another branch, the update reads a new chain, and keeps the old one until then.
class ChainUpdate {
public:
    /// Club and chain must outlive it. The caller must know that `last` is on the club's chain.
    ChainUpdate(const ClubIdentity& club, ClubChain& chain, const BlockName& last)
        : club_(club), chain_(chain), last_(last) {}

    /// Returns what the chain lacks for the owners of a scope, and for these further ones; nothing
    /// if it has all. Beyond the board, a call reads all payments of the chain.
    [[nodiscard]] std::optional<PaymentQuery> next_query(
        BooksScope scope, const std::set<PublicKeyHash>& further = {});
    /// Takes the answer to the last query, as a ChainSource gives it. Fails if the source has left
    /// the branch of the last block.
    [[nodiscard]] Result<void> take(const PaymentQuery& query, FetchedPayments answer);

    [[nodiscard]] const BlockName& last() const { return last_; }
    /// Returns how many entries of the register counted before the update, and no longer do.
    [[nodiscard]] std::size_t undone_entries() const { return undone_entries_; }

private:
    /// A chain that is read from the genesis block on, to replace the old one.
    struct Replacement {
        ClubChain chain;
        std::vector<TransactionId> old_entries;
        bool was_treasurer = false;  ///< the wallet, on the old chain
    };

    [[nodiscard]] ClubChain& growing() { return replacement_ ? replacement_->chain : chain_; }
    void start_replacement(bool is_other_chain);
    void finish_replacement();

    const ClubIdentity& club_;
    ClubChain& chain_;
    BlockName last_;
    std::optional<Replacement> replacement_;
    std::size_t undone_entries_ = 0;
};

/// Returns the bytes of a BooksCache, without a copy of its chain.
[[nodiscard]] Bytes encoded_books(const ClubChain& chain, const RegisterKeys& keys,
                                  const ClubIdentity& club);

/// What a device keeps between two commands (docs/spec/formats.md, "Books file").
struct BooksCache {
    ClubChain chain{};
    RegisterKeys keys{};  ///< without the secrets of vouchers

    [[nodiscard]] Bytes bytes(const ClubIdentity& club) const {
        return encoded_books(chain, keys, club);
    }
    /// Returns an empty cache for bytes that are damaged, or of another version, club or wallet.
    [[nodiscard]] static BooksCache from_bytes(ByteView bytes, const ClubIdentity& club);
};

}  // namespace bezant
