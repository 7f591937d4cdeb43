// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <io.h>
#include <windows.h>

namespace bezant::system {

/// Returns the handle behind a descriptor of the C library, which stays its owner.
[[nodiscard]] inline HANDLE handle_of(int descriptor) {
    // NOLINTNEXTLINE(performance-no-int-to-ptr): the library returns a handle as a number
    return reinterpret_cast<HANDLE>(_get_osfhandle(descriptor));
}

}  // namespace bezant::system
