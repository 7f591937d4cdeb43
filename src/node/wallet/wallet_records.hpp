// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "core/keys/key_path.hpp"
#include "core/ledger/codec.hpp"
#include "core/rules/coin_view.hpp"

namespace bezant::node {

// What a wallet knows of the chain, and its records in a store (docs/formats.md, "Store").

/// Maximum number of counterparts that are stored for a transaction. The others are only counted.
inline constexpr std::size_t counterparts_max = 16;

/// A transaction's location on the chain. Later transactions compare greater.
struct LedgerLocation {
    Height height;
    std::uint32_t position = 0;  ///< in its block; 0 is the coinbase

    friend auto operator<=>(const LedgerLocation&, const LedgerLocation&) = default;
};

enum class PaymentKind : std::uint8_t {
    others,    ///< someone else pays, wholly or in part
    coinbase,  ///< new money and fees
    ours,      ///< the wallet pays: all coins that it spends are the wallet's
};

/// What a transaction means to a wallet that it concerns.
struct WalletPayment {
    TransactionId id;
    /// In seconds since 1970: the block's time or, while it waits, when it was first seen.
    std::uint32_t time = 0;
    PaymentKind kind{};
    Amount received;  ///< by the wallet's keys, change included
    Amount sent;      ///< value of the wallet's coins that it spends
    Amount fee;       ///< 0 unless `kind` is `ours`
    /// The first payees if the wallet pays anything, else the first payers.
    std::vector<Output> counterparts;
    std::uint32_t counterpart_count = 0;  ///< total number of counterparts

    friend bool operator==(const WalletPayment&, const WalletPayment&) = default;
};

/// An unconfirmed payment: it waits, or it cannot be confirmed on the present chain.
struct PendingPayment {
    WalletPayment payment;
    Transaction transaction;
    FullTransactionId full_id;  ///< of the transaction; not stored
    /// Why it cannot be confirmed: confirmed transactions that spend its coins, and coinbases of
    /// abandoned blocks whose coins it spends. Sorted.
    std::vector<TransactionId> rivals;

    /// Returns whether the wallet's coins pay for it. Such a payment is kept until it is confirmed
    /// or given up.
    [[nodiscard]] bool is_ours() const { return payment.sent > Amount{}; }

    friend bool operator==(const PendingPayment&, const PendingPayment&) = default;
};

/// How many keys of a branch are in use.
struct KeyCounts {
    std::uint32_t used = 0;
    std::uint32_t issued = 0;
    /// Keys whose coins on the chain are all known.
    std::uint32_t watched = 0;

    friend bool operator==(const KeyCounts&, const KeyCounts&) = default;
};

/// How far a wallet has read the chain.
struct WalletPosition {
    BlockHash tip;    ///< last block that was read; zero if none was
    Height birthday;  ///< height below which no blocks are read
    std::array<KeyCounts, keys::key_branches.size()> keys;

    friend bool operator==(const WalletPosition&, const WalletPosition&) = default;
};

/// The result of an order to pay.
struct Receipt {
    TransactionId payment;
    Amount paid;  ///< to the payees
    Amount fee;

    friend bool operator==(const Receipt&, const Receipt&) = default;
};

/// A payment that was made with an idempotency key.
struct KeyedPayment {
    Receipt receipt;
    Hash256 order;  ///< hash of the payees and amounts

    friend bool operator==(const KeyedPayment&, const KeyedPayment&) = default;
};

/// All that a wallet knows of the chain. Its size in memory is proportional to the wallet's own
/// history.
struct WalletBooks {
    WalletPosition position;
    std::map<OutPoint, Coin> coins;  ///< unspent coins after the last block that was read
    std::map<LedgerLocation, WalletPayment> history;
    std::map<TransactionId, PendingPayment> pending;
};

/// Identifies a wallet within a store: the owner of its first address.
using WalletId = PublicKeyHash;

// Keys in the family `wallet` of the store.
enum class WalletRecord : std::uint8_t { position, coin, history, pending };
[[nodiscard]] Bytes position_key(const WalletId& wallet);
[[nodiscard]] Bytes coin_key(const WalletId& wallet, const OutPoint& coin);
[[nodiscard]] Bytes history_key(const WalletId& wallet, const LedgerLocation& location);
[[nodiscard]] Bytes pending_key(const WalletId& wallet, const TransactionId& payment);
/// Returns the key of a KeyedPayment. Such records are read when they are needed; `read_record`
/// does not accept them.
[[nodiscard]] Bytes keyed_payment_key(const WalletId& wallet, std::string_view idempotency_key);

void encode(Encoder& out, const WalletPayment& payment);
void encode(Encoder& out, const PendingPayment& pending);
void encode(Encoder& out, const WalletPosition& position);
void encode(Encoder& out, const KeyedPayment& payment);
[[nodiscard]] WalletPayment decode_wallet_payment(Decoder& in);
[[nodiscard]] PendingPayment decode_pending_payment(Decoder& in);
[[nodiscard]] WalletPosition decode_wallet_position(Decoder& in);
[[nodiscard]] KeyedPayment decode_keyed_payment(Decoder& in);

/// Reads a record of this wallet into the books. Ignores records of other wallets.
[[nodiscard]] Result<void, DecodeError> read_record(WalletBooks& books, const WalletId& wallet,
                                                    ByteView key, ByteView value);

}  // namespace bezant::node
