// SPDX-License-Identifier: Apache-2.0
#include "system/http/connections.hpp"

#include <algorithm>
#include <boost/asio/buffer.hpp>

namespace bezant::system {

namespace {

/// Sends these bytes, as far as the system accepts them without waiting, and nothing after them.
void say_farewell(Connections::Stream& connection, std::string_view bytes) {
    auto& socket = connection.socket();
    boost::system::error_code failed;
    socket.non_blocking(true, failed);
    if (!failed) socket.write_some(boost::asio::buffer(bytes), failed);
    if (!failed) socket.shutdown(boost::asio::socket_base::shutdown_send, failed);
}

}  // namespace

Connections::Entry* Connections::find(const Stream& connection) {
    const auto found = std::ranges::find(all_, &connection, &Entry::stream);
    return found == all_.end() ? nullptr : &*found;
}

void Connections::remove(Stream& connection) {
    std::erase_if(all_, [&](const Entry& entry) { return entry.stream == &connection; });
}

void Connections::set_authorized(Stream& connection) {
    if (Entry* const entry = find(connection)) entry->is_authorized = true;
}

void Connections::set_farewell(Stream& connection, std::string_view bytes) {
    if (Entry* const entry = find(connection)) entry->farewell = bytes;
}

bool Connections::evict_unauthorized() {
    const auto found = std::ranges::find(all_, false, &Entry::is_authorized);
    if (found == all_.end()) return false;
    found->stream->close();
    all_.erase(found);
    return true;
}

void Connections::close_all() {
    for (const Entry& entry : all_) {
        if (!entry.farewell.empty()) say_farewell(*entry.stream, entry.farewell);
        entry.stream->close();
    }
}

}  // namespace bezant::system
