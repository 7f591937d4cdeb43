// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/wallet_location.hpp"

#include "cli/common/flag_values.hpp"
#include "cli/wallet/light/joining.hpp"
#include "cli/wallet/wallet_access.hpp"

namespace bezant::cli {

// --data may come from the environment, so it is no mistake beside --wallet.
void add_wallet_location(CLI::App& app, WalletLocation& location) {
    constexpr const char* group = "Without a node";
    add_password_file(app, location.password_file);
    add_node_location(app, location.node);
    CLI::Option* const wallet =
        app.add_option("--wallet", location.wallet,
                       "Wallet file (.bzw) that asks its servers, instead of the wallet of a node")
            ->option_text("FILE")
            ->check(allow_name_of("file"))
            ->excludes("--network", "--host", "--port")
            ->group(group);
    add_server_flag(app, location.servers,
                    "A further server of that wallet, which remembers it; may be repeated")
        ->needs(wallet)
        ->group(group);
}

}  // namespace bezant::cli
