// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/participant/addresses/network_address.hpp"
#include "sim/observer.hpp"

namespace bezant::sim {

/// The addresses of a simulated Internet, and the participants that answer there. At first each
/// participant has one address, in a network group of its own as long as there are enough groups.
/// They are public IPv4 addresses, so that participants treat them as in the real world
/// (core/participant/addresses/network_address.hpp).
class AddressDirectory {
public:
    /// The number of network groups that the first addresses are spread over: 11.0 to 90.255. The
    /// others are free to be claimed.
    static constexpr std::uint32_t groups = 80 * 256;

    explicit AddressDirectory(std::uint32_t participants);

    /// Lets a participant answer at this address, too. The address must be free.
    void claim(ParticipantId who, const NetworkAddress& address);

    /// Returns the participant that answers at this address, if there is one.
    [[nodiscard]] std::optional<ParticipantId> find(const NetworkAddress& address) const;
    /// The first address of a participant, at which others can dial it.
    [[nodiscard]] const NetworkAddress& home(ParticipantId who) const {
        return addresses_[who].front();
    }
    /// Returns the address from which the participant's next dial seems to come: its addresses take
    /// turns, and nobody answers at the port.
    [[nodiscard]] NetworkAddress next_origin(ParticipantId who);

private:
    std::vector<std::vector<NetworkAddress>> addresses_;  ///< by participant; none is empty
    std::vector<std::uint32_t> dials_;                    ///< dials made, by participant
    std::map<NetworkAddress, ParticipantId> owners_;
};

}  // namespace bezant::sim
