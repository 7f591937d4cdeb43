// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <tuple>

#include "tests/unit/wallet/keys/wallets.hpp"
#include "tests/unit/wallet/light/plain_node.hpp"
#include "wallet/light/light_wallet.hpp"

namespace bezant::light {

/// Returns the unlocked keys of the wallet that is fuzzed.
inline const keys::Keyring& example_keys() {
    static const keys::Keyring keyring = keys::keyring_of(1, 3);
    return keyring;
}

/// Asks all that a user can see, and tries to pay.
inline void look_and_pay(LightWallet& wallet, Time now, bool pays) {
    CHECK(
        wallet.source().state(now) != WalletState::unsure || !wallet.source().problems(now).empty(),
        "a wallet says why it is unsure");
    (void)wallet.source().progress();
    (void)wallet.source().invitation("http://ada");
    (void)wallet.books().balance();
    (void)wallet.books().unspent();
    wallet.books().visit_history(nullptr, [&](const PaymentFacts* payment) {
        return wallet.books().item_of(payment).has_value();
    });
    if (!pays) return;
    std::ignore = wallet.request({.note = "tea"}, now);
    (void)wallet.at(now).requests();
    std::ignore = wallet.pay({.outputs = {{bezants(1), PlainNode::patron().owner}},
                              .fee = {.units_per_byte = wallet.source().fee_rate(now).value_or(1)},
                              .idempotency_key = "rent"},
                             now);
}

}  // namespace bezant::light
