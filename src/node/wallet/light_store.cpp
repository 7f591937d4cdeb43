// SPDX-License-Identifier: Apache-2.0
// Loads and saves a light wallet, which is spread over the wallet's file, its database (shared with
// a node), and its light file.
#include "node/wallet/light_store.hpp"

#include <fmt/format.h>

#include "node/wallet/legacy/light_import.hpp"
#include "system/files.hpp"
#include "system/private_file.hpp"

namespace bezant::node {

namespace {

bool spends_wallet_coins(const PaymentFacts& payment, const keys::Keyring& keyring) {
    return concerns({}, payment.spent, keyring);
}

bool has_wallet_output(const PaymentFacts& payment, const keys::Keyring& keyring) {
    return concerns(payment.transaction, {}, keyring);
}

/// Whether this is another person's payment to the wallet, was in a block, and is stored whole. The
/// light file and the database copy such payments from each other, because neither a server nor a
/// node's chain has them once their block is undone.
bool was_received(const PaymentFacts& payment, const keys::Keyring& keyring) {
    return !payment.sightings.empty() && !payment.transaction.is_coinbase() &&
           !payment.is_excerpt() && !spends_wallet_coins(payment, keyring) &&
           has_wallet_output(payment, keyring);
}

}  // namespace

std::filesystem::path light_file_of(const std::filesystem::path& wallet) {
    return system::resolve_links(wallet) += ".light";
}

bool has_light_file(const std::filesystem::path& wallet) {
    return system::is_taken(light_file_of(wallet));
}

Result<light::StoredState> read_light_file(const std::string& wallet,
                                           const keys::WalletFile& keys) {
    const std::string path = light_file_of(wallet).string();
    // Earlier releases stored payments of others uncut, so their files can be of any size.
    const auto bytes = system::read_file(path, std::size_t{16} << 30U);
    if (!bytes) return unexpected{bytes.error()};
    auto stored = light::stored_state_from_bytes(*bytes);
    if (!stored && stored.error().reason == DecodeReason::bad_version)
        return unexpected{input_error(path + " is from a newer program", "upgrade this one")};
    if (!stored) {
        return unexpected{
            input_error(fmt::format("{} is damaged: {}", path, to_text(stored.error())),
                        "move it away, and name a server with --server: the money comes back")};
    }
    const std::vector<PublicKey>& known = keys.keys.front().keys;
    const char* const advice = "move it away, and name a server with --server";
    if (known.empty() || stored->first_owner != public_key_hash(known.front())) {
        return unexpected{
            input_error(fmt::format("{} belongs to another wallet than {}", path, wallet), advice)};
    }
    if (stored->parameters.genesis_hash != keys.genesis) {
        return unexpected{input_error(fmt::format("{} is for network {}, and {} for another", path,
                                                  stored->parameters.name, wallet),
                                      advice)};
    }
    return *std::move(stored);
}

Result<void> write_light_file(const std::string& wallet, const light::StoredState& stored) {
    return system::write_private_file(system::resolve_links(light_file_of(wallet)), encoded(stored),
                                      system::Existing::replace, wallet);
}

std::vector<PaymentFacts> received_payments(const light::StoredState& stored,
                                            const keys::Keyring& keyring, Time now) {
    std::vector<PaymentFacts> all;
    for (const auto& [id, payment] : stored.payments)
        if (was_received(payment, keyring))
            all.emplace_back(without_blocks(payment)).offered_at = now;
    return all;
}

Result<std::unique_ptr<LightStore>> LightStore::open(const std::string& path, keys::WalletFile file,
                                                     light::StoredState stored,
                                                     const std::filesystem::path& node_folder) {
    auto store = std::make_unique<LightStore>();
    store->path_ = path;
    store->database_path_ = find_database(path, file, node_folder);
    store->file_ = std::move(file);
    if (auto loaded = store->load(std::move(stored)); !loaded) return unexpected{loaded.error()};
    return store;
}

// A new database gets the keys and the genesis hash at once, so that other wallets refuse it.
Result<void> LightStore::open_database(keys::Keyring& keyring) {
    if (database_) return {};
    const bool is_new = !system::is_taken(database_path_);
    auto database = WalletDatabase::open(database_path_, path_);
    if (!database) return unexpected{database.error()};
    database_ = *std::move(database);
    if (auto durable = database_->make_durable(); !durable) return durable;
    if (!is_new) return database_->merge_keys_into(keyring);
    if (auto begun = database_->begin(/*is_durable=*/true); !begun) return begun;
    database_->put(keyring.keys());
    database_->put(WalletProgress{.tip = {}, .reach = {}, .genesis = file_.genesis});
    return database_->commit();
}

// Builds the wallet by merging the database, which a node may have changed, into `stored`, the
// light file's content. An older light file (not `is_cache`) still has the user's records, such as
// labels and idempotency keys. These move to the database first.
Result<void> LightStore::load(light::StoredState stored) {
    keys::Keyring keyring = file_.keyring();
    Result<WalletContent> content;
    const bool was_cache = stored.is_cache;
    const bool needs_import =
        !was_cache && (stored.records != WalletRecords{} || !stored.payments.empty());
    if (system::is_taken(database_path_) || needs_import) {
        if (auto opened = open_database(keyring); !opened) return opened;
        if (auto imported = import_light_records(stored, *database_); !imported) return imported;
        content = database_->read_for(file_.genesis);
        if (!content) return unexpected{content.error()};
    }
    std::set<TransactionId> made_here;
    for (const PaymentFacts& payment : content->graph.all()) {
        const bool is_own = spends_wallet_coins(payment, keyring);
        // Copy another person's payment that only the database has, unless it is spam or lost.
        if (!is_own && !stored.payments.contains(payment.id)) {
            if (!was_received(payment, keyring) ||
                (stored.ignores_crumbs && gives_only_crumbs(payment, keyring)) ||
                database_->reported(payment.id).value_or(Reported{}).first == PaymentStatus::lost)
                continue;
            stored.payments.emplace(payment.id, payment);
        }
        PaymentFacts& kept =
            stored.payments.try_emplace(payment.id, without_blocks(payment)).first->second;
        copy_decision(payment, kept);  // the database says whether it is abandoned
        if (is_own) {
            // The light wallet may have taken it for another person's, and kept only an excerpt.
            if (kept.is_excerpt()) kept.transaction = payment.transaction;
            kept.output_indexes = {};
            kept.spent = payment.spent;
        }
        // `found` lists own payments that were made on another device, or before a restore.
        if (!content->found.contains(payment.id)) made_here.insert(payment.id);
    }
    stored.records = std::move(content->records);
    stored.is_cache = true;
    payments_ = std::move(content->graph);
    wallet_.emplace(std::move(stored), std::move(keyring), std::move(made_here));
    // Make `save` rewrite an older light file, or its records would be imported again.
    if (!was_cache) wallet_->source().change();
    return {};
}

// Writes a ChangeSet to the database, in one durable transaction. `overrule` adds a payment to
// `payments_`, the database's copy in memory, and replaces its state, such as `is_abandoned`.
Result<void> LightStore::store(const ChangeSet& changes) {
    if (!changes.made && changes.payments.empty() && changes.records == WalletRecords{}) return {};
    keys::Keyring keyring = wallet_->keyring();
    if (auto opened = open_database(keyring); !opened) return opened;
    if (auto begun = database_->begin(/*is_durable=*/true); !begun) return begun;
    for (const PaymentFacts& payment : changes.payments) {
        const PaymentFacts* const known = payments_.find(payment.id);
        // The database holds no excerpts, but a node may have put the whole payment there.
        if (payment.is_excerpt() && known == nullptr) continue;
        if (known == nullptr && spends_wallet_coins(payment, keyring))
            database_->put_found(payment.id);
        PaymentFacts decided = without_blocks(payment.is_excerpt() ? *known : payment);
        copy_decision(payment, decided);
        database_->put(*payments_.overrule(decided));
    }
    if (changes.made) database_->put(*payments_.overrule(*changes.made));
    database_->put(changes.records);
    return database_->commit();
}

// Writes the wallet's file, the database and the light file, each only if it has changed. The keys
// come first, because the light file counts how many of them a server was asked for.
Result<void> LightStore::save() {
    keys::Keyring keyring = file_.keyring();
    // Merge the wallet's keys into a copy of the file's, to see whether they add anything. `merge`
    // returns false only if the two have different keys at one position.
    const bool have_keys_changed =
        !keyring.merge(wallet_->keyring().keys(), wallet_->keyring().gap_limit()) ||
        keyring.keys() != file_.keys || keyring.gap_limit() != file_.gap_limit;
    if (have_keys_changed) {
        keyring = wallet_->keyring();
        auto file = change_wallet(path_, database_ ? &*database_ : nullptr, keyring);
        if (!file) return unexpected{file.error()};
        file_ = *std::move(file);
    }
    for (const ChangeSet& changes : wallet_->take_applied())
        if (auto stored = store(changes); !stored) return stored;
    if (!wallet_->source().take_changed()) return {};
    return write_light_file(path_, wallet_->stored());
}

}  // namespace bezant::node
