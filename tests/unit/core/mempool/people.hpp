// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/pool_world.hpp"

namespace bezant::test {

inline const Person bob{"bob"};
inline const Person carol{"carol"};

}  // namespace bezant::test
