// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/club_reader.hpp"
#include "tests/unit/club/plain_club.hpp"

namespace bezant::test {

/// Serves the payments of a PlainClub in real blocks.
struct ClubServer {
    explicit ClubServer(const PlainClub& club) : node(club.parameters()) { follow(club); }

    void follow(const PlainClub& club) {
        std::uint32_t shared = 0;
        while (shared < std::min(club.height(), node.height()) &&
               node.chain[shared + 1]->block.transactions.back() ==
                   club.payments[shared].transaction)
            ++shared;
        node.cut(shared);
        for (const ChainPayment& each : std::span{club.payments}.subspan(shared)) {
            node.mempool = {each.transaction};
            node.mine();
        }
    }

    /// Answers a reader until it has no question. The server `liar` changes its replies by `lie`.
    void serve(light::ClubReader& reader, const std::vector<std::string>& servers = {"honest"},
               const std::function<void(light::Reply&)>& lie = {}) {
        while (const auto request = reader.request(node.tip().name(), servers, now)) {
            light::Reply reply = node.answer(light::request_from_bytes(request->body).value());
            if (request->server == "liar") lie(reply);
            reader.answered(request->number, encoded(reply), now);
        }
    }

    light::PlainNode node;
    Time now = from_unix_seconds(1);
};

}  // namespace bezant::test
