// SPDX-License-Identifier: Apache-2.0
#include "node/wallet/light_store.hpp"

#include <fmt/format.h>

#include "node/wallet/legacy/light_import.hpp"
#include "system/files.hpp"
#include "system/private_file.hpp"

namespace bezant::node {

namespace {

// `concerns` asks here about one side of a payment: with `{}` as the transaction, whether it spends
// the wallet's coins; with `{}` as the spent coins, whether it pays the wallet.

/// Whether this is another person's payment to the wallet, was in a block, and is stored whole. The
/// light file and the database copy such payments from each other, because neither a server nor a
/// node's chain has them once their block is undone.
bool was_received(const PaymentFacts& payment, const keys::Keyring& keyring) {
    return !payment.sightings.empty() && !payment.transaction.is_coinbase() &&
           !payment.is_excerpt() && !concerns({}, payment.spent, keyring) &&
           concerns(payment.transaction, {}, keyring);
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
    if (auto begun = database_->begin(true); !begun) return begun;
    database_->put(keyring.keys());
    database_->put(WalletProgress{.tip = {}, .reach = {}, .genesis = file_.genesis});
    return database_->commit();
}

// Builds the wallet from the light file and the database, which a node may have changed. Unless
// `is_cache` is set, the light file still has the owner's records, such as labels and idempotency
// keys, and these move to the database first.
Result<void> LightStore::load(light::StoredState stored) {
    keys::Keyring keyring = file_.keyring();
    Result<WalletContent> content;
    const bool was_cache = stored.is_cache;
    if (system::is_taken(database_path_) ||
        (!was_cache && (stored.records != WalletRecords{} || !stored.payments.empty()))) {
        if (auto opened = open_database(keyring); !opened) return opened;
        if (auto imported = import_light_records(stored, *database_); !imported) return imported;
        content = database_->read_for(file_.genesis);
        if (!content) return unexpected{content.error()};
    }
    std::set<TransactionId> made;
    for (const PaymentFacts& payment : content->graph.all()) {
        // Another person's payment that only the database has is copied if it is worth keeping.
        if (!concerns({}, payment.spent, keyring) && !stored.payments.contains(payment.id)) {
            if (!was_received(payment, keyring) ||
                (stored.ignores_crumbs && gives_only_crumbs(payment, keyring)) ||
                database_->reported(payment.id).value_or(Reported{}).first == PaymentStatus::lost)
                continue;
            stored.payments.emplace(payment.id, payment);
        }
        PaymentFacts& kept =
            stored.payments.try_emplace(payment.id, without_blocks(payment)).first->second;
        copy_decision(payment, kept);
        if (concerns({}, payment.spent, keyring)) {
            // The light file has an excerpt if the payment was not known to be the wallet's own.
            if (!std::exchange(kept.output_indexes, {}).empty())
                kept.transaction = payment.transaction;
            kept.spent = payment.spent;
        }
        // A *found* payment spends the wallet's coins, but its idempotency key may be unknown here.
        if (!content->found.contains(payment.id)) made.insert(payment.id);
    }
    stored.records = std::move(content->records);
    stored.is_cache = true;
    payments_ = std::move(content->graph);
    wallet_.emplace(std::move(stored), std::move(keyring), std::move(made));
    // The file must say that its records have moved, or they would be imported again.
    if (!was_cache) wallet_->source().change();
    return {};
}

// Writes a ChangeSet to the database, in one durable transaction. `copy_decision` and `overrule`
// replace what the owner decides about a payment, such as whether it is abandoned.
Result<void> LightStore::store(const ChangeSet& changes) {
    if (!changes.made && changes.payments.empty() && changes.records == WalletRecords{}) return {};
    keys::Keyring keyring = wallet_->keyring();
    if (auto opened = open_database(keyring); !opened) return opened;
    if (auto begun = database_->begin(true); !begun) return begun;
    for (const PaymentFacts& payment : changes.payments) {
        const PaymentFacts* const known = payments_.find(payment.id);
        // The database holds no excerpts, but a node may have put the whole payment there.
        if (payment.is_excerpt() && known == nullptr) continue;
        if (known == nullptr && concerns({}, payment.spent, keyring))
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
    if (!keyring.merge(wallet_->keyring().keys(), wallet_->keyring().gap_limit()) ||
        keyring.keys() != file_.keys || keyring.gap_limit() != file_.gap_limit) {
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
