// SPDX-License-Identifier: Apache-2.0
#include "cli/class/own_addresses.hpp"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <ifaddrs.h>
#include <net/if.h>

#include <array>
#include <cstring>
#include <set>

#include "system/http/endpoint.hpp"

namespace bezant::cli {

namespace {

int rank_of_interface(std::string_view name) {
    if (name.starts_with("wl")) return 0;
    return name.starts_with("en") || name.starts_with("eth") ? 1 : 2;
}

}  // namespace

std::vector<std::string> web_addresses(const NetworkAddress& listening) {
    if (!is_unspecified(listening.host)) return {fmt::format("http://{}/", to_text(listening))};
    ifaddrs* first = nullptr;
    if (getifaddrs(&first) != 0) return {};
    std::set<std::pair<int, std::string>> ranked;
    for (const ifaddrs* each = first; each != nullptr; each = each->ifa_next) {
        if (each->ifa_addr == nullptr || each->ifa_addr->sa_family != AF_INET ||
            (each->ifa_flags & (IFF_LOOPBACK | IFF_RUNNING)) != IFF_RUNNING)
            continue;
        sockaddr_in address{};
        std::memcpy(&address, each->ifa_addr, sizeof address);
        std::array<char, INET_ADDRSTRLEN> text{};
        inet_ntop(AF_INET, &address.sin_addr, text.data(), text.size());
        ranked.emplace(rank_of_interface(each->ifa_name), text.data());
    }
    freeifaddrs(first);
    std::vector<std::string> addresses;
    for (const auto& [rank, host] : ranked)
        addresses.push_back(fmt::format("http://{}:{}/", host, listening.port));
    return addresses;
}

}  // namespace bezant::cli
