// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "wallet/books/wallet_records.hpp"

namespace bezant {

/// Returns whether an order pays the address of a voucher, as far as this wallet can know. No
/// wallet watches such an address, so the money would reach nobody. The wallet knows a voucher's
/// topic, the vouchers that it has funded, and those that it has redeemed. An order that funds new
/// vouchers says so by its ids, which no payee's link can choose.
[[nodiscard]] bool pays_voucher_address(const SendOrder& order, const WalletBooks& books,
                                        const keys::Keyring& keyring, const WalletRecords& records);

}  // namespace bezant
