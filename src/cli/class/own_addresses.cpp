// SPDX-License-Identifier: Apache-2.0
#include "cli/class/own_addresses.hpp"

#include <fmt/format.h>

#include <set>

#include "system/http/endpoint.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

std::vector<std::string> web_addresses(const NetworkAddress& listening) {
    if (!is_unspecified(listening.host)) return {fmt::format("http://{}/", to_text(listening))};
    const auto own = system::own_addresses();
    std::vector<std::string> addresses;
    for (const system::OwnAddress& each : std::set(own.begin(), own.end()))
        if (!each.is_ipv6() || listening.host == Host{})
            addresses.push_back(fmt::format("http://{}:{}/", each.host, listening.port));
    return addresses;
}

}  // namespace bezant::cli
