// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/zones.hpp"

#include <cctz/time_zone.h>

#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "core/base/text_encoding.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

namespace {

constexpr std::size_t zone_name_bytes_max = 64;

/// Whether a name has the form of an IANA zone: each part between slashes begins with a capital.
/// This keeps cctz from opening any other path, or another file of its folder, such as localtime.
bool is_zone_name(std::string_view name) {
    char previous = '/';
    for (const char letter : name) {
        const bool is_capital = letter >= 'A' && letter <= 'Z';
        const bool is_other = (letter >= 'a' && letter <= 'z') ||
                              (letter >= '0' && letter <= '9') ||
                              std::string_view{"/_+-"}.contains(letter);
        if (!is_capital && (previous == '/' || !is_other)) return false;
        previous = letter;
    }
    return previous != '/' && name.size() <= zone_name_bytes_max;
}

Error unknown_zone(const std::string& name) {
    const bool can_quote = name.size() <= zone_name_bytes_max && is_one_line(name);
    return input_error(can_quote ? "unknown time zone '" + name + "'" : "unreadable time zone",
                       "use an IANA name such as Europe/Berlin; if it is one, install or update "
                       "the packages tzdata and tzdata-legacy, or on Windows update Bezant");
}

/// Returns the offset from UTC in 1970, and each later change of it whose time fits into 32 bits.
std::vector<TimeZone::Change> changes_of_zone(const cctz::time_zone& zone) {
    cctz::time_point<cctz::seconds> moment{};
    std::vector<TimeZone::Change> changes{{0, zone.lookup(moment).offset}};
    for (cctz::time_zone::civil_transition next; zone.next_transition(moment, &next);) {
        moment = zone.lookup(next.to).trans;
        const std::int64_t time = moment.time_since_epoch().count();
        if (time > UINT32_MAX) break;
        const int offset = zone.lookup(moment).offset;
        if (offset != changes.back().offset)
            changes.push_back({static_cast<std::uint32_t>(time), offset});
    }
    return changes;
}

}  // namespace

Result<TimeZone> zone_named(const std::string& name) {
    if (name == "UTC") return TimeZone{};
    cctz::time_zone zone;
    if (!is_zone_name(name) || !cctz::load_time_zone(name, &zone))
        return unexpected{unknown_zone(name)};
    return TimeZone{name, changes_of_zone(zone)};
}

std::string local_zone_name() {
    // TZ may be a name or a path, with or without a colon before it.
    const char* const variable = std::getenv("TZ");
    std::string name = variable != nullptr ? variable : "/etc/localtime";
    if (name.starts_with(':')) name.erase(0, 1);
    if (name == "/etc/localtime") name = system::time_zone_setting();
    constexpr std::string_view folder = "/zoneinfo/";
    if (const std::size_t at = name.rfind(folder); at != std::string::npos)
        name.erase(0, at + folder.size());
    return zone_named(name) ? name : "";
}

}  // namespace bezant::cli
