// SPDX-License-Identifier: Apache-2.0
#include "node/wallet/wallet_database.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/ledger/codec.hpp"
#include "system/private_file.hpp"

namespace bezant::node {

namespace {

constexpr std::int64_t application_id = 0x425a5744;  // "BZWD"

constexpr std::string_view tables = R"(
CREATE TABLE public_keys (branch INTEGER PRIMARY KEY, keys BLOB NOT NULL);
CREATE TABLE key_counts (branch INTEGER PRIMARY KEY, used INTEGER NOT NULL, issued INTEGER NOT NULL);
CREATE TABLE transactions (id BLOB PRIMARY KEY, bytes BLOB NOT NULL, spent BLOB NOT NULL,
    seen_at INTEGER NOT NULL, seen_height INTEGER NOT NULL, offered_at INTEGER NOT NULL,
    given_up INTEGER NOT NULL);
CREATE TABLE sightings (id BLOB, block BLOB, height INTEGER NOT NULL, position INTEGER NOT NULL,
    time INTEGER NOT NULL, PRIMARY KEY (id, block)) WITHOUT ROWID;
CREATE TABLE invoices (key BLOB, id BLOB, order_hash BLOB NOT NULL, paid INTEGER NOT NULL,
    fee INTEGER NOT NULL, PRIMARY KEY (key, id)) WITHOUT ROWID;
CREATE TABLE labels (number INTEGER PRIMARY KEY, kind INTEGER NOT NULL, subject BLOB NOT NULL,
    label TEXT NOT NULL);
CREATE TABLE imports (hash BLOB PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE reported (id BLOB PRIMARY KEY, status INTEGER NOT NULL, block BLOB NOT NULL)
    WITHOUT ROWID;
CREATE TABLE progress (one INTEGER PRIMARY KEY, tip BLOB NOT NULL, reach INTEGER NOT NULL,
    watched_receiving INTEGER NOT NULL, watched_change INTEGER NOT NULL,
    gap_limit INTEGER NOT NULL, genesis BLOB NOT NULL);
)";

/// Reads the columns of the rows of a query in their order, and notes whether all were valid.
class Rows {
public:
    Rows(sqlite::Database& database, const std::string& query) : row_(database.prepare(query)) {}

    [[nodiscard]] bool step() {
        column_ = 0;
        return is_valid && row_.step();
    }
    [[nodiscard]] std::int64_t integer() { return row_.integer(column_++); }
    [[nodiscard]] Amount amount() { return Amount{static_cast<std::uint64_t>(integer())}; }
    [[nodiscard]] std::uint32_t number(std::uint32_t most = UINT32_MAX) {
        const std::int64_t value = integer();
        is_valid = is_valid && value >= 0 && value <= most;
        return is_valid ? static_cast<std::uint32_t>(value) : 0;
    }
    [[nodiscard]] std::string text() { return row_.text(column_++); }
    /// Reads bytes that are a whole number of items.
    template <class Item>
    [[nodiscard]] std::vector<Item> list(Item (*decode)(Decoder&)) {
        Decoder in{row_.bytes(column_++)};  // NOLINT(misc-const-correctness): `decode` changes it
        std::vector<Item> items;
        while (in.left() > 0 && !in.failed()) items.push_back(decode(in));
        is_valid = is_valid && !in.failed();
        return items;
    }
    template <class Value>
    [[nodiscard]] Value one(Value (*decode)(Decoder&)) {
        auto value = whole(row_.bytes(column_++), decode);
        is_valid = is_valid && value;
        return std::move(value).value_or(Value{});
    }
    template <class Fixed>
    [[nodiscard]] Fixed fixed() {
        return one(decode_fixed<Fixed>);
    }
    template <class Fixed>
    [[nodiscard]] static Fixed decode_fixed(Decoder& in) {
        return in.fixed<Fixed>("hash");
    }

    bool is_valid = true;

private:
    sqlite::Statement row_;
    int column_ = 0;
};

Output decode_spent_coin(Decoder& in) {
    return {.amount = Amount{in.u64("amount")}, .owner = in.fixed<PublicKeyHash>("owner")};
}

std::int64_t as_integer(std::uint64_t number) { return static_cast<std::int64_t>(number); }

std::int64_t first_integer(sqlite::Database& database, const std::string& query) {
    Rows rows{database, query};
    return rows.step() ? rows.integer() : 0;
}

}  // namespace

Result<WalletDatabase> WalletDatabase::open(const std::filesystem::path& path,
                                            const std::filesystem::path& wallet_file) {
    // SQLite takes an empty file for a new database, and gives its other files the same rights.
    if (!system::is_taken(path)) {
        const auto made = system::write_private_file(path, {}, system::Existing::keep, wallet_file);
        if (!made) return unexpected{made.error()};
    }
    // A relative name could be taken for a URI.
    std::error_code ignored;
    const std::string name = std::filesystem::absolute(path, ignored).string();
    WalletDatabase database{sqlite::Database::open_existing(name), path};
    if (const auto ready = database.prepare_tables(); !ready) return unexpected{ready.error()};
    return database;
}

Result<void> WalletDatabase::prepare_tables() {
    database_.run("PRAGMA busy_timeout = 10000");
    const std::int64_t id = first_integer(database_, "PRAGMA application_id");
    const std::int64_t version = first_integer(database_, "PRAGMA user_version");
    const bool is_new = first_integer(database_, "SELECT count(*) FROM sqlite_master") == 0;
    if (database_.failed()) return failure();
    if (!is_new && id != application_id)
        return unexpected{input_error(path_.string() + " is no wallet database", "move it away")};
    if (version > wallet_database_version) {
        return unexpected{
            input_error(fmt::format("{} has version {}, and this program knows only version {}",
                                    path_.string(), version, wallet_database_version),
                        "use a later release of Bezant")};
    }
    if (!is_new) return {};
    database_.run("PRAGMA journal_mode = WAL");
    begin(true);
    database_.run(fmt::format("{} PRAGMA application_id = {}; PRAGMA user_version = {}", tables,
                              application_id, wallet_database_version));
    return commit();
}

/// Without a failure of SQLite, the content is what is wrong.
unexpected<Error> WalletDatabase::failure() const {
    const std::string name = "the wallet's database " + path_.string();
    if (database_.failed() && !database_.is_damaged()) {
        return unexpected{environment_error(name + " cannot be used: " + database_.error(),
                                            "check its owner, and the free space on the disk")};
    }
    return unexpected{input_error(name + " is damaged",
                                  "put a backup in its place, or move it away: the money stays, "
                                  "but labels, idempotency keys and waiting payments are lost")};
}

Result<void> WalletDatabase::make_durable() {
    database_.run("PRAGMA synchronous = FULL");
    const bool is_busy = first_integer(database_, "PRAGMA wal_checkpoint(FULL)") != 0;
    if (database_.failed()) return failure();
    if (!is_busy) return {};
    return unexpected{environment_error(
        "another program uses the wallet's database " + path_.string(), "end it, and start again")};
}

Result<WalletContent> WalletDatabase::read() {
    WalletContent content;
    const bool is_valid =
        read_payments(content.graph) && read_remarks(content) && read_progress(content);
    if (!is_valid || database_.failed()) return failure();
    return content;
}

bool WalletDatabase::read_payments(PaymentGraph& graph) {
    std::map<TransactionId, std::set<Sighting>> sightings;
    Rows seen{database_, "SELECT id, height, position, block, time FROM sightings"};
    while (seen.step()) {
        std::set<Sighting>& of_payment = sightings[seen.fixed<TransactionId>()];
        of_payment.insert(
            {Height{seen.number()}, seen.number(), seen.fixed<BlockHash>(), seen.number()});
    }
    Rows rows{database_, "SELECT * FROM transactions"};
    while (rows.step()) {
        PaymentFacts facts{.id = rows.fixed<TransactionId>(),
                           .transaction = rows.one(decode_transaction),
                           .spent = rows.list(decode_spent_coin),
                           .seen_at = Time{rows.integer()},
                           .seen_height = Height{rows.number()},
                           .offered_at = Time{rows.integer()},
                           .is_given_up = rows.number(1) == 1};
        const Transaction& transaction = facts.transaction;
        if (facts.id != transaction_id(transaction) ||
            facts.spent.size() != (transaction.is_coinbase() ? 0 : transaction.inputs.size()))
            return false;
        if (auto found = sightings.extract(facts.id)) facts.sightings = std::move(found.mapped());
        graph.add(std::move(facts));
    }
    return seen.is_valid && rows.is_valid && sightings.empty();
}

bool WalletDatabase::read_remarks(WalletContent& content) {
    Rows invoices{database_, "SELECT key, order_hash, id, paid, fee FROM invoices"};
    while (invoices.step()) {
        const Invoice invoice{
            invoices.fixed<Hash256>(),
            invoices.fixed<Hash256>(),
            {invoices.fixed<TransactionId>(), invoices.amount(), invoices.amount()}};
        content.invoices.emplace(invoice.key, invoice);
    }
    Rows labels{database_, "SELECT kind, subject, label FROM labels ORDER BY number"};
    while (labels.step()) {
        const auto kind =
            static_cast<LabelKind>(labels.number(std::to_underlying(LabelKind::payee)));
        std::string& label = content.labels[{kind, labels.fixed<Hash256>().bytes}];
        label = labels.text();
    }
    return invoices.is_valid && labels.is_valid;
}

bool WalletDatabase::read_progress(WalletContent& content) {
    Rows imports{database_, "SELECT hash FROM imports"};
    while (imports.step()) content.imports.insert(imports.fixed<Hash256>());
    Rows told{database_, "SELECT id, status, block FROM reported"};
    while (told.step()) {
        Reported& reported = content.reported[told.fixed<TransactionId>()];
        reported.first =
            static_cast<PaymentStatus>(told.number(std::to_underlying(PaymentStatus::abandoned)));
        reported.second = told.fixed<BlockHash>();
    }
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
    return imports.is_valid && told.is_valid && row.is_valid;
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

void WalletDatabase::begin(bool is_durable) {
    database_.run(is_durable ? "PRAGMA synchronous = FULL; BEGIN IMMEDIATE"
                             : "PRAGMA synchronous = NORMAL; BEGIN IMMEDIATE");
}

Result<void> WalletDatabase::commit() {
    database_.run("COMMIT");
    if (database_.failed()) return failure();
    return {};
}

/// Another process may have stored more, so nothing becomes less.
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
        .bind(as_integer(payment.is_given_up ? 1 : 0))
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

void WalletDatabase::put(const Invoice& invoice) {
    statement("INSERT OR IGNORE INTO invoices VALUES (?, ?, ?, ?, ?)")
        .bind_bytes(invoice.key.view())
        .bind_bytes(invoice.receipt.payment.view())
        .bind_bytes(invoice.order.view())
        .bind(as_integer(invoice.receipt.paid.value))
        .bind(as_integer(invoice.receipt.fee.value))
        .run();
}

void WalletDatabase::put(const LabelSubject& subject, std::string_view label) {
    statement("INSERT INTO labels VALUES (NULL, ?, ?, ?)")
        .bind(as_integer(std::to_underlying(subject.first)))
        .bind_bytes(subject.second)
        .bind(label)
        .run();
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
}

void WalletDatabase::put_import(const Hash256& hash) {
    statement("INSERT OR IGNORE INTO imports VALUES (?)").bind_bytes(hash.view()).run();
}

}  // namespace bezant::node
