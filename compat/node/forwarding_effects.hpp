// SPDX-License-Identifier: Apache-2.0
#pragma once

// A released path (docs/stability.md).
#include "core/participant/forwarding_effects.hpp"  // IWYU pragma: export
