// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/club_chain.hpp"
#include "node/serving/answers.hpp"
#include "system/http/http_service.hpp"

namespace bezant::serving {

/// Where the desk asks for the node's conditions (docs/spec/formats.md, "Desk").
inline constexpr std::string_view status_path = "/status";

/// Tells the node's conditions to the club's present treasurer, and to nobody else.
class DeskStatus {
public:
    /// Both must exist whenever something is asked.
    DeskStatus(node::RunningNode& node, Answers& answers);

    /// Answers an empty body with a challenge, and the treasurer's `signed_challenge` with the
    /// conditions. It reads a bounded part of the register, and says "busy" until it has all.
    [[nodiscard]] system::HttpResponse answer(ByteView body);

private:
    [[nodiscard]] Bytes challenge_at(std::int64_t time) const;
    [[nodiscard]] bool is_fresh(ByteView challenge) const;
    [[nodiscard]] bool read_register();

    node::RunningNode& node_;
    Answers& answers_;
    Hash256 secret_;
    std::vector<ChainPayment> entries_;  ///< all payments to the board before `next_`
    light::Place next_{Height{1}, 0};
    std::optional<BlockName> read_;           ///< they are of this block's chain
    std::optional<PublicKeyHash> treasurer_;  ///< as they give her
};

}  // namespace bezant::serving
