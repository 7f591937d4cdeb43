// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "wallet/books/wallet_books.hpp"

namespace bezant {

/// The state of a payment as a screen shows it. Only a final payment is called paid or refunded,
/// counts in a total, or gets a check mark. All but a failed one may still become final, so the
/// user must not be led to pay cash in their place.
enum class PaymentState : std::uint8_t {
    not_sent,    ///< no server says that it has it. One that does not answer may have it
    on_its_way,  ///< a mempool holds it, or its blocks took too little work to count
    final,       ///< its blocks count as a confirmation. With miners, it may still be undone
    failed,      ///< it or an ancestor lost its coin or order id to a rival, or is a stale reward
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
        // If no payment conflicts, the owner has merely abandoned this one or an ancestor.
        const auto item = books.item_of(&payment);
        const bool may_count = item && item->rivals.empty() && !payment.transaction.is_coinbase();
        return may_count ? PaymentState::abandoned : PaymentState::failed;
    }
    return books.ledger().holds(payment.id) ? PaymentState::on_its_way : PaymentState::not_sent;
}

}  // namespace bezant
