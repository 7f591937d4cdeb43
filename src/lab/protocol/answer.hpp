// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "lab/program.hpp"
#include "lab/protocol/events.hpp"

namespace bezant::lab {

/// A message of a student's node to a peer. A hash requests that block.
struct Send {
    std::string to;
    std::variant<Transaction, Block, BlockHash> content;
};

/// What a student's node answers to an event. Only the members of that event's type are set.
struct Answer {
    std::vector<Send> sends;
    json::value value;
    BlockHash tip;
    std::map<PublicKeyHash, Amount> balances;
    std::vector<TransactionId> mempool;
    std::optional<Transaction> payment;
    std::optional<Block> block;
};

/// Reads the answer to the event with this number. It checks the form, and no rule.
[[nodiscard]] Result<Answer, Mistake> read_answer(std::string_view line, const NodeEvent& event,
                                                  std::uint64_t number);

/// Returns the start of a text that a node wrote, to be quoted in a message.
[[nodiscard]] std::string excerpt(std::string_view text);

}  // namespace bezant::lab
