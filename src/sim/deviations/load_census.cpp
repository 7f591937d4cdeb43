// SPDX-License-Identifier: Apache-2.0
#include "sim/deviations/load_census.hpp"

#include <utility>

namespace bezant::sim {

namespace {

Unpaid unpaid_for(PayError error) {
    if (error == PayError::insufficient_funds) return Unpaid::no_funds;
    return error == PayError::refused_by_pool ? Unpaid::refused : Unpaid::invalid;
}

}  // namespace

void LoadCensus::ordered(PaymentSource source, std::uint64_t order) {
    ++tallies_.at(std::to_underlying(source)).due;
    open_orders_.emplace(order, source);
}

void LoadCensus::made(PaymentSource source) {
    Tally& tally = tallies_.at(std::to_underlying(source));
    ++tally.due;
    ++tally.made;
}

void LoadCensus::skipped(PaymentSource source, Unpaid reason, std::uint64_t count) {
    Tally& tally = tallies_.at(std::to_underlying(source));
    tally.due += count;
    tally.unpaid.at(std::to_underlying(reason)) += count;
}

void LoadCensus::noticed(const Notice& notice) {
    if (const auto* paid = std::get_if<OrderPaid>(&notice)) {
        if (Tally* tally = close(paid->order)) ++tally->made;
    } else if (const auto* failed = std::get_if<OrderFailed>(&notice)) {
        if (Tally* tally = close(failed->order))
            ++tally->unpaid.at(std::to_underlying(unpaid_for(failed->error)));
    }
}

LoadCensus::Tally LoadCensus::tally_of(PaymentSource source) const {
    Tally tally = tallies_.at(std::to_underlying(source));
    for (const auto& [order, from] : open_orders_)
        if (from == source) ++tally.unpaid.at(std::to_underlying(Unpaid::no_payer));
    return tally;
}

LoadCensus::Tally* LoadCensus::close(std::uint64_t order) {
    const auto open = open_orders_.extract(order);
    return open ? &tallies_.at(std::to_underlying(open.mapped())) : nullptr;
}

}  // namespace bezant::sim
