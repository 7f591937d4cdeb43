// SPDX-License-Identifier: Apache-2.0
#include "wallet/light/link_epoch.hpp"

namespace bezant::light {

std::optional<Error> epoch_warning(const Link& link, const Epochs& known) {
    if (link.epoch.empty() || known.named(link.epoch) != nullptr) return std::nullopt;
    return input_error(
        link.voucher ? phrase("the voucher is from signers that this wallet does not follow, so "
                              "its money may not count")
                     : phrase("the link is from signers that this wallet does not follow, so a "
                              "payment may not count for the payee"),
        phrase("ask your club for its newest invitation, and open it"));
}

// Until it has caught up with a server, the wallet may still learn of the link's epoch by an
// ordinary handover. It does not pay until then, so it gives no warning.
std::optional<Error> epoch_warning(const Link& link, const LightWallet& wallet, Time now) {
    const auto& finality = wallet.stored().finality;
    if (!finality || wallet.source().synced_servers(now).empty()) return std::nullopt;
    return epoch_warning(link, finality->epochs);
}

std::string terminal_text(const Error& warning) {
    return warning.what +
           "; ask your club for its newest invitation, and give that to 'bezant signers accept'";
}

}  // namespace bezant::light
