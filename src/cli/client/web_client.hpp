// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace bezant::cli {

/// Sends POST requests to several servers at once, as rpc::HttpTransfer describes.
///
/// A request is sent again if a kept connection turns out to be closed, so that must do no harm.
class WebClient {
public:
    /// The end of a request: the body of a reply with status 200, or a few words on what failed.
    struct Ended {
        std::uint64_t number = 0;
        Result<Bytes, std::string> reply;
        unsigned status = 0;  ///< of HTTP, if a whole reply has come
    };
    /// A request fails after so long without a byte from its server, and after so long in all.
    struct Patience {
        std::chrono::seconds silence;
        std::chrono::seconds total;
    };

    enum class Connections : std::uint8_t { kept, fresh };

    explicit WebClient(std::size_t reply_bytes_max, Connections connections = Connections::kept);
    WebClient(const WebClient&) = delete;
    WebClient& operator=(const WebClient&) = delete;
    ~WebClient();

    /// Starts a request, and cancels an open one to the same URL. The URL has a scheme and a path.
    void post(std::uint64_t number, const std::string& url, ByteView body);
    /// Works until a request ends, but for at most so long.
    [[nodiscard]] std::vector<Ended> wait(
        Patience patience, std::chrono::milliseconds longest = std::chrono::milliseconds{100});
    [[nodiscard]] bool is_idle() const;

private:
    struct State;
    std::unique_ptr<State> state_;
};

}  // namespace bezant::cli
