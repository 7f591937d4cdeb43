// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/club_chain.hpp"
#include "wallet/light/messages.hpp"
#include "wallet/light/redemption.hpp"

namespace bezant::cli {

/// A blocking client of one light-wallet server, for addresses that the wallet does not watch.
class WalletServer {
public:
    WalletServer(std::string url, const BlockHash& genesis)
        : url_(std::move(url)), genesis_(genesis) {}

    /// Submits a payment that spends a voucher's coin. After an error, the coin may be unspent.
    [[nodiscard]] Result<light::Redeemed> redeem(const Transaction& redemption) const;

    /// Returns the confirmed payments to and from `owners` after one block and up to `last`, which
    /// the caller must know to be on its chain. The server can omit payments, but not invent any.
    [[nodiscard]] Result<FetchedPayments> payments_of(std::span<const PublicKeyHash> owners,
                                                      const BlockName& after,
                                                      const BlockName& last) const;

private:
    [[nodiscard]] Bytes reply_to(light::Question question) const;

    std::string url_;
    BlockHash genesis_;
};

}  // namespace bezant::cli
