// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace bezant {

/// An integer that holds the product of any two 64-bit numbers.
__extension__ using Wide = unsigned __int128;

}  // namespace bezant
