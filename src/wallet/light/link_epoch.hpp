// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "wallet/light/light_wallet.hpp"

namespace bezant::light {

// Warnings for a link whose epoch (list of signers) the wallet does not know. After a forced
// handover there can be two chains, and a payment on one does not count on the other. Anybody can
// write any epoch into a link, so this is only a warning, and it does not name the epoch.

/// Returns a warning if the link names an epoch that is not `known`. Its advice is for a phone.
[[nodiscard]] std::optional<Error> epoch_warning(const Link& link, const Epochs& known);
/// Does the same for a light wallet. Without a synced server it returns nothing, because the wallet
/// may still learn of an ordinary handover, and does not pay until then.
[[nodiscard]] std::optional<Error> epoch_warning(const Link& link, const LightWallet& wallet,
                                                 Time now);
/// Returns such a warning with the advice for a terminal.
[[nodiscard]] std::string terminal_text(const Error& warning);

}  // namespace bezant::light
