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
    // A connection that is in use is near the end.
    const auto found = std::ranges::find(all_.rbegin(), all_.rend(), &connection, &Entry::stream);
    return found == all_.rend() ? nullptr : &*found;
}

void Connections::remove(Stream& connection) {
    set_held_bytes(connection, 0);
    std::erase_if(all_, [&](const Entry& entry) { return entry.stream == &connection; });
}

void Connections::note_request(Stream& connection) {
    const auto found = std::ranges::find(all_, &connection, &Entry::stream);
    if (found != all_.end()) std::rotate(found, found + 1, all_.end());
}

void Connections::set_held_bytes(Stream& connection, std::size_t bytes) {
    Entry* const entry = find(connection);
    if (entry == nullptr) return;
    held_bytes_ = held_bytes_ - entry->held_bytes + bytes;
    entry->held_bytes = bytes;
}

void Connections::set_authorized(Stream& connection) {
    if (Entry* const entry = find(connection)) entry->is_authorized = true;
}

void Connections::set_farewell(Stream& connection, std::string_view bytes) {
    if (Entry* const entry = find(connection)) entry->farewell = bytes;
}

bool Connections::evict_unauthorized(std::size_t held_bytes_min) {
    const auto found = std::ranges::find_if(all_, [&](const Entry& entry) {
        return !entry.is_authorized && entry.held_bytes >= held_bytes_min;
    });
    if (found == all_.end()) return false;
    held_bytes_ -= found->held_bytes;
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
