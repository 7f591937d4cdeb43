// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/time.hpp"
#include "core/ledger/identifiers.hpp"

namespace bezant::fleet {

/// An event about a block or payment that a node reports (docs/api.md, "Events").
struct ReportedEvent {
    enum class Kind : std::uint8_t {
        block_mined,
        block_connected,
        block_disconnected,
        block_left_stale,
        block_refused,
        payment_accepted,
    };
    Kind kind{};
    Time at;
    BlockHash block;      ///< for events about blocks
    std::string payment;  ///< for events about payments: the id as text
    std::string reason;   ///< why a block was refused
};

/// Parses an event. Returns nothing if it is of another kind or not valid.
[[nodiscard]] std::optional<ReportedEvent> reported_event_from(std::string_view line);

}  // namespace bezant::fleet
