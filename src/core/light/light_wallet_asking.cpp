// SPDX-License-Identifier: Apache-2.0
// What a light wallet asks a server next: its status, then headers, then payments. Then it offers
// its own payments, and at last waits for news.
#include <algorithm>

#include "core/books/node_policy.hpp"
#include "core/light/light_wallet.hpp"

namespace bezant::light {

namespace {

/// A server has so long to deliver a chain with more work than that of a level server.
constexpr Duration claim_time_max = seconds(30);
/// A server's time ahead shrinks so many times more slowly than it grows.
constexpr std::int64_t claim_forgetting_factor = 20;

}  // namespace

// The wallet goes on asking it, because it may be an honest server on a slow link. The times of its
// claims add up, or else it could begin a new one after each block.
void LightWallet::watch_claim(Server server, Time now) {
    Session& session = server.session;
    const Duration passed = std::max(Duration{}, now - std::exchange(session.watched_at, now));
    const Duration added{session.is_ahead ? passed.microseconds
                                          : -passed.microseconds / claim_forgetting_factor};
    session.ahead_for = std::clamp(session.ahead_for + added, Duration{}, claim_time_max * 2);
    session.is_ahead = session.status && session.status->work > chain().tip().work &&
                       !is_level(session, now) && !level_servers(now).empty();
    if (!session.is_ahead || session.ahead_for < claim_time_max || session.failures > 0) return;
    session.problem = problem_of(ProblemKind::withholds, server.known.url);
    session.failures = 1;
}

std::optional<Question> LightWallet::next_question(Server server, Time now) {
    Session& session = server.session;
    if (!session.status || session.is_status_old) return status_question(session, false);
    if (session.status->work > chain().tip().work) return headers_question(session);
    session.branch.reset();
    if (chain().has(session.status->tip)) session.shared = session.status->tip;
    if (auto question = payments_question(server)) return question;
    return closing_question(server, now);
}

// The server has told all that its status promises.
std::optional<Question> LightWallet::closing_question(Server server, Time now) {
    Session& session = server.session;
    if (!std::exchange(session.leaving, {}).empty()) ledger_.reset();
    // The mempool may have payments of the keys that the scan has brought.
    if (session.status_keys != watched() && !is_level(session, now))
        return status_question(session, false);
    if (!session.open && has_forged(session)) {
        set_back(session, problem_of(ProblemKind::forged_payment, server.known.url), now);
        return std::nullopt;
    }
    if (session.shared == chain().tip().name() && is_scanned(server.known))
        session.level = {.asked_at = session.status_at, .height = session.shared.height};
    if (auto question = offer(session, now)) return question;

    if (session.claimed > chain().tip().work) {
        session.problem = problem_of(ProblemKind::withholds, server.known.url);
        session.failures = std::max(session.failures, 1U);
    } else {
        session.problem.reset();
        session.failures = session.stalls = 0;
    }
    // The status must not expire while a request waits.
    const Duration age_max = session.open ? status_age_max : status_age_max - wait_max - seconds(5);
    return status_question(session, now - session.status_at <= age_max);
}

// With more keys than a request may name, the newest ones matter most.
GetStatus LightWallet::status_question(const Session& session, bool waits) const {
    const KeyCounts end = watched();
    KeyCounts first{};
    for (std::size_t i = 0; i < end.size(); ++i)
        first.at(i) = end.at(i) - std::min<std::uint32_t>(end.at(i), owners_max / 2);
    GetStatus question{
        .locator = chain().locator(), .owners = owners_between(first, end), .seen = {}};
    if (!waits) return question;
    std::vector<TransactionId> ids;
    for (const Transaction& payment : session.status->waiting)
        ids.push_back(transaction_id(payment));
    question.seen = {.tip = session.status->tip.hash, .waiting = digest_of(std::move(ids))};
    return question;
}

std::optional<Question> LightWallet::headers_question(Session& session) const {
    if (session.lacks_our_tip && !session.branch) {
        session.branch = chain().cut_at(session.shared.height);
        session.fork = session.branch->tip().height();
    }
    const Checkpoint& tip = (session.branch ? *session.branch : chain()).tip();
    return GetHeaders{.after = tip.name(), .count = headers_max};
}

std::optional<Question> LightWallet::payments_question(Server server) {
    std::optional<Scan>& scan = server.session.scan;
    if (!scan) scan = next_scan(server);
    if (!scan) return std::nullopt;
    if (!scan->page.empty()) {
        // The hash of this payment's block is no longer kept.
        const ProvenPayment& payment = scan->page.front();
        return GetHeaders{.after = {payment.height, block_hash(payment.header)},
                          .count = chain().next_known(payment.height).value - payment.height.value};
    }
    const std::span owners{scan->owners};
    const auto asked = owners.last(std::min(owners.size(), owners_max));
    return GetPayments{
        .first = scan->next, .last = scan->last, .owners = {asked.begin(), asked.end()}};
}

// New keys catch up with the others first, and then all go on to the shared block.
std::optional<Scan> LightWallet::next_scan(Server server) {
    if (chain().tip().work < memory_.least_work) return std::nullopt;
    KnownServer& known = server.known;
    const KeyCounts all = watched();
    const BlockName& shared = server.session.shared;
    const auto scan = [&](Height after, const BlockName& last, const KeyCounts& from) {
        return Scan{.first = next(after),
                    .last = last,
                    .keys = all,
                    .owners = owners_between(from, all),
                    .next = {next(after), 0}};
    };
    if (known.height <= memory_.born) {
        known.keys = all;
    } else if (!owners_between(known.keys, all).empty()) {
        const auto hash = chain().hash_at(known.height);
        if (!hash || shared.height < known.height) return std::nullopt;
        return scan(memory_.born, {known.height, *hash}, known.keys);
    }
    const Height done = std::max(known.height, memory_.born);
    return shared.height > done ? std::optional{scan(done, shared, {})} : std::nullopt;
}

std::optional<Question> LightWallet::offer(Session& session, Time now) const {
    if (!session.level) return std::nullopt;
    std::set<TransactionId> held;
    for (const Transaction& payment : session.status->waiting) held.insert(transaction_id(payment));
    const WalletBooks& all = books();
    std::vector<WalletBooks::Payment> own = all.waiting();
    std::erase_if(own,
                  [&](const PaymentFacts* each) { return !concerns({}, each->spent, keyring_); });
    for (const PaymentFacts* payment : all.with_ancestors(std::move(own))) {
        const auto kept = memory_.payments.find(payment->id);
        const bool is_in_block = std::ranges::any_of(payment->sightings, [&](const Sighting& seen) {
            return chain().has({seen.height, seen.block});
        });
        if (kept == memory_.payments.end() || is_in_block || held.contains(payment->id) ||
            payment->transaction.is_coinbase() || payment->is_given_up ||
            (payment->sightings.empty() && now - payment->seen_at > pool_time_max))
            continue;
        if (session.offered.insert(payment->id).second) return Submit{kept->second.transaction};
    }
    return std::nullopt;
}

KeyCounts LightWallet::watched() const {
    KeyCounts counts{};
    for (std::size_t i = 0; i < counts.size(); ++i) {
        const keys::BranchKeys& branch = keyring_.keys().at(i);
        const std::size_t end = std::max(branch.used + keyring_.gap_limit(), branch.issued);
        counts.at(i) = static_cast<std::uint32_t>(std::min(end, branch.keys.size()));
    }
    return counts;
}

std::vector<PublicKeyHash> LightWallet::owners_between(KeyCounts first, KeyCounts end) const {
    std::vector<PublicKeyHash> owners;
    for (std::size_t i = 0; i < end.size(); ++i) {
        for (std::uint32_t index = first.at(i); index < end.at(i); ++index)
            owners.push_back(public_key_hash(keyring_.keys().at(i).keys[index]));
    }
    return owners;
}

bool LightWallet::is_scanned(const KnownServer& server) const {
    const KeyCounts all = watched();
    return std::max(server.height, memory_.born) == chain().tip().height() &&
           chain().tip().work >= memory_.least_work &&
           (server.height <= memory_.born ||
            (server.keys[0] >= all[0] && server.keys[1] >= all[1]));
}

}  // namespace bezant::light
