// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/beast/core/tcp_stream.hpp>
#include <cstddef>
#include <string_view>
#include <vector>

namespace bezant::system {

/// The open connections of a server. A connection removes itself before it is destroyed. It is
/// unauthorized until a request on it has shown the cookie, since anybody on this machine can open
/// many connections and send nothing.
class Connections {
public:
    using Stream = boost::beast::tcp_stream;

    void add(Stream& connection) { all_.push_back({.stream = &connection}); }
    void remove(Stream& connection);
    /// Marks the connection as one that has shown the cookie.
    void set_authorized(Stream& connection);

    /// Makes the connection the last one to be evicted.
    void note_request(Stream& connection);
    /// Notes how many bytes of memory the connection holds for bodies.
    void set_held_bytes(Stream& connection, std::size_t bytes);

    /// Sets the bytes that `close_all` sends to this connection before it closes it, such as a last
    /// frame. They must outlive the connection. Empty: it sends nothing.
    void set_farewell(Stream& connection, std::string_view bytes);

    /// Closes the unauthorized connection whose last request is oldest, among those that hold at
    /// least so many bytes. Returns false if there is none.
    bool evict_unauthorized(std::size_t held_bytes_min = 0);
    /// Closes all connections. Farewells are sent as far as the system accepts them without
    /// waiting, so that this works when the event loop no longer runs.
    void close_all();

    [[nodiscard]] std::size_t size() const { return all_.size(); }
    [[nodiscard]] std::size_t held_bytes() const { return held_bytes_; }

private:
    struct Entry {
        Stream* stream;
        bool is_authorized = false;
        std::string_view farewell{};
        std::size_t held_bytes = 0;
    };

    Entry* find(const Stream& connection);

    std::vector<Entry> all_;  ///< by their last requests, oldest first
    std::size_t held_bytes_ = 0;
};

}  // namespace bezant::system
