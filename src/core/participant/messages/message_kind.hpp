// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string_view>

#include "core/base/check.hpp"

namespace bezant {

/// The first byte of an encoded message (docs/spec/formats.md, "Messages").
enum class MessageKind : std::uint8_t {
    none = 0,  ///< no valid message has this number
    hello = 1,
    ping = 2,
    pong = 3,
    inventory = 4,
    get_data = 5,
    not_found = 6,
    payment = 7,
    get_headers = 8,
    headers = 9,
    block = 10,
    compact_block = 11,
    get_missing_transactions = 12,
    missing_transactions = 13,
    fee_floor = 14,
    get_addresses = 15,
    addresses = 16,
    send_compact = 17,
    get_compact_block = 18,
    clock = 19,
    signing = 20,
    inventory_window = 21,
};

/// The kind's name in reports and metrics.
[[nodiscard]] inline std::string_view to_text(MessageKind kind) {
    switch (kind) {
        case MessageKind::none:
            return "malformed";
        case MessageKind::hello:
            return "hello";
        case MessageKind::ping:
            return "ping";
        case MessageKind::pong:
            return "pong";
        case MessageKind::inventory:
            return "inventory";
        case MessageKind::get_data:
            return "get_data";
        case MessageKind::not_found:
            return "not_found";
        case MessageKind::payment:
            return "payment";
        case MessageKind::get_headers:
            return "get_headers";
        case MessageKind::headers:
            return "headers";
        case MessageKind::block:
            return "block";
        case MessageKind::compact_block:
            return "compact_block";
        case MessageKind::get_missing_transactions:
            return "get_missing_transactions";
        case MessageKind::missing_transactions:
            return "missing_transactions";
        case MessageKind::fee_floor:
            return "fee_floor";
        case MessageKind::get_addresses:
            return "get_addresses";
        case MessageKind::addresses:
            return "addresses";
        case MessageKind::send_compact:
            return "send_compact";
        case MessageKind::get_compact_block:
            return "get_compact_block";
        case MessageKind::clock:
            return "clock";
        case MessageKind::signing:
            return "signing";
        case MessageKind::inventory_window:
            return "inventory_window";
    }
    CHECK(false, "all kinds of messages are listed above");
}

}  // namespace bezant
