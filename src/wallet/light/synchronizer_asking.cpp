// SPDX-License-Identifier: Apache-2.0
// Chooses a light wallet's next request to a server (`next_question`). The wallet asks, in order:
//   1. for the status: the server's tip, and the wallet's payments in its mempool;
//   2. for headers, and then for the payments of its keys, a *scan* (`reading_question`);
//   3. for news, by a long poll, once it has submitted its pending payments (`closing_question`).
// No block up to the height `born`, except genesis, pays the wallet, so scans start above it. They
// wait until the chain has `least_work`. A server is *synced* once step 2 is complete.
#include <algorithm>

#include "wallet/books/node_policy.hpp"
#include "wallet/light/synchronizer.hpp"

namespace bezant::light {

namespace {

/// A server that claims more work than a synced server has must deliver it within this time.
constexpr Duration claim_time_max = seconds(30);
/// While a server makes no such claim, it regains that time, but this many times more slowly.
constexpr std::int64_t claim_forgetting_factor = 20;
/// A wallet expects a payment for this long after another payment, or after a payment request.
constexpr Duration expectation_span = seconds(600);

/// Returns the chain, cut below the first handover in which the wallet and a server differ, so the
/// server must send the headers from there. Otherwise it could let new signers build on blocks that
/// their handover has undone, and the user would not learn that those are undone.
HeaderChain without_other_handovers(HeaderChain chain, const Epochs& own, const Epochs& theirs) {
    const auto [mine, other] = std::ranges::mismatch(
        own.handovers(), theirs.handovers(), {}, &Certificate::decision, &Certificate::decision);
    const auto cut_below = [&](const Certificate& handover) {
        const Height height = handover.decision.block.height;
        if (height <= chain.tip().height()) chain = chain.cut_at(Height{height.value - 1});
    };
    if (mine != own.handovers().end()) cut_below(*mine);
    if (other != theirs.handovers().end()) cut_below(*other);
    return chain;
}

}  // namespace

// Reports a server that claims more work for too long without sending the headers. It may only be
// slow, so the wallet goes on asking it. The time accumulates, or each new claim would reset it.
void Synchronizer::watch_claim(Server server, Time now) {
    Session& session = server.session;
    const Duration passed = std::max(Duration{}, now - std::exchange(session.watched_at, now));
    const Duration added{session.is_ahead ? passed.microseconds
                                          : -passed.microseconds / claim_forgetting_factor};
    session.ahead_for = std::clamp(session.ahead_for + added, Duration{}, claim_time_max * 2);
    session.is_ahead = session.status && session.status->work > chain().tip().work &&
                       !is_synced(session, now) && !synced_servers(now).empty();
    if (!session.is_ahead || session.ahead_for < claim_time_max || session.failures > 0) return;
    session.problem = problem_of(ProblemKind::withholds, server.known.url);
    session.failures = 1;
}

std::optional<Question> Synchronizer::next_question(Server server, Time now) {
    const Session& session = server.session;
    if (!session.status || session.is_status_old) return status_question(session, /*waits=*/false);
    if (auto question = reading_question(server)) return question;
    return closing_question(server, now);
}

/// Asks for headers if the server has more work, or a handover that the user must decide on.
/// Otherwise asks for payments. Returns nothing once the wallet has read all.
std::optional<Question> Synchronizer::reading_question(Server server) {
    Session& session = server.session;
    if (session.status->work > chain().tip().work || session.needs_consent)
        return headers_question(session);
    session.branch.reset();
    if (chain().has(session.status->tip)) session.shared = session.status->tip;
    return payments_question(server);
}

/// Returns the owners to scan along with a long poll, so that one reply brings a payment's proof.
/// They make the request several times as long, so there are none unless a payment is expected.
std::vector<PublicKeyHash> Synchronizer::owners_for_news(Server server, Time now) const {
    const Session& session = server.session;
    const KeyCounts all = watched();
    const bool server_can_add_proofs = stored_.finality && !session.lacks_news;
    if (!server_can_add_proofs || !is_scanned(server.known) || all[0] + all[1] > owners_max)
        return {};
    const auto is_recent = [&](Time at) { return now - at < expectation_span; };
    const bool expects_payment =
        (session.payment_at && is_recent(*session.payment_at)) ||
        std::ranges::any_of(stored_.records.requests, [&](const auto& each) {
            return each.second.is_standing || is_recent(from_unix_seconds(each.second.time));
        });
    return expects_payment ? owners_between({}, all) : std::vector<PublicKeyHash>{};
}

// Runs once the server has delivered all that its status promises, and may mark it as synced.
// Returns a payment to submit, a request for the list of servers, or the next status request.
// It also runs during a long poll (`session.open`), so that a new payment need not wait for that.
std::optional<Question> Synchronizer::closing_question(Server server, Time now) {
    Session& session = server.session;
    // Payments that left the mempool counted as waiting until their block was read, as it now is.
    if (!std::exchange(session.leaving, {}).empty()) is_ledger_old_ = true;
    // The scan may have added keys that the last status did not cover. The mempool may pay them.
    if (session.status_keys != watched_in_mempool() && !is_synced(session, now))
        return status_question(session, /*waits=*/false);
    if (!session.open && has_forged(session)) {
        set_back(session, problem_of(ProblemKind::forged_payment, server.known.url), now);
        return std::nullopt;
    }
    if (session.shared == chain().tip().name() && is_scanned(server.known))
        session.synced = {.asked_at = session.status_at, .height = session.shared.height};
    if (auto question = offer(session, now)) return question;

    const bool has_undelivered_work = session.claimed > chain().tip().work;
    if (has_undelivered_work) {
        session.problem = problem_of(ProblemKind::withholds, server.known.url);
        session.failures = std::max(session.failures, 1U);
    } else {
        session.problem.reset();
        session.failures = session.stalls = 0;
    }
    if (is_list_due(session, now)) return GetServers{};
    // Long-poll only if the status cannot expire meanwhile. Otherwise ask for a fresh one.
    // An open long poll needs no such margin: the caller keeps it, and drops the new long poll.
    const Duration age_max = session.open ? status_age_max : status_age_max - wait_max - seconds(5);
    return status_question(session, now - session.status_at <= age_max);
}

// The request names at most `owners_max` keys: the newest receiving keys and change keys. Older
// keys of standing requests replace up to a twentieth of them. With `waits` it is a long poll.
GetStatus Synchronizer::status_question(const Session& session, bool waits) const {
    const KeyCounts end = watched_in_mempool();
    KeyCounts first{};
    for (std::size_t i = 0; i < end.size(); ++i)
        first.at(i) = end.at(i) - std::min<std::uint32_t>(end.at(i), owners_max / 2);
    GetStatus question{
        .locator = chain().locator(), .owners = owners_between(first, end), .seen = {}};
    std::size_t replaced = 0;
    for (const auto& [owner, request] : stored_.records.requests) {
        const auto path = request.is_standing ? keyring_.path_of(owner) : std::nullopt;
        if (path && path->index < first.front() && replaced < owners_max / 20)
            question.owners[replaced++] = owner;
    }
    if (stored_.finality) question.shown = shown();  // epoch and certificates, to compare
    if (!waits) return question;
    std::vector<TransactionId> ids;
    for (const Transaction& payment : session.status->waiting)
        ids.push_back(transaction_id(payment));
    question.seen = {.tip = session.status->tip.hash, .waiting = digest_of(std::move(ids))};
    return question;
}

// If the server lacks the wallet's tip or is in another epoch, its headers extend `session.branch`,
// a copy of the wallet's chain that is cut where the two may differ.
std::optional<Question> Synchronizer::headers_question(Session& session) const {
    const bool has_other_epoch = session.epochs && session.epochs->current().id !=
                                                       stored_.finality.value().epochs.current().id;
    if ((session.lacks_our_tip || has_other_epoch) && !session.branch) {
        session.branch = session.lacks_our_tip ? chain().cut_at(session.shared.height) : chain();
        if (has_other_epoch) {
            session.branch = without_other_handovers(
                *std::move(session.branch), stored_.finality.value().epochs, *session.epochs);
        }
        session.fork = session.branch->tip().height();
    }
    const Checkpoint& tip = (session.branch ? *session.branch : chain()).tip();
    return GetHeaders{.after = tip.name(), .count = headers_max};
}

std::optional<Question> Synchronizer::payments_question(Server server) {
    std::optional<KeyScan>& scan = server.session.scan;
    if (!scan) scan = next_scan(server);
    if (!scan) return std::nullopt;
    if (!scan->page.empty()) {
        // A received payment is in a block whose hash the wallet has not kept. The headers from
        // there to the next known hash prove that the block is on the chain.
        const ProvenPayment& payment = scan->page.front();
        return GetHeaders{.after = {payment.height, block_hash(payment.header)},
                          .count = chain().next_known(payment.height).value - payment.height.value};
    }
    return scan->pages.question();
}

// The server has been asked for `known.keys` up to `known.height`. Any newer keys are first scanned
// up to that height. Then all keys are scanned up to the newest block that both chains share.
std::optional<KeyScan> Synchronizer::next_scan(Server server) {
    if (chain().tip().work < stored_.least_work) return std::nullopt;
    KnownServer& known = server.known;
    const KeyCounts all = watched();
    const BlockName& shared = server.session.shared;
    const auto scan = [&](Height after, const BlockName& last, const KeyCounts& first_keys) {
        return KeyScan{{owners_between(first_keys, all), after, last}, all};
    };
    if (known.height <= stored_.born) {
        known.keys = all;  // nothing is scanned yet, so no key has to catch up
    } else if (!owners_between(known.keys, all).empty()) {
        const auto hash = chain().hash_at(known.height);
        if (!hash || shared.height < known.height) return std::nullopt;
        return scan(stored_.born, {known.height, *hash}, known.keys);
    }
    const Height scanned = std::max(known.height, stored_.born);
    return shared.height > scanned ? std::optional{scan(scanned, shared, {})} : std::nullopt;
}

/// Submits the next stored, unconfirmed payment that the server lacks. Each is tried once a block.
std::optional<Question> Synchronizer::offer(Session& session, Time now) const {
    if (!session.synced) return std::nullopt;
    std::set<TransactionId> in_mempool;
    for (const Transaction& payment : session.status->waiting)
        in_mempool.insert(transaction_id(payment));
    for (const PaymentFacts* payment : payments_to_offer(books(), now)) {
        const auto kept = stored_.payments.find(payment->id);
        const bool is_in_block = std::ranges::any_of(payment->sightings, [&](const Sighting& seen) {
            return chain().has({seen.height, seen.block});
        });
        if (kept == stored_.payments.end() || is_in_block || in_mempool.contains(payment->id) ||
            payment->transaction.is_coinbase() || payment->is_abandoned || payment->is_excerpt())
            continue;
        if (session.offered.insert(payment->id).second) return Submit{kept->second.transaction};
    }
    return std::nullopt;
}

/// Returns how many keys of each branch a scan covers: all issued ones, and up to the gap limit.
KeyCounts Synchronizer::watched() const {
    KeyCounts counts{};
    for (std::size_t i = 0; i < counts.size(); ++i) {
        const keys::BranchKeys& branch = keyring_.keys().at(i);
        const std::size_t end =
            std::max(branch.used + keyring_.gap_limit(keys::key_branches.at(i)), branch.issued);
        counts.at(i) = static_cast<std::uint32_t>(std::min(end, branch.keys.size()));
    }
    return counts;
}

// Returns how many keys a status request covers: only a few beyond the next address to hand out,
// because a server keeps them in memory for frequent long polls. A payment to a later address is
// seen only in its block. A wallet may skip some receiving addresses (branch 0), so those count.
KeyCounts Synchronizer::watched_in_mempool() const {
    KeyCounts counts = watched();
    for (std::size_t i = 0; i < counts.size(); ++i) {
        const keys::BranchKeys& branch = keyring_.keys().at(i);
        const std::uint32_t skipped = i == 0 ? addresses_to_skip(keys::gap_limit_default) : 0;
        counts.at(i) = std::min(counts.at(i), std::max(branch.used, branch.issued) + skipped +
                                                  keys::gap_limit_of_bip44);
    }
    return counts;
}

std::vector<PublicKeyHash> Synchronizer::owners_between(KeyCounts first, KeyCounts end) const {
    std::vector<PublicKeyHash> owners;
    for (std::size_t i = 0; i < end.size(); ++i) {
        for (std::uint32_t index = first.at(i); index < end.at(i); ++index)
            owners.push_back(public_key_hash(keyring_.keys().at(i).keys[index]));
    }
    return owners;
}

/// Whether the server was asked for the payments of all watched keys, up to the wallet's tip.
bool Synchronizer::is_scanned(const KnownServer& server) const {
    const KeyCounts all = watched();
    const bool covers_all_keys =
        server.height <= stored_.born || (server.keys[0] >= all[0] && server.keys[1] >= all[1]);
    return std::max(server.height, stored_.born) == chain().tip().height() &&
           chain().tip().work >= stored_.least_work && covers_all_keys;
}

}  // namespace bezant::light
