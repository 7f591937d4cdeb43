// SPDX-License-Identifier: Apache-2.0
// docs/spec/formats.md, "Wallet records", has the fields that these decoders read or skip.
#include "node/wallet/legacy/store_import.hpp"

#include <algorithm>

#include "core/crypto/hash.hpp"
#include "node/wallet/store_records.hpp"

namespace bezant::node {

namespace {

using store::Family;

/// The byte after the wallet in a record's key: the scan's progress, or an unconfirmed payment.
enum class WalletRecord : std::uint8_t { position = 0, pending = 3 };

Bytes record_key(const PublicKeyHash& wallet, WalletRecord record) {
    Bytes key;
    Encoder{key}.fields(wallet, std::to_underlying(record));
    return key;
}

struct ReleasedPosition {
    BlockHash tip;
    std::uint32_t issued = 0;
};

ReleasedPosition decode_released_position(Decoder& in) {
    ReleasedPosition position{.tip = in.fixed<BlockHash>("tip")};
    (void)in.raw(4 + 4, "birthday and used");
    position.issued = in.u32("issued");
    (void)in.raw(4 + 3 * 4, "other counts");
    return position;
}

/// The record has no field for the spent coins. If the wallet pays nothing, its "counterparts" are
/// those coins. Otherwise the wallet has the transactions that created them.
PaymentFacts decode_released_payment(Decoder& in) {
    (void)in.fixed<TransactionId>("transaction id");
    const Time seen_at = from_unix_seconds(in.u32("time"));
    (void)in.raw(1 + 8, "kind and received");
    const bool we_pay = in.u64("sent") > 0;
    (void)in.raw(8 + 4, "fee and counterparts");
    std::vector<Output> others(in.size("counterpart count", output_bytes));
    for (Output& other : others)
        other = {Amount{in.u64("amount")}, in.fixed<PublicKeyHash>("owner")};
    PaymentFacts facts = facts_of(decode_transaction(in), {}, {}, seen_at);
    if (!we_pay && others.size() <= facts.spent.size())
        std::ranges::copy(others, facts.spent.begin());
    (void)in.raw(in.size("rival count", TransactionId::size_bytes) * TransactionId::size_bytes,
                 "rival");
    return facts;
}

IdempotencyRecord decode_released_invoice(Decoder& in) {
    IdempotencyRecord invoice;
    invoice.receipt = {in.fixed<TransactionId>("transaction id"), Amount{in.u64("paid")},
                       Amount{in.u64("fee")}};
    invoice.order = in.fixed<Hash256>("order");
    return invoice;
}

}  // namespace

Result<bool> import_released_records(Driver& driver, const PublicKeyHash& wallet,
                                     const WalletContent& content, WalletDatabase& database,
                                     Time now) {
    store::Database& store = driver.database();
    const auto record = store.get(Family::wallet, record_key(wallet, WalletRecord::position));
    if (!record) return false;
    const ReleasedPosition position = stored_value(store, *record, decode_released_position);
    if (content.imports.contains(sha256(*record))) {
        store_counts(store, wallet, {.issued = position.issued});
        return false;
    }
    // If an earlier database had these payments, the owner may have abandoned them since. They then
    // get the time 0, so that they have expired and are not submitted again.
    const Time offered_at = counts_in_store(store, wallet) ? Time{} : now;
    const BlockTree& blocks = driver.archive().blocks();
    const Height height = blocks.height_of(blocks.find(position.tip).value_or(genesis_index));
    const Bytes pending = record_key(wallet, WalletRecord::pending);
    if (const auto begun = database.begin(true); !begun) return unexpected{begun.error()};
    store.scan(Family::wallet, [&](ByteView key, ByteView value) {
        // The store does not say to which wallet an idempotency record belongs, so all are copied.
        // Each is stored under a hash that includes its wallet, so no order finds another's.
        if (key.size() == Hash256::size_bytes) {
            IdempotencyRecord invoice = stored_value(store, value, decode_released_invoice);
            invoice.key = Hash256::from(key.first<Hash256::size_bytes>());
            database.put(invoice);
        } else if (key.size() > pending.size() &&
                   std::ranges::equal(key.first(pending.size()), pending)) {
            PaymentFacts facts = stored_value(store, value, decode_released_payment);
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
