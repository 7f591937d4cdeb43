// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "core/participant/effects.hpp"
#include "core/participant/event.hpp"

namespace bezant::sim {

/// The peers that have completed the handshake, to which an adversary can send messages.
class Audience {
public:
    /// Must be called with each event, before the event is handled.
    void see(const Event& event);
    /// Sends a message to all of them.
    void tell(const Message& message, Effects& effects) const;

private:
    std::vector<PeerId> peers_;
};

}  // namespace bezant::sim
