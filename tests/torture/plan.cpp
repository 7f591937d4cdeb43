// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/plan.hpp"

#include <bit>

#include <fmt/format.h>
#include "cli/network/network_file.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "system/files.hpp"
#include "tests/torture/node.hpp"

namespace bezant::torture {

namespace {

constexpr std::size_t nodes_max = 5;
constexpr std::size_t phones_max = 3;

struct Keys {
    keys::WalletSecret secret;
    keys::Keyring keyring{{.coin_type = keys::coin_type_of("tbzt"), .account = 0}};
};

/// The keys of phones follow those of the nodes.
const Keys& keys_of(std::size_t node) {
    static const std::array<Keys, nodes_max + phones_max> all = [] {
        std::array<Keys, nodes_max + phones_max> made;
        for (std::size_t i = 0; i < made.size(); ++i) {
            made[i].secret.entropy.assign(16, static_cast<Byte>(i));
            CHECK(made[i].keyring.unlock(made[i].secret.seed()), "a new keyring takes any seed");
        }
        return made;
    }();
    return all.at(node);
}

WalletPlan plan_of(const keys::WalletFile& file) {
    WalletPlan plan{
        .file = file, .owners = {}, .first_owner = public_key_hash(file.keys.back().keys[0])};
    for (const keys::BranchKeys& branch : file.keys)
        for (const PublicKey& key : branch.keys) plan.owners.insert(public_key_hash(key));
    return plan;
}

WalletPlan wallet_of(std::size_t node, const Parameters& parameters) {
    const Keys& keys = keys_of(node);
    const SealLock cheap{.cost = seal_cost_min, .salt = {}, .nonce = {}};
    return plan_of(
        keys::make_wallet_file(parameters.genesis_hash, keys.keyring, keys.secret, password, cheap)
            .value());
}

void start_on_sample(NodePlan& node, Random& random) {
    std::set<std::filesystem::path> found;
    for (const auto& entry : std::filesystem::directory_iterator{BEZANT_SAMPLES})
        if (std::filesystem::exists(entry.path() / "expected.json")) found.insert(entry.path());
    node.sample =
        *std::next(found.begin(), static_cast<std::ptrdiff_t>(random.below(found.size())));
    const Bytes file = system::read_file(*node.sample / "wallet.bzw", 1'000'000).value();
    node.wallet = plan_of(keys::wallet_file_from_bytes(file).value());
}

Parameters draw_rules(Random& random, std::size_t nodes) {
    const auto number = [&](std::int64_t low, std::int64_t high) {
        return static_cast<std::uint32_t>(draw_size(random, low, high));
    };
    Parameters rules = built_in_parameters("local").value();
    rules.name = "torture";
    rules.coinbase_maturity = number(1, 8);
    rules.halving_interval = number(5, 500);
    rules.future_seconds_max = number(60, 7'200);
    rules.block_bytes_max = random.chance(1, 3) ? number(8'000, 60'000) : rules.block_bytes_max;
    rules.transaction_bytes_max = std::min(rules.transaction_bytes_max, rules.block_bytes_max / 2);
    std::vector<Output> allocation(number(4, 120), {bezants(1), outsider().owner});
    for (std::size_t node = 0; node < nodes; ++node) {
        const PublicKeyHash owner = public_key_hash(keys_of(node).keyring.keys().back().keys[0]);
        for (std::uint32_t coins = random.chance(1, 4) ? 0 : number(1, 60); coins > 0; --coins)
            allocation.push_back({Amount{number(100'000, 1'000'000'000)}, owner});
    }
    set_genesis(rules, static_cast<std::uint32_t>(unix_seconds(start_of_runs) - 1'000),
                rules.target_limit, allocation);
    return rules;
}

/// Each node is linked with an earlier one, so that all are connected.
void draw_links(std::vector<NodePlan>& nodes, Random& random) {
    for (std::size_t node = 1; node < nodes.size(); ++node) {
        const std::size_t parent = random.index_below(node);
        for (std::size_t other = 0; other < node; ++other) {
            if (other != parent && !random.chance(1, 3)) continue;
            const std::uint64_t way = random.below(5);
            if (way <= 2) nodes[node].dials.push_back(other);
            if (way >= 2) nodes[other].dials.push_back(node);
        }
    }
}

void find_loose_coins(Plan& plan) {
    const Transaction& first = plan.parameters.genesis.transactions.front();
    for (std::uint32_t i = 0; i < first.outputs.size(); ++i) {
        if (first.outputs[i].owner == outsider().owner)
            plan.loose_coins.push_back(test::coin_of(first, i, outsider()));
    }
}

Parameters create_network(const Plan& plan, std::vector<std::string> words,
                          const std::string& first_peer, const std::filesystem::path& file) {
    words.insert(words.begin(), {"network", "create", file, "--port", fmt::to_string(peer_port),
                                 "--peer", first_peer});
    std::vector<PublicKeyHash> owners(24, outsider().owner);
    for (std::size_t node = 0; node < plan.nodes.size(); ++node)
        owners.insert(owners.end(), 3,
                      public_key_hash(keys_of(node).keyring.keys().back().keys[0]));
    for (const PublicKeyHash& owner : owners)
        words.insert(words.end(), {"--owner", address_of(owner, "tbzt") + "=5"});
    const Process& process = start_bezant(this_host(), std::move(words));
    while (process.is_running) wait_on(&process);
    return cli::parameters_of(cli::read_network_file(file).value()).value();
}

}  // namespace

SigningKey signing_key(std::size_t number) {
    SecretSeed seed;
    std::ranges::fill(seed.writable(), static_cast<Byte>(number));
    return SigningKey::from_seed(seed);
}

const test::Person& outsider() {
    static const test::Person person{"outsider"};
    return person;
}

void prepare_keys() { (void)keys_of(0); }

PublicKeyHash draw_stranger() {
    PublicKeyHash owner;
    for (Byte& byte : owner.bytes) byte = static_cast<Byte>(luck().next());
    return owner;
}

std::int64_t draw_size(Random& random, std::int64_t low, std::int64_t high) {
    const auto bits = [](std::int64_t value) {
        return static_cast<std::int64_t>(std::bit_width(static_cast<std::uint64_t>(value)));
    };
    const std::int64_t top = std::int64_t{1} << random.between(bits(low), bits(high));
    return random.between(std::max(low, top / 2), std::min(high, top - 1));
}

Plan draw_plan(Random random) {
    Plan plan;
    plan.nodes.resize(random.chance(1, 8) ? nodes_max : 2 + random.below(3));
    const bool has_sample = random.chance(1, 10);
    plan.parameters =
        has_sample ? built_in_parameters("local").value() : draw_rules(random, plan.nodes.size());
    for (std::size_t i = 0; i < plan.nodes.size(); ++i) {
        NodePlan& node = plan.nodes[i];
        if (i == 0 || random.chance(3, 4)) node.wallet = wallet_of(i, plan.parameters);
        node.address = 0x0a00'0001 + (static_cast<std::uint32_t>(i + 1) << 16U);
        node.finds_peers = random.chance(1, 4);
        node.has_index = random.chance(1, 2);
        node.has_mining_thread = random.chance(1, 6);
    }
    if (has_sample) start_on_sample(plan.nodes.back(), random);
    draw_links(plan.nodes, random);
    find_loose_coins(plan);
    const std::int64_t length = draw_size(random, 60, 400) * 1'000;
    plan.length = milliseconds(length);
    plan.block_gap = milliseconds(length / random.between(5, 40));
    plan.payment_gap = milliseconds(length / random.between(4, 20));
    plan.fault_gap = milliseconds(length / random.between(4, 24));
    return plan;
}

Plan draw_term(Random random, const std::filesystem::path& file) {
    Plan plan;
    plan.is_term = true;
    plan.nodes.resize(random.chance(1, 8) ? nodes_max : 3 + random.below(2));
    const std::int64_t interval = draw_size(random, 2, 60);
    plan.hash_rate = 30.0 / static_cast<double>(interval);
    // All are on a LAN, or have public addresses of one campus, or share one.
    const bool is_public = random.chance(1, 2);
    const bool is_old_file = random.stream("schedule").chance(1, 4);
    std::vector<std::string> rules{"--block-seconds", fmt::to_string(interval),
                                   "--hash-rate",     fmt::to_string(plan.hash_rate),
                                   "--schedule",      is_old_file ? "realtime" : "bounded"};
    Random club = random.stream("signers");
    const bool is_signed = club.chance(1, 3);
    if (is_signed) {
        const std::size_t signers = 1 + club.index_below(4);
        plan.nodes.resize(std::max<std::size_t>(3, signers + 1));
        rules.clear();
        for (std::size_t i = 0; i < signers; ++i)
            rules.insert(rules.end(), {"--signer", to_hex(signing_key(i).public_key().view())});
    }
    plan.parameters = create_network(plan, rules, is_public ? "11.1.0.1" : "10.1.0.1", file);
    find_loose_coins(plan);
    const bool fills_pools = !is_signed && random.chance(1, 8);
    if (fills_pools)
        plan.coins_to_fill_pools.assign(plan.loose_coins.begin() + 10, plan.loose_coins.end());
    plan.coin_of_customer = plan.loose_coins[9];
    plan.loose_coins.resize(9);
    for (std::uint32_t i = 0; i < plan.nodes.size(); ++i) {
        NodePlan& node = plan.nodes[i];
        node.is_behind_nat = is_public && i >= 2 && random.chance(2, 3);
        node.address = (is_public && !node.is_behind_nat ? 0x0b01'0001 : 0x0a01'0001) + i;
        node.has_small_pool = fills_pools && (i == 0 || random.chance(1, 2));
        node.has_mining_thread = !is_signed;
        node.has_shopkeeper = !is_signed && i == 2;
        if (i == 0 || node.has_shopkeeper || random.chance(1, 2))
            node.wallet = wallet_of(i, plan.parameters);
    }
    plan.length = seconds(400 * interval);
    plan.block_gap = seconds(10 * interval);
    plan.payment_gap = seconds(is_signed ? 60 + interval : 100 + 30 * interval);
    return plan;
}

// One server is sure to be there in the end. In a term it is the miner, which can be dialled.
void draw_phones(Plan& plan, Random random) {
    if (!random.chance(1, 3)) return;
    const std::size_t steady = plan.is_term ? 1 : random.index_below(plan.nodes.size());
    for (std::size_t i = 0, count = 1 + random.index_below(phones_max); i < count; ++i) {
        const Keys& keys = keys_of(nodes_max + i);
        PhonePlan& phone = plan.phones.emplace_back(&keys.secret, &keys.keyring);
        for (std::size_t number = 0; number < plan.nodes.size(); ++number) {
            NodePlan& node = plan.nodes[number];
            if (number != steady && (node.is_behind_nat || random.chance(1, 2))) continue;
            node.serves_wallets = node.has_index = true;
            node.keeps_index = number == steady;
            phone.servers.push_back(number);
        }
    }
}

}  // namespace bezant::torture
