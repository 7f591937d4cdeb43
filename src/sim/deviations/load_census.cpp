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

void LoadCensus::ordered(std::uint64_t order) {
    ++tally_.due;
    open_orders_.insert(order);
}

void LoadCensus::skipped(Unpaid reason, std::uint64_t count) {
    tally_.due += count;
    tally_.unpaid.at(std::to_underlying(reason)) += count;
}

void LoadCensus::noticed(const Notice& notice) {
    if (const auto* paid = std::get_if<OrderPaid>(&notice)) {
        tally_.made += open_orders_.erase(paid->order);
    } else if (const auto* failed = std::get_if<OrderFailed>(&notice)) {
        tally_.unpaid.at(std::to_underlying(unpaid_for(failed->error))) +=
            open_orders_.erase(failed->order);
    }
}

LoadCensus::Tally LoadCensus::tally() const {
    Tally tally = tally_;
    tally.unpaid.at(std::to_underlying(Unpaid::no_payer)) += open_orders_.size();
    return tally;
}

}  // namespace bezant::sim
