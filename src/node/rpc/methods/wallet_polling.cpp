// SPDX-License-Identifier: Apache-2.0
// What has happened to the wallet since a block.
#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>
#include <ranges>

#include "node/rpc/chain_lookup.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/wallet_entries.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"

namespace bezant::rpc {

namespace {

using WalletPayments = std::vector<const PaymentFacts*>;

/// The entries of payments that are given newest first, with the oldest entry first.
json::array entries_of_all(const Call& call, const node::NodeWallet& wallet,
                           const WalletPayments& payments) {
    json::array list;
    for (const PaymentFacts* payment : payments)
        for (json::object& entry : entries_of(call, wallet, payment, {}))
            list.emplace_back(std::move(entry));
    std::ranges::reverse(list);
    return list;
}

/// The wallet's payments in the blocks from this one down to the best chain, newest first.
WalletPayments removed_since(const Call& call, const node::NodeWallet& wallet, BlockIndex block) {
    const BlockTree& blocks = call.node.archive().blocks();
    WalletPayments payments;
    for (; !call.node.participant().chain().is_on_best_chain(block); block = blocks[block].parent) {
        const BlockNode& stale = blocks[block];
        for (const auto& seen :
             std::views::reverse(wallet.scanner().graph().seen(stale.height, next(stale.height)))) {
            const Sighting here{stale.height, seen.position, stale.hash, stale.header.time};
            if (seen.payment->sightings.contains(here) && wallet.books().item_of(seen.payment))
                payments.push_back(seen.payment);
        }
    }
    return payments;
}

/// The block to name in the next call, if payments count as final after so many confirmations.
std::string last_block(const Call& call, std::uint32_t confirmations) {
    const LocalChain& chain = call.node.participant().chain();
    const std::uint32_t height = chain.height().value;
    const BlockIndex block =
        chain.block_at(Height{height + 1 - std::min(confirmations, height + 1)});
    return shown_hash(call.node.archive().blocks()[block].hash);
}

/// The block of the first argument, or nothing if that is missing or empty.
Result<std::optional<BlockIndex>, RpcError> last_known_block(const Call& call) {
    if (!call.arguments.has(0) || call.arguments.text(0).empty()) return std::nullopt;
    const auto hash = fixed_from_hex_reversed<BlockHash>(call.arguments.text(0));
    if (hash) return find_block(call.node, *hash);
    return fail(ErrorCode::invalid_parameter,
                fmt::format("parameter 'blockhash': expected {}", to_text(ParameterType::hash)));
}

Answer list_since_block(const Call& call) {
    const auto found = wallet_to_show(call);
    if (!found) return unexpected{found.error()};
    const node::NodeWallet& wallet = **found;
    if (call.arguments.number(1) == 0) {
        return fail(ErrorCode::invalid_parameter,
                    "parameter 'target_confirmations': got 0, expected at least 1");
    }
    const auto known = last_known_block(call);
    // A node that lacks blocks cannot tell whether the caller's block has left the chain.
    const bool is_elsewhere =
        known ? *known && !call.node.participant().chain().is_on_best_chain(**known)
              : known.error().code == ErrorCode::invalid_address_or_key;
    const WalletState state = wallet.state();
    const bool lacks_blocks =
        state == WalletState::catching_up || wallet.scanner().state() == WalletState::unsure;
    if (state == WalletState::scanning || (lacks_blocks && is_elsewhere))
        return unexpected{not_up_to_date(wallet)};
    if (!known) return unexpected{known.error()};
    const std::uint32_t final = wanted_confirmations(call, wallet, 1, 4);
    WalletPayments recent;
    WalletPayments removed;
    if (*known) {
        const BlockTree& blocks = call.node.archive().blocks();
        const BlockIndex fork = blocks.fork_point(**known, call.node.participant().chain().tip());
        recent = wallet.books().since(blocks.height_of(fork), final);
        if (call.arguments.flag(3)) removed = removed_since(call, wallet, **known);
    } else {
        wallet.books().visit_history(nullptr, [&](const PaymentFacts* payment) {
            recent.push_back(payment);
            return true;
        });
    }
    return json::object{{"transactions", entries_of_all(call, wallet, recent)},
                        {"removed", entries_of_all(call, wallet, removed)},
                        {"lastblock", last_block(call, final)}};
}

}  // namespace

std::vector<Method> wallet_polling_methods() {
    using enum ParameterType;
    return {
        {"listsinceblock",
         "Wallet",
         "Lists the wallet's payments that were confirmed after a block, and those that are not "
         "confirmed, unless they conflict with a payment in that block or an earlier one",
         {{"blockhash", text,
           "hash of the block; without it, or with \"\", all payments are listed", "null"},
          {"target_confirmations", number,
           "number of confirmations at which the caller treats a payment as final", "1"},
          without_effect("include_watchonly", boolean, "false"),
          {"include_removed", boolean, "whether to fill `removed`", "true"},
          weighs_confirmations},
         "An object: `transactions` and `removed`, lists as listtransactions returns them with "
         "`label`, and `lastblock` (the hash to give in the next call, so that no payment is "
         "missed that is not final yet). `removed` has the payments of blocks that left the best "
         "chain, if `blockhash` is one of these, in their present state.",
         {no_wallet,
          {ErrorCode::wallet_error,
           "the wallet is still reading blocks, or the node downloads them again"},
          {ErrorCode::invalid_address_or_key,
           "the node knows no block with this hash, such as a stale block after its store was "
           "rebuilt: call with \"\""},
          {ErrorCode::invalid_parameter, "`blockhash` is no hash, or `target_confirmations` is 0"}},
         "",
         list_since_block}};
}

}  // namespace bezant::rpc
