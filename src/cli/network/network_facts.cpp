// SPDX-License-Identifier: Apache-2.0
#include "cli/network/network_facts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "cli/network/signers/signer_list.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/currency.hpp"
#include "core/ledger/mining_work.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "core/ledger/target.hpp"
#include "core/rules/bounded.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "system/files.hpp"
#include "system/os/machine.hpp"
#include "system/private_file.hpp"
#include "system/wall_clock.hpp"
#include "wallet/keys/coin_choice.hpp"

namespace bezant::cli {
namespace {

void explain_blocks(const Parameters& rules) {
    if (rules.is_signed()) {
        print_fact("blocks", "one whenever payments are pending; final once it is signed");
        return print_signers(rules.signers, proposers_of(rules.begins_with_rounds()));
    }
    const double hashes =
        work_of_target(target_from_compact(rules.first_target()).value()).to_double();
    const std::uint32_t interval = rules.block_interval_seconds;
    const std::uint32_t half_life = rules.half_life_seconds / interval;
    print_fact("blocks",
               fmt::format("one in {} s; the first takes {:.0f} hashes, which is {:.10g} a second",
                           interval, hashes, std::round(hashes) / interval));
    print_fact("clocks", fmt::format("may differ by {} s", rules.future_seconds_max));
    if (rules.schedule == TargetSchedule::fixed) return print_fact("difficulty", "never changes");
    if (rules.schedule == TargetSchedule::retarget)
        return print_fact("difficulty", fmt::format("changes every {} blocks", half_life));
    print_fact("difficulty", fmt::format("doubles when the chain is {} blocks ahead of its "
                                         "schedule, and halves when it is behind",
                                         half_life));
    if (rules.schedule == TargetSchedule::bounded) {
        print_fact("floor", fmt::format("no block takes less than 1/{} of the first one's work",
                                        bounded_easing_max));
        print_fact("pauses", fmt::format("count as {} s at most", counted_gap_max(rules)));
        return print_fact("adjustment", "bounded, from " + date_of(rules.genesis.header.time));
    }
    if (rules.schedule == TargetSchedule::realtime) {
        print_fact("pauses", fmt::format("are forgotten; after {} s without a block, the next one "
                                         "gets twice as easy every {} s",
                                         overdue_gap(rules), interval));
        return print_fact("adjustment", "realtime, from " + date_of(rules.genesis.header.time));
    }
    const std::int64_t age = unix_seconds(system::time_of_day()) - rules.genesis.header.time;
    print_fact("adjustment",
               fmt::format("from {}; by now it has {} blocks", date_of(rules.genesis.header.time),
                           std::max<std::int64_t>(age, 0) / interval));
}

void explain_money(const Parameters& rules) {
    constexpr std::size_t shown_max = 20;
    if (!rules.currency) {
        print_fact("subsidy",
                   rules.is_signed()
                       ? "none; the signer who proposes a block gets its fees"
                       : fmt::format(
                             "{} BZT a block, halved every {} blocks; can be spent after {} blocks",
                             to_text(rules.initial_subsidy), rules.halving_interval,
                             rules.coinbase_maturity));
    }
    print_fact("all money", money_text(maximum_supply(rules), rules.currency));
    const std::vector<Output>& owners = rules.genesis.transactions.front().outputs;
    for (std::size_t i = 0; i < std::min(owners.size(), shown_max); ++i) {
        print_fact(rules.currency && i == 0 ? "reserve" : "first owner",
                   fmt::format("{} has {}", address_of(owners[i].owner, rules.address_prefix),
                               money_text(owners[i].amount, rules.currency)));
    }
    if (owners.size() > shown_max)
        print_fact("", fmt::format("and {} more", owners.size() - shown_max));
}

}  // namespace

void explain_network(const ChosenNetwork& network) {
    const std::optional<Currency>& currency = network.parameters.currency;
    print_fact("network", network.parameters.name);
    if (currency) print_fact("club", currency->title);
    if (currency) print_fact("unit", currency->unit + ", with two decimals and no fees");
    print_fact("genesis", to_hex_reversed(network.parameters.genesis_hash.view()));
    explain_blocks(network.parameters);
    if (network.file && !weakness_of(*network.file).empty())
        print_fact("weakness", weakness_of(*network.file));
    explain_money(network.parameters);
    const std::uint64_t rate = network.file ? network.file->least_fee_rate : 0;
    if (!currency) {
        print_fact("minimum fee",
                   rate == 0 ? "none"
                             : fmt::format("{} BZT a byte; no output below {} BZT",
                                           to_text(Amount{rate}), to_text(keys::dust_limit(rate))));
    }
    print_fact("ports",
               fmt::format("{} for peers, {} for RPC{}", network.peer_port(), network.call_port(),
                           network.parameters.is_signed()
                               ? ""
                               : fmt::format(", {} for mining programs", network.mining_port())));
    print_fact("folder", "~/.bezant/" + network.data_folder().filename().string());
    if (!network.file || network.file->peers.empty())
        print_fact("seed node", "none; a node names one with --connect");
    for (std::size_t i = 0; network.file && i < network.file->peers.size(); ++i)
        print_fact("seed node", network.file->peers[i].text());
}

json::object network_in_json(const ChosenNetwork& network) {
    const Parameters& rules = network.parameters;
    json::array owners;
    for (const Output& each : rules.genesis.transactions.front().outputs)
        owners.push_back({{"address", address_of(each.owner, rules.address_prefix)},
                          {"amount", in_json(each.amount)}});
    json::array peers;
    for (std::size_t i = 0; network.file && i < network.file->peers.size(); ++i)
        peers.emplace_back(network.file->peers[i].text());
    return {{"network", rules.name},
            {"title", rules.currency ? rules.currency->title : rules.name},
            {"unit", unit_of(rules.currency)},
            {"genesis", to_hex_reversed(rules.genesis_hash.view())},
            {"signers", rpc::keys_in_json(rules.signers)},
            {"block_seconds",
             rules.is_signed() ? json::value() : json::value(rules.block_interval_seconds)},
            {"subsidy", in_json(rules.initial_subsidy)},
            {"max_supply", in_json(maximum_supply(rules))},
            {"owners", std::move(owners)},
            {"least_fee_rate", network.file && !rules.currency ? network.file->least_fee_rate : 0},
            {"peer_port", network.peer_port()},
            {"rpc_port", network.call_port()},
            {"folder", network.data_folder().string()},
            {"peers", std::move(peers)}};
}

}  // namespace bezant::cli
