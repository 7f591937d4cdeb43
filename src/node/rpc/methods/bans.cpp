// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <boost/json.hpp>

#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

bool is_banned(const Call& call, const Host& host) {
    return std::ranges::any_of(call.node.bans(),
                               [&](const node::BanReport& ban) { return ban.host == host; });
}

constexpr std::uint32_t ban_seconds = 86'400;

/// The length of a ban from the parameters `bantime` and `absolute`; one day by default.
Result<Duration, RpcError> ban_length(const Call& call) {
    const std::uint32_t given = call.arguments.number(2);
    if (given == 0) return seconds(ban_seconds);
    if (!call.arguments.flag(3)) return seconds(given);
    const Duration length = from_unix_seconds(given) - call.node.now();
    if (length > Duration{}) return length;
    return fail(ErrorCode::invalid_parameter, "parameter 'bantime': this time has passed");
}

Answer ban(const Call& call, const Host& host) {
    if (is_banned(call, host))
        return fail(ErrorCode::already_added, to_text(host) + " is banned already");
    const auto length = ban_length(call);
    if (!length) return unexpected{length.error()};
    call.node.ban(host, *length);
    return json::value(nullptr);
}

Answer lift_ban(const Call& call, const Host& host) {
    if (call.node.lift_ban(host)) return json::value(nullptr);
    return fail(ErrorCode::invalid_host, to_text(host) + " is not banned");
}

Answer set_ban(const Call& call) {
    std::string text = call.arguments.text(0);
    // bitcoind writes a single host with the length of its prefix.
    const std::string_view whole = text.contains(':') ? "/128" : "/32";
    if (text.ends_with(whole)) text.resize(text.size() - whole.size());
    const auto host = host_from_text(text);
    if (!host) {
        return fail(ErrorCode::invalid_host,
                    "parameter 'subnet': expected the address of one host, such as 192.0.2.1");
    }
    const std::string command = call.arguments.text(1);
    if (command == "add") return ban(call, *host);
    if (command == "remove") return lift_ban(call, *host);
    return fail(ErrorCode::invalid_parameter, "parameter 'command': expected add or remove");
}

Answer list_banned(const Call& call) {
    json::array list;
    for (const node::BanReport& ban : call.node.bans()) {
        const std::int64_t since = unix_seconds(ban.since);
        const std::int64_t until = unix_seconds(ban.until);
        list.emplace_back(
            json::object{{"address", to_text(ban.host) + (is_ipv4(ban.host) ? "/32" : "/128")},
                         {"ban_created", since},
                         {"banned_until", until},
                         {"ban_duration", until - since},
                         {"time_remaining", until - unix_seconds(call.node.now())}});
    }
    return list;
}

}  // namespace

std::vector<Method> ban_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Network";
    return {
        {"setban",
         group,
         "Bans a host, or lifts its ban",
         {{"subnet", text, "the address of the host"},
          {"command", text, "add: ban the host; remove: lift its ban"},
          {"bantime", number, "length of the ban in seconds; 0: one day", "0"},
          {"absolute", boolean, "whether `bantime` is the end of the ban, in seconds since 1970",
           "false"}},
         "Null.",
         {{ErrorCode::invalid_host, "the address is invalid, or the host is not banned"},
          {ErrorCode::already_added, "the host is banned already"},
          {ErrorCode::invalid_parameter,
           "the command is neither add nor remove, or the end of the ban has passed"}},
         "192.0.2.1 add 3600",
         set_ban},
        {"listbanned",
         group,
         "Lists the banned hosts",
         {},
         "A list of objects: `address`, `ban_created` and `banned_until` (seconds since 1970), "
         "`ban_duration` and `time_remaining` (seconds).",
         {},
         "",
         list_banned},
    };
}

}  // namespace bezant::rpc
