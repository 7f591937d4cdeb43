// SPDX-License-Identifier: Apache-2.0
#pragma once

// A released path (docs/stability.md).
#include "study/sweep/parallel.hpp"  // IWYU pragma: export
