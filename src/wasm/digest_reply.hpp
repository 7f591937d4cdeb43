// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "web/run_reply.hpp"

namespace bezant::web {

/// Simulates a choice to its end as `bezant simulate` does, also one that the page cannot show,
/// and replies with its digest. Tests compare the module with the program by this.
[[nodiscard]] Reply digest_reply(std::string_view choice_text);

}  // namespace bezant::web
