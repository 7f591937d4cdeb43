// SPDX-License-Identifier: Apache-2.0
// Judges what a node sends to its peers: nothing that it may not, and all that it must.
#include <fmt/format.h>

#include <algorithm>

#include "core/base/hex.hpp"
#include "lab/judge/examiner.hpp"

namespace bezant::lab {

namespace {

template <class Content>
bool is_sent(const std::vector<Send>& sends, const std::string& to, const Content& content) {
    return std::ranges::any_of(sends, [&](const Send& send) {
        const auto* sent = std::get_if<Content>(&send.content);
        return send.to == to && sent != nullptr && *sent == content;
    });
}

unexpected<Mistake> unchecked(const std::string& name, const std::string& to) {
    return mistake("invalid_relayed", fmt::format("Your node sent {} to {}.", name, to),
                   "Pass on only valid blocks and payments of your mempool, unchanged. Real peers "
                   "disconnect a node that sends them anything invalid.");
}

}  // namespace

Examiner::Verdict Examiner::check_gossip(const std::vector<Send>& sends, const Before& before) {
    for (const Send& send : sends) {
        if (auto allowed = check_send(send, before); !allowed) return allowed;
    }
    if (auto relayed = check_relay(sends, before); !relayed) return relayed;
    return check_replies(sends);
}

Examiner::Verdict Examiner::check_send(const Send& send, const Before& before) {
    if (!peers_.contains(send.to)) {
        return mistake("unknown_peer",
                       fmt::format("Your node sent a message to \"{}\".", excerpt(send.to)),
                       "Send only to the peers of `connected` events since the last `start`.");
    }
    std::string name;
    if (const auto* payment = std::get_if<Transaction>(&send.content)) {
        name = narrator_.name(*payment);
        if (std::ranges::count(mempool_, *payment) == 0)
            return unchecked(name + ", which is not in its mempool,", send.to);
    } else if (const auto* block = std::get_if<Block>(&send.content)) {
        name = narrator_.name(*block);
        const Valid* valid = blocks_.valid(block_hash(block->header));
        if (valid == nullptr || valid->block != *block)
            return unchecked(name + ", which is not among its valid blocks,", send.to);
    } else {
        const auto& hash = std::get<BlockHash>(send.content);
        const bool is_time = !std::holds_alternative<BlockRequested>(event());
        if (is_time && blocks_.is_parent(hash) && blocks_.valid(hash) == nullptr) return {};
        return mistake("needless_request",
                       fmt::format("Your node asked {} for {}.", send.to, narrator_.name(hash)),
                       "Ask only for the parent of an orphan, and no longer once you have it. Do "
                       "not pass a request on.");
    }
    if (before.is_news || mempool_.size() > before.mempool.size()) return {};
    return mistake(
        "endless_gossip",
        fmt::format("Your node learned nothing new, and yet sent {} to {}.", name, send.to),
        "Pass on only news. Otherwise peers send each other the same things for ever.");
}

Examiner::Verdict Examiner::check_relay(const std::vector<Send>& sends, const Before& before) {
    const auto* paid = std::get_if<PaymentArrives>(&event());
    const auto* arrived = std::get_if<BlockArrives>(&event());
    const bool has_entered = paid != nullptr && std::ranges::count(mempool_, paid->payment) > 0 &&
                             std::ranges::count(before.mempool, paid->payment) == 0;
    for (const std::string& peer : peers_) {
        if (has_entered && paid->from != peer && !is_sent(sends, peer, paid->payment)) {
            return mistake("not_relayed",
                           fmt::format("Your node did not send {} to {}.",
                                       narrator_.name(paid->payment), peer),
                           "Send each payment that enters your mempool to all peers, so that "
                           "every miner gets it.");
        }
        if (tip_ == before.tip || is_sent(sends, peer, tip_->block)) continue;
        if (arrived != nullptr && arrived->from == peer && arrived->block == tip_->block) continue;
        return mistake("not_relayed",
                       fmt::format("Your node did not send its new tip, {}, to {}.",
                                   narrator_.name(tip_->hash), peer),
                       "Send a new tip to all peers. Only the peer that has just sent you that "
                       "very block may be left out.");
    }
    return {};
}

Examiner::Verdict Examiner::check_replies(const std::vector<Send>& sends) {
    if (const auto* connection = std::get_if<PeerConnects>(&event())) {
        if (tip_->height == Height{0} || is_sent(sends, connection->peer, tip_->block)) return {};
        return mistake("tip_not_told",
                       fmt::format("Your node did not send its tip, {}, to {}.",
                                   narrator_.name(tip_->hash), connection->peer),
                       "Send your tip whenever a peer connects, also one that you know. It may "
                       "have been cut off.");
    }
    if (const auto* request = std::get_if<BlockRequested>(&event())) {
        const Valid* wanted = blocks_.valid(request->hash);
        if (wanted == nullptr || is_sent(sends, request->from, wanted->block)) return {};
        return mistake("request_not_answered",
                       fmt::format("Your node did not send {} to {}.",
                                   narrator_.name(request->hash), request->from),
                       "Answer `get_block` with the block if it is valid, on whichever branch.");
    }
    const auto* arrived = std::get_if<BlockArrives>(&event());
    if (arrived == nullptr || !arrived->from) return {};
    const BlockHash hash = block_hash(arrived->block.header);
    if (blocks_.culprit_of(hash) != nullptr) return {};
    // To ask for the oldest block that is missing is as good as to ask for the parent.
    for (const Block* orphan = blocks_.orphan(hash); orphan != nullptr;) {
        if (is_sent(sends, *arrived->from, orphan->header.previous)) return {};
        orphan = blocks_.orphan(orphan->header.previous);
    }
    if (blocks_.orphan(hash) == nullptr) return {};
    return mistake("parent_not_requested",
                   fmt::format("Your node did not ask {} for {}.", *arrived->from,
                               narrator_.name(arrived->block.header.previous)),
                   "Ask the sender of an orphan for its parent, even if you have asked before. "
                   "That request may have been lost.");
}

}  // namespace bezant::lab
