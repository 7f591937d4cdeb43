// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace bezant::rpc {

/// The path of the cookie file in a node's data folder.
[[nodiscard]] std::filesystem::path cookie_path(const std::filesystem::path& data_folder);

/// The cookie file of a running node, as bitcoind has one: whoever can read it may call the node.
/// It contains "__cookie__:" and 64 hexadecimal digits. Only its owner can read it, it appears
/// whole or not at all, and the destructor removes it.
class Cookie {
public:
    /// Writes the file. `secret` must come from the system's random device. An error is a sentence
    /// that names the file.
    [[nodiscard]] static Result<Cookie> write(const std::filesystem::path& data_folder,
                                              const std::array<Byte, 32>& secret);
    Cookie(const Cookie&) = delete;
    Cookie& operator=(const Cookie&) = delete;
    Cookie(Cookie&& other) noexcept;
    Cookie& operator=(Cookie&&) = delete;
    ~Cookie();

    /// The content of the file. It must never be logged.
    [[nodiscard]] const std::string& text() const { return text_; }

private:
    Cookie(std::filesystem::path path, std::string text);

    std::filesystem::path path_;
    std::string text_;
};

/// Reads the cookie file in this data folder. An error is a sentence that names the file.
[[nodiscard]] Result<std::string> read_cookie(const std::filesystem::path& data_folder);

}  // namespace bezant::rpc
