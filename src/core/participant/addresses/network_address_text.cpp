// SPDX-License-Identifier: Apache-2.0
// Converts addresses to text and back.
#ifdef _WIN32
#include <ws2tcpip.h>
#else
#include <arpa/inet.h>
#include <sys/socket.h>
#endif

#include <charconv>

#include "core/base/check.hpp"
#include "core/participant/addresses/network_address.hpp"

namespace bezant {

namespace {

constexpr std::size_t ipv4_offset = Host::size_bytes - 4;

Result<Host, NetworkAddressError> read_host(std::string_view text, bool is_ipv6) {
    using enum NetworkAddressError;
    Host host = ipv4_host(0, 0, 0, 0);
    if (text.contains('\0') || inet_pton(is_ipv6 ? AF_INET6 : AF_INET, std::string{text}.c_str(),
                                         &host.bytes[is_ipv6 ? 0 : ipv4_offset]) != 1)
        return unexpected{is_ipv6 ? bad_ipv6 : bad_ipv4};
    if (is_ipv6 && is_ipv4(host)) return unexpected{ipv4_in_brackets};
    return host;
}

Result<NetworkAddress, NetworkAddressError> with_port(Result<Host, NetworkAddressError> host,
                                                      std::string_view text) {
    if (!host) return unexpected{host.error()};
    std::uint16_t port = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), port);
    if (error != std::errc{} || end != text.data() + text.size() || text.starts_with('0'))
        return unexpected{NetworkAddressError::bad_port};
    return NetworkAddress{.host = *host, .port = port};
}

}  // namespace

std::string_view to_text(NetworkAddressError error) {
    switch (error) {
        case NetworkAddressError::no_port:
            return "a port must follow, as in 1.2.3.4:7333";
        case NetworkAddressError::bad_port:
            return "the port must be a number from 1 to 65535";
        case NetworkAddressError::no_closing_bracket:
            return "the bracket must be closed, and a port follow, as in [2001:db8::1]:7333";
        case NetworkAddressError::bad_ipv4:
            return "an IPv4 address is four numbers from 0 to 255, as in 1.2.3.4:7333";
        case NetworkAddressError::bad_ipv6:
            return "an IPv6 address is written as in [2001:db8::1]:7333";
        case NetworkAddressError::ipv4_in_brackets:
            return "an IPv4 address is written without brackets, as in 1.2.3.4:7333";
    }
    CHECK(false, "all errors are listed above");
}

std::string to_text(const Host& host) {
    std::array<char, INET6_ADDRSTRLEN> text{};
    return inet_ntop(is_ipv4(host) ? AF_INET : AF_INET6,
                     &host.bytes[is_ipv4(host) ? ipv4_offset : 0], text.data(), text.size());
}

std::optional<Host> host_from_text(std::string_view text) {
    const auto host = read_host(text, text.contains(':'));
    return host ? std::optional{*host} : std::nullopt;
}

std::string to_text(const NetworkAddress& address) {
    const std::string host = to_text(address.host);
    return (is_ipv4(address.host) ? host : '[' + host + ']') + ':' + std::to_string(address.port);
}

Result<NetworkAddress, NetworkAddressError> network_address_from_text(std::string_view text) {
    if (text.starts_with('[')) {
        const std::size_t end = text.find("]:");
        if (end == std::string_view::npos)
            return unexpected{NetworkAddressError::no_closing_bracket};
        return with_port(read_host(text.substr(1, end - 1), true), text.substr(end + 2));
    }
    const std::size_t colon = text.find(':');
    if (colon == std::string_view::npos) return unexpected{NetworkAddressError::no_port};
    return with_port(read_host(text.substr(0, colon), false), text.substr(colon + 1));
}

}  // namespace bezant
