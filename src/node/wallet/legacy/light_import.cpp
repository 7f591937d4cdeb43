// SPDX-License-Identifier: Apache-2.0
#include "node/wallet/legacy/light_import.hpp"

#include <fmt/format.h>

namespace bezant::node {

namespace {

/// Records a label or payment of the old file as imported, and returns whether it was new. So the
/// old file, if it is read again, cannot undo what the owner has changed since.
bool is_new_import(ByteView subject, std::string_view text, const WalletContent& content,
                   WalletDatabase& database) {
    const Hash256 hash =
        tagged_hasher("bezant/light import").update(subject).update(as_bytes(text)).finish();
    database.put_import(hash);
    return !content.imports.contains(hash);
}

}  // namespace

Result<void> import_light_records(const light::StoredState& stored, WalletDatabase& database) {
    if (stored.is_cache) return {};
    auto content = database.read_for(stored.parameters.genesis_hash);
    if (!content) return unexpected{content.error()};
    if (auto begun = database.begin(true); !begun) return begun;
    WalletRecords records{.orders = stored.records.orders, .requests = stored.records.requests};
    for (const auto& [subject, note] : stored.records.labels) {
        const std::string label = content->records.label(subject);
        // An address with an AddressMark in place of a label must not get its old label back.
        const bool is_marked =
            label.empty() && content->records.mark_of({subject.second}) != AddressMark::none;
        if (note.empty() || is_marked || !is_new_import(subject.second, note, *content, database) ||
            label == note)
            continue;
        records.labels[subject] = label.empty() ? note : fmt::format("{} / {}", label, note);
    }
    database.put(records);
    std::set<TransactionId> with_key;
    for (const auto& [key, record] : records.orders) with_key.insert(record.receipt.payment);
    for (const auto& [id, payment] : stored.payments) {
        if (payment.is_excerpt()) continue;
        // The chain gives a confirmed payment again, so it is copied only for a key or a decision.
        if (!payment.sightings.empty() && !payment.is_abandoned && !with_key.contains(id)) continue;
        if (!is_new_import(id.view(), payment.is_abandoned ? "\nabandoned" : "", *content,
                           database))
            continue;
        if (content->graph.find(id) == nullptr && !with_key.contains(id)) database.put_found(id);
        if (payment.is_abandoned) content->graph.overrule(without_blocks(payment));
        content->graph.add(without_blocks(payment));
        database.put(*content->graph.find(id));
    }
    return database.commit();
}

}  // namespace bezant::node
