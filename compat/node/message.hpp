// SPDX-License-Identifier: Apache-2.0
#pragma once

// A released path (docs/stability.md).
#include "core/participant/message.hpp"  // IWYU pragma: export
