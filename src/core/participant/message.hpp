// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/amount.hpp"
#include "core/base/boxed.hpp"
#include "core/chain/block_findings.hpp"
#include "core/chain/fact_index.hpp"
#include "core/ledger/block.hpp"
#include "core/ledger/identifiers.hpp"
#include "core/ledger/transaction.hpp"
#include "core/participant/addresses/network_address.hpp"
#include "core/participant/messages/message_kind.hpp"
#include "core/participant/signing/signing_messages.hpp"
#include "core/rules/reason.hpp"

namespace bezant {

/// The version of the protocol (docs/spec/formats.md, "Versions"). A peer with a lower one is
/// refused.
inline constexpr std::uint32_t protocol_version = 5;

// The messages between participants. In memory a message refers to facts by their index in the
// archive; core/participant/messages/message_codec.hpp converts it to the bytes of
// docs/spec/formats.md and back.

/// The first message from each side of a connection: its network and the height of its chain.
struct Hello {
    static constexpr MessageKind kind = MessageKind::hello;

    std::uint32_t version = protocol_version;
    BlockHash genesis;
    std::uint64_t nonce = 0;  ///< random; a participant that receives its own has dialled itself
    Height height;

    friend bool operator==(const Hello&, const Hello&) = default;
};

struct Ping {
    static constexpr MessageKind kind = MessageKind::ping;

    std::uint64_t nonce = 0;

    friend bool operator==(const Ping&, const Ping&) = default;
};
struct Pong {
    static constexpr MessageKind kind = MessageKind::pong;

    std::uint64_t nonce = 0;

    friend bool operator==(const Pong&, const Pong&) = default;
};

/// Announces payments.
struct Inventory {
    static constexpr MessageKind kind = MessageKind::inventory;

    std::vector<TransactionIndex> payments;

    friend bool operator==(const Inventory&, const Inventory&) = default;
};

/// Requests payments and blocks. Each is answered with a message of its own, or named in NotFound.
struct GetData {
    static constexpr MessageKind kind = MessageKind::get_data;

    std::vector<TransactionIndex> payments;
    std::vector<BlockIndex> blocks;

    friend bool operator==(const GetData&, const GetData&) = default;
};
struct NotFound {
    static constexpr MessageKind kind = MessageKind::not_found;

    std::vector<TransactionIndex> payments;
    std::vector<BlockIndex> blocks;

    friend bool operator==(const NotFound&, const NotFound&) = default;
};

struct PaymentMessage {
    static constexpr MessageKind kind = MessageKind::payment;

    TransactionIndex payment = no_transaction;

    friend bool operator==(const PaymentMessage&, const PaymentMessage&) = default;
};

/// Requests the headers that follow the newest known block of a locator, which lists blocks from
/// the newest to the oldest.
struct GetHeaders {
    static constexpr MessageKind kind = MessageKind::get_headers;

    std::vector<BlockIndex> locator;
    /// Precedes the locator: a block that was announced and is not in the archive
    /// (core/participant/blocks/header_presync.hpp).
    std::optional<BlockHash> beyond{};

    friend bool operator==(const GetHeaders&, const GetHeaders&) = default;
};

/// Headers, each the child of the one before. New blocks are announced in this way, too (BIP 130).
struct Headers {
    static constexpr MessageKind kind = MessageKind::headers;

    std::vector<BlockIndex> headers;

    friend bool operator==(const Headers&, const Headers&) = default;
};

struct BlockMessage {
    static constexpr MessageKind kind = MessageKind::block;

    BlockIndex block = no_block;

    friend bool operator==(const BlockMessage&, const BlockMessage&) = default;
};

/// Replaces a received message whose bytes cannot be decoded, or whose contents are impossible.
struct Malformed {
    static constexpr MessageKind kind = MessageKind::none;

    /// The name of the wrong field or of a broken rule; never text from the sender.
    std::string_view fault;
    /// The broken rule, if the message is about blocks or a payment.
    std::optional<Boxed<Rejection>> rejection{};
    bool is_of_unknown_kind = false;  ///< a later version of the protocol may know it

    friend bool operator==(const Malformed&, const Malformed&) = default;
};

// Messages with data that are not in the archive hold them whole, not by index. The participant
// decides whether they become facts, by what it knows and by who sent them.

/// At least one header, each the child of the one before, of which one or more are not in the
/// archive. Neither their work nor the parent of the first has been checked.
struct NewHeaders {
    static constexpr MessageKind kind = MessageKind::headers;

    std::vector<BlockHeader> headers;

    friend bool operator==(const NewHeaders&, const NewHeaders&) = default;
};

/// A block whose header or body is not in the archive. Whether the body fits the header has not
/// been checked.
struct NewBlock {
    static constexpr MessageKind kind = MessageKind::block;

    Boxed<Block> block;
    /// What follows from the bytes alone, if the driver has computed it ahead. It saves work and
    /// changes no result.
    std::shared_ptr<const BlockFindings> found{};

    friend bool operator==(const NewBlock& left, const NewBlock& right) {
        return left.block == right.block;
    }
};

/// A well-formed payment that is not in the archive.
struct NewPayment {
    static constexpr MessageKind kind = MessageKind::payment;

    Boxed<Transaction> payment;
    FullTransactionId full_id;                       ///< of this payment
    std::shared_ptr<const PaymentFindings> found{};  ///< as in NewBlock

    friend bool operator==(const NewPayment& left, const NewPayment& right) {
        return left.payment == right.payment && left.full_id == right.full_id;
    }
};

// Compact blocks (BIP 152) name the payments of a block by short ids, for a peer that has most of
// them. All else in these messages is held whole, not by index. It becomes a fact once the merkle
// root of the block confirms it; nothing is kept before.

/// Says that the sender reads compact blocks, and whether it wants new ones without a request.
struct SendCompact {
    static constexpr MessageKind kind = MessageKind::send_compact;

    bool unasked = false;

    friend bool operator==(const SendCompact&, const SendCompact&) = default;
};

/// A transaction that a compact block contains whole.
struct Prefilled {
    std::uint32_t position = 0;  ///< among all transactions of the block
    Transaction transaction;

    friend bool operator==(const Prefilled&, const Prefilled&) = default;
};

/// 48 bits that identify a transaction within one compact block
/// (core/participant/blocks/compact_block.hpp).
using ShortId = std::uint64_t;

/// A block's header, the short ids of most of its transactions, and the others whole.
struct CompactBlock {
    static constexpr MessageKind kind = MessageKind::compact_block;

    BlockIndex block = no_block;
    std::uint64_t nonce = 0;  ///< drawn for this message; the short ids depend on it
    /// The ids of the transactions that are not prefilled, in the block's order.
    std::vector<ShortId> short_ids;
    std::vector<Prefilled> prefilled;  ///< by position; the first is the coinbase

    friend bool operator==(const CompactBlock&, const CompactBlock&) = default;
};

/// A compact block whose header is not in the archive.
struct NewCompactBlock {
    static constexpr MessageKind kind = MessageKind::compact_block;

    Boxed<BlockHeader> header;
    CompactBlock outline;  ///< without its `block`

    friend bool operator==(const NewCompactBlock&, const NewCompactBlock&) = default;
};

/// Requests a block in compact form. The answer is a CompactBlock, or the whole block if it is too
/// deep below the tip.
struct GetCompactBlock {
    static constexpr MessageKind kind = MessageKind::get_compact_block;

    BlockIndex block = no_block;

    friend bool operator==(const GetCompactBlock&, const GetCompactBlock&) = default;
};

/// Requests the transactions at these positions of a block: at least one, in increasing order.
struct GetMissingTransactions {
    static constexpr MessageKind kind = MessageKind::get_missing_transactions;

    BlockIndex block = no_block;
    std::vector<std::uint32_t> positions;

    friend bool operator==(const GetMissingTransactions&, const GetMissingTransactions&) = default;
};

/// The requested transactions, in the order of the request.
struct MissingTransactions {
    static constexpr MessageKind kind = MessageKind::missing_transactions;

    BlockIndex block = no_block;
    std::vector<Transaction> transactions;

    friend bool operator==(const MissingTransactions&, const MissingTransactions&) = default;
};

/// Asks the peer not to announce payments with a lower fee rate (BIP 133).
struct FeeFloor {
    static constexpr MessageKind kind = MessageKind::fee_floor;

    Amount fee_per_kilobyte;

    friend bool operator==(const FeeFloor&, const FeeFloor&) = default;
};

/// Requests addresses of participants. Only the side that dialled may ask, once a connection.
struct GetAddresses {
    static constexpr MessageKind kind = MessageKind::get_addresses;

    friend bool operator==(const GetAddresses&, const GetAddresses&) = default;
};

/// An address, and when the participant there was last known to be up, in seconds since 1970.
struct HeardAddress {
    NetworkAddress address;
    std::uint32_t heard_at = 0;

    friend bool operator==(const HeardAddress&, const HeardAddress&) = default;
};

/// Addresses of participants: an answer to GetAddresses, or news of a few.
struct Addresses {
    static constexpr MessageKind kind = MessageKind::addresses;

    std::vector<HeardAddress> addresses;

    friend bool operator==(const Addresses&, const Addresses&) = default;
};

/// The time by which the sender judges blocks (core/participant/peers/clock_comparison.hpp).
struct ClockMessage {
    static constexpr MessageKind kind = MessageKind::clock;
    /// No time is later, so that differences cannot overflow.
    static constexpr Time time_max{INT64_MAX / 4};
    enum class Role : std::uint8_t { statement, question, answer };

    Time time;
    Role role = Role::statement;

    friend bool operator==(const ClockMessage&, const ClockMessage&) = default;
};

/// Only signed networks know this kind.
struct SigningMessage {
    static constexpr MessageKind kind = MessageKind::signing;

    explicit SigningMessage(SigningContent given) : content(std::move(given)) {}

    Boxed<SigningContent> content;

    friend bool operator==(const SigningMessage&, const SigningMessage&) = default;
};

/// What a receiver of inventories tells their sender
/// (core/participant/payments/payment_deferral.hpp).
struct InventoryWindow {
    static constexpr MessageKind kind = MessageKind::inventory_window;

    /// Which payments are to be announced again.
    enum class Again : std::uint8_t { none, deferred, all };

    /// How many payments may be announced on this connection, counted from its beginning.
    std::uint64_t limit = 0;
    Again again = Again::none;
    std::vector<TransactionIndex> deferred{};  ///< were announced, and cannot be taken now

    friend bool operator==(const InventoryWindow&, const InventoryWindow&) = default;
};

using Message = std::variant<Hello, Ping, Pong, Inventory, GetData, NotFound, PaymentMessage,
                             GetHeaders, Headers, BlockMessage, NewHeaders, Malformed, CompactBlock,
                             GetMissingTransactions, MissingTransactions, FeeFloor, SendCompact,
                             GetCompactBlock, GetAddresses, Addresses, NewBlock, NewPayment,
                             NewCompactBlock, ClockMessage, SigningMessage, InventoryWindow>;

/// Returns the kind that the message has on the wire.
[[nodiscard]] inline MessageKind kind_of(const Message& message) {
    return std::visit([](const auto& each) { return each.kind; }, message);
}

/// Returns the name of the message's kind for reports and metrics, such as "block".
[[nodiscard]] inline std::string_view name_of(const Message& message) {
    return to_text(kind_of(message));
}

inline constexpr std::size_t headers_per_message_max = 2'000;
inline constexpr std::size_t inventory_per_message_max = 1'000;
inline constexpr std::size_t locator_entries_max = 64;
inline constexpr std::size_t addresses_per_message_max = 1'000;

}  // namespace bezant
