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
#include "sim/attacks/signers/censorship.hpp"
#include "sim/attacks/signers/double_signing.hpp"
#include "sim/attacks/strategies/strategic_mining.hpp"
#include "sim/attacks/tamper.hpp"
#include "sim/attacks/time_warp.hpp"
#include "sim/attacks/vector76.hpp"
#include "sim/attacks/withholding.hpp"

namespace bezant::sim {

namespace {

constexpr std::string_view double_spending_group = "Spend a coin twice";
constexpr std::string_view rule_breaking_group = "Break the rules";
constexpr std::string_view revenue_group = "Earn more than one's share";
constexpr std::string_view disruption_group = "Hinder others";
constexpr std::string_view signing_group = "Cheat as a signer";

template <class Class>
std::unique_ptr<Attack> construct_attack(const AttackSettings& settings) {
    return std::make_unique<Class>(settings);
}

constexpr auto attack_table = std::to_array<AttackHelp>({
    {.kind = AttackKind::double_spend,
     .name = "double-spend",
     .meaning = "spend one coin in two payments",
     .group = double_spending_group,
     .keys = {"attack.victim"},
     .payments = AttackPayments::fee_max,
     .make = construct_attack<DoubleSpend>},
    {.kind = AttackKind::race,
     .name = "race",
     .meaning = "take back a payment that is in no block yet",
     .group = double_spending_group,
     .keys = {"attack.victim"},
     .payments = AttackPayments::fee_max,
     .make = construct_attack<Race>},
    {.kind = AttackKind::finney,
     .name = "finney",
     .meaning = "take back a payment with a block that was mined before it",
     .group = double_spending_group,
     .keys = {"attack.victim", "attack.hash_share"},
     .workload = AttackWorkload::stream,
     .payments = AttackPayments::fee_max,
     .make = construct_attack<Finney>},
    {.kind = AttackKind::vector76,
     .name = "vector76",
     .meaning = "take back a payment that has one confirmation",
     .group = double_spending_group,
     .keys = {"attack.victim", "attack.hash_share"},
     .workload = AttackWorkload::stream,
     .payments = AttackPayments::fee_max,
     .make = construct_attack<Vector76>},
    {.kind = AttackKind::majority,
     .name = "majority",
     .meaning = "take back a confirmed payment with a longer secret chain",
     .group = double_spending_group,
     .keys = {"attack.victim", "attack.hash_share", "attack.confirmations"},
     .workload = AttackWorkload::stream,
     .payments = AttackPayments::fee_max,
     .make = construct_attack<Majority>},
    {.kind = AttackKind::forge,
     .name = "forge",
     .meaning = "spend coins of others, and more money than there is",
     .group = rule_breaking_group,
     .keys = {"attack.victim"},
     .payments = AttackPayments::own_sums,
     .make = construct_attack<Forge>},
    {.kind = AttackKind::tamper,
     .name = "tamper",
     .meaning = "change an old payment in the ledger",
     .group = rule_breaking_group,
     .keys = {"attack.victim"},
     .workload = AttackWorkload::rounds,
     .make = construct_attack<Tamper>},
    {.kind = AttackKind::inflate,
     .name = "inflate",
     .meaning = "create money in a block",
     .group = rule_breaking_group,
     .make = construct_attack<Inflate>},
    {.kind = AttackKind::selfish,
     .name = "selfish",
     .meaning = "earn more than its share of the blocks, by keeping blocks secret",
     .group = revenue_group,
     .keys = {"attack.hash_share", "attack.gamma", "attack.branch_max", "attack.trail"},
     .workload = AttackWorkload::stream,
     .make = construct_attack<StrategicMining>},
    {.kind = AttackKind::lead_stubborn,
     .name = "lead-stubborn",
     .meaning = "earn more by secret blocks, with more risk while it is ahead",
     .group = revenue_group,
     .keys = {"attack.hash_share", "attack.gamma", "attack.branch_max", "attack.trail"},
     .workload = AttackWorkload::stream,
     .make = construct_attack<StrategicMining>},
    {.kind = AttackKind::fork_stubborn,
     .name = "equal-fork-stubborn",
     .meaning = "earn more by secret blocks, with more risk in a tie",
     .group = revenue_group,
     .keys = {"attack.hash_share", "attack.gamma", "attack.branch_max", "attack.trail"},
     .workload = AttackWorkload::stream,
     .make = construct_attack<StrategicMining>},
    {.kind = AttackKind::stubborn,
     .name = "stubborn",
     .meaning = "earn more by secret blocks, with more risk both ahead and in a tie",
     .group = revenue_group,
     .keys = {"attack.hash_share", "attack.gamma", "attack.branch_max", "attack.trail"},
     .workload = AttackWorkload::stream,
     .make = construct_attack<StrategicMining>},
    {.kind = AttackKind::trail_stubborn,
     .name = "trail-stubborn",
     .meaning = "earn more by secret blocks, with more risk while it is behind",
     .group = revenue_group,
     .keys = {"attack.hash_share", "attack.gamma", "attack.branch_max", "attack.trail"},
     .workload = AttackWorkload::stream,
     .make = construct_attack<StrategicMining>},
    {.kind = AttackKind::optimal_selfish,
     .name = "optimal-selfish",
     .meaning = "earn more by secret blocks, with the best possible strategy",
     .group = revenue_group,
     .keys = {"attack.hash_share", "attack.gamma", "attack.branch_max"},
     .workload = AttackWorkload::stream,
     .make = construct_attack<StrategicMining>},
    {.kind = AttackKind::withholding,
     .name = "withholding",
     .meaning = "make others wait for blocks that never arrive",
     .group = disruption_group,
     .keys = {"attack.hash_share"},
     .workload = AttackWorkload::stream,
     .make = construct_attack<Withholding>},
    {.kind = AttackKind::empty_blocks,
     .name = "empty-blocks",
     .meaning = "leave payments unconfirmed, by mining empty blocks",
     .group = disruption_group,
     .keys = {"attack.hash_share"},
     .workload = AttackWorkload::stream,
     .make = construct_attack<EmptyBlocks>},
    {.kind = AttackKind::flood,
     .name = "flood",
     .meaning = "fill all mempools with worthless payments",
     .group = disruption_group,
     .workload = AttackWorkload::stream,
     .payments = AttackPayments::own_sums,
     .make = construct_attack<Flood>},
    {.kind = AttackKind::partition,
     .name = "partition",
     .meaning = "spend one coin on both sides of a network that is cut in two",
     .group = double_spending_group,
     .keys = {"attack.victim", "attack.confirmations"},
     .workload = AttackWorkload::stream,
     .payments = AttackPayments::fee_max,
     .make = construct_attack<PartitionAttack>},
    {.kind = AttackKind::time_warp,
     .name = "time-warp",
     .meaning = "make mining easier by false times",
     .group = revenue_group,
     .keys = {"attack.hash_share"},
     .workload = AttackWorkload::stream,
     .make = construct_attack<TimeWarp>},
    {.kind = AttackKind::eclipse,
     .name = "eclipse",
     .meaning = "control all connections of a participant",
     .group = disruption_group,
     .keys = {"attack.victim", "attack.groups"},
     .workload = AttackWorkload::stream,
     .make = construct_attack<Eclipse>},
    {.kind = AttackKind::double_sign,
     .name = "double-sign",
     .meaning = "make two blocks of one height final, by signing on both sides of a partition",
     .group = signing_group,
     .keys = {"attack.signers"},
     .workload = AttackWorkload::stream,
     .make = construct_attack<DoubleSigning>},
    {.kind = AttackKind::censor,
     .name = "censor",
     .meaning = "keep the payments of a participant out of all signed blocks",
     .group = signing_group,
     .keys = {"attack.victim", "attack.signers"},
     .payments = AttackPayments::amount_min_and_fee_max,
     .make = construct_attack<Censorship>},
});

}  // namespace

bool AttackHelp::uses(std::string_view key) const {
    return !key.empty() && std::ranges::find(keys, key) != keys.end();
}

std::span<const AttackHelp> attack_help() { return attack_table; }

const AttackHelp& attack_help(AttackKind kind) {
    const auto row = std::ranges::find(attack_help(), kind, &AttackHelp::kind);
    CHECK(row != attack_help().end(), "every attack has a row in attack_table");
    return *row;
}

std::string_view to_text(AttackKind kind) { return attack_help(kind).name; }

std::unique_ptr<Attack> make_attack(const AttackSettings& settings) {
    if (settings.kind == AttackKind::none) return nullptr;
    return attack_help(settings.kind).make(settings);
}

}  // namespace bezant::sim
