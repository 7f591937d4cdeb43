// SPDX-License-Identifier: Apache-2.0
#include "cli/up/fleet/reported_event.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/hex.hpp"
#include "core/text/json.hpp"

namespace bezant::fleet {

namespace {

using Kind = ReportedEvent::Kind;

constexpr std::array<std::pair<std::string_view, Kind>, 6> kinds{{
    {"block_mined", Kind::block_mined},
    {"block_connected", Kind::block_connected},
    {"block_disconnected", Kind::block_disconnected},
    {"block_left_stale", Kind::block_left_stale},
    {"block_refused", Kind::block_refused},
    {"payment_accepted", Kind::payment_accepted},
}};

}  // namespace

std::optional<ReportedEvent> reported_event_from(std::string_view line) {
    const json::value object = json_or_null(line);
    const std::string name = text_in(object, "event");
    const auto* const kind = std::ranges::find(kinds, name, &decltype(kinds)::value_type::first);
    const auto* at = member_of(object, "time_us").if_int64();
    if (kind == kinds.end() || at == nullptr) return std::nullopt;
    ReportedEvent event{
        .kind = kind->second, .at = Time{*at}, .block = {}, .payment = {}, .reason = {}};
    event.payment = text_in(object, "txid");
    event.reason = text_in(object, "reason");
    if (event.kind == Kind::payment_accepted) return event;
    const auto block = fixed_from_hex_reversed<BlockHash>(text_in(object, "hash"));
    if (!block) return std::nullopt;
    event.block = *block;
    return event;
}

}  // namespace bezant::fleet
