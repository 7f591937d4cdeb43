// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <variant>

#include "core/base/bytes.hpp"
#include "core/chain/fact_index.hpp"
#include "core/ledger/identifiers.hpp"

namespace bezant::node {

/// Encodes the messages of queued blocks and payments when they are about to be written.
class MessageSource {
public:
    MessageSource() = default;
    MessageSource(const MessageSource&) = delete;
    MessageSource& operator=(const MessageSource&) = delete;
    virtual ~MessageSource() = default;

    [[nodiscard]] virtual Bytes block_message(BlockIndex block) = 0;
    /// Returns the payment's message, or a NotFound that names it if it is no longer known.
    [[nodiscard]] virtual Bytes payment_message(const FullTransactionId& payment) = 0;
};

/// Bytes of other messages that may overtake the next payment before it is sent.
inline constexpr std::size_t overtaking_bytes_max = 1'000'000;

/// The messages that wait to be sent to one peer. Blocks and payments are queued by name, in about
/// 50 bytes each, and encoded when they are written, because a peer may request many large ones and
/// read them slowly.
///
/// Order of sending:
/// - Messages and blocks are sent in the order in which they were added.
/// - So are payments, but messages and blocks overtake them, because blocks are urgent. At most
///   `overtaking_bytes_max` bytes overtake a payment.
/// - A pong is sent after everything that was added before it, payments included, and then at once.
///   It proves to the peer that all requests before its ping were answered or refused
///   (core/participant/peers/liveness.hpp).
class SendQueue {
public:
    void add_message(ByteView message);
    void add_block(BlockIndex block);
    void add_payment(const FullTransactionId& payment);
    void add_pong(ByteView message);

    /// Appends frames to `out` until it has `enough` bytes or the queue is empty. `source` may be
    /// null if no blocks and payments are queued.
    void write_to(Bytes& out, std::size_t enough, MessageSource* source);

    /// Removes blocks, payments and pongs. A pong would claim that the others had been sent.
    void drop_data();
    void clear();

    [[nodiscard]] bool empty() const { return prompt_.empty() && patient_.empty(); }
    /// The memory that the queue occupies.
    [[nodiscard]] std::size_t bytes() const { return bytes_; }

private:
    using Frame = Bytes;
    struct Waiting {
        std::uint64_t number;  ///< counts everything that was ever added
        std::variant<Frame, BlockIndex, FullTransactionId> what;
    };
    using Lane = std::deque<Waiting>;

    static std::size_t bytes_of(const Waiting& waiting);
    void add(Lane& lane, decltype(Waiting::what) what);
    Waiting take(Lane& lane);
    [[nodiscard]] bool is_turn_of_patient() const;

    Lane prompt_;   ///< messages and blocks
    Lane patient_;  ///< payments and pongs
    std::uint64_t added_ = 0;
    std::size_t bytes_ = 0;
    std::size_t overtaking_bytes_ = 0;  ///< that have overtaken the next payment
};

}  // namespace bezant::node
