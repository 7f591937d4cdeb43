// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/crypto/ed25519.hpp"
#include "core/crypto/key_derivation.hpp"
#include "sim/observer.hpp"

namespace bezant::sim {

/// Derives all keys of a world from its seed. A tagged hash of the seed is the root of a SLIP-0010
/// tree. Participant i signs with m/44'/1'/i'; m/44'/2'/i' are for attacks that need more keys.
class Keys {
public:
    explicit Keys(std::uint64_t seed);

    [[nodiscard]] SigningKey of_participant(ParticipantId who) const;
    /// Returns the seed of that key, for a participant that is another program.
    [[nodiscard]] SecretSeed seed_of_participant(ParticipantId who) const;
    [[nodiscard]] SigningKey of_stranger(std::uint32_t number) const;

private:
    ExtendedKey participants_;
    ExtendedKey strangers_;
};

}  // namespace bezant::sim
