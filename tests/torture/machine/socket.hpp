// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <string>

#include "core/base/result.hpp"
#include "tests/torture/machine/descriptors.hpp"

namespace bezant::torture {

inline constexpr std::uint32_t loopback = 0x7f00'0001;

struct Endpoint {
    std::uint32_t address = 0;
    std::uint16_t port = 0;
};

/// A simulated TCP socket. No call waits; errors are values of errno.
class Socket final : public Descriptor {
public:
    explicit Socket(Host& host) : host_(host) {}

    [[nodiscard]] Result<void, int> listen();
    /// Returns null if no connection waits.
    [[nodiscard]] std::shared_ptr<Socket> accept();
    /// Begins to connect. An address without a host never answers.
    void connect(Endpoint to);
    /// Returns how many bytes the window had room for.
    [[nodiscard]] Result<std::size_t, int> send(std::string_view bytes);
    /// Returns 0 at the end of the stream.
    [[nodiscard]] Result<std::size_t, int> receive(std::span<char> room);
    void end_sending();
    void close(bool is_silent) override;
    /// Breaks the connection, as a router may: this end learns of it, and the other if it sends.
    void reset();

    [[nodiscard]] std::uint32_t readiness() const override;
    [[nodiscard]] std::size_t unread() const { return inbox_.size() - read_; }
    [[nodiscard]] int error() const { return error_; }
    [[nodiscard]] bool is_connected() const { return is_connected_ && error_ == 0; }
    [[nodiscard]] const Host& host() const { return host_; }

    Endpoint local;
    Endpoint remote;

private:
    /// Something on its way to the other end.
    struct Packet {
        Time due;
        std::function<void(Socket&)> arrive;
    };

    [[nodiscard]] std::shared_ptr<Socket> self();
    void transmit(std::function<void(Socket&)> arrive);
    void deliver_after(Duration span);
    void answer_connect();
    void take(const std::string& bytes);
    void fail(int error);
    void refuse(int error);

    Host& host_;
    std::shared_ptr<Socket> peer_;
    std::deque<Packet> outgoing_;
    std::deque<std::shared_ptr<Socket>> backlog_;
    std::string inbox_;
    std::size_t read_ = 0;
    std::size_t in_flight_ = 0;  ///< sent, and not read by the other end
    int error_ = 0;
    bool is_connected_ = false;
    bool has_input_ended_ = false;
    bool has_output_ended_ = false;
    bool is_closed_ = false;
};

/// Makes a host reachable at its address.
void plug_in(Host& host);
/// The sockets of this host that are connected with other hosts.
[[nodiscard]] std::vector<Socket*> connections_of(const Host& host);

}  // namespace bezant::torture
