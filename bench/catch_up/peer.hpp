// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/io_context.hpp>
#include <optional>
#include <string_view>
#include <thread>
#include <vector>

#include "bench/catch_up/chain.hpp"
#include "core/chain/archive.hpp"
#include "core/participant/message.hpp"
#include "node/peers/network.hpp"

namespace bezant::bench {

/// How a peer misbehaves.
enum class Vice : std::uint8_t {
    stalls,  ///< stops answering when a block of the last third of the chain is requested
    lies,    ///< announces the false branch until the node disconnects it
};

/// A peer that has the chain and sends it to any node that connects, on a thread of its own.
class ChainPeer final : private node::PeerEvents {
public:
    /// The chain must outlive the peer.
    ChainPeer(const LongChain& chain, std::string_view name, Vice vice);
    ~ChainPeer() override;

    [[nodiscard]] NetworkAddress address() const { return address_; }

private:
    void connected(const PeerConnected& event) override;
    void disconnected(PeerId peer) override;
    void arrived(PeerId peer, ByteView message) override;
    void dial_failed(const NetworkAddress&) override {}
    [[nodiscard]] Bytes block_message(BlockIndex block) override;
    [[nodiscard]] Bytes payment_message(const FullTransactionId& payment) override;

    void answer(PeerId peer, const Message& message);
    void send_headers(PeerId peer, const GetHeaders& question);
    void send_blocks(PeerId peer, const GetData& question);
    void send(PeerId peer, const Message& message);

    const LongChain& chain_;
    Vice vice_;
    DirectVerifier verifier_;
    Archive headers_;
    std::vector<BlockIndex> announced_;  ///< the chain that the peer announces, from genesis
    std::vector<std::size_t> numbers_;   ///< by index of a block: its position in chain_.blocks
    bool is_silent_ = false;

    boost::asio::io_context loop_{1};
    node::TlsContext tls_;
    node::Network network_;
    NetworkAddress address_;
    std::jthread thread_;
};

}  // namespace bezant::bench
