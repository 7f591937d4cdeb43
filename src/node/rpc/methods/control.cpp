// SPDX-License-Identifier: Apache-2.0

#include <boost/json.hpp>

#include "node/rpc/method_text.hpp"
#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

Answer help(const Call& call) {
    if (!call.arguments.has(0)) return json::value(list_of_methods());
    const std::string name = call.arguments.text(0);
    if (const Method* method = find_method(name)) return json::value(help_of(*method));
    return unexpected{no_such_method(name)};
}

Answer uptime(const Call& call) {
    return json::value(unix_seconds(Time{} + (call.node.now() - call.node.about().started_at)));
}

Answer stop(const Call& call) {
    call.afterwards.stop_node = true;
    return json::value("Bezant is stopping");
}

Answer get_rpc_info(const Call& call) {
    json::object calls;
    for (const auto& [method, counts] : call.statistics.by_method())
        calls[method] = json::object{{"good", counts.good}, {"refused", counts.refused}};
    return json::object{{"calls", std::move(calls)}};
}

Answer get_invitation(const Call& call) {
    if (call.wallets == nullptr)
        return fail(ErrorCode::miscellaneous,
                    "this node serves no wallets: start it with --index --serve-wallets ADDRESS");
    const std::vector<std::string> links = call.wallets->invitations();
    return json::object{{"invitation", links.front()},
                        {"others", json::array(links.begin() + 1, links.end())},
                        {"desk", call.wallets->desk_link()}};
}

Answer discover(const Call& call) { return open_rpc_document(call.node.about().version); }

}  // namespace

std::vector<Method> control_methods() {
    constexpr std::string_view group = "Control";
    return {
        {"help",
         group,
         "Lists the methods, or explains one",
         {{"command", ParameterType::text, "name of the method", "null"}},
         "Text for people.",
         {{ErrorCode::method_not_found, "there is no such method"}},
         "getblock",
         help},
        {"uptime",
         group,
         "Returns how long the node has been running",
         {},
         "The time in seconds.",
         {},
         "",
         uptime},
        {"stop",
         group,
         "Stops the node",
         {},
         "A text. The node stops after it has sent this answer.",
         {},
         "",
         stop},
        {"getrpcinfo",
         group,
         "Returns how often each method was called",
         {},
         "An object: `calls`, which has an object for each method, with the numbers of `good` and "
         "`refused` calls.",
         {},
         "",
         get_rpc_info},
        {"getinvitation",
         group,
         "Returns a link that invites light wallets to this node, with a recent checkpoint",
         {},
         "An object: `invitation`, and `others`, a list of the same link with this machine's other "
         "addresses. With `--wallets-page`, `invitation` names that page, and `others` all "
         "addresses. `desk` opens the treasurer's desk; it is empty if this node has none.",
         {{ErrorCode::miscellaneous, "the node was started without `--serve-wallets`"}},
         "",
         get_invitation},
        {"rpc.discover",
         group,
         "Describes all methods in a form for programs",
         {},
         "An OpenRPC document (https://spec.open-rpc.org).",
         {},
         "",
         discover},
    };
}

}  // namespace bezant::rpc
