// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <string>

namespace bezant::cli {

/// Writes a line to standard error, if that can be written.
void log_of_rooms(const std::string& line);

/// Holds the class in this folder, and takes parcels from the channel. The text of each is a JSON
/// object:
/// - {"key"}: the socket is a phone's, which has asked for a WebSocket with this key;
/// - {"method", "target", "body"}: a request of the wall. Its reply goes to the socket, as a
///   ReplyHead and the body.
///
/// Ends the process when the server has gone, when nobody has used the class for a minute, or at
/// an error, which it prints.
[[noreturn]] void work_on_room(int channel, const std::filesystem::path& folder) noexcept;

}  // namespace bezant::cli
