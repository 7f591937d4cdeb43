// SPDX-License-Identifier: Apache-2.0
#include "core/ledger/reference.hpp"

#include <algorithm>

namespace bezant {

Output output_of(const Reference& reference) {
    Output output;
    std::ranges::copy(reference.id.bytes,
                      std::ranges::copy(reference.topic.bytes, output.owner.bytes.begin()).out);
    return output;
}

Reference reference_in(const Output& output) {
    const std::span bytes{output.owner.bytes};
    return {PaymentTopic::from(bytes.first<PaymentTopic::size_bytes>()),
            OrderId::from(bytes.last<OrderId::size_bytes>())};
}

OutPoint id_coin_of(const PublicKey& payer, const OrderId& id) {
    static const Sha256 tagged = tagged_hasher("bezant/reference");
    return {TransactionId{Sha256{tagged}.update(payer.view()).update(id.view()).finish().bytes},
            id_coin_index};
}

}  // namespace bezant
