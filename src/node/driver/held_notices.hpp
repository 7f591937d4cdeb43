// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <vector>

#include "core/base/time.hpp"
#include "core/participant/effects.hpp"

namespace bezant::node {

/// Holds a participant's notices back until the changes that they report are on the disk. Copies
/// what a notice refers to; indices in it must stay valid until then.
class HeldNotices {
public:
    using Tell = std::function<void(const Notice& notice, Time at)>;

    void keep(const Notice& notice, Time at);
    /// Says that a write begins, which contains everything that was reported so far.
    void write_begins();
    /// Passes on the notices from before the last write began, in order, and forgets them.
    void tell(const Tell& tell);

private:
    /// Passes on a notice that refers to copies stored in this function object.
    using Kept = std::function<void(const Tell& tell)>;

    std::vector<Kept> kept_;
    std::vector<Kept> in_write_;  ///< come before those in `kept_`
};

}  // namespace bezant::node
