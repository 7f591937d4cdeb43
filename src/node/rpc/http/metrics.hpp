// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "node/rpc/served_wallets.hpp"
#include "node/rpc/statistics.hpp"
#include "node/running_node.hpp"
#include "node/stratum/worker_book.hpp"

namespace bezant::rpc {

/// The metrics of a node in Prometheus' text format
/// (https://prometheus.io/docs/instrumenting/exposition_formats), version 0.0.4. `workers` is null
/// if there is no Stratum server, and `wallets` if the node serves none.
[[nodiscard]] std::string metrics_text(node::RunningNode& node, const Statistics& statistics,
                                       const stratum::WorkerBook* workers = nullptr,
                                       const ServedWallets* wallets = nullptr);

}  // namespace bezant::rpc
