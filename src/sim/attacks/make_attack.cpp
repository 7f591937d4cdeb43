// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/make_attack.hpp"

#include <algorithm>
#include <array>

#include "core/base/check.hpp"
#include "sim/attacks/double_spend.hpp"
#include "sim/attacks/eclipse/eclipse.hpp"
#include "sim/attacks/empty_blocks.hpp"
#include "sim/attacks/finney.hpp"
#include "sim/attacks/flood.hpp"
#include "sim/attacks/forge.hpp"
#include "sim/attacks/inflate.hpp"
#include "sim/attacks/majority.hpp"
#include "sim/attacks/partition_attack.hpp"
#include "sim/attacks/race.hpp"
#include "sim/attacks/strategies/strategic_mining.hpp"
#include "sim/attacks/tamper.hpp"
#include "sim/attacks/time_warp.hpp"
#include "sim/attacks/vector76.hpp"
#include "sim/attacks/withholding.hpp"

namespace bezant::sim {

std::span<const AttackHelp> attack_help() {
    static constexpr std::array<AttackHelp, 20> attacks{{
        {AttackKind::double_spend, "double-spend", "spend one coin in two payments"},
        {AttackKind::race, "race", "take back a payment that is in no block yet"},
        {AttackKind::finney, "finney", "take back a payment with a block that was mined before it"},
        {AttackKind::vector76, "vector76", "take back a payment that has one confirmation"},
        {AttackKind::majority, "majority", "take back a payment that has several confirmations"},
        {AttackKind::forge, "forge", "spend coins of others, and more money than there is"},
        {AttackKind::tamper, "tamper", "change an old payment in the ledger"},
        {AttackKind::inflate, "inflate", "create money in a block"},
        {AttackKind::selfish, "selfish",
         "earn more than its share of the blocks, by keeping blocks secret"},
        {AttackKind::lead_stubborn, "lead-stubborn",
         "earn more by secret blocks, with more risk while it is ahead"},
        {AttackKind::fork_stubborn, "equal-fork-stubborn",
         "earn more by secret blocks, with more risk in a tie"},
        {AttackKind::stubborn, "stubborn",
         "earn more by secret blocks, with more risk both ahead and in a tie"},
        {AttackKind::trail_stubborn, "trail-stubborn",
         "earn more by secret blocks, with more risk while it is behind"},
        {AttackKind::optimal_selfish, "optimal-selfish",
         "earn more by secret blocks, with the best possible strategy"},
        {AttackKind::withholding, "withholding", "make others wait for blocks that never arrive"},
        {AttackKind::empty_blocks, "empty-blocks",
         "leave payments unconfirmed, by mining empty blocks"},
        {AttackKind::flood, "flood", "fill all pools with worthless payments"},
        {AttackKind::partition, "partition",
         "spend one coin on both sides of a network that is cut in two"},
        {AttackKind::time_warp, "time-warp", "make mining easier by false times"},
        {AttackKind::eclipse, "eclipse", "control all connections of a participant"},
    }};
    return attacks;
}

std::string_view to_text(AttackKind kind) {
    const auto help = std::ranges::find(attack_help(), kind, &AttackHelp::kind);
    CHECK(help != attack_help().end(), "every attack has a name");
    return help->name;
}

std::unique_ptr<Attack> make_attack(const AttackSettings& settings) {
    switch (settings.kind) {
        case AttackKind::none:
            return nullptr;
        case AttackKind::double_spend:
            return std::make_unique<DoubleSpend>(settings);
        case AttackKind::race:
            return std::make_unique<Race>(settings);
        case AttackKind::finney:
            return std::make_unique<Finney>(settings);
        case AttackKind::vector76:
            return std::make_unique<Vector76>(settings);
        case AttackKind::withholding:
            return std::make_unique<Withholding>(settings);
        case AttackKind::empty_blocks:
            return std::make_unique<EmptyBlocks>(settings);
        case AttackKind::flood:
            return std::make_unique<Flood>(settings);
        case AttackKind::partition:
            return std::make_unique<PartitionAttack>(settings);
        case AttackKind::time_warp:
            return std::make_unique<TimeWarp>(settings);
        case AttackKind::eclipse:
            return std::make_unique<Eclipse>(settings);
        case AttackKind::forge:
            return std::make_unique<Forge>(settings);
        case AttackKind::inflate:
            return std::make_unique<Inflate>(settings);
        case AttackKind::tamper:
            return std::make_unique<Tamper>(settings);
        case AttackKind::majority:
            return std::make_unique<Majority>(settings);
        case AttackKind::selfish:
        case AttackKind::lead_stubborn:
        case AttackKind::fork_stubborn:
        case AttackKind::stubborn:
        case AttackKind::trail_stubborn:
        case AttackKind::optimal_selfish:
            return std::make_unique<StrategicMining>(settings);
    }
    CHECK(false, "all attacks are listed above");
}

}  // namespace bezant::sim
