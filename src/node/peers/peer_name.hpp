// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/participant/addresses/network_address.hpp"

namespace bezant::node {

/// A peer as an operator names it: an IP address or the name of a host, and a port.
class PeerName {
public:
    // NOLINTNEXTLINE(google-explicit-constructor): each address is a name
    PeerName(const NetworkAddress& address)
        : text_(to_text(address)), address_(address), port_(address.port) {}

    /// Reads "192.0.2.1:7333", "[2001:db8::1]:7333" or "ada.example:7333".
    [[nodiscard]] static std::optional<PeerName> from_text(std::string_view text);

    [[nodiscard]] const std::string& text() const { return text_; }
    /// Nothing for the name of a host.
    [[nodiscard]] const std::optional<NetworkAddress>& address() const { return address_; }
    [[nodiscard]] std::string host() const { return text_.substr(0, text_.rfind(':')); }
    [[nodiscard]] std::uint16_t port() const { return port_; }

    friend auto operator<=>(const PeerName&, const PeerName&) = default;

private:
    PeerName() = default;

    std::string text_;
    std::optional<NetworkAddress> address_;
    std::uint16_t port_ = 0;
};

}  // namespace bezant::node
