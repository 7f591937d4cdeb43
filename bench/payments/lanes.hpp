// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "bench/support/verification.hpp"
#include "core/ledger/parameters.hpp"
#include "tests/support/block_builder.hpp"
#include "tests/support/keys.hpp"

namespace bezant::bench {

/// Makes and signs payments beforehand. Each of many people has a coin in the genesis block, pays a
/// part of it to the next person, and makes the next payment from the change.
class Lanes {
public:
    explicit Lanes(std::size_t people);

    /// The coins that the genesis block must have as its last outputs.
    [[nodiscard]] std::vector<Output> coins() const;

    /// The first `count` payments as hexadecimal digits, in the order in which to submit them: the
    /// first payment of each person, then the second of each, and so on. Uses all processors.
    [[nodiscard]] std::vector<std::string> payments(const Parameters& parameters,
                                                    std::size_t count) const;

    /// The signatures of the first payments of `count` people.
    [[nodiscard]] std::vector<SignedHash> signatures(const Parameters& parameters,
                                                     std::size_t count) const;

private:
    [[nodiscard]] std::vector<test::Spend> first_coins(const Parameters& parameters) const;
    [[nodiscard]] Transaction payment_of(std::size_t lane, const test::Spend& coin,
                                         const Parameters& parameters) const;
    void pay_for(std::size_t lane, test::Spend coin, const Parameters& parameters,
                 std::vector<std::string>& payments) const;

    std::vector<test::Person> people_;
};

}  // namespace bezant::bench
