// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/ledger/transaction.hpp"

namespace bezant {

/// A Bloom filter for the participants of a transaction: 64 bits, of which three are set for each
/// owner that it pays and each key that it spends with. A wallet whose owner and key are not in the
/// filter is not involved, and need not look closer.
class Parties {
public:
    void add(const PublicKeyHash& owner) { bits_ |= bits_of(owner.bytes); }
    void add(const PublicKey& key) { bits_ |= bits_of(key.bytes); }

    /// Returns false only if one of the other filter's parties was not added to this one.
    [[nodiscard]] bool may_include(Parties other) const { return (other.bits_ & ~bits_) == 0; }

private:
    // Hashes and keys are practically random, including the lowest bits of their first bytes.
    static std::uint64_t bits_of(const auto& bytes) {
        const auto bit = [&](std::size_t at) { return std::uint64_t{1} << (bytes[at] % 64U); };
        return bit(0) | bit(1) | bit(2);
    }

    std::uint64_t bits_ = 0;
};

/// Returns the filter for all inputs and outputs.
[[nodiscard]] inline Parties parties_of(const Transaction& transaction) {
    Parties parties;
    for (const Input& input : transaction.inputs) parties.add(input.public_key);
    for (const Output& output : transaction.outputs) parties.add(output.owner);
    return parties;
}

}  // namespace bezant
