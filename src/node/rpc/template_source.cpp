// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/template_source.hpp"

#include <span>

#include "core/base/check.hpp"

namespace bezant::rpc {

namespace {

TemplateSource::Payment payment_in_pool(node::RunningNode& node, const Transaction& payment) {
    const TransactionId id = transaction_id(payment);
    const auto waiting = node.participant().mempool().find(id);
    CHECK(waiting, "payments of a new block are in the mempool");
    const auto& fee = node.archive().transactions()[*waiting].fee;
    CHECK(fee, "payments in the mempool are valid");
    return {.id = id, .fee = *fee};
}

}  // namespace

// Ids and fees are looked up at once, because payments can leave the pool while their block is
// still given out.
TemplateSource::Template TemplateSource::current() {
    const stratum::WorkSource::Issued& issued = works_.current();
    if (issued.number != number_) {
        number_ = issued.number;
        payments_.clear();
        for (const Transaction& payment : std::span{issued.work->block().transactions}.subspan(1))
            payments_.push_back(payment_in_pool(node_, payment));
    }
    return {.issued = issued, .payments = payments_};
}

}  // namespace bezant::rpc
