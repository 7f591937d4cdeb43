// SPDX-License-Identifier: Apache-2.0
#include "node/kept_pool.hpp"

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

#include "core/ledger/codec.hpp"
#include "core/participant/keeping.hpp"
#include "node/record/record_fields.hpp"
#include "system/files.hpp"

namespace bezant::node {

namespace {

constexpr std::uint32_t pool_file_version = 1;
constexpr std::size_t pool_file_bytes_max = 2 * MempoolLimits{}.bytes_max;
constexpr std::size_t verified_together = 256;

}  // namespace

Result<std::size_t> KeptPool::restore(const std::function<bool(const TransactionId&)>& is_wanted,
                                      Time now) {
    if (std::error_code ignored; !std::filesystem::exists(file_, ignored)) return 0;
    const auto bytes = system::read_file(file_, pool_file_bytes_max);
    if (!bytes) return unexpected{bytes.error()};
    Decoder in{*bytes};
    if (in.u32("version") != pool_file_version) in.fail(DecodeReason::bad_value, "version");
    std::vector<Transaction> payments;
    for (std::size_t left = in.size("payment count", 1); left > 0 && !in.failed(); --left) {
        const Time since = decode_time(in);
        Transaction payment = decode_transaction(in);
        const TransactionId id = transaction_id(payment);
        if (in.failed() || now >= since + pool_time_max || !is_wanted(id)) continue;
        noted_at_.emplace(id, since);
        payments.push_back(std::move(payment));
    }
    if (const auto end = in.finish(); !end)
        return unexpected{input_error(file_.string() + " is damaged: " + to_text(end.error()))};
    for (std::span<Transaction> rest{payments}; !rest.empty();) {
        const auto some = rest.first(std::min(rest.size(), verified_together));
        driver_.verify_together(some);
        for (Transaction& payment : some) {
            const TransactionIndex index = driver_.add_transaction(std::move(payment));
            if (is_restorable(driver_.participant(), index))
                driver_.handle(PaymentSubmitted{index});
        }
        rest = rest.subspan(some.size());
    }
    return driver_.participant().mempool().size();
}

/// Notes the payments that are new, and forgets those that have left.
void KeptPool::note_payments(Time now) {
    const std::map<TransactionId, Time> before = std::exchange(noted_at_, {});
    for (const TransactionIndex payment : driver_.participant().mempool().payments()) {
        const TransactionId& id = driver_.archive().transactions()[payment].id;
        const auto found = before.find(id);
        noted_at_.emplace(id, found == before.end() ? now : found->second);
    }
}

void KeptPool::expire(Time now) {
    note_payments(now);
    for (const auto& [id, since] : noted_at_) {
        const auto payment = driver_.participant().mempool().find(id);
        if (payment && now >= since + pool_time_max) driver_.handle(PaymentExpired{*payment});
    }
}

Result<void> KeptPool::save(Time now) {
    note_payments(now);
    const Archive& archive = driver_.archive();
    const auto payments = parents_first(driver_.participant().mempool().payments(), archive);
    Bytes bytes;
    Encoder out{bytes};
    out.u32(pool_file_version);
    out.size(payments.size());
    for (const TransactionIndex payment : payments) {
        const TransactionFact& fact = archive.transactions()[payment];
        out.u64(static_cast<std::uint64_t>(noted_at_.at(fact.id).microseconds));
        bezant::encode(out, fact.transaction);
    }
    // An idle node writes nothing.
    if (payments.empty() && system::read_file(file_, bytes.size()).value_or(Bytes{}) == bytes)
        return {};
    return system::write_file(file_, bytes);
}

}  // namespace bezant::node
