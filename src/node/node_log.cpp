// SPDX-License-Identifier: Apache-2.0
#include "node/node_log.hpp"

#include <spdlog/logger.h>

#include <cctype>
#include <cstdlib>

#include "core/base/hex.hpp"
#include "core/participant/payments/payment_blame.hpp"
#include "node/wallet/wallet_notice.hpp"

namespace bezant::node {

namespace {

std::string key_text(const PublicKey& key) { return to_hex(key.view()); }

std::string sender_text(const std::optional<PeerId>& from) {
    return from ? " of peer " + std::to_string(from->value) : "";
}

/// Returns a condition's name in capitals.
std::string label_of(ConditionKind kind) {
    std::string label{row_of(kind).name};
    for (char& each : label) each = static_cast<char>(std::toupper(each));
    return label;
}

/// A peer that is to blame is disconnected. Other refusals cost it nothing, so they could fill the
/// log.
spdlog::level::level_enum level_of(const PaymentRefused& notice) {
    if (is_sender_to_blame(notice.refusal)) return spdlog::level::warn;
    return notice.from || is_harmless(notice.refusal) ? spdlog::level::debug : spdlog::level::info;
}

}  // namespace

void NodeLog::noticed(const Notice& notice, Time) {
    std::visit([this](const auto& kind) { write(kind); }, notice);
}

void NodeLog::started(const NodeAbout& about, Height height) const {
    spdlog::logger& log = log_.of(LogCategory::node);
    log.info("bezant {} on network {}, {} blocks in {}", about.version, archive_.parameters().name,
             height.value, about.data_folder);
    log.info("this node's key is {}", key_text(about.identity));
    for (const NetworkAddress& address : about.listens_at)
        log.info("listening at {}", to_text(address));
}

void NodeLog::stopped() const { log_.of(LogCategory::node).info("stopped"); }

void NodeLog::recording_started(const Recorder& recorder) const {
    log_.of(LogCategory::node)
        .info("recording all events of this node in {}: share the file only with people you trust",
              recorder.file().string());
}

void NodeLog::lost_last_write() const {
    log_.of(LogCategory::node)
        .warn(
            "the last write to the store was incomplete, as after a power failure: its blocks are "
            "downloaded again");
}

void NodeLog::indexed(Height height) const {
    log_.of(LogCategory::chain)
        .info("all transactions and addresses up to height {} are in the index", height.value);
}

void NodeLog::recording_ended(const Recorder& recorder) const {
    log_.of(LogCategory::node)
        .info("recorded {} events in {}, digest {}", recorder.events(), recorder.file().string(),
              to_hex(recorder.mix().view()));
}

void NodeLog::peer_connected(const PeerReport& peer) {
    log_.of(LogCategory::network)
        .log(refusing_.contains(peer.dialled_as) || old_peers_.contains(peer.identity)
                 ? spdlog::level::debug
                 : spdlog::level::info,
             "peer {} connected: {} {}, key {}", peer.id.value, peer.outbound ? "to" : "from",
             to_text(peer.address), key_text(peer.identity));
}

// An old node of a club dials again each second.
void NodeLog::closed(const PeerReport& peer, const CloseReason& why) {
    constexpr std::size_t old_peers_max = 100;
    const bool was_old = old_peers_.erase(peer.identity) > 0;
    const bool is_old = why.misconduct == Misconduct::old_protocol;
    if (is_old && old_peers_.size() < old_peers_max) old_peers_.insert(peer.identity);
    log_.of(LogCategory::network)
        .log(was_old && is_old ? spdlog::level::debug : spdlog::level::info,
             "peer {} disconnected: {}", peer.id.value, why.what);
}

void NodeLog::refused(const NetworkAddress& address, std::string_view why) const {
    log_.of(LogCategory::network).debug("no connection with {}: {}", to_text(address), why);
}

void NodeLog::turned_down(const NetworkAddress& address, std::string_view why, Time now) {
    constexpr std::size_t named_max = 100;
    const std::int64_t hour = unix_seconds(now) / 3'600;
    if (std::exchange(hour_, hour) != hour) turned_down_.clear();
    if (turned_down_.size() == named_max || !turned_down_.emplace(address.host, why).second) return;
    log_.of(LogCategory::network).warn("no connection with {}: {}", to_text(address), why);
}

void NodeLog::unreachable(const std::string& name, std::string_view why) {
    const bool is_news = failures_[name].emplace(why).second;
    log_.of(LogCategory::network)
        .log(is_news ? spdlog::level::warn : spdlog::level::debug, "cannot connect to {}: {}", name,
             why);
}

void NodeLog::turned_away(const PeerReport& peer, const CloseReason& why) {
    if (refusing_.insert(peer.dialled_as).second) closed(peer, why);
    if (why.kind == CloseReason::Kind::key_not_allowed)
        return unreachable(peer.dialled_as, why.what);
    if (why.misconduct == Misconduct::old_protocol) return;  // `turned_down` has said so
    // Only a full node sends addresses and nothing else after its hello.
    if (peer.messages_received > 1)
        return unreachable(peer.dialled_as, refusals::no_room.for_caller);
    // Such a node often ends the connection before its hello is read.
    if (why.misconduct == Misconduct::wrong_network) of_other_network_.insert(peer.dialled_as);
    unreachable(peer.dialled_as,
                of_other_network_.contains(peer.dialled_as)
                    ? other_network
                    : "it ends the connection at once; it may be on another network, have no "
                      "room, lack this node's key in --allow-peer, or have a peer with a copy of "
                      "this node's identity.key");
}

void NodeLog::accepted(const PeerReport& peer) {
    failures_.erase(peer.dialled_as);
    of_other_network_.erase(peer.dialled_as);
    if (refusing_.erase(peer.dialled_as) != 0) peer_connected(peer);
}

void NodeLog::not_allowed(const PublicKey& key) {
    constexpr std::size_t named_max = 100;
    if (not_allowed_.size() == named_max || !not_allowed_.insert(key).second) return;
    log_.of(LogCategory::network)
        .warn("refused a node whose key is not in --allow-peer: {}", to_hex(key.view()));
}

void NodeLog::pool_restored(const Result<std::size_t>& payments) const {
    spdlog::logger& log = log_.of(LogCategory::pool);
    if (!payments)
        log.warn("the mempool begins empty: {}", payments.error().what);
    else if (*payments == 1)
        log.info("1 payment of the last run is in the mempool again");
    else if (*payments > 1)
        log.info("{} payments of the last run are in the mempool again", *payments);
}

void NodeLog::pool_not_saved(const Error& error) const {
    log_.of(LogCategory::pool).warn("the mempool is not saved: {}", error.what);
}

void NodeLog::banned(const PeerReport& peer, Misconduct why) const {
    log_.of(LogCategory::network)
        .warn("banned the host of {}: {}", to_text(peer.address), to_text(why));
}

void NodeLog::wallet_warned(std::string_view text) const {
    log_.of(LogCategory::wallet).warn("{}", text);
}

void NodeLog::wallet_noticed(const WalletNotice& notice) {
    if (const auto warning = warning_of(notice, archive_.parameters()))
        log_.of(LogCategory::wallet).warn("{}", *warning);
}

void NodeLog::wallet_password_refused() {
    log_.of(LogCategory::wallet).warn("a call had a wrong password for the wallet");
}

void NodeLog::write(const TipMoved& notice) const {
    spdlog::logger& log = log_.of(LogCategory::chain);
    const TipChange& change = notice.change;
    if (!change.disconnected.empty()) {
        log.warn("reorganisation: {} blocks undone, {} connected", change.disconnected.size(),
                 change.connected.size());
    }
    log.info("tip {} at height {}, {} payments of the mempool confirmed", name_of_block(change.to),
             archive_.blocks()[change.to].height.value, notice.pool.confirmed.size());
}

void NodeLog::write(const BlockMined& notice) const {
    const bool is_signed = archive_.parameters().is_signed();
    log_.of(is_signed ? LogCategory::chain : LogCategory::mining)
        .info("{} block {}", is_signed ? "proposed" : "mined", name_of_block(notice.block));
}

void NodeLog::write(const BlockRefused& notice) const {
    log_.of(LogCategory::chain)
        .warn("block {} refused: {}", name_of_block(notice.block), to_text(notice.rejection));
}

void NodeLog::write(const SubmissionRefused& notice) const {
    log_.of(LogCategory::mining)
        .warn("submitted block {} refused: {}", to_hex_reversed(notice.block.view()),
              notice.rejection != nullptr ? to_text(*notice.rejection) : "it is already known");
}

void NodeLog::write(const BlockLeftStale& notice) const {
    log_.of(LogCategory::chain)
        .info("block {} is stale: its branch has no more work than the tip",
              name_of_block(notice.block));
}

// Payments are frequent, so their ids are formatted only if debug lines are written.

void NodeLog::write(const PaymentAccepted& notice) const {
    spdlog::logger& log = log_.of(LogCategory::pool);
    if (!log.should_log(spdlog::level::debug)) return;
    log.debug("payment {} accepted", name_of_payment(notice.payment));
}

void NodeLog::write(const PaymentRefused& notice) const {
    spdlog::logger& log = log_.of(LogCategory::pool);
    const auto level = level_of(notice);
    if (!log.should_log(level)) return;
    log.log(level, "payment {}{} refused: {}", name_of_payment(notice.payment),
            sender_text(notice.from), full_text(notice.refusal));
}

void NodeLog::write(const DataRefused& notice) const {
    const auto* const invalid = std::get_if<Invalid>(&notice.refusal);
    const bool is_early = invalid != nullptr && invalid->rejection.reason == Reason::time_too_late;
    log_.of(LogCategory::network)
        .log(notice.is_routine ? spdlog::level::debug : spdlog::level::warn, "{}{} refused: {}{}",
             notice.what, sender_text(notice.from), full_text(notice.refusal),
             is_early ? "; its miner's clock was ahead of this machine's" : "");
}

void NodeLog::write(const DoubleSpendAttempted& notice) const {
    log_.of(LogCategory::pool)
        .warn("double spend attempted{}: payment {} spends a coin that payment {} spends, too",
              notice.pays_us ? " AGAINST THIS WALLET" : "", name_of_payment(notice.offered),
              name_of_payment(notice.held));
}

// A condition is logged once it has lasted for three looks, and again only after it was gone for
// ten. `note_status` tells of a stall.
void NodeLog::note_conditions(const std::vector<ConditionReport>& conditions) {
    constexpr int looks_to_begin = 3;
    constexpr int looks_to_end = 10;
    spdlog::logger& log = log_.of(LogCategory::node);
    auto earlier = std::exchange(conditions_, {});
    for (const ConditionReport& each : conditions) {
        if (is_stall(each.kind)) continue;
        auto before = earlier.extract({each.kind, each.machines});
        Streak seen = before ? before.mapped() : Streak{};
        if (!seen.is_logged && ++seen.count >= looks_to_begin) {
            log.log(is_problem(each.kind) ? spdlog::level::warn : spdlog::level::info, "{}: {}",
                    label_of(each.kind), each.advice);
            seen.is_logged = true;
            has_logged_problem_ = has_logged_problem_ || is_problem(each.kind);
        }
        conditions_[{each.kind, each.machines}] = seen.is_logged ? Streak{0, true} : seen;
    }
    for (auto& [key, seen] : earlier)
        if (seen.is_logged && ++seen.count < looks_to_end) conditions_[key] = seen;
    const bool has_problem = std::ranges::any_of(conditions, is_problem, &ConditionReport::kind) ||
                             std::ranges::any_of(conditions_, [](const auto& each) {
                                 return is_problem(each.first.first);
                             });
    if (!has_problem && std::exchange(has_logged_problem_, false))
        log.info("the node is healthy again");
}

// What has changed back by the next look is not worth a line.
void NodeLog::note_signers(const std::string& summary) {
    if (std::exchange(seen_signers_, summary) == summary &&
        std::exchange(logged_signers_, summary) != summary)
        log_.of(LogCategory::node).info(summary);
}

void NodeLog::set_aside(const std::filesystem::path& damaged) const {
    log_.of(LogCategory::node)
        .warn("a damaged file is now {}: check the disk; 'bezant status' says what else is needed",
              damaged.string());
}

void NodeLog::note_status(const NodeStatus& status) {
    // A node needs a moment to connect, and then to learn of newer blocks.
    const bool may_pass =
        status.state == NodeState::old_tip || status.state == NodeState::catching_up;
    const int patience = status.state == NodeState::alone ? 10 : may_pass ? 3 : 1;
    same_states_ = status.state == seen_state_ ? std::min(same_states_ + 1, patience) : 1;
    seen_state_ = status.state;
    const bool is_news = !logged_ || logged_->state != status.state ||
                         logged_->stop != status.stop || logged_->stall != status.stall;
    if (!is_news || same_states_ < patience || status.stall == ConditionKind::listening) return;
    spdlog::logger& log = log_.of(LogCategory::node);
    const bool had_other_clock = logged_ && logged_->stall == ConditionKind::wrong_clock;
    if (had_other_clock && status.state != NodeState::alone &&
        status.state != NodeState::clock_differs)
        log.info("this machine's clock agrees with those of the peers again");
    log.log(status.needs_operator ? spdlog::level::warn : spdlog::level::info, "state {}{}{}",
            to_text(status.state), status.advice.empty() ? "" : ": ", status.advice);
    logged_ = status;
}

std::string NodeLog::name_of_block(BlockIndex block) const {
    return to_hex_reversed(archive_.blocks()[block].hash.view());
}

std::string NodeLog::name_of_payment(TransactionIndex payment) const {
    return to_hex_reversed(archive_.transactions()[payment].id.view());
}

}  // namespace bezant::node
