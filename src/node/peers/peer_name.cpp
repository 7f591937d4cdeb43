// SPDX-License-Identifier: Apache-2.0
#include "node/peers/peer_name.hpp"

#include <algorithm>
#include <charconv>

namespace bezant::node {

namespace {

constexpr std::size_t host_name_bytes_max = 253;

/// The last part of a name is never a number (RFC 1123, section 2.1): "10.0.1" is a mistake.
bool is_host_name(std::string_view name) {
    if (name.ends_with('.')) name.remove_suffix(1);
    const std::string_view last = name.substr(name.rfind('.') + 1);
    return name.size() <= host_name_bytes_max &&
           name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_.") == name.npos &&
           last.find_first_not_of("0123456789") != last.npos;
}

}  // namespace

std::optional<PeerName> PeerName::from_text(std::string_view text) {
    if (const auto address = network_address_from_text(text)) return *address;
    const std::size_t colon = text.rfind(':');
    if (colon == text.npos) return std::nullopt;
    std::string host{text.substr(0, colon)};
    for (char& letter : host)
        if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
    PeerName name;
    const char* const last = text.data() + text.size();
    const auto [end, error] = std::from_chars(text.data() + colon + 1, last, name.port_);
    if (error != std::errc{} || end != last || name.port_ == 0 || !is_host_name(host))
        return std::nullopt;
    name.text_ = host + ":" + std::to_string(name.port_);
    return name;
}

}  // namespace bezant::node
