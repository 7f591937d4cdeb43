// SPDX-License-Identifier: Apache-2.0
#include "node/wallet/legacy/light_import.hpp"

#include <fmt/format.h>

namespace bezant::node {

namespace {

/// Records that a label or payment of the old light file is imported. Returns false if it was
/// imported before: a second import could undo what the user has changed since.
bool mark_imported(ByteView subject, std::string_view text, const WalletContent& content,
                   WalletDatabase& database) {
    const Hash256 hash =
        tagged_hasher("bezant/light import").update(subject).update(as_bytes(text)).finish();
    database.put_import(hash);
    return !content.imports.contains(hash);
}

}  // namespace

Result<void> import_light_records(const light::StoredState& stored, WalletDatabase& database) {
    if (stored.is_cache) return {};  // a newer light file has no records
    auto content = database.read_for(stored.parameters.genesis_hash);
    if (!content) return unexpected{content.error()};
    if (auto begun = database.begin(/*is_durable=*/true); !begun) return begun;
    WalletRecords records{.orders = stored.records.orders, .requests = stored.records.requests};
    for (const auto& [subject, old_label] : stored.records.labels) {
        const std::string label = content->records.label(subject);
        // A mark, such as "a member's former address", replaces a label, which must not come back.
        const bool is_marked =
            label.empty() && content->records.mark_of({subject.second}) != AddressMark::none;
        if (old_label.empty() || is_marked) continue;
        const bool is_new = mark_imported(subject.second, old_label, *content, database);
        if (!is_new || label == old_label) continue;
        records.labels[subject] =
            label.empty() ? old_label : fmt::format("{} / {}", label, old_label);
    }
    database.put(records);
    std::set<TransactionId> with_idempotency_key;
    for (const auto& [key, record] : records.orders)
        with_idempotency_key.insert(record.receipt.payment);
    for (const auto& [id, payment] : stored.payments) {
        // A scan finds a confirmed payment again, but not its key or that the user abandoned it.
        const bool has_key = with_idempotency_key.contains(id);
        const bool is_needed = payment.sightings.empty() || payment.is_abandoned || has_key;
        if (payment.is_excerpt() || !is_needed) continue;
        const std::string_view state = payment.is_abandoned ? "\nabandoned" : "";
        if (!mark_imported(id.view(), state, *content, database)) continue;
        // `put_found` records that the payment may have a key which this wallet does not know.
        if (content->graph.find(id) == nullptr && !has_key) database.put_found(id);
        // Unlike `add`, `overrule` also takes the abandoned payment's offer time and height.
        if (payment.is_abandoned) content->graph.overrule(without_blocks(payment));
        content->graph.add(without_blocks(payment));
        database.put(*content->graph.find(id));
    }
    return database.commit();
}

}  // namespace bezant::node
