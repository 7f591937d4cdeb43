// SPDX-License-Identifier: Apache-2.0
#include "lab/protocol/events.hpp"

#include "core/base/hex.hpp"

namespace bezant::lab {

namespace {

json::value sender_of(const std::optional<std::string>& from) {
    return from ? json::value(*from) : json::value();
}

/// Returns the members that only an event's type has.
struct MembersOf {
    json::object operator()(const Start& start) const {
        return {{"private_key", to_hex(start.private_key.view())},
                {"genesis", object_of(start.genesis)}};
    }
    json::object operator()(const Compute& question) const {
        json::object members{{"what", question.what}};
        members.insert(question.arguments.begin(), question.arguments.end());
        return members;
    }
    json::object operator()(const Status&) const { return {}; }
    json::object operator()(const PaymentArrives& event) const {
        return {{"from", sender_of(event.from)}, {"payment", object_of(event.payment)}};
    }
    json::object operator()(const Pay& order) const {
        return {{"owner", to_hex(order.owner.view())},
                {"amount", order.amount.value},
                {"fee", order.fee.value}};
    }
    json::object operator()(const BlockArrives& event) const {
        return {{"from", sender_of(event.from)}, {"block", object_of(event.block)}};
    }
    json::object operator()(const Mine&) const { return {}; }
    json::object operator()(const PeerConnects& event) const { return {{"peer", event.peer}}; }
    json::object operator()(const BlockRequested& request) const {
        return {{"from", request.from}, {"hash", to_hex(request.hash.view())}};
    }
};

}  // namespace

std::string line_of(const NodeEvent& event, std::uint64_t number, std::uint32_t time) {
    json::object line{{"number", number}, {"type", type_of(event)}, {"time", time}};
    for (auto& member : std::visit(MembersOf{}, event))
        line[member.key()] = std::move(member.value());
    return json_text(line);
}

json::object object_of(const BlockHeader& header) {
    return {{"version", header.version},
            {"previous", to_hex(header.previous.view())},
            {"merkle_root", to_hex(header.merkle_root.view())},
            {"time", header.time},
            {"target", header.target.value},
            {"nonce", header.nonce}};
}

json::object object_of(const Output& output) {
    return {{"amount", output.amount.value}, {"owner", to_hex(output.owner.view())}};
}

json::object object_of(const Input& input) {
    return {{"transaction", to_hex(input.previous.transaction.view())},
            {"index", input.previous.index},
            {"public_key", to_hex(input.public_key.view())},
            {"signature", to_hex(input.signature.view())}};
}

json::object object_of(const Transaction& transaction) {
    return {{"version", transaction.version},
            {"inputs", list_of(transaction.inputs)},
            {"outputs", list_of(transaction.outputs)},
            {"lock_height", transaction.lock_height.value}};
}

json::object object_of(const Block& block) {
    return {{"header", object_of(block.header)}, {"transactions", list_of(block.transactions)}};
}

}  // namespace bezant::lab
