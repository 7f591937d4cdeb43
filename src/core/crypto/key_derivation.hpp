// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>

#include "core/base/bytes.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/crypto/secret.hpp"

namespace bezant {

// Derives a tree of keys from one seed (SLIP-0010, curve ed25519). Every child is hardened, the
// only kind that Ed25519 has: a child does not reveal its parent or siblings, and public keys have
// no children.

/// A node of the tree: the key that signs, and the chain code from which its children are derived.
struct ExtendedKey {
    SecretSeed key;
    SecretBytes<32> chain_code;
};

/// Indices of children are below this. Paths write index i as i'.
inline constexpr std::uint32_t child_index_end = 0x80000000;

/// Returns the root of the tree, "m". The seed is the 64 bytes of a BIP 39 phrase, or any secret
/// bytes.
[[nodiscard]] ExtendedKey master_key(ByteView seed);

/// Returns the child with this index, which must be below child_index_end. Costs one HMAC-SHA512.
[[nodiscard]] ExtendedKey derive(const ExtendedKey& parent, std::uint32_t index);

/// Returns the node at the end of a path from the root: {44, 1, 0} stands for m/44'/1'/0'.
[[nodiscard]] ExtendedKey derive_path(ByteView seed, std::span<const std::uint32_t> path);

}  // namespace bezant
