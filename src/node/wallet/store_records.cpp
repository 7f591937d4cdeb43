// SPDX-License-Identifier: Apache-2.0
// A node's store counts each wallet's issued addresses and its *texts* (idempotency keys, labels
// and requests). A wallet whose file or database has fewer is an old copy.
#include "node/wallet/store_records.hpp"

#include <algorithm>

namespace bezant::node {

namespace {

using store::Family;

/// Early releases read the keys that begin with the wallet's hash. The prefix hides this one.
Bytes counts_key(const PublicKeyHash& wallet) {
    Bytes key;
    Encoder out{key};
    out.raw(as_bytes("counts"));
    out.raw(wallet.view());
    return key;
}

WalletCounts decode_wallet_counts(Decoder& in) { return {in.u32("issued"), in.u64("texts")}; }

}  // namespace

std::optional<WalletCounts> counts_in_store(store::Database& store, const PublicKeyHash& wallet) {
    const auto bytes = store.get(Family::wallet, counts_key(wallet));
    if (!bytes) return std::nullopt;
    return stored_value(store, *bytes, decode_wallet_counts);
}

void store_counts(store::Database& store, const PublicKeyHash& wallet, WalletCounts counts) {
    const auto stored = counts_in_store(store, wallet);
    if (stored) counts.issued = std::max(counts.issued, stored->issued);
    if (stored == counts) return;
    Bytes bytes;
    Encoder{bytes}.fields(counts.issued, counts.texts);
    store::Database::Batch batch{store};
    batch.put(Family::wallet, counts_key(wallet), bytes);
    if (!store.write(std::move(batch))) store.exit_after_failed_write();
}

}  // namespace bezant::node
