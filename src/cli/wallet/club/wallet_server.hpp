// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/club_chain.hpp"
#include "wallet/light/messages.hpp"
#include "wallet/light/redemption.hpp"

namespace bezant::cli {

/// Asks one server of wallets about addresses that the wallet does not watch.
class WalletServer {
public:
    WalletServer(std::string url, const BlockHash& genesis)
        : url_(std::move(url)), genesis_(genesis) {}

    /// Offers a payment that spends a coin of a voucher, as a member's phone would.
    [[nodiscard]] Result<light::Redeemed> redeem(const Transaction& redemption) const;

    /// Is a ChainSource. The wallet must know that `last` is on its chain.
    [[nodiscard]] Result<FetchedPayments> payments_of(std::span<const PublicKeyHash> owners,
                                                      const BlockName& after,
                                                      const BlockName& last) const;

private:
    [[nodiscard]] Bytes reply_to(light::Question question) const;

    std::string url_;
    BlockHash genesis_;
};

}  // namespace bezant::cli
