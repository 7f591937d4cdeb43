// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "core/base/amount.hpp"
#include "node/stratum/getwork.hpp"
#include "node/stratum/work_source.hpp"

namespace bezant::rpc {

/// The blocks that getblocktemplate returns, with ids and fees of their payments.
class TemplateSource {
public:
    /// The node must outlive this object. `shape` restricts the number of transactions.
    TemplateSource(node::RunningNode& node, TreeShape shape) : node_(node), works_(node, shape) {}

    struct Payment {
        TransactionId id;
        Amount fee;
    };
    struct Template {
        const stratum::WorkSource::Issued& issued;
        const std::vector<Payment>& payments;  ///< in the order of the block
    };
    /// The latest template, or a new one if the tip has changed or the latest is too old.
    [[nodiscard]] Template current();

private:
    node::RunningNode& node_;
    stratum::WorkSource works_;
    std::uint64_t number_ = 0;
    std::vector<Payment> payments_;  ///< of the work with the number `number_`
};

/// The blocks that methods have given out to mining programs. Their number is limited, and all are
/// forgotten when the tip changes.
struct WorkSources {
    explicit WorkSources(node::RunningNode& node)
        : getworks(node), full_trees(node, TreeShape::full), all_payments(node, TreeShape::any) {}

    stratum::GetworkSource getworks;
    TemplateSource full_trees;    ///< for programs that compute the merkle root as Bitcoin does
    TemplateSource all_payments;  ///< for programs that know our rule for the merkle root
    std::uint64_t templates_issued = 0;
};

}  // namespace bezant::rpc
