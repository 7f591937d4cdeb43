// SPDX-License-Identifier: Apache-2.0
#include "cli/up/fleet/common_mining.hpp"

#include <array>
#include <optional>
#include <string>

#include "core/base/hex.hpp"

namespace bezant::fleet {

namespace {

using sim::ParticipantId;

/// How long a tie may last after mining was stopped; then mining resumes.
constexpr Duration quiet_wait_max = seconds(2);

/// Returns whether all nodes have the same tip, by their events and by their own answers. No node
/// may be mining.
Result<bool> is_quiet(Fleet& fleet) {
    const ObservedFleet& world = fleet.world();
    if (world.agreement().tips() != 1) return false;
    const BlockNode& tip = world.archive().blocks()[world.common_tip()];
    const std::string expected = to_hex_reversed(tip.hash.view());
    for (ParticipantId who = 0; who < world.size(); ++who) {
        if (!fleet.is_running(who)) continue;
        const auto best = fleet.call(who, "getbestblockhash");
        if (!best) return unexpected{best.error()};
        if (*best != expected) return false;
    }
    return true;
}

/// Waits until all nodes are on the same block. Returns false if they are in a tie, which only
/// another block can end.
Result<bool> wait_for_quiet(Fleet& fleet) {
    std::optional<Error> failure;
    const auto quiet = fleet.wait_until(
        [&] {
            const auto so = is_quiet(fleet);
            if (!so) failure = so.error();
            return !so || *so;
        },
        "all are on one block", quiet_wait_max);
    if (failure) return unexpected{*failure};
    if (quiet) return true;
    if (quiet.error().kind != ErrorKind::check || fleet.world().agreement().tips() == 1)
        return unexpected{quiet.error()};
    return false;
}

}  // namespace

Result<void> mine_above(Fleet& fleet, Height height, const std::function<bool()>& is_enough,
                        const std::function<Result<void>(const std::function<bool()>&)>& wait) {
    const auto agree = [&] { return is_enough() && fleet.world().all_agree_above(height); };
    if (fleet.world().archive().parameters().is_signed())
        return fleet.wait_until(agree, "all agree", std::nullopt);
    while (true) {
        if (auto begun = fleet.switch_mining(true); !begun) return begun;
        if (auto agreed = wait ? wait(agree) : fleet.wait_until(agree, "all agree", std::nullopt);
            !agreed)
            return agreed;
        if (auto ended = fleet.switch_mining(false); !ended) return ended;
        const auto quiet = wait_for_quiet(fleet);
        if (!quiet) return unexpected{quiet.error()};
        if (*quiet) return {};
    }
}

}  // namespace bezant::fleet
