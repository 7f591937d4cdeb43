// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "node/rpc/statistics.hpp"
#include "node/running_node.hpp"
#include "node/stratum/worker_book.hpp"

namespace bezant::rpc {

/// The metrics of a node in Prometheus' text format
/// (https://prometheus.io/docs/instrumenting/exposition_formats), version 0.0.4. `workers` is null
/// if there is no Stratum server.
[[nodiscard]] std::string metrics_text(node::RunningNode& node, const Statistics& statistics,
                                       const stratum::WorkerBook* workers = nullptr);

}  // namespace bezant::rpc
