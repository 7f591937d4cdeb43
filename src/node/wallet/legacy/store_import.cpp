// SPDX-License-Identifier: Apache-2.0
// The first release kept a wallet's records in the node's RocksDB store. This file copies three
// kinds to the wallet's SQLite database: the scan position, unconfirmed payments and idempotency
// records. docs/spec/formats.md, "Wallet records", has the fields that the decoders read or skip.
#include "node/wallet/legacy/store_import.hpp"

#include <algorithm>

#include "core/crypto/hash.hpp"
#include "node/wallet/store_records.hpp"

namespace bezant::node {

namespace {

using store::Family;

/// The kind of a record. Its key begins with the wallet's hash and this byte.
enum class WalletRecord : std::uint8_t { position = 0, pending = 3 };

Bytes record_key(const PublicKeyHash& wallet, WalletRecord record) {
    Bytes key;
    Encoder{key}.fields(wallet, std::to_underlying(record));
    return key;
}

struct ScanPosition {
    BlockHash tip;
    std::uint32_t issued = 0;  ///< the number of addresses that were handed out
};

ScanPosition decode_legacy_position(Decoder& in) {
    ScanPosition position{.tip = in.fixed<BlockHash>("tip")};
    (void)in.raw(4 + 4, "birthday and used");
    position.issued = in.u32("issued");
    (void)in.raw(4 + 3 * 4, "other counts");
    return position;
}

/// A record's *counterparts* are the payees of an outgoing payment, or the spent coins of an
/// incoming one. Only the latter are kept: the wallet can look up its own spent coins.
PaymentFacts decode_legacy_payment(Decoder& in) {
    (void)in.fixed<TransactionId>("transaction id");
    const Time seen_at = from_unix_seconds(in.u32("time"));
    (void)in.raw(1 + 8, "kind and received");
    const bool is_outgoing = in.u64("sent") > 0;
    (void)in.raw(8 + 4, "fee and counterparts");
    std::vector<Output> counterparts(in.size("counterpart count", output_bytes));
    for (Output& counterpart : counterparts)
        counterpart = {Amount{in.u64("amount")}, in.fixed<PublicKeyHash>("owner")};
    PaymentFacts facts = facts_of(decode_transaction(in), {}, {}, seen_at);
    if (!is_outgoing && counterparts.size() <= facts.spent.size())
        std::ranges::copy(counterparts, facts.spent.begin());
    (void)in.raw(in.size("rival count", TransactionId::size_bytes) * TransactionId::size_bytes,
                 "rival");
    return facts;
}

IdempotencyRecord decode_legacy_idempotency(Decoder& in) {
    IdempotencyRecord idempotency;
    idempotency.receipt = {in.fixed<TransactionId>("transaction id"), Amount{in.u64("paid")},
                           Amount{in.u64("fee")}};
    idempotency.order = in.fixed<Hash256>("order");
    return idempotency;
}

}  // namespace

Result<bool> import_released_records(Driver& driver, const PublicKeyHash& wallet,
                                     const WalletContent& content, WalletDatabase& database,
                                     Time now) {
    store::Database& store = driver.database();
    const auto record = store.get(Family::wallet, record_key(wallet, WalletRecord::position));
    if (!record) return false;
    const ScanPosition position = stored_value(store, *record, decode_legacy_position);
    const bool is_imported = content.imports.contains(sha256(*record));
    if (is_imported) {
        store_counts(store, wallet, {.issued = position.issued});
        return false;
    }
    // Counts in the store show that an earlier database had these payments, and the user may have
    // abandoned them there. The time 0 marks them as expired, so they are not submitted again.
    const Time offered_at = counts_in_store(store, wallet) ? Time{} : now;
    const BlockTree& blocks = driver.archive().blocks();
    const Height height = blocks.height_of(blocks.find(position.tip).value_or(genesis_index));
    const Bytes payment_prefix = record_key(wallet, WalletRecord::pending);
    if (const auto begun = database.begin(true); !begun) return unexpected{begun.error()};
    store.scan(Family::wallet, [&](ByteView key, ByteView value) {
        // An idempotency record's key is the hash of wallet and idempotency key. The wallet cannot
        // be told from it, so all records are copied; those of other wallets never match an order.
        if (key.size() == Hash256::size_bytes) {
            IdempotencyRecord idempotency = stored_value(store, value, decode_legacy_idempotency);
            idempotency.key = Hash256::from(key.first<Hash256::size_bytes>());
            database.put(idempotency);
        } else if (key.size() > payment_prefix.size() &&
                   std::ranges::equal(key.first(payment_prefix.size()), payment_prefix)) {
            PaymentFacts facts = stored_value(store, value, decode_legacy_payment);
            facts.seen_height = next(height);
            facts.offered_at = offered_at;
            if (content.graph.find(facts.id) == nullptr) database.put(facts);
        }
        return true;
    });
    database.put(
        WalletProgress{.tip = position.tip, .reach = std::max(height, content.progress.reach)});
    database.put_import(sha256(*record));
    if (const auto done = database.commit(); !done) return unexpected{done.error()};
    store_counts(store, wallet, {.issued = position.issued});
    return true;
}

}  // namespace bezant::node
