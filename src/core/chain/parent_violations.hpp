// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/ledger/block.hpp"
#include "core/rules/reason.hpp"

namespace bezant {

/// The rejection of a block whose parent is unknown.
[[nodiscard]] Rejection unknown_parent(const BlockHeader& header);

/// The rejection of a block because this ancestor breaks a rule.
[[nodiscard]] Rejection invalid_parent(const BlockHash& ancestor);

}  // namespace bezant
