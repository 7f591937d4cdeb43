// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace bezant::cli {

/// What a server of many classes sends to the process of one: a text, and a socket that goes with
/// it. Each parcel is one packet on a local socket.
struct Parcel {
    std::string text;
    int socket = -1;  ///< the receiver closes it
};

inline constexpr std::size_t parcel_bytes_max = 8'192;

/// Sends a parcel without waiting, and returns whether that worked. The caller still owns `socket`.
[[nodiscard]] bool send_parcel(int channel, std::string_view text, int socket);
/// Waits for the next parcel. Returns nothing if the sender has gone.
[[nodiscard]] std::optional<Parcel> receive_parcel(int channel);

}  // namespace bezant::cli
