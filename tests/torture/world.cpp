// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/world.hpp"

#include <fmt/format.h>

#include "core/ledger/address.hpp"
#include "core/ledger/ledger_file.hpp"
#include "system/files.hpp"
#include "tests/torture/audit.hpp"
#include "tests/torture/faults.hpp"
#include "tests/torture/payers.hpp"
#include "tests/torture/phone_owners.hpp"
#include "tests/torture/shop.hpp"
#include "tests/torture/shopkeeper.hpp"
#include "tests/torture/term.hpp"

namespace bezant::torture {

namespace {

/// The time from the end of all faults until all nodes have one tip and no payment waits.
constexpr Duration agreement_time_max = seconds(1'200);

/// Nodes learn the drawn rules from a ledger file without blocks.
std::string write_network(const Parameters& parameters, const std::filesystem::path& folder) {
    Bytes file;
    LedgerWriter{parameters, 0,
                 [&](ByteView bytes) { file.insert(file.end(), bytes.begin(), bytes.end()); }}
        .finish();
    CHECK(system::write_file(folder / "network.bzt", file), "the real disk has room");
    return folder / "network.bzt";
}

/// Says what keeps a node from agreeing on this tip; nothing if it does.
std::optional<std::string> disagreement(Node& node, const Answer& tip) {
    if (node.plan.has_mining_thread && !node.call("setmining", json::array{0}))
        return node.name + " is down";
    const Answer own = node.call("getbestblockhash");
    if (!own || !tip || own.value != tip.value) return node.name + " has another tip, or none";
    const Answer pool = node.call("getrawmempool");
    if (!pool || !items_of(pool.value).empty())
        return fmt::format("{} has in its mempool {}", node.name,
                           json_text(pool.value).substr(0, 200));
    if (node.is_indexing() &&
        member_of(node.call("getindexinfo")["addressindex"], "synced") != true)
        return "the index of " + node.name + " is not complete";
    if (!node.plan.wallet) return std::nullopt;
    const Answer wallet = node.call("getwalletinfo");
    const Answer newest = node.call("listtransactions", json::object{{"count", 1}});
    if (!wallet || !newest || wallet["scanning"] == true)
        return "the wallet of " + node.name + " is not complete";
    for (const json::value& payment : items_of(newest.value)) {
        if (text_in(payment, "status") == "waiting")
            return fmt::format("{} waits in the wallet of {}", text_in(payment, "txid"), node.name);
    }
    return std::nullopt;
}

/// Only one node mines, so every payment must reach it.
void await_agreement(World& world, Shops& shops, Payers& payers, PhoneOwners& phones,
                     Time healed_at) {
    Node& miner = world.any_node();
    for (Duration gap = seconds(2);; gap = std::min(gap + seconds(1), seconds(20))) {
        // If all stores were lost, wallets wait until the chain is as long as it was.
        world.mine(miner, now() - healed_at < seconds(300) ? 1 : 10);
        sleep_for(gap);
        const Answer tip = miner.call("getbestblockhash");
        for (Node& node : world.nodes) payers.follow_advice(node);
        phones.follow_advice();
        std::optional<std::string> why;
        for (Node& node : world.nodes)
            if (auto own = disagreement(node, tip)) why = std::move(own);
        if (auto own = phones.disagreement(tip); own && !why) why = std::move(own);
        if (!why && !shops.poll_all()) why = "listsinceblock gets an error";
        if (!why) break;
        if (now() - healed_at > agreement_time_max) broken(Promise::agreement, *why);
    }
    world.outcome.until_agreement = now() - healed_at;
}

void mine_during_faults(World& world) {
    world.repeat(world.plan.block_gap, [&] {
        world.mine(world.any_node(), luck().chance(1, 6) ? 2 + luck().below(8) : 1);
    });
    sleep_for(world.plan.length);
}

}  // namespace

void World::repeat(Duration gap, std::function<void()> action) {
    users.push_back(&start_thread([this, gap, action = std::move(action)] {
        while (!is_healed && !wait_on(&is_healed, now() + luck().exponential(gap)) && !is_healed) {
            await_meeting();
            action();
        }
    }));
}

std::string World::address_of(const PublicKeyHash& owner) const {
    return bezant::address_of(owner, plan.parameters.address_prefix);
}

void World::mine(Node& node, std::uint64_t blocks) {
    const NodePlan& paid = any_node().plan;
    const PublicKeyHash owner =
        address_of_phone().value_or(paid.wallet ? paid.wallet->first_owner : outsider().owner);
    node.call("generatetoaddress", json::array{blocks, address_of(owner)});
}

void run_seed(std::uint64_t seed, bool is_term, const std::filesystem::path& folder,
              bool is_verbose, Outcome& outcome) {
    const Random random{seed};
    begin_simulation(random.stream("machine"), start_of_runs, *new Host);
    // Threads that never end refer to all of this.
    World& world = *new World{is_term ? draw_term(random.stream("plan"), folder / "club.toml")
                                      : draw_plan(random.stream("plan")),
                              folder, is_verbose, outcome};
    draw_phones(world.plan, random.stream("phones"));
    const Parameters& rules = world.plan.parameters;
    say("all",
        fmt::format("seed {}: {} nodes, {}, blocks of at most {} bytes, rewards mature "
                    "after {} blocks",
                    seed, world.plan.nodes.size(),
                    is_term
                        ? fmt::format("a term with blocks of {} s", rules.block_interval_seconds)
                        : fmt::format("{} s of faults", world.plan.length.microseconds / 1'000'000),
                    rules.block_bytes_max, rules.coinbase_maturity));
    world.network =
        is_term ? (folder / "club.toml").native() : write_network(world.plan.parameters, folder);
    for (std::size_t i = 0; i < world.plan.nodes.size(); ++i) world.nodes.emplace_back(world, i);
    if (!is_term) start_faults(world);
    for (Node& node : world.nodes) start_thread([&node] { node.operate(); });
    Shops shops{world};
    Payers payers{world, shops};
    Audit audit{world};
    PhoneOwners& phones = *new PhoneOwners{world};
    std::optional<Shopkeeper> keeper;
    if (rules.is_signed()) {
        live_signed_term(world);
    } else {
        is_term ? live_term(world, keeper.emplace(world)) : mine_during_faults(world);
    }
    const Time healed_at = now();
    heal(world);
    for (std::size_t i = 0; i < world.users.size(); ++i)
        while (world.users[i]->is_alive()) wait_on(world.users[i]);
    phones.wake_all();
    await_agreement(world, shops, payers, phones, healed_at);
    const Recount recount = audit.check_all();
    shops.check(recount);
    payers.check(recount);
    phones.check(recount);
    if (keeper) keeper->check(recount);
    world.any_node().retire();
    for (Node& node : world.nodes) node.check_memory();
    world.count(Counted::block, recount.height);
    world.count(Counted::payment, recount.payments.size());
    outcome.simulated = now() - start_of_runs;
    outcome.digest = trace().mix();
}

}  // namespace bezant::torture
