// SPDX-License-Identifier: Apache-2.0
#include "wallet/keys/keyring.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "core/base/phrase.hpp"

namespace bezant::keys {

namespace {

constexpr std::uint32_t purpose = 44;  // the first step of each path (BIP 44)

SigningKey key_at(const ExtendedKey& branch, std::uint32_t index) {
    return SigningKey::from_seed(derive(branch, index).key);
}

}  // namespace

bool is_valid(const AccountKeys& keys) {
    std::vector<PublicKey> all;
    for (const BranchKeys& branch : keys) {
        if (std::max(branch.used, branch.issued) > branch.keys.size()) return false;
        all.insert(all.end(), branch.keys.begin(), branch.keys.end());
    }
    std::ranges::sort(all);
    return std::ranges::adjacent_find(all) == all.end();
}

std::string_view to_text(KeyringError error) {
    switch (error) {
        case KeyringError::gap_limit:
            return phrase_id(
                "the gap limit is reached: this wallet knows of no payment to the last "
                "addresses that it handed out, and a wallet restored from its seed phrase would "
                "not "
                "find further ones; allow more with 'bezant wallet gap-limit'");
        case KeyringError::no_key_left:
            return phrase_id(
                "no unused key is left; unlock the wallet to create more, or export a "
                "watch-only "
                "wallet again with more --keys");
        case KeyringError::other_seed:
            return "the secret does not belong to the public keys of this wallet: they are from "
                   "another "
                   "wallet, or the file was altered";
    }
    CHECK(false, "every error has a text");
}

Keyring::Keyring(KeyAccount account, std::uint32_t gap_limit, AccountKeys keys)
    : account_(account), gap_limit_(gap_limit), keys_(std::move(keys)) {
    CHECK(is_valid(keys_), "the keys of a keyring are valid");
    CHECK(gap_limit_ > 0 && gap_limit_ <= gap_limit_max, "the gap limit is within its bounds");
    for (const KeyBranch branch : key_branches) {
        for (std::uint32_t i = 0; i < of(branch).keys.size(); ++i) remember({branch, i});
    }
}

Result<void, KeyringError> Keyring::unlock(const SecretBytes<64>& seed) {
    const Secret secret = branch_secrets(seed);
    if (!derives_known_keys(secret)) return unexpected{KeyringError::other_seed};
    secret_ = secret;
    for (const KeyBranch branch : key_branches) derive_ahead(branch);
    return {};
}

void Keyring::upgrade_gap_limit() {
    CHECK(is_unlocked(), "the keyring is unlocked");
    if (!has_old_gap_limit()) return;
    gap_limit_ = gap_limit_default;
    derive_ahead(KeyBranch::receiving);
}

bool Keyring::lacks_keys() const {
    return std::ranges::any_of(key_branches, [&](KeyBranch branch) {
        return of(branch).keys.size() < std::size_t{of(branch).used} + gap_limit(branch);
    });
}

std::optional<KeyPath> Keyring::path_of(const PublicKeyHash& owner) const {
    const auto found = paths_.find(owner);
    if (found == paths_.end()) return std::nullopt;
    return found->second;
}

const PublicKey& Keyring::public_key(const KeyPath& path) const {
    CHECK(path.index < of(path.branch).keys.size(), "the keyring knows the key of this path");
    return of(path.branch).keys[path.index];
}

SigningKey Keyring::signing_key(const KeyPath& path) const {
    CHECK(is_unlocked(), "the keyring is unlocked");
    CHECK(path.index < of(path.branch).keys.size(), "the keyring knows the key of this path");
    return key_at((*secret_)[static_cast<Byte>(path.branch)], path.index);
}

bool Keyring::mark_used(const PublicKeyHash& owner) {
    const auto path = path_of(owner);
    if (!path) return false;
    BranchKeys& branch = of(path->branch);
    branch.used = std::max(branch.used, path->index + 1);
    derive_ahead(path->branch);
    return true;
}

Result<KeyPath, KeyringError> Keyring::next_unused(KeyBranch branch) const {
    const BranchKeys& known = of(branch);
    if (known.used == known.keys.size()) return unexpected{KeyringError::no_key_left};
    return KeyPath{branch, known.used};
}

Result<KeyPath, KeyringError> Keyring::next_to_issue(KeyBranch branch) const {
    const BranchKeys& known = of(branch);
    const std::uint32_t index = std::max(known.used, known.issued);
    if (index - known.used >= gap_limit(branch)) return unexpected{KeyringError::gap_limit};
    if (index == known.keys.size()) return unexpected{KeyringError::no_key_left};
    return KeyPath{branch, index};
}

Result<KeyPath, KeyringError> Keyring::issue(KeyBranch branch) {
    const auto path = next_to_issue(branch);
    if (path) of(branch).issued = path->index + 1;
    return path;
}

void Keyring::note_issued(std::uint32_t count, KeyBranch branch) {
    BranchKeys& known = of(branch);
    known.issued =
        std::max(known.issued, std::min(count, static_cast<std::uint32_t>(known.keys.size())));
}

void Keyring::derive_keys(std::size_t count) {
    CHECK(is_unlocked(), "the keyring is unlocked");
    for (const KeyBranch branch : key_branches) derive_ahead(branch, count);
}

// An unlocked keyring first derives as many keys as `other` has, so it never adopts a key that
// someone has inserted there.
bool Keyring::merge(const AccountKeys& other, std::uint32_t gap_limit) {
    gap_limit_ = std::max(gap_limit_, gap_limit);
    for (const KeyBranch branch : key_branches) {
        const BranchKeys& more = other[static_cast<Byte>(branch)];
        BranchKeys& known = of(branch);
        derive_ahead(branch, more.keys.size());
        auto [own_end, next] = std::ranges::mismatch(known.keys, more.keys);
        if (own_end != known.keys.end() && next != more.keys.end()) return false;
        for (; next != more.keys.end(); ++next) {
            known.keys.push_back(*next);
            remember({branch, static_cast<std::uint32_t>(known.keys.size() - 1)});
        }
        known.used = std::max(known.used, more.used);
        known.issued = std::max(known.issued, more.issued);
        derive_ahead(branch);
    }
    return true;
}

SecretSeed first_key_of(const SecretBytes<64>& seed, const KeyAccount& account) {
    return derive_path(seed.view(), std::array{purpose, account.coin_type, account.account, 0U, 0U})
        .key;
}

Keyring::Secret Keyring::branch_secrets(const SecretBytes<64>& seed) const {
    const std::array path{purpose, account_.coin_type, account_.account};
    const ExtendedKey account = derive_path(seed.view(), path);
    Secret secret;
    for (const KeyBranch branch : key_branches) {
        const auto number = static_cast<Byte>(branch);
        secret[number] = derive(account, number);
    }
    return secret;
}

/// Checks the first key of each branch, which identifies the seed, and then those not checked yet.
bool Keyring::derives_known_keys(const Secret& secret) const {
    for (const KeyBranch branch : key_branches) {
        const ExtendedKey& parent = secret[static_cast<Byte>(branch)];
        const std::vector<PublicKey>& known = of(branch).keys;
        const std::size_t unchecked = checked_[static_cast<Byte>(branch)];
        for (std::size_t i = 0; i < known.size(); i = std::max(i + 1, unchecked))
            if (key_at(parent, static_cast<std::uint32_t>(i)).public_key() != known[i])
                return false;
    }
    return true;
}

// Adds a reserve for use while locked: by default a second gap, as one payment may use up a gap.
void Keyring::derive_ahead(KeyBranch branch, std::size_t count_min) {
    if (!secret_) return;
    BranchKeys& known = of(branch);
    const std::uint32_t gap = gap_limit(branch);
    const std::size_t wanted = std::max(
        count_min, std::size_t{known.used} + gap + (gap == gap_limit_default ? gap : reserve_keys));
    while (known.keys.size() < wanted) {
        const auto index = static_cast<std::uint32_t>(known.keys.size());
        const ExtendedKey& parent = (*secret_)[static_cast<Byte>(branch)];
        known.keys.push_back(key_at(parent, index).public_key());
        remember({branch, index});
    }
    checked_[static_cast<Byte>(branch)] = known.keys.size();
}

void Keyring::remember(const KeyPath& path) {
    paths_.emplace(public_key_hash(public_key(path)), path);
}

}  // namespace bezant::keys
