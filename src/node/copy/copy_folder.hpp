// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <span>

#include "core/base/result.hpp"
#include "core/ledger/certificate.hpp"
#include "system/os/file.hpp"

namespace bezant::node {

/// The file by which a folder is a copy. A node never makes it, because the mount point of a
/// missing stick looks like an empty folder.
inline constexpr const char* copy_network_name = "network.toml";
inline constexpr const char* copy_file_ending = ".blocks";

struct CopyOptions {
    std::filesystem::path folder;
    /// Whether the text of a network file is of the node's network. Any thread may call it.
    std::function<bool(std::string_view)> is_own_network;
};

/// Where a copy has a block. Only its checksum has been verified.
struct CopiedBlock {
    BlockName name;
    BlockHash previous;
    std::size_t file = 0;  ///< the index among the files of the last `scan`
    std::size_t offset = 0;
};

struct CopyScan {
    std::vector<CopiedBlock> blocks;  ///< the intact ones, in the order of writing
    std::optional<Error> unread;      ///< of the first file that cannot be read
    bool is_on_same_disk = false;     ///< as the node's folder
};

/// The files of a second copy of signed blocks (docs/spec/formats.md, "A copy of the blocks"). It
/// only appends, and only to a file that this object has made. Each method may block for as long as
/// the device does, and one thread may use the object at a time.
class CopyFolder {
public:
    CopyFolder(CopyOptions options, std::filesystem::path node_folder)
        : options_(std::move(options)), node_folder_(std::move(node_folder)) {}

    /// Reads all files. It skips those that cannot be read, and damaged bytes, which a torn write
    /// leaves. The error has the kind `missing` if there is no copy.
    [[nodiscard]] Result<CopyScan> scan();
    /// Reads as many of these blocks as fit into one message, and at least the first.
    [[nodiscard]] Result<std::vector<SignedBlock>> read(std::span<const CopiedBlock> blocks) const;
    /// When this succeeds, the blocks would survive a power failure. Otherwise `scan` comes next.
    [[nodiscard]] Result<void> append(std::span<const SignedBlock> blocks);
    /// Whether the folder has just the files that `scan` and `append` know, with their sizes,
    /// and nobody has touched one that could not be read.
    [[nodiscard]] bool is_unchanged() const;

private:
    using Sizes = std::map<std::string, std::uintmax_t>;  ///< by name, and so oldest first

    [[nodiscard]] Result<void> check_network() const;
    [[nodiscard]] Result<Sizes> list() const;
    [[nodiscard]] std::string next_name() const;

    CopyOptions options_;
    std::filesystem::path node_folder_;
    Sizes sizes_;
    std::vector<std::string> scanned_;
    std::map<std::string, system::FileStamp> unread_;  ///< by the last `scan`
    std::string own_;  ///< the file that it appends to; empty before the first
};

}  // namespace bezant::node
