// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <functional>
#include <map>

#include "node/driver/driver.hpp"
#include "wallet/books/node_policy.hpp"

namespace bezant::node {

/// Keeps a node's pool over restarts (docs/spec/formats.md, "Pool file"), but no payment for longer
/// than `pool_time_max`. Each call costs a pass over the pool.
class KeptPool {
public:
    /// The driver must outlive this.
    KeptPool(Driver& driver, std::filesystem::path file)
        : driver_(driver), file_(std::move(file)) {}

    /// Submits the payments of the file that are wanted and still valid. Returns their number.
    [[nodiscard]] Result<std::size_t> restore(
        const std::function<bool(const TransactionId&)>& is_wanted, Time now);
    /// Removes the payments that were first noted `pool_time_max` ago, with all that depend on
    /// them.
    void expire(Time now);
    [[nodiscard]] Result<void> save(Time now);

private:
    void note_payments(Time now);

    Driver& driver_;
    std::filesystem::path file_;
    std::map<TransactionId, Time> noted_at_;
};

}  // namespace bezant::node
