// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <optional>

#include "core/base/result.hpp"
#include "core/participant/addresses/network_address.hpp"

namespace bezant::rpc {

/// A file in a node's data folder that has the address at which the node answers calls, so that
/// `bezant rpc` needs only the folder to find the node. The destructor removes the file.
class AddressFile {
public:
    /// Writes the file. An error names it.
    [[nodiscard]] static Result<AddressFile> write(const std::filesystem::path& data_folder,
                                                   const NetworkAddress& address);
    /// Reads the address. Returns nothing if the file is missing or malformed, as when no node is
    /// running.
    [[nodiscard]] static std::optional<NetworkAddress> read(
        const std::filesystem::path& data_folder);
    /// Removes the file that a killed node has left, if there is one.
    static void remove(const std::filesystem::path& data_folder);

    AddressFile(AddressFile&& other) noexcept;
    AddressFile& operator=(AddressFile&&) = delete;
    ~AddressFile();

private:
    explicit AddressFile(std::filesystem::path path) : path_(std::move(path)) {}

    std::filesystem::path path_;
};

}  // namespace bezant::rpc
