// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/result.hpp"

namespace bezant::sim {

/// Why a topology was refused.
enum class TopologyErrorKind : std::uint8_t {
    malformed,         ///< not the format it should be
    not_a_number,      ///< a number was expected
    out_of_range,      ///< a number that is too small or too large
    self_loop,         ///< only links of participants to themselves
    duplicate_node,    ///< the same participant named twice
    unknown_node,      ///< a link to a participant that does not exist
    no_edges,          ///< an empty network
    too_large,         ///< more participants, links or text than allowed
    unsupported,       ///< directed links, hyperedges and the like
    unknown_name,      ///< no generator has this name
    impossible_value,  ///< no such network exists
    disconnected,      ///< not connected
};

/// What is wrong with a topology, where, and what to do about it.
struct TopologyError {
    TopologyErrorKind fault{};
    std::size_t line = 0;  ///< from 1; 0 if no single line is wrong
    std::string message;   ///< says what is wrong and what to do, without a full stop
};

[[nodiscard]] inline unexpected<TopologyError> refuse(TopologyErrorKind kind, std::size_t line,
                                                      std::string message) {
    return unexpected(TopologyError{kind, line, std::move(message)});
}

/// Returns "SOURCE:LINE: message", the form of compilers' errors, which editors can jump to. The
/// line is left out if there is none.
[[nodiscard]] std::string describe(const TopologyError& error, std::string_view source);

}  // namespace bezant::sim
