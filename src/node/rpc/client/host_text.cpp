// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/client/host_text.hpp"

#include <fmt/format.h>

namespace bezant::rpc {

namespace {

constexpr std::string_view no_port = ":1";

std::string_view without_full_prefix(std::string_view text, std::string_view prefix) {
    if (text.ends_with(prefix)) text.remove_suffix(prefix.size());
    return text;
}

}  // namespace

std::optional<Host> host_from_text(std::string_view text) {
    const bool is_ipv6 = text.contains(':');
    const std::string_view host = without_full_prefix(text, is_ipv6 ? "/128" : "/32");
    const auto found = network_address_from_text(is_ipv6 ? fmt::format("[{}]{}", host, no_port)
                                                         : fmt::format("{}{}", host, no_port));
    return found ? std::optional{found->host} : std::nullopt;
}

}  // namespace bezant::rpc
