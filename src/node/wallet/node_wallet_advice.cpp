// SPDX-License-Identifier: Apache-2.0
// The part of NodeWallet that advises the user: whether the wallet is up to date, what it warns of,
// and why a payment is stuck. An Obstacle is such a reason.
#include <fmt/format.h>

#include <algorithm>

#include "core/ledger/codec.hpp"
#include "node/wallet/node_wallet.hpp"

namespace bezant::node {

namespace {

/// WalletState lists its values from best to worst.
WalletState worse_of(WalletState one, WalletState other) { return std::max(one, other); }

bool spends_coins_of(const PaymentFacts& payment, const keys::Keyring& keyring) {
    return concerns({}, payment.spent, keyring);  // an empty transaction: only `spent` counts
}

}  // namespace

NodeStatus NodeWallet::node_status() const {
    return status_of(driver_.participant(), driver_.archive(), system::time_of_day(),
                     driver_.role());
}

/// Combines the states of the node and of the scanner, which reads its chain. A node without peers
/// is `unsure` only if it was told to dial one: on a test network it may be the only node.
WalletState NodeWallet::state() const {
    if (driver_.participant().lacks_blocks())
        return worse_of(scanner_->state(), WalletState::catching_up);
    const NodeStatus node = node_status();
    const SignedChain* const signing = driver_.participant().signed_chain();
    // A signer is suspended if its vote record may be old. After a start, it listens for blocks.
    const auto is_sole_signer_suspended = [&] {
        return signing->voter().signs_alone() && signing->voter().is_suspended();
    };
    const auto is_starting_with_peers = [&] {
        return signing->recovery().start() != StartWait::over &&
               node.stall != ConditionKind::no_peer;
    };
    // In these cases the node may lack a final payment, whose coins a new one could spend again.
    if (node.stop == SigningStop::conflict ||
        (signing != nullptr && (is_sole_signer_suspended() || is_starting_with_peers())))
        return worse_of(scanner_->state(), WalletState::catching_up);
    // `only_waits` means that signing has stopped, but the node's blocks are not in doubt.
    const bool is_unsure = (node.needs_operator && !node.only_waits()) ||
                           (node.state == NodeState::alone && options_.expects_peers());
    return worse_of(scanner_->state(), is_unsure ? WalletState::unsure : WalletState::up_to_date);
}

/// Whether the scanner is behind for a reason that the node's status does not explain.
bool NodeWallet::has_own_sync_warning() const {
    return scanner_->state() == WalletState::scanning ||
           (scanner_->state() != WalletState::up_to_date && !driver_.participant().lacks_blocks());
}

std::optional<std::string> NodeWallet::sync_warning() const {
    const WalletState present = state();
    if (present == WalletState::up_to_date) return std::nullopt;
    const std::string start = "the wallet is not up to date: ";
    if (present == WalletState::scanning)
        return fmt::format("{}blocks are still being read, now at height {}", start,
                           scanner_->scanned_height().value);
    if (driver_.participant().lacks_blocks())
        return start + "the node has not downloaded all blocks yet; " + node_status().advice;
    if (!has_own_sync_warning()) return start + node_status().advice;
    return start +
           "it has seen a chain with more work than the node has; wait until the node has "
           "downloaded it or, if that chain no longer exists, run 'bezant wallet rescan'";
}

/// Whether signers seem to delay a payment as flood control, and not because some are absent.
bool NodeWallet::has_held_payment() const {
    return books().has_held_payment(options_.clock()) &&
           !driver_.participant().signed_chain()->awaits_signers(system::time_of_day());
}

/// Whether the wallet knows which of its addresses were paid. An `unsure` one does if it was up to
/// date earlier, and the node has not fallen behind since.
bool NodeWallet::knows_its_addresses() const {
    const WalletState present = state();
    return present == WalletState::up_to_date ||
           (was_up_to_date_ && present == WalletState::unsure);
}

std::vector<std::string> NodeWallet::warnings(Warnings which) const {
    std::vector<std::string> all;
    if (auto text = sync_warning(); text && (which == Warnings::all || has_own_sync_warning()))
        all.push_back(*std::move(text));
    const NodeStatus node = node_status();
    const bool has_mild_trouble = node.only_waits() || (node.is_disputed && !node.needs_operator);
    if (which == Warnings::all && has_mild_trouble) all.push_back(node.advice);
    if (books().has_cheap_confirmations()) all.emplace_back(cheap_confirmations_warning);
    if (has_held_payment()) all.emplace_back(held_payment_warning);
    if (keyring_.lacks_keys() && scanner_->state() != WalletState::scanning) {
        all.emplace_back(
            has_secret() ? "there may be more money: keys are missing that this wallet may have "
                           "used; unlock it with walletpassphrase to find them"
                         : "there may be more money: keys are missing that this wallet may have "
                           "used, and it has no secret; export it again with 'bezant wallet export "
                           "--keys' and more keys than it has used and its gap limit together");
    }
    if (auto text = audit_warning(); text && scanner_->audit() != WalletScanner::Audit::mended)
        all.push_back(*std::move(text));
    Stuck own = stuck();
    std::erase_if(own, [&](const auto& each) {
        return !spends_coins_of(*scanner_->graph().find(each.first), keyring_);
    });
    if (!own.empty()) all.push_back(advice_on(own.begin()->first, own.begin()->second));
    if (own.size() > 1)
        all.push_back(
            fmt::format("{} payments are stuck in all; getwalletinfo lists them", own.size()));
    return all;
}

std::optional<std::string> NodeWallet::audit_warning() const {
    using enum WalletScanner::Audit;
    if (scanner_->audit() == mending)
        return "the wallet's coins differ from the ledger's, as when its database is an old copy; "
               "it reads the chain again";
    if (scanner_->audit() == mended) return "the wallet's coins agree with the ledger again";
    if (scanner_->audit() != failed) return std::nullopt;
    return fmt::format(
        "the balance is wrong: the wallet's coins differ from the ledger's, although it has read "
        "the chain again; stop the node, move {} away, and put a backup back with 'bezant wallet "
        "recover' if you have one",
        database_path_.string());
}

std::optional<std::string> NodeWallet::database_warning() const {
    if (!is_database_old_) return std::nullopt;
    return "the wallet's database was missing, or is an old copy, so idempotency keys, labels and "
           "waiting payments may be unknown; if you have a later backup of " +
           database_path_.string() + ", stop the node and run 'bezant wallet recover'";
}

/// Returns the payments that `note_stuck` has recorded, and that are still stuck.
NodeWallet::Stuck NodeWallet::stuck() const {
    Stuck present;
    for (const auto& [id, recorded] : stuck_)
        if (const auto obstacle = obstacle_of(id)) present.emplace(id, *obstacle);
    return present;
}

/// Checks a recorded payment again. Returns nothing if it is no longer stuck.
std::optional<Obstacle> NodeWallet::obstacle_of(const TransactionId& payment) const {
    const auto recorded = stuck_.find(payment);
    const PaymentFacts* const facts = scanner_->graph().find(payment);
    if (recorded == stuck_.end() || books().status_of(facts) != PaymentStatus::waiting)
        return std::nullopt;
    if (recorded->second.kind != Obstacle::Kind::expired) return obstacle_of_offered(*facts);
    if (state() != WalletState::up_to_date || driver_.participant().mempool().find(payment))
        return std::nullopt;
    return recorded->second;
}

/// Says why a payment that the wallet still submits is stuck: it or an ancestor lacks a coin, or
/// peers refuse it. Strangers' payments that are kept only as ancestors are not reported.
std::optional<Obstacle> NodeWallet::obstacle_of_offered(const PaymentFacts& payment) const {
    const auto lacks_coin = [&](const PaymentFacts* each) {
        return !books().ledger().holds(each->id) &&
               std::ranges::any_of(each->transaction.inputs, [&](const Input& input) {
                   return !books().exists(input.previous) &&
                          !books().ledger().holds(input.previous.transaction);
               });
    };
    const bool is_in_mempool = books().ledger().holds(payment.id);
    if (!is_in_mempool && state() == WalletState::up_to_date && books().item_of(&payment) &&
        std::ranges::any_of(books().with_ancestors({&payment}), lacks_coin))
        return Obstacle{Obstacle::Kind::missing_coin};
    return refusal_by_peers(payment);
}

/// Records a stuck payment, and tells the listeners unless `before` has the same kind of obstacle.
void NodeWallet::note_stuck(const PaymentFacts& payment, const Obstacle& obstacle,
                            const Stuck& before) {
    const auto recorded = before.find(payment.id);
    const bool is_news = recorded == before.end() || recorded->second.kind != obstacle.kind;
    stuck_[payment.id] = obstacle;
    if (is_news)
        tell({.kind = WalletNotice::Kind::stuck,
              .item = *books().item_of(&payment),
              .obstacle = obstacle});
}

/// Whether a peer's demand is at most `peers_factor_max` times this node's own lowest fee rate,
/// taken as at least 2 units a byte. This bounds how far peers can drive fees up.
bool NodeWallet::is_reasonable(std::uint64_t fee_rate) const {
    const std::uint64_t own_rate = fee_rate_to_reach(driver_.participant().mempool().fee_floor());
    return fee_rate <= peers_factor_max * std::max<std::uint64_t>(2, own_rate);
}

/// Returns the highest reasonable fee rate that a stuck payment lacked, if a peer still demands it.
std::uint64_t NodeWallet::missed_fee_rate() const {
    std::uint64_t missed = 0;
    for (const auto& [id, obstacle] : stuck_)
        if (obstacle.kind == Obstacle::Kind::fee_too_low && is_reasonable(obstacle.fee_rate))
            missed = std::max(missed, obstacle.fee_rate);
    // `tended_floors_` has each peer's minimum fee per kilobyte, as of the last `tend_pool`.
    const bool peer_demands_it = std::ranges::count(tended_floors_, missed, fee_rate_to_reach) > 0;
    return peer_demands_it ? missed : 0;
}

/// Whether a payment is overdue: it should have been confirmed by now.
bool NodeWallet::has_missed_blocks(const PaymentFacts& payment) const {
    constexpr std::uint32_t missed_blocks_max = 6;
    if (books().are_blocks_final()) return options_.clock() - payment.seen_at >= signing_patience;
    return books().next_height().value >= payment.seen_height.value + missed_blocks_max;
}

/// Says why peers refuse a payment of the wallet. A peer's *floor* is the least fee per kilobyte
/// that it relays. The payment is tested against the lowest floor. If it is overdue, it is also
/// tested against the higher ones, as those peers may be the miners; `by_all` turns that off.
std::optional<Obstacle> NodeWallet::refusal_by_peers(const PaymentFacts& payment,
                                                     bool by_all) const {
    constexpr std::uint64_t kilobyte = 1'000;
    if (!spends_coins_of(payment, keyring_) || driver_.archive().parameters().currency)
        return std::nullopt;
    const MempoolLimits& own = driver_.participant().mempool().limits();
    const WalletPayment meaning = meaning_of(payment, scanner_->graph(), keyring_);
    if (meaning.kind != PaymentKind::ours) return std::nullopt;
    const Amount smallest =
        std::ranges::min(payment.transaction.outputs, {}, &Output::amount).amount;
    std::vector<Amount> floors = driver_.participant().fee_floors_of_peers();  // lowest first
    if (floors.empty()) floors.emplace_back();
    for (Amount& floor : floors) floor = std::max(floor, own.fee_per_kilobyte_min);
    for (const Amount floor : floors) {
        const std::uint64_t rate = fee_rate_to_reach(floor);
        if (floor != floors.front() && !is_reasonable(rate)) break;
        if (Wide{meaning.fee.value} * kilobyte <
            Wide{floor.value} * encoded_size(payment.transaction))
            return Obstacle{Obstacle::Kind::fee_too_low, rate};
        // A network's minimum fee rate also sets its dust limit, so a peer's floor implies one.
        if (own.dust_limit > Amount{} && smallest < keys::dust_limit(rate))
            return Obstacle{Obstacle::Kind::dust, rate};
        if (by_all || !has_missed_blocks(payment)) break;
    }
    return std::nullopt;
}

}  // namespace bezant::node
