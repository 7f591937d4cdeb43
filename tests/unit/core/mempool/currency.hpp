// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/ledger/parameters_codec.hpp"
#include "core/ledger/reference.hpp"
#include "tests/support/block_builder.hpp"

namespace bezant::test {

/// Returns a signed network with a currency, and with these first coins.
inline Parameters network_with_currency(const std::vector<Output>& coins,
                                        Signers signers = {Person{"ada"}.public_key}) {
    Parameters rules = built_in_parameters("local").value();
    const bool has_rounds = signers.size() > 1;
    set_signers(rules, std::move(signers));
    if (has_rounds) set_rounds(rules);
    rules.currency = {"Chess Club", "Pawn"};
    set_genesis(rules, 0, rules.first_target(), coins);
    return rules;
}

inline Amount hundredths(std::uint64_t count) { return Amount{count * hundredth.value}; }

inline Output reference(std::uint64_t id, Byte topic = 0) {
    Reference made{PaymentTopic{{topic}}, {}};
    for (std::size_t i = 0; i < sizeof id; ++i)
        made.id.bytes.at(i) = static_cast<Byte>(id >> 8 * i);
    return output_of(made);
}

/// Returns a payment of a whole coin to its own owner, with these references.
inline Transaction payment_with(const Spend& coin, std::vector<Output> references,
                                const Parameters& rules) {
    references.insert(references.begin(), coin.coin);
    return make_payment({&coin, 1}, std::move(references), rules);
}

}  // namespace bezant::test
