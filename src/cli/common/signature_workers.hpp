// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>

#include "system/workers/signature_pool.hpp"

namespace bezant::cli {

/// Starts threads that verify the signatures of a simulation, on all processors but one.
/// Null if there is only one processor.
[[nodiscard]] std::unique_ptr<system::SignaturePool> make_signature_workers();

}  // namespace bezant::cli
