// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/audit.hpp"

#include <fmt/format.h>

namespace bezant::torture {

namespace {

std::uint64_t units_of(const json::value& amount) { return amount_from_json(amount).value().value; }

void check_peers(Node& node) {
    const Answer peers = node.call("getpeerinfo");
    for (const json::value& peer : items_of(peers.value)) {
        if (integer_of(member_of(peer, "banscore")) != 0 &&
            !text_in(peer, "addr").ends_with(bad_mark))
            broken(Promise::blame, fmt::format("{} blames {}", node.name, json_text(peer)));
    }
}

std::string line_of(const std::string& id, std::int64_t index, std::uint64_t units,
                    std::int64_t depth) {
    return fmt::format("{}:{} of {} units with {} confirmations", id, index, units, depth);
}

void check_wallet_coins(const Node& node, const Answer& listed, const Recount& recount) {
    std::set<std::string> counted;
    std::set<std::string> said;
    for (const auto& [at, coin] : recount.coins) {
        if (!node.plan.wallet->owners.contains(coin.output.owner)) continue;
        counted.insert(line_of(hash_text(at.transaction), at.index, coin.output.amount.value,
                               recount.height - coin.height + 1));
    }
    for (const json::value& coin : items_of(listed.value)) {
        const std::int64_t depth = integer_of(member_of(coin, "confirmations"));
        if (depth == 0) continue;
        said.insert(line_of(text_in(coin, "txid"), integer_of(member_of(coin, "vout")),
                            units_of(member_of(coin, "amount")), depth));
    }
    for (const std::string& coin : counted)
        if (said.erase(coin) == 0)
            broken(Promise::wallet, fmt::format("{} lacks {}", node.name, coin));
    if (!said.empty())
        broken(Promise::wallet, fmt::format("{} invents {}", node.name, *said.begin()));
}

/// Holds only when no payment waits.
void check_balance(Node& node, const Recount& recount, std::uint32_t maturity) {
    std::map<std::string, std::uint64_t> counted{
        {"trusted", 0}, {"change", 0}, {"untrusted_pending", 0}, {"immature", 0}};
    for (const auto& [at, coin] : recount.coins) {
        if (!node.plan.wallet->owners.contains(coin.output.owner)) continue;
        const bool is_young = coin.is_reward && recount.height + 1 - coin.height < maturity;
        counted[is_young ? "immature" : "trusted"] += coin.output.amount.value;
    }
    const Answer balances = node.call("getbalances");
    for (const auto& [part, units] : counted) {
        if (balances && units_of(member_of(balances["mine"], part)) == units) continue;
        broken(Promise::wallet, fmt::format("{} should have {} units {}, and says {}", node.name,
                                            units, part, json_text(balances.value)));
    }
}

void check_index(const Node& node, const PublicKeyHash& owner, const Answer& said,
                 const Recount& recount) {
    std::uint64_t units = 0;
    for (const auto& [at, coin] : recount.coins)
        if (coin.output.owner == owner) units += coin.output.amount.value;
    if (units_of(said["balance"]) == units) return;
    broken(Promise::coins, fmt::format("the index of {} should have {} units, and says {}",
                                       node.name, units, json_text(said.value)));
}

}  // namespace

Audit::Audit(World& world) : world_(world) {
    world.repeat(microseconds(world.plan.length.microseconds / 8), [this] {
        for (Node& node : world_.nodes) check_peers(node);
        (void)check(world_.any_node());
    });
}

void Audit::check_coins(const Node& node, const Answer& set, const Recount& recount) {
    std::uint64_t units = 0;
    for (const auto& [at, coin] : recount.coins) units += coin.output.amount.value;
    const std::string hash = text_in(set.value, "hash_serialized");
    const auto first = hash_of_coins_.emplace(text_in(set.value, "bestblock"), hash).first;
    if (first->second == hash && units_of(set["total_amount"]) == units &&
        std::cmp_equal(integer_of(set["txouts"]), recount.coins.size()))
        return;
    broken(
        Promise::coins,
        fmt::format("{} should have {} coins of {} units with the hash {}, and says {}", node.name,
                    recount.coins.size(), units, first->second, json_text(set.value)));
}

/// Bans a host that does not exist, and looks for that ban ever after.
void Audit::check_ban(Node& node) {
    const std::uint64_t lost_stores = node.lost_stores();
    const auto earlier = has_banned_.find(&node);
    if (earlier == has_banned_.end() || earlier->second != lost_stores) {
        if (node.call("setban", json::array{"192.0.2.7", "add", 100'000'000}))
            has_banned_[&node] = lost_stores;
        return;
    }
    const Answer bans = node.call("listbanned");
    if (bans && node.lost_stores() == lost_stores && !json_text(bans.value).contains("192.0.2.7"))
        broken(Promise::loss, node.name + " has forgotten a ban");
}

std::optional<Recount> Audit::check(Node& node) {
    check_ban(node);
    const std::uint64_t life = node.lives();
    const std::uint64_t lost_stores = node.lost_stores();
    const Answer set = node.call("gettxoutsetinfo");
    if (!set || node.lost_stores() != lost_stores) return std::nullopt;
    node.reported(integer_of(set["height"]));
    const std::string tip = text_in(set.value, "bestblock");
    const NodePlan& other = world_.any_node().plan;
    const PublicKeyHash owner = other.wallet ? other.wallet->first_owner : outsider().owner;
    const Answer indexed = node.call("getaddressbalance", json::array{world_.address_of(owner)});
    const Answer wallet = node.call("getwalletinfo");
    const Answer coins = node.call("listunspent");
    if (node.call("getbestblockhash").value != json::value(tip) || node.lives() != life)
        return std::nullopt;
    auto recount = world_.ledger.recount(node, tip);
    if (!recount) return std::nullopt;
    check_coins(node, set, *recount);
    if (indexed) check_index(node, owner, indexed, *recount);
    if (wallet && coins && wallet["scanning"] == false) check_wallet_coins(node, coins, *recount);
    world_.count(Counted::recount);
    return recount;
}

Recount Audit::check_all() {
    std::optional<Recount> recount;
    for (Node& node : world_.nodes) {
        check_peers(node);
        recount = check(node);
        if (!recount) broken(Promise::agreement, node.name + " has left the agreed tip");
        if (node.plan.wallet)
            check_balance(node, *recount, world_.plan.parameters.coinbase_maturity);
    }
    return *std::move(recount);
}

}  // namespace bezant::torture
