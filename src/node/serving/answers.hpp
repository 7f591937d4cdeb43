// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "node/running_node.hpp"
#include "node/serving/payment_prover.hpp"
#include "node/serving/pool_index.hpp"
#include "wallet/light/link.hpp"
#include "wallet/light/messages.hpp"

namespace bezant::serving {

/// Answers the questions of light wallets from a node's best chain, index and mempool, at once.
class Answers {
public:
    /// The node must keep an index. Both must exist whenever something is asked.
    Answers(node::RunningNode& node, PoolIndex& pool_index);

    /// Ignores `GetStatus::seen` and `GetStatus::scanned`.
    [[nodiscard]] light::Reply answer(const light::Request& request);
    /// Returns News with the status that `answer` has just given. Returns the status alone unless
    /// the question asks for News, the wallet only lacks a few blocks, and they fit into a reply.
    [[nodiscard]] light::Reply with_blocks(const light::GetStatus& question, light::Status status);
    /// Whether the node is fetching many blocks, so that its answers would be old.
    [[nodiscard]] bool is_catching_up() const { return participant_.is_catching_up(); }

    [[nodiscard]] bool is_on_chain(const light::BlockName& block) const;
    /// Returns the checkpoint `light::checkpoint_depth` below the tip, or that of genesis.
    [[nodiscard]] light::Checkpoint recent_checkpoint() const;
    /// Returns an invitation without further servers.
    [[nodiscard]] light::Link invitation(std::string server) const;
    /// Returns the URLs of the club's other servers that have answered this node, and that members
    /// can use.
    [[nodiscard]] std::vector<std::string> answering_servers() const;

private:
    [[nodiscard]] light::Reply reply_to(const light::GetNetwork& question) const;
    [[nodiscard]] light::Reply reply_to(const light::GetStatus& question);
    [[nodiscard]] light::Reply reply_to(const light::GetHeaders& question) const;
    [[nodiscard]] light::Reply reply_to(const light::GetPayments& question);
    [[nodiscard]] light::Reply reply_to(const light::Submit& question);
    [[nodiscard]] light::Reply reply_to(const light::GetServers& question) const;

    [[nodiscard]] light::Status::Signing reply_to(const light::GetStatus::Shown& shown);
    [[nodiscard]] light::Checkpoint checkpoint_at(Height height) const;
    [[nodiscard]] std::uint64_t fee_rate();

    struct Estimate {
        BlockIndex tip;
        Time at;
        std::uint64_t rate = 0;
    };

    node::RunningNode& node_;
    // Asking the node for these writes to its disk, which would slow down its initial download.
    const Participant& participant_;
    const Archive& archive_;
    PoolIndex& pool_index_;
    PaymentProver prover_;
    std::optional<Estimate> estimate_;
};

}  // namespace bezant::serving
