// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/payment_state.hpp"

#include <fmt/format.h>

#include <chrono>
#include <thread>

#include <cstdio>
#include "cli/common/fitted_text.hpp"

namespace bezant::cli {
namespace {

/// A command waits this long for the signers. After the same time a node reports them as late.
constexpr std::chrono::seconds finality_wait_max{3};

bool is_pending(const std::optional<rpc::PaymentProgress>& item) {
    return item && item->status == PaymentStatus::waiting;
}

std::string progress_text(const std::optional<rpc::PaymentProgress>& item, bool is_signed) {
    if (!item) return "The payment was sent. 'bezant wallet history' shows its state.\n";
    if (!is_pending(item)) return fmt::format("The payment is not final: {}.\n", state_text(*item));
    return is_signed ? "The payment is pending: the signers have not signed it yet. Do not pay "
                       "again; 'bezant wallet history' shows when it is final.\n"
                     : "The payment is pending until a miner puts it into a block.\n";
}

}  // namespace

std::string state_text(const rpc::PaymentProgress& item) {
    if (item.undone.value_or(false))
        return "undone: its block has left the chain, but it may be confirmed again";
    if (item.stuck.value_or(false))
        return "stuck: no mempool has it, but it may still be confirmed";
    if (item.status == PaymentStatus::waiting) return "pending";
    if (item.status == PaymentStatus::lost) return "LOST: it cannot be confirmed on this chain";
    if (item.status == PaymentStatus::abandoned) return "abandoned";
    if (item.final) return "final";
    const std::int64_t count = item.confirmations;
    // Weighed confirmations count a block with unusually little work as less than one.
    const std::uint32_t weighed = item.weighed_confirmations;
    return fmt::format("{} confirmation{}{}", count, count == 1 ? "" : "s",
                       weighed < count && weighed < safe_confirmations
                           ? fmt::format(", counted as {}", weighed)
                           : "");
}

std::optional<rpc::PaymentProgress> await_block(WalletBackend& wallet, const TransactionId& id,
                                                std::chrono::steady_clock::time_point end) {
    auto item = wallet.payment(id);
    for (std::chrono::milliseconds pause{5};
         is_pending(item) && std::chrono::steady_clock::now() < end;
         pause = std::min(2 * pause, std::chrono::milliseconds{250})) {
        std::this_thread::sleep_for(pause);
        wallet.fetch_news(end);
        item = wallet.payment(id);
    }
    return item;
}

// Merges coins by payments to the wallet itself, until one payment can spend all confirmed ones.
Result<void> gather_coins(WalletBackend& wallet) {
    while (wallet.coin_count() > coins_of_payment_max) {
        TransactionId id;
        if (auto merged = wallet.pay_itself({}, [&](const MadePayment& made) { id = made.txid; });
            !merged)
            return merged;
        std::ignore = await_block(wallet, id, std::chrono::steady_clock::now() + finality_wait_max);
    }
    return {};
}

void say_finality(WalletBackend& wallet, std::span<const TransactionId> ids) {
    if (ids.empty()) return;
    std::fflush(stdout);
    const auto chain = wallet.chain();
    if (!chain) return say_aside(progress_text(std::nullopt, false));
    const bool is_signed = chain->is_signed;
    const auto end =
        std::chrono::steady_clock::now() + (is_signed ? finality_wait_max : std::chrono::seconds{});
    for (const TransactionId& id : ids)
        if (const auto item = await_block(wallet, id, end); !item || !item->final)
            return say_aside(progress_text(item, is_signed));
    say_aside(ids.size() == 1 ? "The payment is final.\n" : "The payments are final.\n");
}

}  // namespace bezant::cli
