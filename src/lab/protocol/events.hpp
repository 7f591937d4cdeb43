// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/ledger/block.hpp"
#include "core/text/json.hpp"

namespace bezant::lab {

// What the lab tells a student's node (lab/handout.md). `from` is empty for the node's own user.

struct Start {
    static constexpr std::string_view type = "start";

    SecretSeed private_key;
    Block genesis;
};

/// A question of stage 1, with its answer.
struct Compute {
    static constexpr std::string_view type = "compute";

    /// A wrong value that a typical mistake gives, and a sentence that names the mistake.
    struct Slip {
        json::value value;
        std::string hint;
    };

    std::string what;
    json::object arguments;
    json::value expected;
    std::string subject;  ///< "the id of a payment with 1 input and 2 outputs"
    std::string rule;
    std::vector<Slip> slips{};
};

struct Status {
    static constexpr std::string_view type = "status";
};

struct PaymentArrives {
    static constexpr std::string_view type = "payment";

    std::optional<std::string> from;
    Transaction payment;
};

struct Pay {
    static constexpr std::string_view type = "pay";

    PublicKeyHash owner;
    Amount amount;
    Amount fee;
};

struct BlockArrives {
    static constexpr std::string_view type = "block";

    std::optional<std::string> from;
    Block block;
};

struct Mine {
    static constexpr std::string_view type = "mine";
};

struct PeerConnects {
    static constexpr std::string_view type = "connected";

    std::string peer;
};

struct BlockRequested {
    static constexpr std::string_view type = "get_block";

    std::string from;
    BlockHash hash;
};

using NodeEvent = std::variant<Start, Compute, Status, PaymentArrives, Pay, BlockArrives, Mine,
                               PeerConnects, BlockRequested>;

/// Returns the name of the event's type in the protocol.
[[nodiscard]] inline std::string_view type_of(const NodeEvent& event) {
    return std::visit([](const auto& each) { return each.type; }, event);
}

/// Returns the event as a line without its end. `time` is in seconds since 1970.
[[nodiscard]] std::string line_of(const NodeEvent& event, std::uint64_t number, std::uint32_t time);

// These write the objects of the handout.
[[nodiscard]] json::object object_of(const BlockHeader& header);
[[nodiscard]] json::object object_of(const Output& output);
[[nodiscard]] json::object object_of(const Input& input);
[[nodiscard]] json::object object_of(const Transaction& transaction);
[[nodiscard]] json::object object_of(const Block& block);

template <class Item>
[[nodiscard]] json::array list_of(const std::vector<Item>& items) {
    json::array list;
    for (const Item& item : items) list.emplace_back(object_of(item));
    return list;
}

}  // namespace bezant::lab
