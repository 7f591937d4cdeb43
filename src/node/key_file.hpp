// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>

#include "core/base/result.hpp"
#include "core/crypto/ed25519.hpp"

namespace bezant::node {

/// Reads the seed of a key from its file (docs/spec/formats.md, "Key file"). If the file does not
/// exist, writes one with a new random seed; it is on the disk when this returns.
[[nodiscard]] Result<SecretSeed> load_or_make_key(const std::filesystem::path& path);

}  // namespace bezant::node
