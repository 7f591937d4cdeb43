// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>
#include <mutex>

#include "web/exclusion.hpp"

namespace bezant::cli {

/// Returns an exclusion between threads. Its copies share one mutex.
[[nodiscard]] inline web::Exclusion mutex_exclusion() {
    return [mutex = std::make_shared<std::mutex>()](const std::function<void()>& work) {
        const std::lock_guard lock{*mutex};
        work();
    };
}

}  // namespace bezant::cli
