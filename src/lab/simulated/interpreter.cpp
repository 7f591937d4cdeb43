// SPDX-License-Identifier: Apache-2.0
#include "lab/simulated/interpreter.hpp"

#include <algorithm>

namespace bezant::lab {

void Interpreter::connected(PeerId peer, std::string name, Effects& effects) {
    links_[peer] = {.name = std::move(name)};
    effects.send(
        peer, Hello{.genesis = archive_.parameters().genesis_hash, .nonce = nonce_, .height = {}});
}

std::vector<NodeEvent> Interpreter::receive(PeerId peer, const Message& message, Effects& effects) {
    Link& link = links_.at(peer);
    if (std::holds_alternative<Hello>(message)) {
        link.has_greeted = true;
        effects.send(peer, InventoryWindow{.limit = UINT64_MAX});  // it fetches all at once
        effects.send(peer, GetHeaders{.locator = {genesis_index}});
        return {PeerConnects{link.name}};
    }
    if (const auto* block = std::get_if<BlockMessage>(&message)) {
        link.awaited.erase(block->block);
        return {BlockArrives{link.name, archive_.assemble(block->block)}};
    }
    if (const auto* paid = std::get_if<PaymentMessage>(&message))
        return {PaymentArrives{link.name, archive_.transactions()[paid->payment].transaction}};
    if (const auto* wanted = std::get_if<GetData>(&message)) return serve(peer, *wanted, effects);

    if (const auto* ping = std::get_if<Ping>(&message)) {
        effects.send(peer, Pong{ping->nonce});
    } else if (std::holds_alternative<GetHeaders>(message)) {
        effects.send(peer, Headers{});
    } else if (const auto* announced = std::get_if<Headers>(&message)) {
        if (!announced->headers.empty()) request(peer, announced->headers.back(), effects);
    } else if (const auto* inventory = std::get_if<Inventory>(&message)) {
        effects.send(peer, GetData{.payments = inventory->payments, .blocks = {}});
    } else if (const auto* missing = std::get_if<NotFound>(&message)) {
        for (const BlockIndex lacked : missing->blocks) link.awaited.erase(lacked);
    }
    return {};
}

// Peers request only payments that were announced to them.
std::vector<NodeEvent> Interpreter::serve(PeerId peer, const GetData& request, Effects& effects) {
    Link& link = links_.at(peer);
    for (const TransactionIndex payment : request.payments)
        effects.send(peer, PaymentMessage{payment});
    std::vector<NodeEvent> events;
    for (const BlockIndex block : request.blocks) {
        if (link.offered.contains(block)) {
            effects.send(peer, BlockMessage{block});
        } else {
            link.wanted.insert(block);
            events.emplace_back(BlockRequested{link.name, archive_.blocks()[block].hash});
        }
    }
    return events;
}

void Interpreter::send(const Send& message, Effects& effects) {
    const auto found = std::ranges::find_if(links_, [&](const auto& each) {
        return each.second.name == message.to && each.second.has_greeted;
    });
    if (found == links_.end()) return;
    auto& [peer, link] = *found;
    if (const auto* payment = std::get_if<Transaction>(&message.content)) {
        const TransactionIndex index = archive_.add_transaction(*payment);
        if (link.payments_offered.insert(index).second) effects.send(peer, Inventory{{index}});
        return;
    }
    const auto* block = std::get_if<Block>(&message.content);
    const auto index = archive_.blocks().find(
        block != nullptr ? block_hash(block->header) : std::get<BlockHash>(message.content));
    CHECK(index, "the examiner lets a node name only blocks that it got, and their parents");
    if (*index == genesis_index) return;
    if (block != nullptr) return offer(peer, *index, effects);
    request(peer, *index, effects);
}

void Interpreter::request(PeerId peer, BlockIndex block, Effects& effects) {
    if (links_.at(peer).awaited.insert(block).second)
        effects.send(peer, GetData{.payments = {}, .blocks = {block}});
}

void Interpreter::offer(PeerId peer, BlockIndex block, Effects& effects) {
    Link& link = links_.at(peer);
    const bool is_new = link.offered.insert(block).second;
    if (link.wanted.erase(block) > 0) return effects.send(peer, BlockMessage{block});
    if (!is_new) return;
    // Bezant's nodes take only headers whose parent they know.
    Headers chain;
    for (BlockIndex at = block; at != genesis_index; at = archive_.blocks()[at].parent)
        chain.headers.push_back(at);
    std::ranges::reverse(chain.headers);
    effects.send(peer, std::move(chain));
}

}  // namespace bezant::lab
