// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/participant/signing/signed_chain.hpp"

namespace bezant::node {

/// Returns the words for a condition of the servers of wallets.
[[nodiscard]] std::string advice_on_servers(const Condition& condition, const SignedChain& chain);

/// Returns "works", "silent", "off", or "unusable" for one that members cannot ask from their page.
[[nodiscard]] std::string_view state_of(const MemberServer& server);

}  // namespace bezant::node
