// SPDX-License-Identifier: Apache-2.0
// How a light wallet checks the replies of its servers. A failed Verdict blames the server. A
// *stall* is a reply that brings the wallet no further. An *ancestry* is the run of headers from an
// old block to a hash that the wallet keeps; it proves that the block is on the chain. A *scan*
// fetches the payments of the wallet's keys. A *branch* is a server's fork, not yet followed.
#include <algorithm>

#include "core/rules/transaction_format.hpp"
#include "wallet/light/synchronizer.hpp"

namespace bezant::light {

namespace {

/// An honest server stalls when its chain changes between two requests, but not so often in a row.
constexpr std::uint32_t stalls_max = 5;
constexpr std::uint32_t failed_ancestries_max = 3;

unexpected<Problem> blame(const KnownServer& server, ProblemKind kind,
                          const std::string& detail = {}) {
    return unexpected{problem_of(kind, server.url, detail)};
}

/// Returns when a proved payment was made: normally its block's time. On a signed network nothing
/// checks that time, and a signer's clock may be wrong. There the result is `now` if the block is
/// from the future, or if it is new since the server was last synced but dated earlier. More than
/// `new_blocks_max` new blocks come from a server that catches up, and keep their times.
Time time_of(const ProvenPayment& payment, const Session& session, const StoredState& stored,
             Time now) {
    constexpr std::uint32_t new_blocks_max = 8;
    const Time of_block = from_unix_seconds(payment.header.time);
    if (!stored.parameters.is_signed()) return of_block;
    if (of_block > now + sale_clock_error_max) return now;
    const bool is_new =
        session.synced && payment.height > session.synced->height &&
        stored.chain.tip().height().value <= session.synced->height.value + new_blocks_max;
    return is_new && of_block < session.synced->asked_at - sale_clock_error_max ? now : of_block;
}

Result<void, Rejection> check_format(const Transaction& transaction, const Parameters& rules) {
    return transaction.is_coinbase()
               ? check_coinbase_format(transaction, rules, maximum_supply(rules))
               : check_payment_format(transaction, rules, maximum_supply(rules));
}

/// Adds a payment's coins to `spent`, and returns whether one was there already. No mempool or
/// chain has such double spends, and the books take more than quadratic time for them.
bool is_rival(const Transaction& payment, std::set<OutPoint>& spent) {
    return !payment.is_coinbase() && std::ranges::any_of(payment.inputs, [&](const Input& input) {
        return !spent.insert(input.previous).second;
    });
}

/// Whether one mempool can hold these payments: none is a coinbase, or the rival of another.
bool fit_one_mempool(const std::vector<Transaction>& payments) {
    std::set<OutPoint> spent;
    return std::ranges::none_of(payments, [&](const Transaction& payment) {
        return payment.is_coinbase() || is_rival(payment, spent);
    });
}

/// Whether a request is for an ancestry. All other requests for headers ask for `headers_max`.
bool asks_for_ancestry(const Question& question) {
    const auto* headers = std::get_if<GetHeaders>(&question);
    return headers != nullptr && headers->count < headers_max;
}

}  // namespace

Synchronizer::Verdict Synchronizer::take(Server server, const Question& question, Reply reply,
                                         Time now) {
    if (const auto* refusal = std::get_if<Refusal>(&reply))
        return take_refusal(server, question, *refusal);
    if (auto* status = std::get_if<Status>(&reply);
        status != nullptr && std::holds_alternative<GetStatus>(question))
        return take_status(server, std::get<GetStatus>(question), std::move(*status));
    // Each kind of question expects one alternative of Reply. `kind_of` returns its index.
    if (reply.index() != kind_of(question)) return blame(server.known, ProblemKind::malformed);
    if (auto* news = std::get_if<News>(&reply))
        return take_news(server, std::get<GetStatus>(question), std::move(*news), now);
    if (const auto* headers = std::get_if<Headers>(&reply)) {
        const auto& asked = std::get<GetHeaders>(question);
        if (headers->headers.size() > asked.count)
            return blame(server.known, ProblemKind::malformed);
        if (stored_.finality && !asks_for_ancestry(question))
            return take_signed_headers(server, asked, *headers);
        return asks_for_ancestry(question) ? take_old_headers(server, asked.after, *headers)
                                           : take_headers(server, asked, *headers, now);
    }
    if (auto* payments = std::get_if<Payments>(&reply))
        return take_payments(server, std::move(*payments));
    if (const auto* servers = std::get_if<Servers>(&reply)) {
        take_servers(server.session, *servers);
        return {};
    }
    // Only Accepted is left, because the Synchronizer never sends GetNetwork.
    const TransactionId id = transaction_id(std::get<Submit>(question).payment);
    server.session.accepted.insert(id);
    server.session.payment_at = now;
    server.session.refused.erase(id);
    is_ledger_old_ = true;
    return {};
}

Synchronizer::Verdict Synchronizer::take_refusal(Server server, const Question& question,
                                                 const Refusal& refusal) {
    const auto* offered = std::get_if<Submit>(&question);
    if (offered != nullptr && refusal.why == Refusal::Why::payment) {
        server.session.refused[transaction_id(offered->payment)] = refusal.rule;
        return {};
    }
    // A server of 0.4.0 cannot read a request for News. That is no fault: ask it the plain way.
    if (const auto* asked = std::get_if<GetStatus>(&question);
        asked != nullptr && !asked->scanned.empty() && refusal.why == Refusal::Why::malformed) {
        server.session.lacks_news = true;
        server.session.resting_until = {};
        return {};
    }
    if (refusal.why != Refusal::Why::not_on_chain)
        return blame(server.known, problem_with(refusal));
    if (asks_for_ancestry(question)) return fail_ancestry(server);
    server.session.branch.reset();
    server.session.scan.reset();
    return stall(server);
}

// One failure proves no lie: the server's chain may have changed since it sent the payment.
Synchronizer::Verdict Synchronizer::fail_ancestry(Server server) {
    server.session.scan.reset();
    if (++server.session.failed_ancestries < failed_ancestries_max) return stall(server);
    return blame(server.known, ProblemKind::stale_proof);
}

// Whether the server's mempool has a payment with a provably wrong key or signature.
bool Synchronizer::has_forged(const Session& session) const {
    return std::ranges::any_of(session.status->waiting, [&](const Transaction& payment) {
        return !ledger().holds(transaction_id(payment)) && ledger().is_forged(payment);
    });
}

Synchronizer::Verdict Synchronizer::stall(Server server) {
    server.session.is_status_old = true;
    if (++server.session.stalls < stalls_max) return {};
    return blame(server.known, ProblemKind::withholds);
}

// A status is only a claim: the server's tip, its work and its mempool. After a new block, the
// wallet may offer its payments again. What the mempool held stays pending (`leaving`) until the
// wallet has read that block, so that no payment vanishes in between. `claimed` keeps the most work
// that the server has claimed, so that it can be blamed later if it delivers less.
Synchronizer::Verdict Synchronizer::take_status(Server server, const GetStatus& question,
                                                Status status) {
    Session& session = server.session;
    if (status.shared >= question.locator.size() || !fit_one_mempool(status.waiting))
        return blame(server.known, ProblemKind::malformed);
    if (auto followed = stored_.finality ? take_epochs(server, question, status) : Verdict{};
        !followed)
        return followed;
    if (session.status && session.status->tip != status.tip) {
        session.offered.clear();
        for (const Transaction& payment : session.status->waiting)
            session.leaving.emplace(transaction_id(payment), payment);
        for (const TransactionId& id : session.accepted)
            session.leaving.emplace(id, stored_.payments.at(id).transaction);
    }
    for (const Transaction& payment : status.waiting)
        session.refused.erase(transaction_id(payment));
    session.claimed = std::max(session.claimed, status.work);
    // `status.shared` indexes the first locator block that the server has; 0 is the wallet's tip.
    session.shared = question.locator[status.shared];
    session.lacks_our_tip = status.shared > 0;
    if (session.branch && !session.lacks_our_tip) session.branch.reset();
    session.accepted.clear();
    session.is_status_old = false;
    session.status = std::move(status);
    is_ledger_old_ = true;
    return {};
}

/// News has a status, headers and payments, which are taken like three separate replies. Headers
/// and payments count only if the wallet would now ask exactly the question that they answer. So a
/// scan advances only for the keys that the request has named. A part that does not count is
/// dropped without blame: the wallet's keys or chain may have changed while the request waited.
Synchronizer::Verdict Synchronizer::take_news(Server server, const GetStatus& question, News news,
                                              Time now) {
    const Session& session = server.session;
    std::array<std::pair<Question, Reply>, 2> parts{
        {{implied_headers(question), std::move(news.headers)},
         {implied_payments(question, news.status.tip), std::move(news.payments)}}};
    Verdict verdict = take_status(server, question, std::move(news.status));
    for (auto& [implied, reply] : parts) {
        if (!verdict || session.is_status_old || session.needs_consent) break;
        const auto asked = reading_question(server);
        if (asked && !session.branch &&
            encoded(Request{{}, *asked}) == encoded(Request{{}, implied}))
            verdict = take(server, implied, std::move(reply), now);
    }
    return verdict;
}

// Extends the wallet's chain or the server's branch. A branch with more work replaces the chain.
// The valid headers before an invalid one are kept.
Synchronizer::Verdict Synchronizer::take_headers(Server server, const GetHeaders& question,
                                                 const Headers& reply, Time now) {
    Session& session = server.session;
    HeaderChain& extended = session.branch ? *session.branch : stored_.chain;
    if (extended.tip().name() != question.after) return {};  // another server was faster
    Result<void, Rejection> valid;
    for (auto header = reply.headers.begin(); valid && header != reply.headers.end(); ++header)
        valid = extended.add(*header, now, stored_.parameters);
    const Checkpoint tip = extended.tip();
    if (session.branch && tip.work > chain().tip().work) {
        stored_.chain = *std::move(session.branch);
        forget_above(session.fork);
    }
    if (!session.branch) {
        change();
        session.shared = tip.name();
        session.lacks_our_tip = false;
    }
    if (!valid) {
        return blame(server.known, problem_with(valid.error()),
                     std::string{to_text(valid.error().reason)});
    }
    if (reply.headers.size() < question.count && tip.work < session.status->work)
        return stall(server);
    // The server's chain has grown. Asking for a new status first would never end on a fast chain.
    if (tip.work > session.status->work) {
        session.status->tip = tip.name();
        session.status->work = tip.work;
    }
    return {};
}

Synchronizer::Verdict Synchronizer::take_old_headers(Server server, const BlockName& block,
                                                     const Headers& reply) {
    if (!server.session.scan) return {};
    if (!stored_.chain.link(block, reply.headers)) return fail_ancestry(server);
    server.session.failed_ancestries = 0;
    // A branch may replace the chain later, so it needs these hashes, too, if it has their blocks.
    for (Session& session : sessions_) {
        if (session.branch) (void)session.branch->link(block, reply.headers);
    }
    return check_page(server);
}

// Checks the Merkle proof and format of each payment of a reply, and queues it for `check_page`.
Synchronizer::Verdict Synchronizer::take_payments(Server server, Payments reply) {
    if (!server.session.scan) return {};
    KeyScan& scan = *server.session.scan;
    if (reply.payments.empty() && !reply.is_complete)
        return blame(server.known, ProblemKind::malformed);
    for (ProvenPayment& payment : reply.payments) {
        const PaymentFacts facts = facts_of(payment.transaction, {}, {}, {});
        if (const auto taken = scan.pages.take(payment); !taken)
            return blame(server.known, taken.error());
        if (const auto valid = check_format(payment.transaction, stored_.parameters); !valid) {
            return blame(server.known, ProblemKind::invalid_header,
                         std::string{to_text(valid.error().reason)});
        }
        if (!scan.seen.insert(facts.id).second ||
            !concerns(facts.transaction, facts.spent, keyring_))
            return blame(server.known, ProblemKind::malformed);
        if (is_rival(payment.transaction, scan.spent)) {
            return blame(server.known, ProblemKind::invalid_header,
                         std::string{to_text(Reason::coin_already_spent)});
        }
        scan.page.push_back(std::move(payment));
    }
    scan.is_last_page = reply.is_complete;
    return check_page(server);
}

// Stores the queued payments whose blocks are on the chain, and advances the scan. It stops at a
// payment whose block's hash is not kept; the next request is for that block's ancestry.
Synchronizer::Verdict Synchronizer::check_page(Server server) {
    KeyScan& scan = *server.session.scan;
    for (; !scan.page.empty(); scan.page.pop_front()) {
        ProvenPayment& payment = scan.page.front();
        const auto hash = chain().hash_at(payment.height);
        if (!hash) return {};
        if (*hash != block_hash(payment.header))
            return blame(server.known, ProblemKind::stale_proof);
        PaymentFacts facts = facts_of(payment.transaction, {}, payment.height,
                                      time_of(payment, server.session, stored_, now_));
        facts.sightings.insert(
            {payment.height, payment.proof.position, *hash, payment.header.time});
        const TransactionId id = facts.id;
        const PaymentFacts* const kept = learn(std::move(facts));
        // `learn` may store only a part of a stranger's payment, or nothing. Double spends of the
        // dropped inputs cannot slow the books, so forget those inputs to save memory.
        const std::span inputs{payment.transaction.inputs};
        for (const Input& input :
             inputs.subspan(kept == nullptr ? 0 : kept->transaction.inputs.size()))
            scan.spent.erase(input.previous);
        if (kept == nullptr) {
            scan.seen.erase(id);
            continue;
        }
        // On a signed network the next payment may follow at once, so end the pause between
        // requests. Only a new proof does that, so no server can make the wallet spin.
        if (server.known.told.insert(id).second && stored_.finality) {
            server.session.resting_until = {};
            server.session.payment_at = now_;
        }
        if (stored_.recent) stored_.recent->payments.insert(id);
        ++unsaved_payments_;
    }
    // Saving may write the whole file. Batches that double keep a long scan linear.
    if (2 * unsaved_payments_ > stored_.payments.size()) change();
    if (!std::exchange(scan.is_last_page, false)) return {};
    scan.pages.end_batch();
    scan.seen.clear();
    scan.spent.clear();
    if (!scan.pages.is_done()) return {};
    server.known.keys = scan.keys;
    server.known.height = scan.pages.last().height;
    server.session.scan.reset();
    mark_keys();  // as used, so that the wallet watches further ones
    learn_genesis();
    change();
    return {};
}

}  // namespace bezant::light
