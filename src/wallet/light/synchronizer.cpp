// SPDX-License-Identifier: Apache-2.0
// The request loop of a Synchronizer, and how it stores proved payments. The driver sends what
// `requests` returns, and reports each outcome to `answered` or `failed`. Each server has a Session
// with at most one open request. With nothing else to ask, that is a long poll (`is_waiting`) for
// the server's status: its tip, and the wallet's payments in its mempool.
#include "wallet/light/synchronizer.hpp"

#include <algorithm>

namespace bezant::light {

namespace {

/// The pause after a failed request doubles from 1 s up to this.
constexpr Duration backoff_pause_max = seconds(32);
/// A server that cannot hold a long poll is asked at this interval.
constexpr Duration polling_interval = seconds(5);

/// Whether a long poll that began without pending payments has returned some.
bool has_new_payments(const Question& question, const Status& status) {
    const auto* asked = std::get_if<GetStatus>(&question);
    return asked != nullptr && asked->seen && !status.waiting.empty() &&
           asked->seen->waiting == digest_of({});
}

}  // namespace

Synchronizer::Synchronizer(StoredState& stored, keys::Keyring& keyring)
    : stored_(stored), keyring_(keyring), sessions_(stored_.servers.size()) {
    const keys::AccountKeys before = keyring_.keys();
    // The keyring may be older than the stored payments, and the trimmer needs all paid keys.
    mark_keys();
    trimmer_.emplace(stored_, keyring_);
    // Make `mark_keys` rebuild `unmarked_`, which may point to payments that the trimmer erased.
    if (trimmer_->has_trimmed_stored()) marked_key_count_ = 0;
    mark_keys();
    learn_genesis();
    has_changed_ = keyring_.keys() != before || trimmer_->has_trimmed_stored();
}

bool Synchronizer::take_changed() {
    if (has_changed_) unsaved_payments_ = 0;
    return std::exchange(has_changed_, false);
}

std::vector<Outgoing> Synchronizer::requests(Time now) {
    std::vector<Outgoing> all;
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
        Session& session = sessions_[i];
        watch_claim(server(i), now);  // blames a server that claims blocks, but does not send them
        // A pause above the maximum means that the clock was set back, so it is ignored.
        const bool is_paused =
            now < session.resting_until && session.resting_until - now <= backoff_pause_max;
        if (session.has_lied() || (session.open && !session.is_waiting())) continue;
        // A failure clears `status`. A pause then delays every request, otherwise only a long poll.
        if (is_paused && !session.status) continue;
        auto question = next_question(server(i), now);
        auto* const status = question ? std::get_if<GetStatus>(&*question) : nullptr;
        const bool is_long_poll = status != nullptr && status->seen;
        if (!question || (is_long_poll && (session.open || is_paused))) continue;
        if (is_long_poll) {
            session.resting_until = now + seconds(1);
            // If this names owners, the reply may be News: a status with new headers and payments.
            status->scanned = owners_for_news(server(i), now);
        }
        session.open = {.number = ++requests_,
                        .question = *question,
                        .asked_at = now,
                        .keys = watched_in_mempool()};
        all.push_back(
            {.number = requests_,
             .server = stored_.servers[i].url,
             .body = encoded(Request{stored_.parameters.genesis_hash, *std::move(question)}),
             .is_waiting = is_long_poll});
    }
    // If no known server answers, ask servers from links (*leads*) for the signers' URLs.
    ask_leads(all, now);
    return all;
}

void Synchronizer::answered(std::uint64_t request, ByteView reply, Time now) {
    now_ = now;
    take_from_lead(request, reply);
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
        Session& session = sessions_[i];
        if (!session.open || session.open->number != request) continue;
        const bool was_long_poll = session.is_waiting();
        const Session::Open open = *std::exchange(session.open, std::nullopt);
        if (std::exchange(stored_.servers[i].silent_at, {}) != Time{}) has_changed_ = true;
        auto read = reply_from_bytes(reply.size() <= reply_bytes_max ? reply : ByteView{});
        if (read &&
            (std::holds_alternative<Status>(*read) || std::holds_alternative<News>(*read))) {
            session.status_at = open.asked_at;
            session.status_keys = open.keys;
        }
        const Verdict verdict =
            read ? take(server(i), open.question, *std::move(read), now)
                 : unexpected{problem_of(ProblemKind::malformed, stored_.servers[i].url)};
        // A signed network confirms a pending payment at once, so the next long poll is due soon.
        if (verdict && stored_.finality && session.status &&
            (!session.accepted.empty() || has_new_payments(open.question, *session.status)))
            session.resting_until =
                std::min(session.resting_until, open.asked_at + milliseconds(50));
        if (!verdict) end_without_answer(session, was_long_poll, verdict.error(), now);
        if (std::holds_alternative<GetServers>(open.question)) return follow_notices();
    }
}

void Synchronizer::failed(std::uint64_t request, const std::string& why, Time now) {
    take_from_lead(request, {});
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
        Session& session = sessions_[i];
        if (!session.open || session.open->number != request) continue;
        note_silence(server(i), now);
        end_without_answer(session, session.is_waiting(),
                           problem_of(ProblemKind::silent, stored_.servers[i].url, why), now);
    }
}

// Proxies and busy servers cut off long polls, so that alone is no failure of the server. The next
// request is a plain one, which shows whether the server is gone.
void Synchronizer::end_without_answer(Session& session, bool has_waited, Problem problem,
                                      Time now) {
    if (!has_waited || !is_transient(problem.kind))
        return set_back(session, std::move(problem), now);
    session.open.reset();
    session.is_status_old = true;
    session.resting_until = now + polling_interval;
}

// Records a failure, forgets the server's status, and backs off. After a transient problem, the
// download of the server's fork (`branch`) and the scan for payments resume where they stopped.
void Synchronizer::set_back(Session& session, Problem problem, Time now) {
    is_ledger_old_ = true;
    session.resting_until =
        now + std::min(backoff_pause_max, seconds(1) * (1 << std::min(session.failures, 5U)));
    ++session.failures;
    session.problem = std::move(problem);
    session.open.reset();
    session.status.reset();
    session.leaving.clear();
    session.synced.reset();
    session.stalls = 0;
    session.offered.clear();
    session.accepted.clear();
    if (is_transient(session.problem->kind)) return;
    session.branch.reset();
    session.scan.reset();
}

std::optional<Time> Synchronizer::next_request_at() const {
    std::optional<Time> first = leads_due_at_;
    for (const Session& session : sessions_) {
        if (!session.open && !session.has_lied())
            first = std::min(first.value_or(session.resting_until), session.resting_until);
    }
    return first;
}

// Whether the driver has no reply left to wait for. Long polls and failing servers do not count.
bool Synchronizer::is_settled() const {
    const bool has_synced = !synced_servers(now_).empty();
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
        const Session& session = sessions_[i];
        // A server that `is_ahead` has a status, but claims more work than it has delivered.
        const bool is_retrying = session.failures > 0 && (!session.status || session.is_ahead);
        const bool is_skipped = has_synced && was_silent(stored_.servers[i], now_);
        if (session.open && !session.is_waiting() && !is_retrying && !is_skipped) return false;
    }
    return has_synced ||
           std::ranges::none_of(leads_, [](const Lead& each) { return each.open.has_value(); });
}

// Drops the open requests and all pauses, as after the device has slept.
void Synchronizer::wake() {
    for (Lead& lead : leads_) lead = {lead.url};
    for (Session& session : sessions_) {
        if (const auto* sent =
                session.open ? std::get_if<Submit>(&session.open->question) : nullptr)
            session.offered.erase(transaction_id(sent->payment));
        session.open.reset();
        session.resting_until = {};
        session.is_ahead = false;
        session.is_status_old = true;
    }
}

// The work seen so far becomes the minimum, or else a server could now show a cheaper chain.
void Synchronizer::rescan() {
    if (!stored_.finality) {
        stored_.least_work = std::max(stored_.least_work, chain().tip().work);
        stored_.chain = HeaderChain{stored_.parameters};
    }
    forget_above(Height{0});
    for (Session& session : sessions_) session = {};
}

// Called after keys were added or handed out, so that the servers are asked for their payments.
// `has_lacked` says that keys within the gap limit were missing, so no server counts as synced.
void Synchronizer::follow_keys(bool has_lacked) {
    change_records();
    mark_keys();
    learn_genesis();
    for (Session& session : sessions_) {
        if (has_lacked) session.synced.reset();
        // Ask for a new status if the last one did not cover all receiving keys handed out.
        if (session.status_keys.front() < keyring_.keys().front().issued)
            session.is_status_old = true;
    }
}

// Marks the stored state as unsaved, and the cached books (`ledger_`) as stale.
void Synchronizer::change() {
    has_changed_ = true;
    is_ledger_old_ = true;
}

void Synchronizer::change(const PaymentFacts& stored) {
    change();
    note(stored);
}

// With `is_cache`, a database stores the records, so the state need not be saved.
void Synchronizer::change_records() {
    has_changed_ = has_changed_ || !stored_.is_cache;
    is_ledger_old_ = true;
}

/// Passes a new or changed payment to the cached books, and lists it for the next save. A server
/// may have omitted it, so the search for omissions (`told_below`) goes back to its height.
void Synchronizer::note(const PaymentFacts& stored) {
    is_ledger_old_ = true;
    if (ledger_) ledger_->note(stored);
    if (stored_.recent) stored_.recent->payments.insert(stored.id);
    for (const Sighting& seen : stored.sightings)
        for (Session& session : sessions_)
            session.told_below = std::min(session.told_below, seen.height);
}

/// Stores what the wallet needs of a proved payment, and marks the keys that it pays as used.
/// Returns the stored payment; null if the wallet ignores it. The caller must call `change`.
const PaymentFacts* Synchronizer::learn(PaymentFacts whole) {
    const bool is_marked = mark_keys_of(whole);
    auto facts = trimmer_->trim(std::move(whole));  // drops spam, and cuts long payments of others
    if (!facts) return nullptr;
    const auto [entry, is_new] = stored_.payments.try_emplace(facts->id, *facts);
    PaymentFacts& known = entry->second;
    bool is_changed = is_new;
    if (known.is_excerpt() && known.output_indexes != facts->output_indexes) {
        known.transaction = std::move(facts->transaction);
        known.spent = std::move(facts->spent);
        known.output_indexes = std::move(facts->output_indexes);
        is_changed = true;
    }
    for (const Sighting& seen : facts->sightings) {
        // Two servers may give one payment of a block different positions.
        if (std::ranges::count(known.sightings, seen.block, &Sighting::block) > 0) continue;
        known.sightings.insert(seen);
        is_changed = true;
    }
    if (!is_marked) unmarked_.insert(&known);
    if (is_changed) note(known);
    return &known;
}

/// If a payment is confirmed, marks the keys that it pays as used, and returns true. A block above
/// `firm_height` may have cost nearly no work, so it must not move the gap limit.
/// Marking a key may derive further keys, which the same payment may pay, so the loop repeats.
bool Synchronizer::mark_keys_of(const PaymentFacts& payment) {
    const auto confirms = [&](const Sighting& seen) {
        return seen.height <= chain().firm_height() && chain().has({seen.height, seen.block});
    };
    if (std::ranges::none_of(payment.sightings, confirms)) return false;
    for (std::size_t count = 0; count != keyring_.key_count();) {
        count = keyring_.key_count();
        for (const Output& output : payment.transaction.outputs)
            if (output.amount > Amount{}) keyring_.mark_used(output.owner);
    }
    return true;
}

/// Marks as used the keys that confirmed payments pay. Usually it checks only `unmarked_`, the
/// payments that were unconfirmed last time. Any payment may pay a new key, so then it checks all.
void Synchronizer::mark_keys() {
    const bool has_new_keys = marked_key_count_ != keyring_.key_count();
    marked_key_count_ = keyring_.key_count();
    if (!has_new_keys) {
        std::erase_if(unmarked_, [&](const PaymentFacts* each) { return mark_keys_of(*each); });
        return;
    }
    unmarked_.clear();
    for (const auto& [id, payment] : stored_.payments)
        if (!payment.sightings.empty() && !mark_keys_of(payment)) unmarked_.insert(&payment);
}

/// Stores the genesis transaction if it pays the wallet. No scan covers the genesis block.
void Synchronizer::learn_genesis() {
    const Block& genesis = stored_.parameters.genesis;
    if (!concerns(genesis.transactions.front(), {}, keyring_)) return;
    PaymentFacts facts = facts_of(genesis.transactions.front(), {}, Height{0},
                                  from_unix_seconds(genesis.header.time));
    facts.sightings.insert({Height{0}, 0, stored_.parameters.genesis_hash, genesis.header.time});
    learn(std::move(facts));
}

// Called when the blocks above this height have been replaced.
void Synchronizer::forget_above(Height height) {
    change();
    ledger_.reset();
    stored_.recent.reset();
    stored_.born = std::min(stored_.born, height);  // scans start above `born`
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
        stored_.servers[i].height = std::min(stored_.servers[i].height, height);
        Session& session = sessions_[i];
        if (session.open && !std::holds_alternative<Submit>(session.open->question))
            session.open.reset();
        session.branch.reset();
        session.scan.reset();
        session.synced.reset();
        session.failed_ancestries = 0;
        session.told_below = {};
        session.is_status_old = true;
        if (session.shared.height > height)
            session.shared = {Height{0}, stored_.parameters.genesis_hash};
    }
}

}  // namespace bezant::light
