// SPDX-License-Identifier: Apache-2.0
#include "node/wallet/live_wallet.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "node/store/records.hpp"

namespace bezant::node {

using store::Database;
using store::Family;

std::string_view to_text(WalletError error) {
    switch (error) {
        case WalletError::other_network:
            return "the wallet is for another network than this node";
        case WalletError::no_keys:
            return "the wallet has no key to receive with";
        case WalletError::not_written:
            return "the wallet's records cannot be written to the node's store; check the free "
                   "space "
                   "on the disk";
    }
    CHECK(false, "every error has a text");
}

Result<std::unique_ptr<LiveWallet>, WalletError> LiveWallet::open(keys::WalletFile file,
                                                                  store::StoredLedger& ledger,
                                                                  const Archive& archive,
                                                                  Options options) {
    if (file.genesis != archive.parameters().genesis_hash)
        return unexpected{WalletError::other_network};
    if (file.keys.front().keys.empty()) return unexpected{WalletError::no_keys};
    std::unique_ptr<LiveWallet> opened{
        new LiveWallet{std::move(file), ledger, archive, std::move(options)}};
    const bool is_good = opened->must_start_over() ? opened->start_over().has_value() : true;
    if (!is_good) return unexpected{WalletError::not_written};
    return opened;
}

LiveWallet::LiveWallet(keys::WalletFile file, store::StoredLedger& ledger, const Archive& archive,
                       Options options)
    : file_(std::move(file)),
      keyring_(file_.keyring()),
      ledger_(ledger),
      archive_(archive),
      options_(std::move(options)),
      id_(public_key_hash(file_.keys.front().keys.front())),
      free_(books_, keyring_, archive.parameters().coinbase_maturity) {
    read_books();
    merge_key_counts();
    free_.read_all(next_height());
}

void LiveWallet::read_books() {
    ledger_.database().scan(Family::wallet, [&](ByteView key, ByteView value) {
        const auto read = read_record(books_, id_, key, value);
        if (!read) ledger_.database().fail(to_text(read.error()));
        return true;
    });
}

/// Merges the key counts of the file and the store, since either may be out of date. Coins of keys
/// that the file does not have are ignored.
void LiveWallet::merge_key_counts() {
    for (std::size_t i = 0; i < file_.keys.size(); ++i) {
        keys::BranchKeys& branch = file_.keys[i];
        KeyCounts& counts = books_.position.keys[i];
        const auto known = static_cast<std::uint32_t>(branch.keys.size());
        if (counts.used > known) starts_over_ = true;
        counts.watched = std::min(known, counts.watched);
        counts.used = branch.used = std::min(known, std::max(branch.used, counts.used));
        counts.issued = branch.issued = std::min(known, std::max(branch.issued, counts.issued));
    }
    keyring_ = file_.keyring();
}

Result<SecretBytes<64>> unsealed_seed(const keys::WalletFile& file, std::string_view password) {
    if (!file.secret) return unexpected{input_error("this wallet only watches")};
    const auto secret = keys::open_secret(file, password);
    if (!secret) return unexpected{input_error(std::string{to_text(secret.error())})};
    return secret->seed();
}

Result<void> LiveWallet::unlock(const SecretBytes<64>& seed, Time until) {
    if (const auto unlocked = keyring_.unlock(seed); !unlocked)
        return unexpected{input_error(std::string{to_text(unlocked.error())})};
    locks_at_ = until;
    update_watched_keys({});
    return {};
}

void LiveWallet::lock() {
    keyring_.lock();
    locks_at_.reset();
}

keys::WalletFile LiveWallet::file() const {
    keys::WalletFile file = file_;
    file.keys = keyring_.keys();
    return file;
}

/// Stores the counts, too, in case an old copy of the file replaces this one. An error is ignored,
/// because the file has the counts already.
void LiveWallet::note_issued(const keys::AccountKeys& keys) {
    bool has_changed = false;
    for (const keys::KeyBranch branch : keys::key_branches) {
        const auto index = static_cast<std::size_t>(branch);
        has_changed |= keys[index].issued > keyring_.keys()[index].issued;
        keyring_.note_issued(branch, keys[index].issued);
    }
    if (!has_changed) return;
    [[maybe_unused]] const auto written = write_position();
}

Result<void, StorageError> LiveWallet::write_position() {
    for (std::size_t i = 0; i < keyring_.keys().size(); ++i)
        books_.position.keys[i].issued = keyring_.keys()[i].issued;
    Database::Batch batch{ledger_.database()};
    batch.put(Family::wallet, position_key(id_), store::bytes_of(books_.position));
    return ledger_.database().write(std::move(batch));
}

}  // namespace bezant::node
