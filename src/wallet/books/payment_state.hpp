// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "wallet/books/wallet_books.hpp"

namespace bezant {

/// The state of a payment as a screen shows it. Only a final payment is called paid or refunded,
/// counts in a total, or gets a check mark. Any payment that has not failed may still become final,
/// so a screen must not lead the user to pay cash in its place.
enum class PaymentState : std::uint8_t {
    not_sent,    ///< no server reports it, though a server that does not answer may have it
    on_its_way,  ///< a mempool holds it, or its confirmations took too little work to count
    final,       ///< it has a confirmation that counts. With miners, it may still be undone
    failed,      ///< it or an ancestor lost to a conflicting payment, or is a stale coinbase
    abandoned,   ///< the wallet no longer offers it, but a server that has it can still confirm it
};

/// The payment must be in `books.graph()`. `weighed` discounts confirmations whose blocks took
/// unusually little work, because those are cheap to undo.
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
