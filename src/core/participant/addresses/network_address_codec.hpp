// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string_view>

#include "core/ledger/codec.hpp"
#include "core/participant/addresses/network_address.hpp"

namespace bezant {

/// Encoded sizes of an address, and of an address after a time.
inline constexpr std::size_t network_address_bytes = Host::size_bytes + 2;
inline constexpr std::size_t heard_address_bytes = 4 + network_address_bytes;

inline void encode(Encoder& out, const NetworkAddress& address) {
    out.raw(address.host.view());
    out.u16(address.port);
}

/// Reads an address. The arguments are the names of its fields in docs/spec/formats.md.
[[nodiscard]] inline NetworkAddress decode_network_address(Decoder& in, std::string_view host_field,
                                                           std::string_view port_field) {
    NetworkAddress address;
    address.host = in.fixed<Host>(host_field);
    address.port = in.u16(port_field);
    return address;
}

}  // namespace bezant
