// SPDX-License-Identifier: Apache-2.0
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
    const auto told = blocks.find(progress.reported_tip);
    books_.mark_changed(told ? next(blocks.height_of(blocks.fork_point(*told, ledger_.tip())))
                             : Height{});
    // Early releases stored only the height `reach`, and no work. It gives a lower bound, because
    // no block has less work than the easiest target asks.
    const Uint256 least =
        work_of_target(target_from_compact(driver.archive().parameters().target_limit).value());
    progress.work = std::max(
        progress.work,
        checked_multiply(least, std::uint64_t{progress.reach.value} + 1).value_or(Uint256{}));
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

/// The *audit* checks that books and ledger agree on the wallet's coins. After a first mismatch the
/// chain is read again (`mending`). The check adds a hash of each coin in the books, and subtracts
/// one of each own coin in the ledger. Two different sets give 0 only by a chance of 2^-64.
void WalletScanner::compare_with_ledger() {
    std::size_t difference = 0;
    const auto mark_of = [](const OutPoint& coin) {
        std::size_t mark = DigestHasher{}(coin.transaction);
        boost::hash_combine(mark, coin.index);
        return mark;
    };
    books_.each_coin([&](const OutPoint& coin) { difference += mark_of(coin); });
    driver_.ledger().each_coin([&](const OutPoint& outpoint, const Coin& coin) {
        if (is_ours(coin.output, keyring_)) difference -= mark_of(outpoint);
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

/// Returns whether blocks that were read may have coins of keys that were not watched then. No
/// address is handed out beyond the gap limit, so new keys matter only if that limit is raised, or
/// if the gap after the last used key reaches past the watched keys.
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
            content_.progress.genesis = content_.progress.tip;
            content_.progress.gap_limit = keyring_.gap_limit();
            for (const TransactionIndex payment : driver_.participant().mempool().payments())
                take_waiting(payment, now);
        }
        if (transactions >= limits_.portion_transactions) break;
    }
    save();
}

/// Steps from a block that has left the chain to its parent. It keeps those of its transactions on
/// which known payments depend, as they now wait again or are lost. Going backwards finds children
/// first. It also keeps those that concern the wallet. These are known already, unless the wallet's
/// data were imported from an early release.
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
    // The work of a block that the operator has set aside no longer counts, or the wallet would
    // stay unsure. A signed block leaves the chain only by such a decision.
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
    // Remember the most work; with less, the wallet is unsure. The last forced handover's block may
    // lower it, because that handover can give up blocks, such as those lost with a node's disk.
    const SignedChain* const signing = driver_.participant().signed_chain();
    if (block.work >= content_.progress.work ||
        (signing != nullptr && signing->epochs().is_forced_from(height) &&
         !signing->epochs().is_forced_from(next(height)))) {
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

/// Adds a payment from a block or the pool. One that is seen again keeps its `offered_at` unless it
/// has expired. A new one that spends the wallet's coins, and was not submitted to this node, is
/// listed in `found`: it may have an idempotency key that this wallet does not know.
void WalletScanner::take(PaymentFacts facts, Time now, bool is_submitted) {
    const PaymentFacts* const known = graph().find(facts.id);
    if (known != nullptr && !has_expired(*known, now)) facts.offered_at = known->offered_at;
    if (known == nullptr && !is_submitted && concerns({}, facts.spent, keyring_))
        content_.found.insert(facts.id);
    learn(std::move(facts));
}

void WalletScanner::learn(PaymentFacts facts) {
    const PaymentFacts* const known = graph().find(facts.id);
    const PaymentFacts* const changed = content_.graph.add(std::move(facts));
    if (changed != nullptr) unsaved_.insert(changed);
    // An abandoned payment is judged again without new facts: it waits if the pool has it.
    if (changed != nullptr || known->is_abandoned)
        books_.note(changed != nullptr ? changed : known, known == nullptr);
}

// The pool. A `Notice` here is the participant's report of an event, not a server's URL.

bool WalletScanner::noticed(const Notice& notice, Time now) {
    // A payment from no peer counts as submitted to this node. But while the audit is due, as at
    // start-up, it does not, because the node may have loaded it from its saved pool.
    if (const auto* accepted = std::get_if<PaymentAccepted>(&notice))
        return take_waiting(accepted->payment, now, !accepted->from && audit_ != Audit::due);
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

/// Takes a payment of the pool with its ancestors there, parents first, and returns true. It skips
/// one that neither concerns the wallet nor is a known payment, or the rival or parent of one. It
/// also skips another person's new payment beyond WalletLimits::waiting_bytes.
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
    const bool is_own = concerns({}, spent, keyring_);  // it spends the wallet's coins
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
    // An own payment that is not stored yet was signed elsewhere. `add` puts it on the disk now.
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
