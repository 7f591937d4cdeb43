// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "wallet/books/wallet_books.hpp"

namespace bezant {

/// What a screen may say of a payment. Only a final one is called paid or refunded, counts in a
/// total, or has a tick. All but a failed one may still become final, so nobody must pay cash in
/// their place.
enum class PaymentState : std::uint8_t {
    not_sent,    ///< no server says that it has it. One that does not answer may have it
    on_its_way,  ///< a mempool holds it, or its blocks took too little work to count
    final,       ///< it has a weighed confirmation. With miners, that may still be undone
    failed,      ///< it or an ancestor has a rival in the chain, or is a stale reward
    abandoned,   ///< the wallet no longer offers it, but a server that has it can still confirm it
};

/// The payment must be in the graph of the books.
[[nodiscard]] inline PaymentState payment_state(const WalletBooks& books,
                                                const PaymentFacts& payment) {
    if (const Sighting* const block = books.on_chain(&payment)) {
        return books.weighed(books.next_height().value - block->height.value) > 0
                   ? PaymentState::final
                   : PaymentState::on_its_way;
    }
    if (has_failed(books.status_of(&payment))) {
        // Without a rival, only the owner has given up this payment or one that it depends on.
        const auto item = books.item_of(&payment);
        const bool may_count = item && item->rivals.empty() && !payment.transaction.is_coinbase();
        return may_count ? PaymentState::abandoned : PaymentState::failed;
    }
    return books.ledger().holds(payment.id) ? PaymentState::on_its_way : PaymentState::not_sent;
}

}  // namespace bezant
