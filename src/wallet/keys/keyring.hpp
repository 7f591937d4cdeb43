// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/crypto/key_derivation.hpp"
#include "core/ledger/transaction.hpp"
#include "wallet/keys/key_path.hpp"

namespace bezant::keys {

/// The *gap limit*: after this many unused addresses in a row, a restored wallet stops searching.
/// So at most this many requests can be unpaid in a row.
inline constexpr std::uint32_t gap_limit_default = 400;
/// The default of earlier releases. It is still that of change keys, which are paid at once and so
/// leave no long gaps.
inline constexpr std::uint32_t gap_limit_of_bip44 = 20;
inline constexpr std::uint32_t gap_limit_max = 10'000;

/// So many keys are derived beyond the gap limit, so that a locked keyring can use as many before
/// it must be unlocked. A branch with the default limit gets a whole second gap instead, because
/// one payment may use up a whole gap.
inline constexpr std::uint32_t reserve_keys = 100;

/// The public part of a branch.
struct BranchKeys {
    std::vector<PublicKey> keys;  ///< by index
    std::uint32_t used = 0;       ///< one past the last index that has owned a coin
    std::uint32_t issued = 0;     ///< one past the last index whose address was handed out

    friend bool operator==(const BranchKeys&, const BranchKeys&) = default;
};
using AccountKeys = std::array<BranchKeys, key_branches.size()>;

/// Returns whether all keys differ, and the counts of used and issued keys do not exceed the number
/// of keys.
[[nodiscard]] bool is_valid(const AccountKeys& keys);

/// A user can ask for at most this many keys in a branch, as for a watch-only copy.
inline constexpr std::uint32_t requested_keys_max = 1'000'000;

enum class KeyringError : Byte {
    gap_limit,    ///< the last `gap_limit` issued addresses have not been paid
    no_key_left,  ///< all known keys are used or issued; deriving more needs the secret
    other_seed,   ///< the known keys do not come from this seed
};

/// Describes the error in plain English, without a full stop.
[[nodiscard]] std::string_view to_text(KeyringError error);

/// The keys of an account. It always has the public keys, and only while unlocked the secret from
/// which they are derived. Ed25519 has no public derivation, so without its secret a keyring
/// recognises only the keys in its list.
///
/// A caller that scans a ledger calls path_of() for the owner of each output, and mark_used() for
/// its own. If key_count() has grown afterwards, older blocks may contain coins of the new keys and
/// must be scanned again.
class Keyring {
public:
    /// Creates a locked keyring. The keys must be valid (is_valid), the gap limit from 1 to
    /// gap_limit_max, and coin type and account below child_index_end.
    explicit Keyring(KeyAccount account, std::uint32_t gap_limit = gap_limit_default,
                     AccountKeys keys = {});

    /// Derives the secret from the seed, and then missing keys: each branch gets its gap limit and
    /// a reserve (`reserve_keys`) beyond the last used key. Refuses a seed that does not lead to
    /// every known key, which also detects keys that someone has inserted. Costs about 20
    /// microseconds for each key that it has not checked before.
    [[nodiscard]] Result<void, KeyringError> unlock(const SecretBytes<64>& seed);

    /// Wipes the secret.
    void lock() { secret_.reset(); }
    [[nodiscard]] bool is_unlocked() const { return secret_.has_value(); }

    [[nodiscard]] const KeyAccount& account() const { return account_; }
    [[nodiscard]] std::uint32_t gap_limit() const { return gap_limit_; }
    [[nodiscard]] std::uint32_t gap_limit(KeyBranch branch) const {
        return branch == KeyBranch::change && gap_limit_ == gap_limit_default ? gap_limit_of_bip44
                                                                              : gap_limit_;
    }
    [[nodiscard]] bool has_old_gap_limit() const { return gap_limit_ == gap_limit_of_bip44; }
    /// Replaces the default of earlier releases by the present one, so that this device finds the
    /// addresses that another one with the same seed phrase hands out. The keyring must be
    /// unlocked.
    void upgrade_gap_limit();
    [[nodiscard]] const AccountKeys& keys() const { return keys_; }
    [[nodiscard]] std::size_t key_count() const { return paths_.size(); }

    /// Returns whether coins may belong to keys of the account that are not known yet, because a
    /// branch has fewer than gap_limit() keys beyond its last used one. Unlocking derives them.
    [[nodiscard]] bool lacks_keys() const;

    /// Returns the path of this owner's key if it belongs to the keyring. O(1).
    [[nodiscard]] std::optional<KeyPath> path_of(const PublicKeyHash& owner) const;

    /// Returns the public key of a known path.
    [[nodiscard]] const PublicKey& public_key(const KeyPath& path) const;

    /// Returns the signing key of a known path. The keyring must be unlocked.
    [[nodiscard]] SigningKey signing_key(const KeyPath& path) const;

    /// Records that this owner has had a coin. Returns whether the owner belongs to the keyring. If
    /// unlocked, derives more keys as needed.
    bool mark_used(const PublicKeyHash& owner);

    /// Returns the first key of the branch after all used ones.
    [[nodiscard]] Result<KeyPath, KeyringError> next_unused(KeyBranch branch) const;

    /// Returns the key that `issue` would return.
    [[nodiscard]] Result<KeyPath, KeyringError> next_to_issue(KeyBranch branch) const;

    /// Returns a new key each time, for an address to hand out. Stops at the gap limit, because a
    /// restored wallet would not search further.
    [[nodiscard]] Result<KeyPath, KeyringError> issue(KeyBranch branch);

    /// Records that a branch's first `count` keys were handed out, as far as they are known.
    void note_issued(std::uint32_t count, KeyBranch branch = KeyBranch::receiving);

    /// Derives keys until each branch has this many. The keyring must be unlocked.
    void derive_keys(std::size_t count);

    /// Adds what another copy of the account knows: further keys, higher counts and a higher gap
    /// limit. Returns false if its keys are different ones.
    [[nodiscard]] bool merge(const AccountKeys& other, std::uint32_t gap_limit);

private:
    using Secret = std::array<ExtendedKey, key_branches.size()>;  ///< one for each branch

    [[nodiscard]] Secret branch_secrets(const SecretBytes<64>& seed) const;
    [[nodiscard]] bool derives_known_keys(const Secret& secret) const;
    [[nodiscard]] BranchKeys& of(KeyBranch branch) { return keys_[static_cast<Byte>(branch)]; }
    [[nodiscard]] const BranchKeys& of(KeyBranch branch) const {
        return keys_[static_cast<Byte>(branch)];
    }
    void derive_ahead(KeyBranch branch, std::size_t count_min = 0);
    void remember(const KeyPath& path);

    KeyAccount account_;
    std::uint32_t gap_limit_;
    AccountKeys keys_;
    boost::unordered_flat_map<PublicKeyHash, KeyPath, DigestHasher> paths_;
    std::optional<Secret> secret_;
    /// How many keys of each branch are known to come from the same seed as the first.
    std::array<std::size_t, key_branches.size()> checked_{};
};

/// Returns the secret of an account's first receiving key.
[[nodiscard]] SecretSeed first_key_of(const SecretBytes<64>& seed, const KeyAccount& account);

}  // namespace bezant::keys
