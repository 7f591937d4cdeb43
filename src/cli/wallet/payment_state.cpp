// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/payment_state.hpp"

#include <fmt/format.h>

#include <chrono>
#include <thread>

#include <cstdio>
#include "cli/client/node_answer.hpp"
#include "cli/common/fitted_text.hpp"

namespace bezant::cli {
namespace {

/// After this time a node, too, reports that payments wait for signers.
constexpr std::chrono::seconds finality_wait_max{3};

bool is_pending(const json::value& item) { return text_in(item, "status") == "waiting"; }

std::string progress_text(const json::value& item, bool is_signed) {
    if (item.is_null()) return "The payment was sent. 'bezant wallet history' shows its state.\n";
    if (!is_pending(item)) return fmt::format("The payment is not final: {}.\n", state_text(item));
    return is_signed ? "The payment is pending: the signers have not signed it yet. Do not pay "
                       "again; 'bezant wallet history' shows when it is final.\n"
                     : "The payment is pending until a miner puts it into a block.\n";
}

}  // namespace

std::string state_text(const json::value& item) {
    const std::string status = text_in(item, "status");
    if (member_of(item, "undone") == json::value(true))
        return "undone: its block has left the chain, but it may be confirmed again";
    if (status == "waiting") return "pending";
    if (status == "lost") return "LOST: it cannot be confirmed on this chain";
    if (status == "abandoned") return "abandoned";
    if (member_of(item, "final") == json::value(true)) return "final";
    const auto count = count_in(item, "confirmations");
    // An older node does not weigh them.
    const auto weighed = item.as_object().contains("weighed_confirmations")
                             ? count_in(item, "weighed_confirmations")
                             : count;
    return fmt::format("{} confirmation{}{}", count, count == 1 ? "" : "s",
                       weighed < count && weighed < safe_confirmations
                           ? fmt::format(", counted as {}", weighed)
                           : "");
}

void say_finality(WalletBackend& wallet, std::span<const TransactionId> ids) {
    if (ids.empty()) return;
    std::fflush(stdout);
    const bool is_signed = wallet.is_signed();
    const auto end = std::chrono::steady_clock::now() + finality_wait_max;
    for (const TransactionId& id : ids) {
        json::value item = wallet.payment(id);
        for (std::chrono::milliseconds pause{5};
             is_signed && is_pending(item) && std::chrono::steady_clock::now() < end;
             pause = std::min(2 * pause, std::chrono::milliseconds{250})) {
            std::this_thread::sleep_for(pause);
            wallet.fetch_news(end);
            item = wallet.payment(id);
        }
        if (member_of(item, "final") != json::value(true))
            return say_aside(progress_text(item, is_signed));
    }
    say_aside(ids.size() == 1 ? "The payment is final.\n" : "The payments are final.\n");
}

}  // namespace bezant::cli
