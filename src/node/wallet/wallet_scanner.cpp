// SPDX-License-Identifier: Apache-2.0
// Finds a wallet's payments in a node. `read_blocks` walks the stored chain, and `noticed` follows
// the mempool ("the pool"); both pass their finds to `take`. `content_.progress` has the last block
// read, and the most work ever seen: while the node's chain has less, the wallet is `unsure`.
#include "node/wallet/wallet_scanner.hpp"

#include <algorithm>

#include <boost/container_hash/hash.hpp>
#include <tuple>
#include "core/ledger/codec.hpp"
#include "core/ledger/target.hpp"
#include "node/kept_pool.hpp"
#include "node/store/stored_block.hpp"

namespace bezant::node {

namespace {

/// Returns the coins that a payment spends, or none if one of them is unknown.
std::vector<Output> coins_spent(const TransactionFact& fact, const Archive& archive) {
    std::vector<Output> spent;
    for (const CoinIndex coin : fact.spends) {
        const Output* output = archive.coins().output(coin);
        if (output == nullptr) return {};
        spent.push_back(*output);
    }
    return spent;
}

bool spends_own_coins(std::span<const Output> spent, const keys::Keyring& keyring) {
    return concerns({}, spent, keyring);
}

}  // namespace

WalletScanner::WalletScanner(WalletContent content, WalletDatabase& database,
                             keys::Keyring& keyring, Driver& driver, const WalletLimits& limits,
                             OnNotice on_notice)
    : content_(std::move(content)),
      database_(database),
      keyring_(keyring),
      driver_(driver),
      limits_(limits),
      on_notice_(std::move(on_notice)),
      ledger_(driver),
      books_(content_.graph, keyring, ledger_),
      saved_progress_(content_.progress) {
    const BlockTree& blocks = driver_.archive().blocks();
    WalletProgress& progress = content_.progress;
    // Payments that are confirmed above the last reported block may still be news to the owner.
    const auto reported = blocks.find(progress.reported_tip);
    books_.mark_changed(
        reported ? next(blocks.height_of(blocks.fork_point(*reported, ledger_.tip()))) : Height{});
    // Early releases stored the greatest height seen (`reach`), but not its work. Assume that each
    // block up to there had the least possible work.
    const Uint256 block_work_min =
        work_of_target(target_from_compact(driver.archive().parameters().target_limit).value());
    progress.work = std::max(
        progress.work, checked_multiply(block_work_min, std::uint64_t{progress.reach.value} + 1)
                           .value_or(Uint256{}));
}

// The chain.

WalletState WalletScanner::state() const {
    const BlockNode& tip = driver_.archive().blocks()[ledger_.tip()];
    if (content_.progress.tip != tip.hash || must_read_again()) return WalletState::scanning;
    return tip.work < content_.progress.work ? WalletState::unsure : WalletState::up_to_date;
}

void WalletScanner::rescan() {
    content_.progress = {.tip = {},
                         .reach = {},
                         .gap_limit = keyring_.gap_limit(),
                         .genesis = content_.progress.genesis};
    audit_ = Audit::due;
}

/// Audits the books: the sum of the hashes of their coins must equal that of the wallet's coins in
/// the ledger. Different sets pass with a chance of 2^-64. The first mismatch starts a rescan
/// (`mending`), after which a second audit gives `mended` or `failed`.
void WalletScanner::compare_with_ledger() {
    std::size_t difference = 0;
    const auto hash_of = [](const OutPoint& coin) {
        std::size_t hash = DigestHasher{}(coin.transaction);
        boost::hash_combine(hash, coin.index);
        return hash;
    };
    books_.each_coin([&](const OutPoint& coin) { difference += hash_of(coin); });
    driver_.ledger().each_coin([&](const OutPoint& outpoint, const Coin& coin) {
        if (is_ours(coin.output, keyring_)) difference -= hash_of(outpoint);
        return true;
    });
    if (audit_ == Audit::mending) {
        audit_ = difference == 0 ? Audit::mended : Audit::failed;
    } else {
        audit_ = difference == 0 ? Audit::passed : Audit::mending;
    }
    if (audit_ == Audit::mending) content_.progress.tip = {};  // to read the chain again
}

Height WalletScanner::scanned_height() const {
    const BlockTree& blocks = driver_.archive().blocks();
    return blocks.height_of(blocks.find(content_.progress.tip).value_or(genesis_index));
}

/// Returns whether the scan may have missed coins: the gap limit was raised since, or a key within
/// the gap limit was not watched. Keys beyond that limit do not matter, as they are not handed out.
bool WalletScanner::must_read_again() const {
    if (keyring_.gap_limit() > content_.progress.gap_limit) return true;
    for (std::size_t i = 0; i < keyring_.keys().size(); ++i) {
        const keys::BranchKeys& branch = keyring_.keys()[i];
        const std::size_t needed =
            std::size_t{branch.used} + keyring_.gap_limit(keys::key_branches.at(i));
        if (std::min(needed, branch.keys.size()) > content_.progress.watched[i]) return true;
    }
    return false;
}

void WalletScanner::note_watched_keys() {
    for (std::size_t i = 0; i < keyring_.keys().size(); ++i)
        content_.progress.watched[i] = keyring_.keys()[i].keys.size();
}

void WalletScanner::read_blocks(Time now) {
    const BlockTree& blocks = driver_.archive().blocks();
    std::size_t transactions = 0;
    for (std::size_t count = 0; count < limits_.portion_blocks && state() == WalletState::scanning;
         ++count) {
        // Leave a stale branch, or read the next block, or start again at the genesis block.
        const auto last = blocks.find(content_.progress.tip);
        if (last && !blocks.is_ancestor(*last, driver_.archive().stored_tip())) {
            step_back(*last, now);
        } else if (last && !must_read_again()) {
            transactions += step_forward(next(blocks.height_of(*last)), now);
        } else {
            step_forward(Height{}, now);
            content_.progress.reported_tip = {};
            content_.progress.genesis = content_.progress.tip;  // the block that was just read
            content_.progress.gap_limit = keyring_.gap_limit();
            for (const TransactionIndex payment : driver_.participant().mempool().payments())
                take_waiting(payment, now);
        }
        if (transactions >= limits_.portion_transactions) break;
    }
    save();
}

/// Steps from a stale block to its parent. Transactions that known payments depend on are now
/// unconfirmed, so it records them, going backwards to meet children first. It also records the
/// transactions that pay the wallet, which an import from an early release may lack.
void WalletScanner::step_back(BlockIndex block, Time now) {
    const BlockNode& stale = driver_.archive().blocks()[block];
    const Block body = driver_.ledger().block(stale.hash).value_or(Block{});
    for (auto i = static_cast<std::uint32_t>(body.transactions.size()); i-- > 0;) {
        const PaymentFacts facts = facts_of(body.transactions[i], {}, {}, now);
        if (graph().has_child(facts.id) || concerns(facts.transaction, facts.spent, keyring_))
            take_confirmed(facts.transaction, {}, {stale.height, i, stale.hash, stale.header.time},
                           now);
    }
    content_.progress.tip = stale.header.previous;
    // If the block was dropped on purpose, forget its work, or the wallet would stay unsure. That
    // is so if the operator has set it aside, and for every signed block that leaves the chain.
    if (driver_.participant().chain().is_set_aside(block) || books_.are_blocks_final()) {
        content_.progress.reach = Height{stale.height.value - 1};
        content_.progress.work = driver_.archive().blocks()[stale.parent].work;
    }
}

/// Reads a block of the stored chain, and returns the number of its transactions.
std::size_t WalletScanner::step_forward(Height height, Time now) {
    const auto stored = store::read_stored_block(driver_.ledger(), driver_.archive(), height);
    auto coin = stored.spent.begin();  // the coins of all inputs of the block, in their order
    std::vector<Output> spent;
    for (std::uint32_t i = 0; i < stored.block.transactions.size(); ++i) {
        const Transaction& transaction = stored.block.transactions[i];
        spent.resize(transaction.is_coinbase() ? 0 : transaction.inputs.size());
        for (Output& output : spent) output = coin++->coin.output;
        if (!concerns(transaction, spent, keyring_) && !is_known_or_rival(transaction)) continue;
        take_confirmed(transaction, spent, {height, i, stored.hash, stored.block.header.time}, now);
        for (const Output& output : transaction.outputs)
            if (output.amount > Amount{}) keyring_.mark_used(output.owner);
    }
    content_.progress.tip = stored.hash;
    const BlockNode& block =
        driver_.archive().blocks()[driver_.archive().blocks().ancestor(ledger_.tip(), height)];
    // Remember the most work seen. A forced handover can undo blocks, so the last one resets that.
    const SignedChain* const signing = driver_.participant().signed_chain();
    const auto is_last_forced_handover = [&] {
        return signing != nullptr && signing->epochs().is_forced_from(height) &&
               !signing->epochs().is_forced_from(next(height));
    };
    if (block.work >= content_.progress.work || is_last_forced_handover()) {
        content_.progress.reach = height;
        content_.progress.work = block.work;
    }
    note_watched_keys();
    return stored.block.transactions.size();
}

void WalletScanner::take_confirmed(const Transaction& transaction, std::vector<Output> spent,
                                   const Sighting& sighting, Time now) {
    PaymentFacts facts = facts_of(transaction, std::move(spent), sighting.height, now);
    facts.sightings.insert(sighting);
    facts.seen_at = std::min(now, from_unix_seconds(sighting.time));
    take(std::move(facts), now);
}

/// Returns whether the wallet has this transaction, or one with the same coin or order id.
bool WalletScanner::is_known_or_rival(const Transaction& transaction) const {
    // Two blocks of one height can have the same coinbase.
    if (transaction.is_coinbase()) return graph().find(transaction_id(transaction)) != nullptr;
    return std::ranges::any_of(claims_of(transaction), [&](const OutPoint& claim) {
        return !graph().spenders(claim).empty();
    });
}

/// Adds a payment from a block or the pool. `is_submitted` says that a user gave it to this node.
void WalletScanner::take(PaymentFacts facts, Time now, bool is_submitted) {
    const PaymentFacts* const known = graph().find(facts.id);
    // Seeing a payment again restarts its time to expiry only if it has already expired.
    if (known != nullptr && !has_expired(*known, now)) facts.offered_at = known->offered_at;
    // `found` lists the payments of our coins that were not made here, as by another device. They
    // may have used idempotency keys that this wallet does not know.
    if (known == nullptr && !is_submitted && spends_own_coins(facts.spent, keyring_))
        content_.found.insert(facts.id);
    learn(std::move(facts));
}

void WalletScanner::learn(PaymentFacts facts) {
    const PaymentFacts* const known = graph().find(facts.id);
    const PaymentFacts* const changed = content_.graph.add(std::move(facts));
    // `changed` is null if no fact was new. Then the graph had the payment, so `known` is not null.
    if (changed != nullptr) unsaved_.insert(changed);
    // The books recheck an abandoned payment even without new facts, as it may be back in the pool.
    if (changed != nullptr || known->is_abandoned)
        books_.note(changed != nullptr ? changed : known, known == nullptr);
}

// The pool. A `Notice` here is the participant's report of an event, not a server's URL.

bool WalletScanner::noticed(const Notice& notice, Time now) {
    if (const auto* accepted = std::get_if<PaymentAccepted>(&notice)) {
        // A payment that no peer has sent is a user's, except that the saved pool is loaded at
        // start-up, while the audit is still due.
        const bool is_submitted = !accepted->from && audit_ != Audit::due;
        return take_waiting(accepted->payment, now, is_submitted);
    }
    if (const auto* moved = std::get_if<TipMoved>(&notice))
        for (const TransactionIndex payment : moved->pool.returned) take_waiting(payment, now);
    if (const auto* attempt = std::get_if<DoubleSpendAttempted>(&notice))
        report_double_spend(*attempt);
    return false;
}

PaymentFacts WalletScanner::facts_in_archive(TransactionIndex payment, Time now) const {
    const Archive& archive = driver_.archive();
    const TransactionFact& fact = archive.transactions()[payment];
    return facts_of(fact.transaction, coins_spent(fact, archive),
                    next(archive.blocks().height_of(archive.stored_tip())), now);
}

/// Adds a payment of the pool and its unconfirmed ancestors, parents first. Returns false if it is
/// irrelevant to the wallet, or if it is another person's, is new, and exceeds `waiting_bytes`.
bool WalletScanner::take_waiting(TransactionIndex payment, Time now, bool is_submitted) {
    const Archive& archive = driver_.archive();
    const TransactionFact& fact = archive.transactions()[payment];
    const std::vector<Output> spent = coins_spent(fact, archive);
    if (!concerns(fact.transaction, spent, keyring_) && !is_known_or_rival(fact.transaction) &&
        !graph().has_child(fact.id))
        return false;
    // It may never be confirmed, so its addresses count as handed out, but not as used.
    for (const Output& output : fact.transaction.outputs)
        if (const auto path = keyring_.path_of(output.owner);
            path && path->branch == keys::KeyBranch::receiving && output.amount > Amount{})
            keyring_.note_issued(path->index + 1);
    const bool is_own = spends_own_coins(spent, keyring_);
    const Mempool& pool = driver_.participant().mempool();
    std::vector<TransactionIndex> family =
        pool.contains(payment) ? pool.ancestors(payment) : std::vector<TransactionIndex>{};
    std::erase_if(family, [&](TransactionIndex each) {
        return each == payment || graph().find(archive.transactions()[each].id) != nullptr;
    });
    std::ranges::sort(family, {},
                      [&](TransactionIndex each) { return pool.entry(each)->sequence; });
    family.push_back(payment);
    if (graph().find(fact.id) == nullptr) {
        std::size_t bytes = waiting_bytes_;
        for (const TransactionIndex each : family) bytes += archive.transactions()[each].bytes;
        if (bytes > limits_.waiting_bytes && !is_own) return false;
        waiting_bytes_ = bytes;
    }
    for (const TransactionIndex each : family) take(facts_in_archive(each, now), now, is_submitted);
    // An own payment that is not stored yet was signed elsewhere. An empty `add` flushes it now.
    if (is_own && !unsaved_.empty()) std::ignore = add({});
    return true;
}

std::vector<WalletBooks::Payment> WalletScanner::offered(Time now) {
    std::vector<WalletBooks::Payment> payments = payments_to_offer(books_, now);
    waiting_bytes_ = 0;
    for (const PaymentFacts* payment : payments)
        waiting_bytes_ += encoded_size(payment->transaction);
    return payments;
}

void WalletScanner::update(Time now) {
    const bool is_audit_due = audit_ == Audit::due || audit_ == Audit::mending;
    if (is_audit_due) driver_.flush();
    read_blocks(now);
    books_.update(state() != WalletState::up_to_date);
    if (is_audit_due && state() != WalletState::scanning) compare_with_ledger();
    if (state() == WalletState::up_to_date) report_changes();
}

}  // namespace bezant::node
