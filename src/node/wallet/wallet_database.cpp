// SPDX-License-Identifier: Apache-2.0
// Reads and writes the rows of a wallet's database. wallet_database_file.cpp has the schema, whose
// order of columns each INSERT follows. The tables with less obvious names:
//   invoices         payments that were made with an idempotency key (IdempotencyRecord)
//   progress, marks  one row each: how far the wallet has scanned the chain (WalletProgress)
//   reported         each payment's status, as the owner was last notified of it
//   found            payments that spend the wallet's coins, but were made elsewhere
//   imports          hashes of what was imported from the files of early releases
// Each call on `Rows` takes the next column, and `number(N)` accepts only 0 to N. A failed `put` is
// reported by `commit`.
#include "node/wallet/wallet_database.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/ledger/codec.hpp"
#include "node/wallet/database_rows.hpp"

namespace bezant::node {

namespace {

Output decode_spent_coin(Decoder& in) {
    return {.amount = Amount{in.u64("amount")}, .owner = in.fixed<PublicKeyHash>("owner")};
}

std::int64_t as_integer(std::uint64_t number) { return static_cast<std::int64_t>(number); }

}  // namespace

Result<WalletContent> WalletDatabase::read() {
    WalletContent content;
    database_.run("BEGIN");  // a node may write meanwhile
    const bool is_valid =
        read_payments(content.graph) && read_records(content) && read_progress(content);
    database_.run("COMMIT");
    if (!is_valid || database_.failed()) return failure();
    content.records.migrate_released_labels();
    return content;
}

Result<WalletContent> WalletDatabase::read_for(const BlockHash& genesis) {
    auto content = read();
    if (!content || content->progress.genesis.is_zero() || content->progress.genesis == genesis)
        return content;
    return unexpected{input_error(path_.string() + " is a database for another network",
                                  "move it away, or give this wallet another name")};
}

bool WalletDatabase::read_payments(PaymentGraph& graph) {
    Rows rows{
        database_,
        "SELECT id, bytes, spent, seen_at, seen_height, given_up, offered_at FROM transactions"};
    while (rows.step()) {
        PaymentFacts facts{.id = rows.fixed<TransactionId>(),
                           .transaction = rows.one(decode_transaction),
                           .spent = rows.list(decode_spent_coin),
                           .seen_at = Time{rows.integer()},
                           .seen_height = Height{rows.number()},
                           .is_abandoned = rows.number(1) == 1,
                           .offered_at = Time{rows.integer()}};
        // A row is damaged unless its id is its transaction's hash, and `spent` fits the inputs.
        const Transaction& transaction = facts.transaction;
        if (facts.id != transaction_id(transaction) ||
            facts.spent.size() != (transaction.is_coinbase() ? 0 : transaction.inputs.size()))
            return false;
        graph.add(std::move(facts));
    }
    std::vector<std::pair<TransactionId, Sighting>> sightings;
    sightings.reserve(graph.all().size());
    Rows seen{database_, "SELECT id, height, position, block, time FROM sightings"};
    while (seen.step())
        sightings.push_back(
            {seen.fixed<TransactionId>(),
             {Height{seen.number()}, seen.number(), seen.fixed<BlockHash>(), seen.number()}});
    return seen.is_valid && rows.is_valid && graph.add(sightings);
}

/// The statuses 0 to 3 are all values of PaymentStatus. A row with another counts as missing, so
/// the owner is told again.
std::optional<Reported> WalletDatabase::reported(const TransactionId& payment) {
    sqlite::Statement& row =
        statement("SELECT status, block FROM reported WHERE id = ? AND status IN (0, 1, 2, 3)");
    std::optional<Reported> told;
    if (row.bind_bytes(payment.view()).step()) {
        told = {static_cast<PaymentStatus>(row.integer(0)),
                whole(row.bytes(1), Rows::decode_fixed<BlockHash>).value_or(BlockHash{})};
    }
    row.run();
    return told;
}

bool WalletDatabase::read_records(WalletContent& content) {
    Rows orders{database_, "SELECT key, order_hash, id, paid, fee FROM invoices"};
    while (orders.step()) {
        const IdempotencyRecord record{
            .key = orders.fixed<Hash256>(),
            .order = orders.fixed<Hash256>(),
            .receipt = {orders.fixed<TransactionId>(), orders.amount(), orders.amount()}};
        content.records.orders.emplace(record.key, record);
    }
    // Labels are only appended, so a subject's last one wins. `payee` is the highest valid kind.
    Rows labels{database_, "SELECT kind, subject, label FROM labels ORDER BY number"};
    while (labels.step()) {
        const auto kind =
            static_cast<LabelKind>(labels.number(std::to_underlying(LabelKind::payee)));
        std::string& label = content.records.labels[{kind, labels.fixed<Hash256>().bytes}];
        label = labels.text();
    }
    if (!orders.is_valid || !labels.is_valid) return false;
    if (!has_table("requests")) return true;  // a copy from an early release
    Rows requests{database_, "SELECT owner, amount, standing, time, height FROM requests"};
    while (requests.step()) {
        const auto owner = requests.fixed<PublicKeyHash>();
        content.records.requests[owner] = {requests.amount(), requests.number(1) == 1,
                                           requests.number(), Height{requests.number()}};
    }
    return requests.is_valid;
}

bool WalletDatabase::read_progress(WalletContent& content) {
    Rows imports{database_, "SELECT hash FROM imports"};
    while (imports.step()) content.imports.insert(imports.fixed<Hash256>());
    Rows row{
        database_,
        "SELECT tip, reach, watched_receiving, watched_change, gap_limit, genesis FROM progress"};
    if (row.step()) {
        content.progress = {row.fixed<BlockHash>(),
                            Height{row.number()},
                            {row.number(), row.number()},
                            row.number(),
                            row.fixed<BlockHash>()};
    }
    if (!imports.is_valid || !row.is_valid) return false;
    if (!has_table("marks")) return true;  // a copy from an early release
    Rows marks{database_, "SELECT work, reported_tip FROM marks"};
    if (marks.step()) {
        content.progress.work = Uint256::from_little_endian(marks.fixed<Hash256>().bytes);
        content.progress.reported_tip = marks.fixed<BlockHash>();
    }
    Rows found{database_, "SELECT id FROM found"};
    while (found.step()) content.found.insert(found.fixed<TransactionId>());
    return marks.is_valid && found.is_valid;
}

Result<void> WalletDatabase::merge_keys_into(keys::Keyring& keyring) {
    keys::AccountKeys known;
    Rows rows{database_,
              "SELECT branch, keys, used, issued FROM public_keys JOIN key_counts USING (branch)"};
    while (rows.step()) {
        keys::BranchKeys& branch = known.at(rows.number(known.size() - 1));
        branch = {rows.list(Rows::decode_fixed<PublicKey>), rows.number(), rows.number()};
    }
    Rows progress{database_, "SELECT gap_limit FROM progress"};
    const std::uint32_t gap_limit = progress.step() ? progress.number(keys::gap_limit_max) : 0;
    if (!rows.is_valid || !progress.is_valid || database_.failed() || !keys::is_valid(known))
        return failure();
    if (keyring.merge(known, gap_limit)) return {};
    return unexpected{input_error(path_.string() + " is the database of another wallet",
                                  "move it away, or give this wallet another name")};
}

sqlite::Statement& WalletDatabase::statement(const char* text) {
    const auto found = statements_.find(text);
    if (found != statements_.end()) return found->second;
    return statements_.emplace(text, database_.prepare(text)).first->second;
}

/// A durable transaction is synced fully, and waits two seconds for another program's lock. If that
/// wait has failed, later calls fail at once until the lock is free, so the node does not stall.
Result<void> WalletDatabase::begin(bool is_durable) {
    // Without a write-ahead log, a loss of power could damage a file that is not synced fully.
    is_locked_ = !database_.run_unless_locked(fmt::format(
        "PRAGMA synchronous = {}; PRAGMA busy_timeout = {}; BEGIN IMMEDIATE",
        is_durable || !has_log_ ? "FULL" : "NORMAL", is_durable && !has_waited_ ? 2'000 : 0));
    has_waited_ = is_locked_ && (has_waited_ || is_durable);
    database_.run("PRAGMA busy_timeout = 10000");  // back to the timeout for readers
    if (is_locked_) return failure();
    return {};
}

Result<void> WalletDatabase::commit() {
    constexpr int log_pages_max = 1'000;  // as for SQLite's automatic checkpoints
    database_.run("COMMIT");
    if (database_.failed()) return failure();
    // The commit stands even if the checkpoint fails; the next use of the database reports that.
    if (database_.log_pages() >= log_pages_max) checkpoint();
    return {};
}

/// Another process may have stored more keys or higher counts, so this never lowers either.
void WalletDatabase::put(const keys::AccountKeys& keys) {
    for (std::size_t i = 0; i < keys.size(); ++i) {
        const keys::BranchKeys& branch = keys[i];
        statement(
            "INSERT INTO key_counts VALUES (?, ?, ?) ON CONFLICT DO UPDATE "
            "SET used = max(used, excluded.used), issued = max(issued, excluded.issued)")
            .bind(as_integer(i))
            .bind(as_integer(branch.used))
            .bind(as_integer(branch.issued))
            .run();
        const std::int64_t stored = first_integer(
            database_, fmt::format("SELECT length(keys) FROM public_keys WHERE branch = {}", i));
        if (stored >= as_integer(branch.keys.size() * PublicKey::size_bytes)) continue;
        Bytes bytes;
        for (const PublicKey& key : branch.keys) Encoder{bytes}.raw(key.view());
        statement("REPLACE INTO public_keys VALUES (?, ?)")
            .bind(as_integer(i))
            .bind_bytes(bytes)
            .run();
    }
}

void WalletDatabase::put(const PaymentFacts& payment) {
    Bytes spent;
    Encoder out{spent};
    for (const Output& coin : payment.spent) encode(out, coin);
    statement("REPLACE INTO transactions VALUES (?, ?, ?, ?, ?, ?, ?)")
        .bind_bytes(payment.id.view())
        .bind_bytes(encoded(payment.transaction))
        .bind_bytes(spent)
        .bind(payment.seen_at.microseconds)
        .bind(as_integer(payment.seen_height.value))
        .bind(payment.offered_at.microseconds)
        .bind(as_integer(payment.is_abandoned ? 1 : 0))
        .run();
    for (const Sighting& sighting : payment.sightings) {
        statement("INSERT OR IGNORE INTO sightings VALUES (?, ?, ?, ?, ?)")
            .bind_bytes(payment.id.view())
            .bind_bytes(sighting.block.view())
            .bind(as_integer(sighting.height.value))
            .bind(as_integer(sighting.position))
            .bind(as_integer(sighting.time))
            .run();
    }
}

void WalletDatabase::put(const IdempotencyRecord& record) {
    statement("INSERT OR IGNORE INTO invoices VALUES (?, ?, ?, ?, ?)")
        .bind_bytes(record.key.view())
        .bind_bytes(record.receipt.payment.view())
        .bind_bytes(record.order.view())
        .bind(as_integer(record.receipt.paid.value))
        .bind(as_integer(record.receipt.fee.value))
        .run();
}

void WalletDatabase::put(const LabelSubject& subject, std::string_view label) {
    statement("INSERT INTO labels VALUES (NULL, ?, ?, ?)")
        .bind(as_integer(std::to_underlying(subject.first)))
        .bind_bytes(subject.second)
        .bind(label)
        .run();
}

void WalletDatabase::put(const WalletRecords& records) {
    for (const auto& [key, record] : records.orders) put(record);
    for (const auto& [subject, label] : records.labels) put(subject, label);
    for (const auto& [owner, request] : records.requests) {
        statement("INSERT OR IGNORE INTO requests VALUES (?, ?, ?, ?, ?)")
            .bind_bytes(owner.view())
            .bind(as_integer(request.amount.value))
            .bind(as_integer(request.is_standing ? 1 : 0))
            .bind(as_integer(request.time))
            .bind(as_integer(request.height.value))
            .run();
    }
}

void WalletDatabase::put(const TransactionId& payment, const Reported& reported) {
    statement("REPLACE INTO reported VALUES (?, ?, ?)")
        .bind_bytes(payment.view())
        .bind(as_integer(std::to_underlying(reported.first)))
        .bind_bytes(reported.second.view())
        .run();
}

void WalletDatabase::put(const WalletProgress& progress) {
    statement("REPLACE INTO progress VALUES (1, ?, ?, ?, ?, ?, ?)")
        .bind_bytes(progress.tip.view())
        .bind(as_integer(progress.reach.value))
        .bind(as_integer(progress.watched.front()))
        .bind(as_integer(progress.watched.back()))
        .bind(as_integer(progress.gap_limit))
        .bind_bytes(progress.genesis.view())
        .run();
    statement("REPLACE INTO marks VALUES (1, ?, ?)")
        .bind_bytes(progress.work.to_little_endian())
        .bind_bytes(progress.reported_tip.view())
        .run();
}

void WalletDatabase::put_found(const TransactionId& payment) {
    statement("INSERT OR IGNORE INTO found VALUES (?)").bind_bytes(payment.view()).run();
}

void WalletDatabase::put_import(const Hash256& hash) {
    statement("INSERT OR IGNORE INTO imports VALUES (?)").bind_bytes(hash.view()).run();
}

}  // namespace bezant::node
