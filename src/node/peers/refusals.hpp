// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>

#include "core/participant/effects.hpp"

namespace bezant::node {

/// Why a node refuses a connection before the handshake. The caller learns it from a TLS alert,
/// which costs no cryptography (docs/spec/formats.md, "Frames").
struct ConnectionRefusal {
    std::uint8_t alert = 0;
    std::string_view for_operator;
    std::string_view for_caller;
};

namespace refusals {

inline constexpr ConnectionRefusal banned{
    224, "its host is banned; 'bezant rpc setban HOST remove' lifts the ban",
    "it has banned this host, perhaps for another node behind the same address; ask its operator"};
inline constexpr ConnectionRefusal busy{225, "too many handshakes in progress",
                                        "it has too many handshakes in progress"};
inline constexpr ConnectionRefusal no_room{
    226, "too many inbound connections; raise --inbound",
    "it has no room for more peers; ask its operator to raise --inbound"};
inline constexpr ConnectionRefusal crowded{
    227, "too many inbound connections from its network group; raise --inbound-per-group",
    "it has too many peers from this address or its neighbours; ask its operator to raise "
    "--inbound-per-group"};

inline constexpr std::array all{&banned, &busy, &no_room, &crowded};

}  // namespace refusals

/// Why a connection has failed or ended. Code decides by the kind, and only logs the text.
struct CloseReason {
    enum class Kind : std::uint8_t {
        other,
        refused,
        key_not_allowed,
        own_node,
        copied_key,
        replaced,
        by_operator
    };

    std::string what;
    Kind kind = Kind::other;
    std::optional<Misconduct> misconduct{};  ///< for which the participant has dropped the peer
};

// Reasons that both sides find in the handshake, or after it.
inline constexpr std::string_view is_a_copy =
    "two nodes have the same key, as after a data folder was copied; stop one, delete its "
    "identity.key, and start it again";
inline constexpr std::string_view old_release = "it runs a release before 0.4.0; upgrade it";
inline constexpr std::string_view other_network =
    "it is a node of another network; give both the same --network";

}  // namespace bezant::node
