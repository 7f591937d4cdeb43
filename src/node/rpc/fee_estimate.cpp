// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/fee_estimate.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <vector>
#include "wallet/books/payment_plan.hpp"

namespace bezant::rpc {

namespace {

constexpr std::uint64_t bytes_per_kilobyte = 1'000;

std::vector<WaitingPayment> payments_in(const Mempool& pool) {
    std::vector<WaitingPayment> waiting;
    for (const TransactionIndex payment : pool.payments()) {
        const PoolEntry* const entry = pool.entry(payment);
        waiting.push_back({.rate = entry->fee.value / entry->bytes, .bytes = entry->bytes});
    }
    return waiting;
}

}  // namespace

std::uint64_t highest_rate_left_out(std::vector<WaitingPayment> waiting, std::uint64_t room) {
    std::ranges::sort(waiting, std::greater{}, &WaitingPayment::rate);
    for (const WaitingPayment& payment : waiting) {
        if (payment.bytes > room) return payment.rate;
        room -= payment.bytes;
    }
    return 0;
}

std::uint64_t least_fee_rate(const node::RunningNode& node) {
    if (node.archive().parameters().currency) return 0;
    const Mempool& pool = node.participant().mempool();
    const Amount floor = pool.fee_floor();
    // A full pool demands more than what it has evicted.
    const std::uint64_t own = std::max(fee_rate_min, floor > pool.limits().fee_per_kilobyte_min
                                                         ? floor.value / bytes_per_kilobyte + 1
                                                         : fee_rate_to_reach(floor));
    const std::vector<Amount> floors = node.participant().fee_floors_of_peers();
    const std::uint64_t theirs = floors.empty() ? 0 : fee_rate_to_reach(floors.front());
    return theirs <= peers_factor_max * own ? std::max(own, theirs) : own;
}

Result<std::uint64_t, RpcError> fee_rate_within(node::RunningNode& node, std::uint32_t blocks) {
    if (blocks == 0 || blocks > fee_target_max) {
        return fail(ErrorCode::invalid_parameter,
                    fmt::format("parameter 'conf_target': got {}, expected 1 to {}", blocks,
                                fee_target_max));
    }
    if (node.archive().parameters().currency) return 0;
    const Mempool& pool = node.participant().mempool();
    const std::uint64_t room = std::uint64_t{blocks} * node.archive().parameters().block_bytes_max;
    const std::uint64_t left_out =
        pool.bytes() <= room ? 0 : highest_rate_left_out(payments_in(pool), room);
    return std::max(least_fee_rate(node), left_out + 1);
}

}  // namespace bezant::rpc
