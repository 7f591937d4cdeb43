// SPDX-License-Identifier: Apache-2.0
// The flags by which commands find a running node.
#include "cli/client/node_call.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/network/chosen_network.hpp"
#include "cli/network/known_network.hpp"

namespace bezant::cli {

void add_node_location(CLI::App& app, NodeLocation& location) {
    constexpr const char* group = "Which node";
    const auto option = [&app](const char* name, auto& value, const char* type, const char* help) {
        return app.add_option(name, value, help)->option_text(type)->group(group);
    };
    option("--network", location.network, "NAME|FILE",
           "Network of the node: main, test, local, classroom, or its file (default: local or, if "
           "that was never used, the only one that runs, except main)")
        ->check(no_such_network);
    option("--data", location.data, "FOLDER",
           "Data directory of the node (default: $BEZANT_DATA, that of 'bezant club', or "
           "~/.bezant/NETWORK)")
        ->envname(data_variable);
    option("--host", location.host, "HOST",
           "Host of the node (default: read from its data directory)");
    option("--rpc-port", location.port, "PORT",
           "RPC port of the node (default: read from its data directory)")
        ->check(allow_port_or_nothing());
    option("--wait", location.wait, "SECONDS",
           "Time to wait for a node that is still starting (default: 0)")
        ->check(allow_whole_number(0, 3'600));
}

}  // namespace bezant::cli
