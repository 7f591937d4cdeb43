// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <vector>

#include "cli/wallet/backend/wallet_backend.hpp"
#include "core/light/redemption.hpp"

namespace bezant::cli {

/// Asks one server of wallets about the addresses of vouchers, which no wallet watches.
class VoucherServer {
public:
    /// The wallet must outlive it.
    VoucherServer(std::string url, const BlockHash& genesis, WalletBackend& wallet)
        : url_(std::move(url)), genesis_(genesis), wallet_(wallet) {}

    /// Offers a payment that spends a coin of a voucher, as a member's phone would.
    [[nodiscard]] Result<light::Redeemed> redeem(const Transaction& redemption) const;

    /// Returns the confirmed payments to and from these owners, up to the wallet's tip. The server
    /// may leave some out or, until `check` has passed, make some up.
    [[nodiscard]] Result<std::vector<light::ProvenPayment>> payments_of(
        std::span<const PublicKeyHash> owners) const;

    /// Fails unless the wallet's own chain has this payment.
    [[nodiscard]] Result<void> check(const light::ProvenPayment& payment) const;

private:
    [[nodiscard]] Bytes reply_to(light::Question question) const;

    template <class Reply>
    [[nodiscard]] Result<Reply> ask(light::Question question) const;

    [[nodiscard]] unexpected<Error> false_answer() const;

    std::string url_;
    BlockHash genesis_;
    WalletBackend& wallet_;
};

}  // namespace bezant::cli
