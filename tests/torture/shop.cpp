// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/shop.hpp"

#include <fmt/format.h>

#include "core/ledger/address.hpp"

namespace bezant::torture {

namespace {

PublicKeyHash owner_of(std::string_view address) {
    return owner_of_address(address, "tbzt").value();
}

}  // namespace

Shops::Shops(World& world) : world_(world) {
    for (Node& node : world.nodes) {
        if (!node.plan.wallet || node.plan.has_shopkeeper) continue;
        Shop& shop = shops_.emplace_back(node, 1 + luck().below(4));
        world.repeat(world.plan.block_gap * luck().between(1, 4), [&shop] { poll(shop); });
    }
}

std::optional<PublicKeyHash> Shops::new_address() {
    Shop& shop = luck().pick(shops_);
    const std::string label = fmt::format("order {}", ++orders_);
    const Answer address = shop.node.call(luck().chance(1, 2) ? "getlabeladdress" : "getnewaddress",
                                          json::array{label});
    if (!address) return std::nullopt;
    const PublicKeyHash owner = owner_of(address.text());
    if (!shop.labels.emplace(owner, label).second)
        broken(Promise::loss, fmt::format("{} hands out {} again", shop.node.name, address.text()));
    return owner;
}

bool Shops::poll(Shop& shop) {
    constexpr int unknown_block = -5;
    const Answer news =
        shop.node.call("listsinceblock", json::array{shop.last_block, shop.confirmations});
    if (news.error == unknown_block && !shop.last_block.empty()) {
        if (shop.node.lost_stores() == 0)
            broken(Promise::loss, shop.node.name + " has forgotten the block " + shop.last_block);
        shop.last_block.clear();
        shop.deposits.clear();
        return poll(shop);
    }
    if (!news) return false;
    for (const char* list : {"removed", "transactions"}) {
        for (const json::value& entry : items_of(news[list])) {
            if (text_in(entry, "category") != "receive") continue;
            const OutPoint deposit{
                fixed_from_hex_reversed<TransactionId>(text_in(entry, "txid")).value(),
                static_cast<std::uint32_t>(integer_of(member_of(entry, "vout")))};
            shop.deposits.erase(deposit);
            if (integer_of(member_of(entry, "confirmations")) <= 0) continue;
            shop.deposits[deposit] = {amount_from_json(member_of(entry, "amount")).value(),
                                      owner_of(text_in(entry, "address"))};
        }
    }
    shop.last_block = text_in(news.value, "lastblock");
    return true;
}

bool Shops::poll_all() { return std::ranges::all_of(shops_, poll); }

void Shops::check(Shop& shop, const Recount& recount) {
    const std::string& name = shop.node.name;
    for (const auto& [deposit, output] : shop.deposits) {
        const auto real = recount.outputs.find(deposit);
        if (real == recount.outputs.end() || real->second != output ||
            !shop.node.plan.wallet->owners.contains(output.owner))
            broken(Promise::poller,
                   fmt::format("{} told wrongly of {}", name, hash_text(deposit.transaction)));
    }
    for (const auto& [owner, label] : shop.labels) {
        for (auto [paid, end] = recount.paid.equal_range(owner); paid != end; ++paid) {
            if (!shop.deposits.contains(paid->second))
                broken(Promise::poller, fmt::format("{} never told of {}", name,
                                                    hash_text(paid->second.transaction)));
            world_.count(Counted::deposit);
        }
        const Answer about =
            shop.node.call("getaddressinfo", json::array{world_.address_of(owner)});
        if (about["labels"] != json::value(json::array{label}))
            broken(Promise::loss, fmt::format("{} has lost the label '{}'", name, label));
    }
}

void Shops::check(const Recount& recount) {
    for (Shop& shop : shops_) check(shop, recount);
}

}  // namespace bezant::torture
