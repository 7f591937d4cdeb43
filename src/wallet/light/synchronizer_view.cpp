// SPDX-License-Identifier: Apache-2.0
// Derives a light wallet's state, problems, fee rate and books from its stored facts and sessions.
// A *session* has what one server has said; its *status* is the server's last report of its tip and
// mempool. A server is *synced* if the wallet has lately caught up with its headers and payments.
#include <algorithm>

#include "wallet/books/node_policy.hpp"
#include "wallet/light/synchronizer.hpp"

namespace bezant::light {

namespace {

/// A server may be this many blocks ahead or behind while a block spreads.
constexpr std::uint32_t spreading_blocks = 1;

// Merges the mempools of `sessions`. An abandoned payment is included only if all of them hold it,
// and `unheard` is 0. That is the number of the owner's servers that are silent or behind. Servers
// that the wallet has added by itself are not in that number, because one of them is often off.
MempoolReports mempool_of(const std::vector<const Session*>& sessions, std::size_t unheard,
                          const StoredState& stored) {
    MempoolReports all;
    std::map<TransactionId, std::set<const Session*>> holders;
    const auto counts = [&](const TransactionId& id, const Session* holder) {
        const auto kept = stored.payments.find(id);
        if (kept == stored.payments.end() || !kept->second.is_abandoned) return true;
        holders[id].insert(holder);
        return holders[id].size() == sessions.size() + unheard;
    };
    for (const Session* session : sessions) {
        for (const Transaction& payment : session->status->waiting)
            if (counts(transaction_id(payment), session)) all.waiting.push_back(&payment);
        // `leaving` is the mempool before the server's last block, which the wallet has yet to
        // read. `accepted` has the payments that the server has taken since its last status.
        for (const auto& [id, payment] : session->leaving)
            if (counts(id, session)) all.waiting.push_back(&payment);
        for (const TransactionId& id : session->accepted)
            if (counts(id, session)) all.accepted.insert(id);
    }
    return all;
}

}  // namespace

bool Synchronizer::is_synced(const Session& session, Time now) const {
    return session.synced && session.status && now - session.synced->asked_at <= status_age_max &&
           std::max(chain().tip().height(), session.status->tip.height).value <=
               session.synced->height.value + spreading_blocks;
}

std::vector<std::string> Synchronizer::synced_servers(Time now) const {
    std::vector<std::string> urls;
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
        if (is_synced(sessions_[i], now)) urls.push_back(stored_.servers[i].url);
    }
    return urls;
}

// The wallet is `catching_up` while headers or a fresh status are missing, and `scanning` while
// only payments are. It is `up_to_date` if a synced server has no problem and has omitted no
// payment, and no problem of the wallet itself affects the balance.
WalletState Synchronizer::state(Time now) const {
    const bool has_synced = !synced_servers(now).empty();
    bool is_scanning = false;
    for (const Session& session : sessions_) {
        // A server that keeps failing must not keep the wallet from using the others.
        if (session.failures > 0 && (has_synced || !session.status)) continue;
        if (is_synced(session, now)) continue;
        if (session.status && session.status->work > chain().tip().work)
            return WalletState::catching_up;
        // Once a server is synced, another one delays the wallet only by claiming more work.
        if (has_synced) continue;
        if (!session.status || session.is_status_old) return WalletState::catching_up;
        if (!session.scan && now - session.status_at > status_age_max)
            return WalletState::catching_up;
        const bool lacks_only_payments =
            session.status->tip == chain().tip().name() && chain().tip().work >= stored_.least_work;
        is_scanning = is_scanning || session.scan || lacks_only_payments;
    }
    if (is_scanning) return WalletState::scanning;
    const auto affects_balance = [](const Problem& each) {
        return !is_harmless_to_balance(each.kind);
    };
    if (std::ranges::any_of(own_problems(now), affects_balance)) return WalletState::unsure;
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
        if (is_synced(sessions_[i], now) && !sessions_[i].problem && !omission_of(i))
            return WalletState::up_to_date;
    }
    return WalletState::unsure;
}

std::vector<Problem> Synchronizer::problems(Time now) const {
    std::vector<Problem> all;
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
        const KnownServer& server = stored_.servers[i];
        if (const auto& problem = sessions_[i].problem;
            problem && problem->kind != ProblemKind::conflict)
            all.push_back(*problem);
        const auto& status = sessions_[i].status;
        if (status && status->signing && status->signing->is_disputed)
            all.push_back(problem_of(ProblemKind::disputed, server.url));
        if (status && status->signing && status->signing->awaited)
            all.push_back(problem_of(ProblemKind::waits_for_signers, server.url,
                                     short_keys(*status->signing->awaited)));
        const auto is_unverified = [&](const Transaction& payment) {
            return ledger().is_unverified(transaction_id(payment));
        };
        if (status && stored_.ignores_crumbs && std::ranges::any_of(status->waiting, is_unverified))
            all.push_back(problem_of(ProblemKind::unverified_payment, server.url));
        if (auto difference = difference_of(i, now)) all.push_back(*std::move(difference));
        const bool is_in_first_scan = sessions_[i].scan && !sessions_[i].synced;
        if (const auto height = is_in_first_scan ? std::nullopt : omission_of(i))
            all.push_back(
                problem_of(ProblemKind::leaves_out, server.url, std::to_string(height->value)));
        for (const auto& [id, rule] : sessions_[i].refused) {
            if (is_refused(sessions_[i], id, now))
                all.push_back(problem_of(ProblemKind::refuses_payment, server.url, rule));
        }
    }
    if (has_unread_blocks(state(now))) return all;
    for (Problem& each : own_problems(now)) all.push_back(std::move(each));
    return all;
}

// Returns whether this server refuses a waiting payment that spends the wallet's coins. A synced
// server is believed even if another one claims to hold the payment, because that one may be lying.
bool Synchronizer::is_refused(const Session& session, const TransactionId& payment,
                              Time now) const {
    const PaymentFacts* facts = books().graph().find(payment);
    return session.refused.contains(payment) &&
           books().status_of(facts) == PaymentStatus::waiting &&
           concerns({}, facts->spent, keyring_) &&
           (is_synced(session, now) || !is_delivered(payment));
}

/// Returns the problem of a server that lags, or that is on a fork without more work.
std::optional<Problem> Synchronizer::difference_of(std::size_t index, Time now) const {
    const Session& session = sessions_[index];
    const Checkpoint& tip = chain().tip();
    if (!session.status || session.is_status_old || session.status->work > tip.work ||
        session.status->tip == tip.name())
        return std::nullopt;
    const BlockName& theirs = session.status->tip;
    // If the wallet has not kept its own hash at that height, it assumes that there is no fork.
    const bool is_behind = theirs.height < tip.height() &&
                           chain().hash_at(theirs.height).value_or(theirs.hash) == theirs.hash;
    // A small difference is normal while a block spreads, provided that some server is synced.
    if (theirs.height.value + spreading_blocks >= tip.height().value &&
        theirs.height <= tip.height() && !synced_servers(now).empty())
        return std::nullopt;
    const ProblemKind forked =
        stored_.finality ? ProblemKind::other_chain : ProblemKind::weaker_chain;
    return problem_of(is_behind ? ProblemKind::lags : forked, stored_.servers[index].url,
                      std::to_string(tip.height().value - theirs.height.value));
}

/// Returns the height of the first confirmed payment that this server has omitted: the wallet knows
/// it, and asked the server about one of its keys, but the server did not send it (`told`).
std::optional<Height> Synchronizer::omission_of(std::size_t index) const {
    const KnownServer& server = stored_.servers[index];
    const auto was_asked = [&](const Output& coin) {
        const auto path = keyring_.path_of(coin.owner);
        return path && path->index < server.keys.at(static_cast<std::size_t>(path->branch));
    };
    // `told_below` caches where the next search starts: at the first confirmed payment that the
    // server has not sent, or else after the blocks that were scanned there.
    Height& told_below = sessions_[index].told_below;
    const Height first = std::max(told_below, next(stored_.born));
    told_below = std::max(first, next(server.height));
    for (const auto& seen : books().graph().seen(first, next(server.height))) {
        const PaymentFacts& payment = *seen.payment;
        const auto is_on_chain = [&](const Sighting& each) {
            return each.height == seen.height && chain().has({each.height, each.block});
        };
        // Skip crumbs that the wallet ignores, because the server may well have sent them.
        if (server.told.contains(payment.id) ||
            std::ranges::none_of(payment.sightings, is_on_chain) ||
            (stored_.ignores_crumbs && gives_only_crumbs(payment, keyring_)))
            continue;
        told_below = std::min(told_below, seen.height);
        const auto pays_asked = [&](const Output& each) {
            return each.amount > Amount{} && was_asked(each);
        };
        if (std::ranges::any_of(payment.transaction.outputs, pays_asked) ||
            std::ranges::any_of(payment.spent, was_asked))
            return seen.height;
    }
    return std::nullopt;
}

/// Returns the problems of the wallet as a whole, for which no single server is to blame.
std::vector<Problem> Synchronizer::own_problems(Time now) const {
    const Parameters& rules = stored_.parameters;
    const Checkpoint& tip = chain().tip();
    std::vector<Problem> all;
    const auto add = [&](bool applies, ProblemKind kind, const Phrase::Value& detail = {}) {
        if (applies) all.push_back(problem_of(kind, {}, detail));
    };
    const bool has_any_status =
        std::ranges::any_of(sessions_, [](const Session& each) { return each.status.has_value(); });
    const std::int64_t age = unix_seconds(now) - tip.recent.context().time;
    add(sessions_.empty(), ProblemKind::no_server);
    if (const auto& own = stored_.finality; own && own->conflict)
        add(true, own->is_halted() ? ProblemKind::conflict : ProblemKind::old_conflict,
            conflict_text(own->epochs.culprits_of(*own->conflict), *own->conflict));
    add(has_any_status && tip.work < stored_.least_work, ProblemKind::weak_chain);
    // A network with a fixed target is for tests, which make blocks on demand.
    add(has_any_status && rules.schedule != TargetSchedule::fixed && is_old_tip(age, rules),
        ProblemKind::old_tip, seconds(age));
    add(chain().firm_height() < tip.height(), ProblemKind::cheap_blocks);
    add(keyring_.lacks_keys(), ProblemKind::lacks_keys);
    add(keyring_.has_old_gap_limit(), ProblemKind::old_gap_limit);
    add(books().has_cheap_confirmations(), ProblemKind::cheap_confirmations);
    const bool awaits_signers = std::ranges::any_of(sessions_, [](const Session& each) {
        return each.status && each.status->signing && each.status->signing->awaited;
    });
    add(!awaits_signers && books().has_held_payment(now), ProblemKind::held);
    add(std::ranges::any_of(books().waiting(),
                            [&](const PaymentFacts* payment) {
                                return payment->sightings.empty() && !is_delivered(payment->id) &&
                                       has_expired(*payment, now);
                            }),
        ProblemKind::expired);
    // Another person's payment whose block was undone will not be confirmed again if a server
    // refuses it, or if the wallet has only an excerpt, which it cannot submit.
    const auto will_not_return = [&](const PaymentFacts* payment) {
        const auto refuses = [&](const Session& each) {
            return each.refused.contains(payment->id);
        };
        return books().item_of(payment)->is_undone && !concerns({}, payment->spent, keyring_) &&
               (payment->is_excerpt() || std::ranges::any_of(sessions_, refuses));
    };
    add(std::ranges::any_of(books().waiting(), will_not_return), ProblemKind::undone);
    add(stored_.ignores_crumbs, ProblemKind::ignores_crumbs, keys::crumb_limit);
    return all;
}

Progress Synchronizer::progress() const {
    Progress progress{.checked = chain().tip().height(),
                      .scanned = stored_.born,
                      .target = chain().tip().height()};
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
        const Session& session = sessions_[i];
        if (session.status && session.status->work > chain().tip().work)
            progress.target = std::max(progress.target, session.status->tip.height);
        const Height scanned =
            session.scan ? session.scan->pages.height() : stored_.servers[i].height;
        progress.scanned = std::max(progress.scanned, scanned);
    }
    return progress;
}

// Updates the cached ledger, which has the books, from stored payments and the servers' mempools.
LightLedger& Synchronizer::ledger() const {
    if (ledger_ && !is_ledger_old_) return *ledger_;
    if (!ledger_) ledger_ = std::make_unique<LightLedger>(stored_, keyring_);
    std::vector<const Session*> heard;
    std::size_t unheard = 0;
    bool is_behind = true;
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
        const Session& session = sessions_[i];
        // The mempool of a server with less work may have payments that the chain has overruled.
        if (!session.status || session.status->work < chain().tip().work) {
            if (stored_.servers[i].source == KnownServer::Source::owner) ++unheard;
            continue;
        }
        heard.push_back(&session);
        is_behind = is_behind && !is_scanned(stored_.servers[i]);
    }
    ledger_->update(mempool_of(heard, unheard, stored_), is_behind, now_);
    is_ledger_old_ = false;
    return *ledger_;
}

// Returns the highest fee rate that a synced server advises, ignoring rates above
// `peers_factor_max` times the lowest. Taking the lowest would let one liar make all payments fail.
std::optional<std::uint64_t> Synchronizer::fee_rate(Time now) const {
    // Nodes relay nothing cheaper by default, so a lower rate counts as this one for the bound.
    constexpr std::uint64_t relay_rate_min = 2;
    std::set<std::uint64_t> rates;
    for (const Session& session : sessions_) {
        if (is_synced(session, now)) rates.insert(session.status->fee_rate);
    }
    if (rates.empty()) return std::nullopt;
    if (stored_.parameters.currency) return 0;
    const std::uint64_t lowest =
        std::clamp<std::uint64_t>(*rates.begin(), relay_rate_min, UINT64_MAX / peers_factor_max);
    const auto above = rates.upper_bound(lowest * peers_factor_max);
    return above == rates.begin() ? *above : *std::prev(above);
}

bool Synchronizer::is_delivered(const TransactionId& payment) const {
    const PaymentFacts* facts = books().graph().find(payment);
    return facts != nullptr && (ledger().holds(payment) || books().on_chain(facts) != nullptr);
}

bool Synchronizer::is_refused(const TransactionId& payment, Time now) const {
    return std::ranges::any_of(sessions_,
                               [&](const Session& each) { return is_refused(each, payment, now); });
}

Link Synchronizer::invitation(std::string server) const {
    const BlockHash& genesis = stored_.parameters.genesis_hash;
    if (!stored_.finality)
        return invitation_to(std::move(server), genesis,
                             chain().checkpoint_below(checkpoint_depth));
    std::vector<std::string> urls;
    for (const PublicKey& key : stored_.finality->epochs.current().signers)
        if (stored_.club.notices.contains(key)) urls.push_back(stored_.club.notices.at(key).url);
    std::erase_if(urls, [&](const std::string& url) { return !may_ask_from(server, url); });
    for (std::size_t i = 0; i < sessions_.size(); ++i)
        if (sessions_[i].failures > 0 && !sessions_[i].status)
            std::erase(urls, stored_.servers[i].url);
    return with_servers(invitation_to(std::move(server), genesis, stored_.finality->epochs), urls);
}

}  // namespace bezant::light
