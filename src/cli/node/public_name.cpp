// SPDX-License-Identifier: Apache-2.0
#include "cli/node/public_name.hpp"

#include <cctype>

#include "wallet/light/link.hpp"

namespace bezant::cli {

std::optional<std::string> public_name_in(const std::string& text) {
    const auto link = light::link_from_text(text.contains("://") ? text : "https://" + text);
    if (!link || text.contains('#')) return std::nullopt;
    const std::string name{host_of_url(link->server)};
    const std::size_t ending = name.rfind('.') + 1;
    const bool is_name = link->server == "https://" + name && ending > 1 && ending < name.size() &&
                         std::isalpha(static_cast<unsigned char>(name[ending])) != 0 &&
                         std::isalnum(static_cast<unsigned char>(name.front())) != 0 &&
                         !name.contains("..") && name.find_first_of("_%~[]") == std::string::npos;
    return is_name ? std::optional{name} : std::nullopt;
}

ValueCheck allow_public_name() {
    return allow("a host name such as pay.example.org",
                 [](const std::string& text) { return public_name_in(text).has_value(); });
}

}  // namespace bezant::cli
