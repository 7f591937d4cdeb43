// SPDX-License-Identifier: Apache-2.0
#include "sim/links/network_parameters.hpp"

#include <algorithm>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/wide.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "core/ledger/target.hpp"
#include "core/rules/bounded.hpp"
#include "core/rules/realtime.hpp"
#include "sim/workload/keys.hpp"

namespace bezant::sim {

namespace {

/// Divides the allocation of each owner into its coins. The first coin gets the remainder, and
/// coins of amount zero are left out.
std::vector<Output> allocation_of(const NetworkSettings& settings,
                                  std::span<const PublicKeyHash> owners) {
    const std::uint32_t coins = settings.allocation_coins;
    const std::uint64_t unit = settings.currency ? hundredth.value : 1;
    std::vector<Output> outputs;
    for (std::uint32_t who = 0; who < owners.size(); ++who) {
        const auto own = settings.balances.find(who);
        const Amount each = own == settings.balances.end() ? settings.allocation : own->second;
        const Amount part{each.value / coins / unit * unit};
        for (std::uint32_t i = 0; i < coins; ++i) {
            const Amount amount{part.value + (i == 0 ? each.value - part.value * coins : 0)};
            if (amount > Amount{}) outputs.push_back({.amount = amount, .owner = owners[who]});
        }
    }
    return outputs;
}

void apply(const NetworkSettings& settings, Parameters& parameters) {
    parameters.proof_of_work = settings.proof_of_work;
    parameters.schedule = settings.schedule.value_or(parameters.schedule);
    parameters.coinbase_maturity =
        settings.coinbase_maturity.value_or(parameters.coinbase_maturity);
    parameters.block_bytes_max = settings.block_bytes_max.value_or(parameters.block_bytes_max);
    parameters.transaction_bytes_max =
        std::min(parameters.transaction_bytes_max, parameters.block_bytes_max);
    parameters.initial_subsidy = settings.subsidy.value_or(parameters.initial_subsidy);
    parameters.halving_interval = settings.halving_blocks.value_or(parameters.halving_interval);
    if (settings.block_interval_seconds) {
        // The half-life of ASERT stays the same number of blocks.
        const std::uint32_t half_life_blocks =
            parameters.half_life_seconds / parameters.block_interval_seconds;
        parameters.block_interval_seconds = *settings.block_interval_seconds;
        parameters.half_life_seconds = half_life_blocks * *settings.block_interval_seconds;
    }
    if (parameters.schedule == TargetSchedule::retarget)
        parameters.half_life_seconds = settings.retarget_blocks * parameters.block_interval_seconds;
    if (counts_gaps(parameters.schedule)) {
        const std::uint32_t interval = parameters.block_interval_seconds;
        parameters.half_life_seconds =
            settings.half_life_seconds.value_or(realtime_half_life_blocks * interval);
        parameters.future_seconds_max = realtime_future_seconds(interval);
    }
    // With a fixed target it would change only the genesis block.
    if (parameters.schedule == TargetSchedule::asert && settings.half_life_seconds)
        parameters.half_life_seconds = *settings.half_life_seconds;
}

}  // namespace

CompactTarget target_of_hashes(std::uint64_t hashes_per_block) {
    CHECK(hashes_per_block > 0, "a block takes at least one hash");
    // Hashes from 0 up to the target are valid, so the target is 2^256 / n - 1 = (2^256 - n) / n.
    const Uint256 divisor{hashes_per_block};
    return compact_from_target((Uint256{} - divisor) / divisor);
}

double first_hashes_per_block(const Parameters& parameters) {
    return work_of_target(target_from_compact(parameters.first_target()).value()).to_double();
}

CompactTarget target_limit_of(TargetSchedule schedule, CompactTarget first) {
    if (schedule == TargetSchedule::fixed) return first;
    return schedule == TargetSchedule::bounded ? bounded_target_limit(first) : target_of_hashes(1);
}

Parameters network_parameters(const NetworkSettings& settings,
                              std::span<const PublicKeyHash> owners,
                              std::span<const Output> others) {
    std::vector<Output> allocation = allocation_of(settings, owners);
    allocation.insert(allocation.end(), others.begin(), others.end());
    auto parameters = built_in_parameters(settings.rules, allocation);
    CHECK(parameters, "the scenario names a built-in network");
    apply(settings, *parameters);
    const CompactTarget first = settings.hashes_per_block
                                    ? target_of_hashes(*settings.hashes_per_block)
                                    : parameters->first_target();
    parameters->target_limit = target_limit_of(parameters->schedule, first);
    set_genesis(*parameters, parameters->genesis.header.time, first, allocation);
    return *parameters;
}

bool interval_sets_target(const Scenario& scenario) {
    if (!scenario.network.block_interval_seconds) return false;
    return !scenario.network.hashes_per_block || schedule_of(scenario) == TargetSchedule::fixed;
}

TargetSchedule schedule_of(const Scenario& scenario) {
    if (scenario.model == Model::relay || scenario.network.signers > 0)
        return TargetSchedule::fixed;
    if (scenario.attack.kind == AttackKind::time_warp &&
        !counts_gaps(scenario.network.schedule.value_or(TargetSchedule::asert)))
        return TargetSchedule::asert;
    return network_parameters(scenario.network, {}).schedule;
}

Parameters parameters_of(const Scenario& scenario, std::span<const PublicKeyHash> owners,
                         std::span<const Output> others) {
    NetworkSettings settings = scenario.network;
    if (settings.signers > 0) {
        Signers signers;
        for (ParticipantId who = 0; who < settings.signers; ++who)
            signers.push_back(Keys{scenario.seed}.of_participant(who).public_key());
        return signed_parameters(settings, std::move(signers), owners, others);
    }
    if (interval_sets_target(scenario)) {
        const Wide hashes = Wide{scenario.mining.hash_rate} * *settings.block_interval_seconds;
        settings.hashes_per_block =
            static_cast<std::uint64_t>(std::clamp<Wide>(hashes, 1, UINT64_MAX));
    }
    return network_parameters(settings, owners, others);
}

Parameters signed_parameters(const NetworkSettings& settings, Signers signers,
                             std::span<const PublicKeyHash> owners,
                             std::span<const Output> others) {
    NetworkSettings without_mining;
    without_mining.rules = settings.rules;
    without_mining.block_bytes_max = settings.block_bytes_max;
    without_mining.allocation = settings.allocation;
    without_mining.allocation_coins = settings.allocation_coins;
    without_mining.balances = settings.balances;
    without_mining.currency = settings.currency;
    Parameters parameters = network_parameters(without_mining, owners, others);
    set_signers(parameters, std::move(signers));
    if (parameters.signers.size() > 1) set_rounds(parameters);
    if (settings.currency) parameters.currency = {parameters.name, "BZT"};
    const Block genesis = parameters.genesis;
    set_genesis(parameters, genesis.header.time, genesis.header.target,
                genesis.transactions.front().outputs);
    return parameters;
}

}  // namespace bezant::sim
