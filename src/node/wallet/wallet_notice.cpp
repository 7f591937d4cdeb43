// SPDX-License-Identifier: Apache-2.0
#include "node/wallet/wallet_notice.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/currency.hpp"
#include "wallet/keys/coin_choice.hpp"

namespace bezant::node {

namespace {

/// Returns "ID, which pays you AMOUNT from ADDRESS", or "ID, which spends AMOUNT to ADDRESS".
std::string described(const WalletPayment& payment, const Parameters& network) {
    const bool we_pay = payment.sent > Amount{};
    const Amount cost{payment.sent.value - std::min(payment.sent, payment.received).value};
    std::string text = fmt::format("{}, which {} {}", to_hex_reversed(payment.id.view()),
                                   we_pay ? "spends" : "pays you",
                                   money_text(we_pay ? cost : payment.received, network.currency));
    if (payment.counterparts.empty()) return text;
    return text + (we_pay ? " to " : " from ") +
           address_of(payment.counterparts.front().owner, network.address_prefix);
}

std::string why_lost(const HistoryItem& item, const Parameters& network) {
    if (item.payment.kind == PaymentKind::coinbase) return "its block has left the chain";
    if (item.rivals.empty()) return "its coins are not on the chain";
    return fmt::format("its coins {}were spent by, or disappeared with, {}",
                       network.currency ? "or ids " : "",
                       to_hex_reversed(item.rivals.front().view()));
}

}  // namespace

std::string_view to_text(Obstacle::Kind kind) {
    // The names are in the order of the enumerators.
    constexpr std::array names{"expired", "fee_too_low", "dust", "missing_coin"};
    return names.at(static_cast<std::size_t>(kind));
}

std::string advice_on(const TransactionId& payment, const Obstacle& obstacle) {
    const std::string abandon =
        fmt::format("abandon it with 'bezant rpc abandontransaction {}' and the node's --data",
                    to_hex_reversed(payment.view()));
    if (obstacle.kind == Obstacle::Kind::expired)
        return "a payment has waited for two weeks, and is no longer submitted; " + abandon +
               "; its payer can then pay the same amount to the same address again";
    if (obstacle.kind == Obstacle::Kind::missing_coin)
        return "a payment spends a coin that has left the chain, but may come back; ask the payer "
               "to open her wallet, and only if that calls the payment lost, " +
               abandon;
    if (obstacle.kind == Obstacle::Kind::dust) {
        return fmt::format(
            "peers may refuse a payment with an output below {} BZT; if it is not confirmed, {}, "
            "and pay at least that much to the same address",
            to_text(keys::dust_limit(obstacle.fee_rate)), abandon);
    }
    return fmt::format(
        "peers refuse a payment, because they demand {0} units a byte (is there a newer network "
        "file?); {1}, and pay the same amount to the same address again with a fee rate of {0}",
        obstacle.fee_rate, abandon);
}

std::optional<std::string> warning_of(const WalletNotice& notice, const Parameters& network) {
    using enum PaymentStatus;
    const HistoryItem& item = notice.item;
    const auto warning = [&](std::string_view title, const std::string& why) {
        return fmt::format("{}: {}: {}", title, described(item.payment, network), why);
    };
    if (notice.kind == WalletNotice::Kind::double_spend_attempted) {
        return warning("ATTEMPTED DOUBLE SPEND", "another payment tries to spend the same coins, " +
                                                     to_hex_reversed(item.rivals.front().view()));
    }
    if (notice.kind == WalletNotice::Kind::stuck) {
        return warning(
            notice.obstacle.kind == Obstacle::Kind::expired ? "PAYMENT EXPIRED" : "PAYMENT STUCK",
            advice_on(item.payment.id, notice.obstacle));
    }
    // Of coinbases lost together, the first has their count and the rest 0. Other notices have 1.
    if (notice.lost_rewards == 0) return std::nullopt;
    if (notice.lost_rewards > 1)
        return warning("PAYMENT LOST",
                       fmt::format("it is one of {} rewards whose blocks have left the chain",
                                   notice.lost_rewards));
    if (item.status == lost) return warning("PAYMENT LOST", why_lost(item, network));
    if (notice.before == confirmed && item.status != confirmed)
        return warning("PAYMENT UNDONE", "its block has left the chain");
    if ((notice.before == lost || notice.before == abandoned) && item.status != abandoned) {
        return warning(
            "PAYMENT IS BACK",
            fmt::format("it was {}, and is {} now", to_text(*notice.before), to_text(item.status)));
    }
    return std::nullopt;
}

}  // namespace bezant::node
