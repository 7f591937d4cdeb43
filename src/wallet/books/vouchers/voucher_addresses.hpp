// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "wallet/books/wallet_records.hpp"

namespace bezant {

/// Returns whether an order pays the address of a voucher, as far as this wallet can know. No
/// wallet watches such an address, so the money would reach nobody. The wallet recognises it by a
/// topic of the kind `voucher`, or because it has funded or redeemed that voucher. An order that
/// funds new vouchers is allowed: it has ids from `id_of_voucher`, which no payee's link can
/// choose.
[[nodiscard]] bool pays_voucher_address(const SendOrder& order, const WalletBooks& books,
                                        const keys::Keyring& keyring, const WalletRecords& records);

}  // namespace bezant
