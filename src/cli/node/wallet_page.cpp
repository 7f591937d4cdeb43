// SPDX-License-Identifier: Apache-2.0
#include "cli/node/wallet_page.hpp"

#include <utility>

#include "cli/site/static_site.hpp"

namespace bezant::cli {

Result<serving::WalletFiles> read_wallet_page() {
    serving::WalletFiles files;
    for (const char* name : {serving::wallet_page_name, "wallet.js", "wallet.css", "worker.js",
                             "wallet.wasm", "offline.js", "wallet.webmanifest", "icon.svg"}) {
        auto content = site_file("wallet/" + std::string{name} + ".gz");
        if (!content) return unexpected(content.error());
        files[name] = *std::move(content);
    }
    return files;
}

}  // namespace bezant::cli
