// SPDX-License-Identifier: Apache-2.0
#include "node/stratum/block_verdict.hpp"

#include <utility>

namespace bezant::stratum {

namespace {

/// Listens to the node while a block is submitted, and records what happens to it.
class Verdict final : public node::NodeListener {
public:
    Verdict(node::RunningNode& node, const BlockHash& block) : node_(node), block_(block) {
        node_.add_listener(*this);
    }
    Verdict(const Verdict&) = delete;
    Verdict& operator=(const Verdict&) = delete;
    ~Verdict() override { node_.remove_listener(*this); }

    void noticed(const Notice& notice, Time /*now*/) override {
        using Kind = BlockVerdict::Kind;
        if (const auto* refused = std::get_if<SubmissionRefused>(&notice)) {
            if (refused->block != block_) return;
            verdict_.kind = refused->rejection != nullptr ? Kind::refused : Kind::duplicate;
            if (refused->rejection != nullptr) verdict_.rejection = *refused->rejection;
        } else if (const auto* stale = std::get_if<BlockLeftStale>(&notice)) {
            if (node_.archive().blocks()[stale->block].hash == block_) verdict_.kind = Kind::stale;
        }
    }
    void peer_connected(const node::PeerReport& /*peer*/) override {}
    void peer_gone(const node::PeerReport& /*peer*/) override {}

    [[nodiscard]] const BlockVerdict& verdict() const { return verdict_; }

private:
    node::RunningNode& node_;
    BlockHash block_;
    BlockVerdict verdict_;
};

}  // namespace

BlockVerdict submit(node::RunningNode& node, Block block) {
    const Verdict listener{node, block_hash(block.header)};
    node.handle(BlockSubmitted{Boxed{std::move(block)}});
    return listener.verdict();
}

}  // namespace bezant::stratum
