// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/chain/archive.hpp"
#include "core/participant/effects.hpp"
#include "lab/protocol/answer.hpp"

namespace bezant::lab {

/// Translates between the three messages of the handout and Bezant's peer protocol, in which blocks
/// and payments are announced first and then requested. It fetches all that a peer announces and
/// announces only what the student's node sends, so that node alone decides what spreads.
class Interpreter {
public:
    /// The archive must outlive the interpreter. No peer may have the same nonce.
    Interpreter(Archive& archive, std::uint64_t nonce) : archive_(archive), nonce_(nonce) {}

    void connected(PeerId peer, std::string name, Effects& effects);
    void disconnected(PeerId peer) { links_.erase(peer); }

    /// Handles a message of a peer. Returns the events that it means for the student's node.
    [[nodiscard]] std::vector<NodeEvent> receive(PeerId peer, const Message& message,
                                                 Effects& effects);

    /// Sends a message of the student's node, unless its peer is cut off. Its content must be in
    /// the archive.
    void send(const Send& message, Effects& effects);

private:
    struct Link {
        std::string name;
        bool has_greeted = false;
        std::set<BlockIndex> awaited{};  ///< requested from the peer
        std::set<BlockIndex> wanted{};   ///< requested by the peer, and asked of the student's node
        std::set<BlockIndex> offered{};  ///< announced to the peer
        std::set<TransactionIndex> payments_offered{};
    };

    [[nodiscard]] std::vector<NodeEvent> serve(PeerId peer, const GetData& request,
                                               Effects& effects);
    void request(PeerId peer, BlockIndex block, Effects& effects);
    void offer(PeerId peer, BlockIndex block, Effects& effects);

    Archive& archive_;
    std::uint64_t nonce_;
    std::map<PeerId, Link> links_;
};

}  // namespace bezant::lab
