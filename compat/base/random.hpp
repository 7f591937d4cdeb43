// SPDX-License-Identifier: Apache-2.0
#pragma once

// A released path (docs/stability.md).
#include "core/base/random.hpp"  // IWYU pragma: export
