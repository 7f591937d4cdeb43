// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

namespace bezant::store {

/// What is wrong with the contents of a store.
struct Damage {
    std::string what;         ///< "the file 3.log was emptied"
    bool is_missing = false;  ///< a part is gone, so putting it back repairs the store

    friend bool operator==(const Damage&, const Damage&) = default;
};

}  // namespace bezant::store
