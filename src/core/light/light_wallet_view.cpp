// SPDX-License-Identifier: Apache-2.0
// What a light wallet knows, and what is wrong.
#include <algorithm>

#include "core/books/node_policy.hpp"
#include "core/light/light_wallet.hpp"

namespace bezant::light {

namespace {

/// A server may be so many blocks ahead or behind while a block spreads.
constexpr std::uint32_t spreading_blocks = 1;

std::string age_text(std::int64_t age) {
    if (age < 7'200) return std::to_string(std::max<std::int64_t>(2, age / 60)) + " minutes";
    return age < 172'800 ? std::to_string(age / 3'600) + " hours"
                         : std::to_string(age / 86'400) + " days";
}

/// What servers say of their mempools.
struct Hearsay {
    std::vector<const Transaction*> waiting;
    std::set<TransactionId> accepted;
};

// A payment that was given up comes back only if all servers hold it, also those that are silent.
Hearsay mempool_of(const std::vector<const Session*>& sessions, const Memory& memory) {
    Hearsay all;
    std::map<TransactionId, std::set<const Session*>> holders;
    const auto counts = [&](const TransactionId& id, const Session* holder) {
        const auto kept = memory.payments.find(id);
        if (kept == memory.payments.end() || !kept->second.is_given_up) return true;
        holders[id].insert(holder);
        return holders[id].size() == memory.servers.size();
    };
    for (const Session* session : sessions) {
        for (const Transaction& payment : session->status->waiting)
            if (counts(transaction_id(payment), session)) all.waiting.push_back(&payment);
        for (const auto& [id, payment] : session->leaving)
            if (counts(id, session)) all.waiting.push_back(&payment);
        for (const TransactionId& id : session->accepted)
            if (counts(id, session)) all.accepted.insert(id);
    }
    return all;
}

}  // namespace

bool LightWallet::is_level(const Session& session, Time now) const {
    return session.level && session.status && now - session.level->asked_at <= status_age_max &&
           std::max(chain().tip().height(), session.status->tip.height).value <=
               session.level->height.value + spreading_blocks;
}

std::vector<std::string> LightWallet::level_servers(Time now) const {
    std::vector<std::string> urls;
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
        if (is_level(sessions_[i], now)) urls.push_back(memory_.servers[i].url);
    }
    return urls;
}

WalletState LightWallet::state(Time now) const {
    const bool has_level = !level_servers(now).empty();
    bool is_scanning = false;
    for (const Session& session : sessions_) {
        // A server that keeps failing must not keep the wallet from using the others.
        if (session.failures > 0 && (has_level || !session.status)) continue;
        if (is_level(session, now)) continue;
        if (session.status && session.status->work > chain().tip().work)
            return WalletState::catching_up;
        if (has_level) continue;
        if (!session.status || session.is_status_old) return WalletState::catching_up;
        if (!session.scan && now - session.status_at > status_age_max)
            return WalletState::catching_up;
        // It has the wallet's tip, so only its payments are missing.
        is_scanning = is_scanning || session.scan ||
                      (session.status->tip == chain().tip().name() &&
                       chain().tip().work >= memory_.least_work);
    }
    if (is_scanning) return WalletState::scanning;
    const auto doubts = own_problems(now);
    const bool has_doubt = std::ranges::any_of(
        doubts, [](const Problem& each) { return each.kind <= ProblemKind::lacks_keys; });
    for (std::size_t i = 0; !has_doubt && i < sessions_.size(); ++i) {
        if (is_level(sessions_[i], now) && !sessions_[i].problem &&
            !omission_of(memory_.servers[i]))
            return WalletState::up_to_date;
    }
    return WalletState::unsure;
}

std::vector<Problem> LightWallet::problems(Time now) const {
    std::vector<Problem> all;
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
        const KnownServer& server = memory_.servers[i];
        if (sessions_[i].problem) all.push_back(*sessions_[i].problem);
        if (auto difference = difference_of(i, now)) all.push_back(*std::move(difference));
        if (const auto height = omission_of(server))
            all.push_back(
                problem_of(ProblemKind::leaves_out, server.url, std::to_string(height->value)));
        for (const auto& [id, rule] : sessions_[i].refused) {
            if (is_refused(sessions_[i], id, now))
                all.push_back(problem_of(ProblemKind::refuses_payment, server.url, rule));
        }
    }
    if (state(now) > WalletState::unsure) return all;
    for (Problem& each : own_problems(now)) all.push_back(std::move(each));
    return all;
}

// Another server may only pretend to hold the payment.
bool LightWallet::is_refused(const Session& session, const TransactionId& payment, Time now) const {
    const PaymentFacts* facts = books().graph().find(payment);
    return session.refused.contains(payment) &&
           books().status_of(facts) == PaymentStatus::waiting &&
           concerns({}, facts->spent, keyring_) &&
           (is_level(session, now) || !is_delivered(payment));
}

std::optional<Problem> LightWallet::difference_of(std::size_t index, Time now) const {
    const Session& session = sessions_[index];
    const Checkpoint& tip = chain().tip();
    if (!session.status || session.is_status_old || session.status->work > tip.work ||
        session.status->tip == tip.name())
        return std::nullopt;
    const BlockName& its = session.status->tip;
    const bool is_behind =
        its.height < tip.height() && chain().hash_at(its.height).value_or(its.hash) == its.hash;
    // Of servers that differ for a moment, one is enough.
    if (its.height.value + spreading_blocks >= tip.height().value && its.height <= tip.height() &&
        !level_servers(now).empty())
        return std::nullopt;
    return problem_of(is_behind ? ProblemKind::lags : ProblemKind::weaker_chain,
                      memory_.servers[index].url,
                      std::to_string(tip.height().value - its.height.value));
}

std::optional<Height> LightWallet::omission_of(const KnownServer& server) const {
    const auto was_asked = [&](const Output& coin) {
        const auto path = keyring_.path_of(coin.owner);
        return path && path->index < server.keys.at(static_cast<std::size_t>(path->branch));
    };
    for (const auto& [id, payment] : memory_.payments) {
        if (server.told.contains(id)) continue;
        for (const Sighting& seen : payment.sightings) {
            if (seen.height > memory_.born && seen.height <= server.height &&
                chain().has({seen.height, seen.block}) &&
                (std::ranges::any_of(payment.transaction.outputs, was_asked) ||
                 std::ranges::any_of(payment.spent, was_asked)))
                return seen.height;
        }
    }
    return std::nullopt;
}

std::vector<Problem> LightWallet::own_problems(Time now) const {
    const Parameters& rules = memory_.parameters;
    const Checkpoint& tip = chain().tip();
    std::vector<Problem> all;
    const auto add = [&](bool is_so, ProblemKind kind, const std::string& detail = {}) {
        if (is_so) all.push_back(problem_of(kind, {}, detail));
    };
    const bool is_heard =
        std::ranges::any_of(sessions_, [](const Session& each) { return each.status.has_value(); });
    const std::int64_t age = unix_seconds(now) - tip.recent.context().time;
    add(sessions_.empty(), ProblemKind::no_server);
    add(is_heard && tip.work < memory_.least_work, ProblemKind::weak_chain);
    // A network with a fixed target is for tests, which make blocks on demand.
    add(is_heard && rules.schedule != TargetSchedule::fixed && is_old_tip(age, rules),
        ProblemKind::old_tip, age_text(age));
    add(chain().firm_height() < tip.height(), ProblemKind::cheap_blocks);
    add(keyring_.lacks_keys(), ProblemKind::lacks_keys);
    add(books().has_cheap_confirmations(), ProblemKind::cheap_confirmations);
    add(std::ranges::any_of(books().waiting(),
                            [&](const PaymentFacts* payment) {
                                return payment->sightings.empty() && !is_delivered(payment->id) &&
                                       now - payment->seen_at > pool_time_max;
                            }),
        ProblemKind::expired);
    return all;
}

Progress LightWallet::progress() const {
    Progress progress{.checked = chain().tip().height(),
                      .scanned = memory_.born,
                      .target = chain().tip().height()};
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
        const Session& session = sessions_[i];
        if (session.status && session.status->work > chain().tip().work)
            progress.target = std::max(progress.target, session.status->tip.height);
        const Height scanned =
            session.scan ? Height{session.scan->next.height.value - 1} : memory_.servers[i].height;
        progress.scanned = std::max(progress.scanned, scanned);
    }
    return progress;
}

WalletBooks& LightWallet::books() const {
    if (ledger_) return ledger_->books();
    std::vector<const Session*> heard;
    bool is_behind = true;
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
        const Session& session = sessions_[i];
        // The mempool of a server with less work may have payments that the chain has overruled.
        if (!session.status || session.status->work < chain().tip().work) continue;
        heard.push_back(&session);
        is_behind = is_behind && !is_scanned(memory_.servers[i]);
    }
    const auto [waiting, accepted] = mempool_of(heard, memory_);
    ledger_ = std::make_unique<LightLedger>(memory_, keyring_, waiting, accepted, is_behind, now_);
    return ledger_->books();
}

std::string LightWallet::note_of(const PaymentFacts& payment) const {
    if (const auto own = memory_.payment_notes.find(payment.id); own != memory_.payment_notes.end())
        return own->second;
    for (const Output& output : payment.transaction.outputs) {
        const auto found = memory_.address_notes.find(output.owner);
        if (found != memory_.address_notes.end()) return found->second;
    }
    return {};
}

Link LightWallet::invitation(std::string server) const {
    return invitation_to(std::move(server), memory_.parameters.genesis_hash,
                         chain().checkpoint_below(checkpoint_depth));
}

}  // namespace bezant::light
