// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>

namespace bezant::node {

/// Lets a delayed callback find out whether its owner still exists. It is a member of the owner.
/// All use is on one thread.
class Lifetime {
public:
    Lifetime() = default;
    Lifetime(const Lifetime&) = delete;
    Lifetime& operator=(const Lifetime&) = delete;
    ~Lifetime() { end(); }

    /// Marks the owner as gone.
    void end() { *lasts_ = false; }
    [[nodiscard]] std::shared_ptr<const bool> watch() const { return lasts_; }

private:
    std::shared_ptr<bool> lasts_ = std::make_shared<bool>(true);
};

}  // namespace bezant::node
