// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <span>
#include <variant>

#include "core/chain/archive.hpp"
#include "core/crypto/frequent_keys.hpp"
#include "core/participant/event.hpp"
#include "core/participant/message.hpp"
#include "core/rules/sound_payment.hpp"
#include "node/lifetime.hpp"
#include "system/workers/checking_pool.hpp"

namespace bezant::node {

/// Limit on the bytes of messages that were received and not passed on. Beyond it, the loop waits
/// for the oldest message.
inline constexpr std::size_t read_ahead_bytes_max = 8'000'000;

/// Verifies the payments of received blocks on all processors before the participant handles the
/// blocks. A message with a block waits until its payments are verified. Meanwhile later messages
/// are read, so that there is always work for the threads, and the event loop helps when it is
/// idle. The participant gets the same messages in the same order, and the results depend on the
/// blocks' bytes alone.
///
/// A block is verified ahead only once, and only if the participant has accepted its header, which
/// cost its miner work, and lacks its body. The work is wasted if the block breaks another rule.
///
/// Requested payments that arrive outside of blocks wait for a few milliseconds, or until there are
/// enough of them. Then their signatures are verified together, which costs much less than one by
/// one. Messages of other peers pass them, except for those about blocks, which may contain them.
/// At 500 payments a second, bench_payments takes 1.6 times the processor time without this.
///
/// No message ever passes an earlier one of the same peer. The participant judges a peer by that
/// order: a pong that passed an answer would prove a lie.
class ReadAhead {
public:
    struct Hooks {
        /// Passes on a message as it was received, or a block or payment with its results.
        std::function<void(PeerId, ByteView)> take;
        std::function<void(PeerId, NewBlock)> take_block;
        std::function<void(PeerId, NewPayment)> take_payment;
        /// Whether its header is known and its body is not.
        std::function<bool(BlockIndex)> is_body_wanted;
        /// Whether the payment was requested from the peer and has not arrived.
        std::function<bool(PeerId, const FullTransactionId&)> is_payment_awaited;
        /// As Archive::find_coin.
        std::function<std::optional<CoinIndex>(const OutPoint&)> find_coin;
    };

    /// All arguments must outlive this object. `signatures` remembers verdicts for the participant.
    ReadAhead(const boost::asio::any_io_executor& executor, const Archive& archive,
              SignatureVerifier& signatures, system::CheckingPool& pool, Hooks hooks);

    /// Accepts a message, which is passed on either at once or later from the event loop.
    void arrived(PeerId peer, ByteView bytes);

    /// Verifies the signatures of payments that the participant is about to get.
    void verify_together(std::span<const Transaction> payments);

    /// Passes on all waiting messages of this peer.
    void finish(PeerId peer);

private:
    /// A block whose payments are being verified.
    struct Reading {
        Boxed<Block> block;
        std::shared_ptr<BlockFindings> found;
        /// Positions in the block of the payments that are verified.
        std::vector<std::uint32_t> positions;
        std::shared_ptr<system::CheckingPool::Work> work;
    };
    struct Waiting {
        PeerId peer;
        std::size_t bytes = 0;
        std::variant<Bytes, Reading> what;
    };
    /// A payment outside of a block.
    struct GatheredPayment {
        PeerId peer;
        NewPayment message;
        PaymentFindings found;
    };

    bool begin(PeerId peer, Block block, ByteView bytes);
    void gather_coinbase(const Reading& reading);
    bool gather(PeerId peer, ByteView encoding);
    bool add_to(PaymentBatch& batch, std::size_t number, const Transaction& payment);
    void deliver_gathered_of(PeerId peer);
    void deliver_gathered();
    [[nodiscard]] std::vector<PaymentCheck> checks_of(Reading& reading);
    [[nodiscard]] std::optional<std::vector<Output>> spent_by(const Transaction& payment);
    [[nodiscard]] const Output* find_output(const OutPoint& outpoint);
    void watch(const Reading& reading);
    void forget(const Reading& reading);

    void push(Waiting waiting);
    [[nodiscard]] bool is_ready() const;
    void deliver_ready();
    void help_later();
    void deliver();
    [[nodiscard]] NewBlock read(Reading& reading);

    boost::asio::any_io_executor executor_;
    const Archive& archive_;
    SignatureVerifier& signatures_;
    system::CheckingPool& pool_;
    Hooks hooks_;
    std::deque<Waiting> waiting_;
    std::size_t bytes_ = 0;
    bool is_helping_ = false;
    std::vector<SignedHash> coinbases_;  ///< of waiting blocks, not verified yet
    FrequentKeys miners_;
    PaymentBatch batch_;  ///< of `payments_`
    std::vector<GatheredPayment> payments_;
    boost::asio::steady_timer gathering_ends_;
    /// Transactions that wait, whose outputs later ones may spend.
    boost::unordered_flat_map<TransactionId, const Transaction*, DigestHasher> unread_;
    Lifetime lifetime_;
};

}  // namespace bezant::node
