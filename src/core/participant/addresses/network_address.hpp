// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/bytes.hpp"
#include "core/base/random.hpp"
#include "core/base/result.hpp"

namespace bezant {

/// The 16 bytes of an IPv6 address, in network order. An IPv4 address is stored as the IPv6 address
/// ::ffff:a.b.c.d (RFC 4291, section 2.5.5.2).
struct HostTag;
using Host = FixedBytes<HostTag, 16>;

/// The address at which a participant can be dialled. (core/ledger/address.hpp has the addresses
/// for payments.)
struct NetworkAddress {
    Host host;
    std::uint16_t port = 0;

    friend auto operator<=>(const NetworkAddress&, const NetworkAddress&) = default;
};

[[nodiscard]] Host ipv4_host(Byte first, Byte second, Byte third, Byte fourth);
[[nodiscard]] bool is_ipv4(const Host& host);
/// Whether the host is 0.0.0.0 or ::, which stand for all addresses of a machine.
[[nodiscard]] bool is_unspecified(const Host& host);
[[nodiscard]] bool is_loopback(const Host& host);

/// Who can reach a host, according to IANA's special-purpose address registries (RFC 6890 and its
/// updates).
enum class Reach : std::uint8_t {
    nobody,  ///< unspecified, multicast, documentation, reserved, or reached through a tunnel
    local,   ///< this machine, or a private network
    everybody,
};

/// Returns who can reach the host. Tunnels (6to4, Teredo, NAT64) count as `nobody`, because through
/// them the owner of IPv4 addresses would appear in further groups. Of IPv6, only 2000::/3 has been
/// assigned.
[[nodiscard]] Reach reach_of(const Host& host);

/// The kind of network that a participant is on. On one machine or in one office there are only
/// private addresses. On the internet they mean something else for everyone, so they are ignored.
enum class AddressRealm : std::uint8_t { internet, private_network };

/// Whether the address can be dialled and is worth passing on. Port 0 never is.
[[nodiscard]] bool is_routable(const NetworkAddress& address, AddressRealm realm);

/// Addresses that probably belong to one owner. Many addresses in one group cost about as much as
/// one; addresses in many groups cost much more. The first byte is the kind of group.
struct NetworkGroupTag;
using NetworkGroup = FixedBytes<NetworkGroupTag, 19>;

/// Returns the address's group: the first 16 bits of an IPv4 address, or the first 32 of an IPv6
/// address, which is what providers get (as in Bitcoin Core). A private address, port included, is
/// a group of its own: on one machine all hosts are equal, and on a private network nobody needs to
/// be kept from owning many. On the internet such addresses are not used, so this helps no
/// attacker.
[[nodiscard]] NetworkGroup group_of(const NetworkAddress& address);

/// Hashes addresses for hash tables. The secret prevents attackers from choosing addresses that
/// collide.
struct AddressHasher {
    using is_avalanching = void;

    std::uint64_t secret = 0;

    std::size_t operator()(const NetworkAddress& address) const noexcept;
};

/// Why a text is not an address.
enum class NetworkAddressError : std::uint8_t {
    no_port,
    bad_port,  ///< not a number from 1 to 65535, or one that begins with 0
    no_closing_bracket,
    bad_ipv4,          ///< not four numbers from 0 to 255 without leading zeros
    bad_ipv6,          ///< not eight groups of up to four hexadecimal digits; :: may stand for some
    ipv4_in_brackets,  ///< an IPv4 address written as an IPv6 address
};
[[nodiscard]] std::string_view to_text(NetworkAddressError error);

/// Returns text such as "1.2.3.4:7333" or "[2001:db8::1]:7333". IPv6 addresses have the form of RFC
/// 5952.
[[nodiscard]] std::string to_text(const NetworkAddress& address);
/// Returns a text such as "1.2.3.4" or "2001:db8::1".
[[nodiscard]] std::string to_text(const Host& host);
/// Reads such a text.
[[nodiscard]] std::optional<Host> host_from_text(std::string_view text);

/// Reads what to_text writes, and any form of an IPv6 address of RFC 4291, section 2.2. Does not
/// accept host names.
[[nodiscard]] Result<NetworkAddress, NetworkAddressError> network_address_from_text(
    std::string_view text);

inline std::size_t AddressHasher::operator()(const NetworkAddress& address) const noexcept {
    std::array<std::uint64_t, 2> halves{};
    std::memcpy(halves.data(), address.host.data(), Host::size_bytes);
    return static_cast<std::size_t>(
        mix_bits(mix_bits(mix_bits(secret ^ halves[0]) ^ halves[1]) + secret + address.port));
}

}  // namespace bezant
