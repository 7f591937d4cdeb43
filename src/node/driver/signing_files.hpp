// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>

#include "core/base/error.hpp"
#include "core/participant/event.hpp"
#include "node/driver/key_mark.hpp"
#include "node/driver/vote_file.hpp"

namespace bezant::node {

/// No file of a signed network is longer, but for the record, which has a block twice: notes have
/// 64 MB of blocks, and a proof the genesis block.
inline constexpr std::size_t signing_file_bytes_max = 65'000'000;

/// The files that a participant of a signed network keeps. They are not in the store, because they
/// must outlast it.
struct SigningFiles {
    std::filesystem::path folder;     ///< of the node
    std::filesystem::path key{};      ///< empty if the node does not sign
    bool keeps_copy = false;          ///< so a lone signer awaits that; see BlockCopy
    std::optional<VoteFile> votes{};  ///< from `read` on
    std::optional<KeyMark> mark{};    ///< from `read` on
    std::vector<std::filesystem::path>
        damaged{};  ///< the new names of those that `read` has set aside

    [[nodiscard]] std::filesystem::path path_of(SigningInput::Kind kind) const;
    /// Returns what the participant is given after its start. A key without a record gets one that
    /// suspends it. The record is written again, in the newest version. A damaged file gets the
    /// ending .damaged, counts as missing, and suspends the key, too. So does a restore that the
    /// KeyMark shows. A file of another key or of a newer release is an error.
    [[nodiscard]] Result<std::vector<SigningInput>> read(const PublicKey& signer);
    /// When this succeeds, the file is on the disk. A record may be written only after `read`.
    [[nodiscard]] Result<void> write(const SigningInput& file);

private:
    [[nodiscard]] Result<bool> open_record(bool is_used);
    [[nodiscard]] Result<Bytes> renew_record(const PublicKey& signer, const Bytes& stored,
                                             bool is_in_doubt);
};

/// Reads a signer's key, which must exist.
[[nodiscard]] Result<SecretSeed> load_signing_key(const std::filesystem::path& path);
/// Reads a signer's key, or makes one with an empty record.
[[nodiscard]] Result<SecretSeed> load_or_make_signing_key(const std::filesystem::path& path);

}  // namespace bezant::node
