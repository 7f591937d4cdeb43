// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <span>
#include <utility>
#include <variant>

#include "core/base/amount.hpp"
#include "core/base/result.hpp"
#include "core/chain/block_findings.hpp"
#include "core/chain/fact_index.hpp"
#include "core/chain/header_validator.hpp"
#include "core/chain/held_facts.hpp"
#include "core/chain/payment_checks.hpp"
#include "core/chain/payment_validator.hpp"
#include "core/chain/signature_memo.hpp"
#include "core/chain/stored_facts.hpp"
#include "core/chain/tables/fact_tables.hpp"
#include "core/chain/tables/index_set.hpp"
#include "core/chain/tables/violation_table.hpp"
#include "core/ledger/certificate.hpp"
#include "core/ledger/parameters.hpp"
#include "core/rules/block_rules.hpp"
#include "core/rules/reason.hpp"
#include "core/rules/signature_verifier.hpp"

namespace bezant {

/// A transaction of a block's body: the index of one that is in the archive, or the transaction
/// itself.
using BodyPart = std::variant<TransactionIndex, Transaction>;

/// All facts of one network: what a block is, whether it obeys the rules on its parent, and what
/// the ledger says after it. Facts are the same for every participant, are addressed by their
/// content, and never change, so each is worked out once. Which participant knows of them is not
/// kept here. All participants of a simulation share one archive; a node has its own.
///
/// Adding is idempotent: the same content has one index. References stay valid until
/// `forget_buried` or `forget_settled` is called. The genesis block is there from the start, and
/// valid by definition. Not thread-safe.
///
/// An archive with a storage holds a window of its facts in memory: all headers; and the bodies,
/// transactions and coins that are above some buried block, held by index, or not stored yet.
/// Others are read from the storage when they are needed. An archive without a storage forgets only
/// what no participant will ask for again (`forget_settled`).
class Archive {
public:
    /// What the archive of a node has, and that of a simulation has not.
    struct Backing {
        /// Reads facts that are not in memory; must outlive the archive.
        const StoredFacts* stored = nullptr;
        /// A random number, so that nobody can choose coins whose hashes collide in a table.
        std::uint64_t secret = 0;
        /// Maximum number of verdicts on signatures that are remembered.
        std::size_t signatures_max = SIZE_MAX;
        /// Checks the payments of a block in parallel before the block is checked; must outlive the
        /// archive. Without it, each signature is verified when its turn comes.
        PaymentChecks* checks = nullptr;
    };

    /// `signatures` must outlive the archive. It is asked once about each signature whose verdict
    /// is remembered.
    Archive(Parameters parameters, SignatureVerifier& signatures, Backing backing);
    Archive(Parameters parameters, SignatureVerifier& signatures)
        : Archive(std::move(parameters), signatures, Backing{}) {}
    Archive(const Archive&) = delete;
    Archive& operator=(const Archive&) = delete;
    ~Archive() = default;

    [[nodiscard]] const Parameters& parameters() const { return parameters_; }
    /// maximum_supply of the parameters. Computing it once saves 17 % in bench_payments.
    [[nodiscard]] Amount supply_max() const { return supply_max_; }
    [[nodiscard]] const BlockTree& blocks() const { return facts_.blocks; }
    [[nodiscard]] const TransactionTable& transactions() const { return facts_.transactions; }
    [[nodiscard]] const CoinTable& coins() const { return facts_.coins; }

    // Adding.

    /// Adds a header without checking it. Returns nothing if its parent is unknown.
    std::optional<BlockIndex> add_header(const BlockHeader& header);

    /// Adds a header if it and all its ancestors' headers obey the rules. A header that does not,
    /// or whose parent is unknown, is refused and not kept.
    Result<BlockIndex, Rejection> add_valid_header(const BlockHeader& header);

    /// Adds a payment or coinbase without checking it, and gives indices to the coins that it
    /// spends and creates.
    TransactionIndex add_transaction(Transaction transaction);
    /// The same for a caller that knows the transaction's full id already, and perhaps more.
    TransactionIndex add_transaction(Transaction transaction, const FullTransactionId& full_id,
                                     const PaymentFindings* found = nullptr);

    /// The index for a transaction of which perhaps only the id is known.
    TransactionIndex name_transaction(const FullTransactionId& full_id) {
        return facts_.transactions.name(full_id);
    }
    /// Forgets the transactions of which only the id is known, unless they are held. Their indices
    /// are used again. Linear in the transactions in memory.
    void forget_unknown_transactions(const HeldFacts& held) {
        facts_.transactions.forget_unknown(held);
    }

    /// Adds a header and its body without checking more than the merkle root. Refuses a block whose
    /// parent is unknown, and a body that does not match the header's merkle root, which says
    /// nothing about the header. What is refused is not kept. `found` may give what is known of the
    /// block's transactions already.
    Result<BlockIndex, Rejection> add_block(const Block& block,
                                            const BlockFindings* found = nullptr);

    /// Adds the body of a known header, given as its transactions in order. Refuses a body that
    /// does not match the header's merkle root, and does not keep it.
    Result<void, Rejection> add_body(BlockIndex block, std::span<const BodyPart> parts);

    /// Keeps a checked certificate of a block, unless it has one.
    void add_certificate(BlockIndex block, const Certificate& certificate);

    // Reading.

    /// Returns a block's certificate, from memory or the storage. Genesis and mined blocks have
    /// none.
    [[nodiscard]] std::optional<Certificate> certificate(BlockIndex block) const;

    /// Whether the block's transactions are known, in memory or in the storage.
    [[nodiscard]] bool has_body(BlockIndex block) const;
    /// Whether the block's transactions are in memory.
    [[nodiscard]] bool is_loaded(BlockIndex block) const { return facts_.bodies.contains(block); }

    /// The block's transactions in order, the coinbase first; its body must be in memory.
    [[nodiscard]] std::span<const TransactionIndex> body(BlockIndex block) const {
        return facts_.bodies[block];
    }

    /// An output of a transaction in the genesis block.
    struct GenesisOutput {
        TransactionIndex transaction;
        std::uint32_t output = 0;
    };
    /// The outputs of the genesis block that belong to this owner. Only for an archive without a
    /// storage. O(log n), so that thousands of participants find theirs quickly.
    [[nodiscard]] std::span<const GenesisOutput> genesis_outputs_of(
        const PublicKeyHash& owner) const;

    /// Length of the encodings of the block's transactions; its body must be in memory.
    [[nodiscard]] std::size_t body_bytes(BlockIndex block) const {
        return facts_.bodies.bytes_of(block);
    }

    /// A copy of the block with all its transactions; its body must be known.
    [[nodiscard]] Block assemble(BlockIndex block) const;

    /// The coins after this block, which must have been found valid.
    [[nodiscard]] CoinsAtTip coins_at(BlockIndex tip) const { return facts_.coins_at(tip); }

    /// The index of a coin, which is read from the storage if it is not in memory. Returns nothing
    /// if the coin is unknown, or was spent and forgotten.
    [[nodiscard]] std::optional<CoinIndex> find_coin(const OutPoint& outpoint);

    // Validating. Each verdict is worked out once.

    /// The rule that the header breaks on its parent; nullptr if it and all its ancestors' headers
    /// are valid. If an ancestor is invalid, the reason is invalid_parent and names it.
    [[nodiscard]] const Rejection* header_violation(BlockIndex block) {
        return headers_.violation(block);
    }

    /// Validates a block and its ancestors by `check_block`, once, and records the coins that they
    /// create and spend. Returns the broken rule, or nullptr if all are valid. Checks all rules but
    /// the clock's. The bodies of the block and of its ancestors must be
    /// known.
    [[nodiscard]] const Rejection* validate_block(BlockIndex block);

    /// The money of a valid block.
    struct Sums {
        Amount fees;
        Amount issued;     ///< new money: what the coinbase claims beyond the fees
        Amount destroyed;  ///< fees that the coinbase leaves unclaimed
        Amount supply;     ///< all money in coins after the block, genesis allocation included

        friend bool operator==(const Sums&, const Sums&) = default;
    };
    /// The block must have been found valid.
    [[nodiscard]] const Sums& sums(BlockIndex block) const;

    /// The fee of a payment that would be valid in a block of this height on these coins, or the
    /// first rule that it breaks. The verdict is that of check_payment_format and then
    /// check_payment. A mempool passes coins that include those
    /// created by its own payments. Once a payment was found valid, another call costs a lookup of
    /// each coin, no hashing and no allocation.
    [[nodiscard]] Result<Amount, Rejection> check_payment_on(TransactionIndex payment,
                                                             Height height,
                                                             const IndexedCoins& coins) {
        return payments_.check(payment, height, coins);
    }

    /// The fee of a payment that can be confirmed in a child of `tip`, without coins of other
    /// unconfirmed payments. Returns nothing for other payments, and for those that were never
    /// found valid. The answer for the last tip is remembered.
    [[nodiscard]] std::optional<Amount> fee_if_confirmable(TransactionIndex payment,
                                                           BlockIndex tip) {
        return payments_.fee_if_confirmable(payment, tip);
    }

    /// Checks a payment that was signed by this program. Its signatures are taken to be valid, and
    /// verified now or later (SignatureVerifier::expect_valid).
    void vouch_for(TransactionIndex payment) { payments_.set_fee_of_own(payment); }

    /// The verifier that remembers verdicts on signatures.
    [[nodiscard]] SignatureVerifier& signatures() { return signatures_; }
    /// Number of signatures verified so far.
    [[nodiscard]] std::size_t signatures_verified() const { return signatures_.verified(); }

    /// What the rules need to know of the chain up to `parent` to check a child of it.
    [[nodiscard]] ParentContext context_of(BlockIndex parent) const {
        return headers_.context_of(parent);
    }

    // With a storage (core/chain/archive_window.cpp).

    [[nodiscard]] bool has_storage() const { return stored_ != nullptr; }

    /// Adds a block that was found valid and stored before the program started. Its parent must be
    /// known. Its body stays in the storage.
    BlockIndex recall(const BlockHeader& header, const Sums& sums);

    /// Says that the block's body can now be read from the storage, and so can the coins that it
    /// spends, if it is an ancestor of the stored tip.
    void note_stored(BlockIndex block) {
        stored_bodies_.insert(block.value);
        certificates_.erase(block);
    }
    /// Says that the storage now has the coins as they are after this valid block.
    void note_stored_tip(BlockIndex tip) { stored_tip_ = tip; }
    [[nodiscard]] BlockIndex stored_tip() const { return stored_tip_; }
    /// Starts the window above this block, whose coins the storage has. Called once, after all
    /// stored blocks were recalled and before others are added.
    void resume_above(BlockIndex tip);

    /// Reads into memory what is needed to move from the stored tip to this valid block.
    void prepare_tip(BlockIndex tip) {
        load_coins_at(tip);
        facts_.blocks.set_trunk(tip);
    }
    /// Reads a known body into memory, if it is not there.
    void load(BlockIndex block);
    /// Reads this owner's coins from the storage into memory. Linear in all stored coins.
    [[nodiscard]] std::vector<CoinIndex> load_coins_of(const PublicKeyHash& owner);

    /// What a valid block does to the coins, as check_block gives it. Its body must be in memory,
    /// and the block above the window's edge.
    [[nodiscard]] BlockEffect effect_of(BlockIndex block) const;

    /// Forgets the bodies of blocks up to this height, which must not be above the stored tip:
    /// those of valid blocks if they are stored, and those of others if they are not held. Then
    /// forgets all transactions that are in no body and not held, and all coins that no remaining
    /// transaction touches and that are not held. Their indices are used again, so whoever keeps an
    /// index must hold it. Linear in what is in memory except headers: to cost little a block, call
    /// it when that has grown by some factor.
    void forget_buried(Height height, const HeldFacts& held);
    /// The block above which the stored chain is in memory; genesis if nothing was forgotten.
    [[nodiscard]] BlockIndex window_edge() const { return window_edge_; }

    // Without a storage (core/chain/archive_settling.cpp). A block is settled when every
    // participant that uses the archive builds on it or on a child of it.

    /// Forgets what is buried below a settled, valid block: bodies of lower blocks, except for
    /// genesis and those that are held; their transactions that are not held, whose indices are not
    /// used again; and the coins that these touched, unless a coin is held, touched by a remaining
    /// transaction, or unspent after the block. Unconfirmed payments stay. Linear in the
    /// transactions in memory.
    void forget_settled(BlockIndex block, const HeldFacts& held);
    /// Whether every known block was checked, so that none will need coins of long ago. Linear in
    /// the blocks.
    [[nodiscard]] bool all_judged() const;
    /// Number of payments forgotten by `forget_settled`; all of them were confirmed.
    [[nodiscard]] std::uint64_t payments_settled() const { return payments_settled_; }

    /// What stays known of a valid block whose body is forgotten.
    struct Outline {
        std::uint32_t transactions = 0;  ///< the coinbase included
        PublicKey miner;                 ///< the key that its coinbase names
    };
    /// The block must not be genesis. Its body must be in memory, or forgotten by `forget_settled`.
    [[nodiscard]] Outline outline(BlockIndex block) const;

private:
    void add_genesis();
    void sort_genesis_outputs();
    [[nodiscard]] const PublicKeyHash& owner_of(const GenesisOutput& location) const {
        return facts_.transactions[location.transaction].transaction.outputs[location.output].owner;
    }
    [[nodiscard]] std::optional<TransactionIndex> find_known(
        const FullTransactionId& full_id) const;
    TransactionIndex store_transaction(const FullTransactionId& full_id, const TransactionId& id,
                                       Transaction transaction, std::optional<Amount> fee);
    void name_coins(TransactionFact& fact);
    [[nodiscard]] bool is_surely_new(std::span<const CoinIndex> spends) const;
    [[nodiscard]] FullTransactionId id_of(const BodyPart& part) const;
    [[nodiscard]] Result<void, Rejection> check_body_ids(
        BlockIndex block, std::span<const FullTransactionId> ids) const;
    void record_coin_changes(BlockIndex block);
    void record_sums(BlockIndex block, const BlockMoney& money);

    CoinIndex name_coin(const OutPoint& outpoint);
    void load_coins_at(BlockIndex tip);
    void load_coins_spent_by(BlockIndex block);

    Parameters parameters_;
    Amount supply_max_;
    SignatureMemo signatures_;
    FactTables facts_;
    HeaderValidator headers_;
    PaymentValidator payments_;
    ViolationTable block_violations_;
    std::deque<Sums> sums_;     ///< of valid blocks, by block
    IndexSet recorded_blocks_;  ///< blocks whose changes to coins are in the table of coins
    /// The fork point and the tip of a branch whose blocks are all among those.
    std::pair<BlockIndex, BlockIndex> last_loaded_{no_block, no_block};
    PaymentChecks* checks_;

    const StoredFacts* stored_;
    IndexSet stored_bodies_;
    BlockIndex stored_tip_ = genesis_index;
    BlockIndex window_edge_ = genesis_index;

    std::vector<GenesisOutput> genesis_outputs_;  ///< by owner; empty with a storage
    std::map<BlockIndex, Outline> outlines_;  ///< of blocks whose bodies `forget_settled` forgot
    std::uint64_t payments_settled_ = 0;
    std::map<BlockIndex, Certificate> certificates_;  ///< that are not in the storage
};

}  // namespace bezant
