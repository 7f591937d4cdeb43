// SPDX-License-Identifier: Apache-2.0
// The part of WalletScanner that reports changed payments to the owner, and writes the database.
// Here a *notice* is such a message to the owner, and a *report* the status and block last told.
#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include "node/wallet/wallet_scanner.hpp"

namespace bezant::node {

namespace {

/// Counts the lost mining rewards in the first one's notice. The others get 0, and so do not warn.
void count_lost_rewards(std::vector<WalletNotice>& notices) {
    WalletNotice* first = nullptr;
    for (WalletNotice& notice : notices) {
        if (notice.item.status != PaymentStatus::lost ||
            notice.item.payment.kind != PaymentKind::coinbase)
            continue;
        if (first == nullptr) first = &notice;
        notice.lost_rewards = 0;
        ++first->lost_rewards;
    }
}

/// Exits with code 4 for the environment, or 3 for bad data (docs/output.md, "Exit codes").
[[noreturn]] void exit_with(const Error& error) {
    std::fprintf(stderr, "bezant: error: %s\n", to_text(error).c_str());
    std::_Exit(error.kind == ErrorKind::environment ? 4 : 3);
}

}  // namespace

/// Returns what the owner was last told of a payment, and removes that from the cache `reported_`.
/// The caller caches the new state if the payment is unconfirmed.
std::optional<Reported> WalletScanner::last_report(const PaymentFacts* payment) {
    if (const auto cached = reported_.extract(payment)) return cached.mapped();
    const auto unsaved = unsaved_reports_.find(payment->id);
    return unsaved == unsaved_reports_.end() ? database_.reported(payment->id) : unsaved->second;
}

/// Sends a notice for each payment whose status or block differs from its last report.
void WalletScanner::report_changes() {
    std::vector<WalletNotice> notices;
    const std::set<WalletBooks::Payment> changed = books_.take_changed();
    std::vector<WalletBooks::Payment> payments{changed.begin(), changed.end()};
    std::ranges::sort(payments, {}, &PaymentFacts::id);  // as in the database
    for (const PaymentFacts* payment : payments) {
        auto item = books_.item_of(payment);
        if (!item) continue;
        const Reported state{item->status, item->block ? item->block->block : BlockHash{}};
        const std::optional<Reported> before = last_report(payment);
        if (!item->block) reported_.emplace(payment, state);
        // A restart checks the payments confirmed above `reported_tip` for news again. A confirmed
        // or changed payment moves that mark to the tip, so the next start has less to check.
        if (item->block || before != state) content_.progress.reported_tip = content_.progress.tip;
        if (before == state) continue;
        notices.push_back({WalletNotice::Kind::changed, *std::move(item),
                           before ? std::optional{before->first} : std::nullopt});
        unsaved_reports_[payment->id] = state;
    }
    std::ranges::sort(notices, {}, [](const WalletNotice& notice) {
        return std::tie(notice.item.block, notice.item.time, notice.item.payment.id);
    });
    count_lost_rewards(notices);
    // Notices go out before they are saved, so a kill repeats one rather than loses it.
    for (const WalletNotice& notice : notices) on_notice_(notice);
    save();
}

void WalletScanner::report_double_spend(const DoubleSpendAttempted& attempt) {
    PaymentFacts ours = facts_in_archive(attempt.held, {});
    PaymentFacts rival = facts_in_archive(attempt.offered, {});
    if (!concerns(ours.transaction, ours.spent, keyring_)) std::swap(ours, rival);
    if (!concerns(ours.transaction, ours.spent, keyring_)) return;
    on_notice_({.kind = WalletNotice::Kind::double_spend_attempted,
                .item = {.payment = meaning_of(ours, graph(), keyring_), .rivals = {rival.id}}});
}

Result<void> WalletScanner::add(const ChangeSet& changes) {
    if (auto begun = database_.begin(true); !begun) return begun;
    for (const PaymentFacts& facts : changes.payments) {
        const PaymentFacts* const known = graph().find(facts.id);
        if (known != nullptr && *known == facts) continue;
        // `overrule` adds facts, and replaces the owner's earlier decisions, such as to abandon.
        const PaymentFacts* const changed = content_.graph.overrule(facts);
        unsaved_.insert(changed);
        books_.note(changed, known == nullptr);
    }
    if (changes.made) learn(*changes.made);
    if (changes.issued) keyring_.note_issued(changes.issued->index + 1, changes.issued->branch);
    content_.records.add(changes.records);
    write(&changes);
    return {};
}

/// Writes what is unsaved. It syncs only for a payment that was seen in a block: progress, reports
/// and payments of the pool come again after a loss of power. While another program has locked the
/// database, all stays for the next call.
void WalletScanner::save() {
    if (saved_progress_ == content_.progress && unsaved_.empty() && unsaved_reports_.empty())
        return;
    const bool was_seen = std::ranges::any_of(
        unsaved_, [](const PaymentFacts* payment) { return !payment->sightings.empty(); });
    if (database_.begin(was_seen)) write(nullptr);
}

/// Fills and commits the transaction that the caller has begun. `changes` may be null.
void WalletScanner::write(const ChangeSet* changes) {
    const bool has_moved = saved_progress_ != content_.progress;
    if (changes != nullptr || has_moved) database_.put(keyring_.keys());
    if (has_moved) database_.put(saved_progress_ = content_.progress);
    // The order of the set is that of addresses in memory, which no two runs share.
    std::vector<const PaymentFacts*> payments{unsaved_.begin(), unsaved_.end()};
    unsaved_.clear();
    std::ranges::sort(payments, {}, &PaymentFacts::id);
    for (const PaymentFacts* payment : payments) {
        database_.put(*payment);
        if (content_.found.contains(payment->id)) database_.put_found(payment->id);
    }
    for (const auto& [id, state] : std::exchange(unsaved_reports_, {})) database_.put(id, state);
    if (changes != nullptr) database_.put(changes->records);
    if (const auto written = database_.commit(); !written) exit_with(written.error());
}

}  // namespace bezant::node
