// SPDX-License-Identifier: Apache-2.0
#include "cli/common/signature_workers.hpp"

#include <thread>

namespace bezant::cli {

std::unique_ptr<system::SignaturePool> make_signature_workers() {
    const unsigned processors = std::thread::hardware_concurrency();
    return processors < 2 ? nullptr : std::make_unique<system::SignaturePool>(processors - 1);
}

}  // namespace bezant::cli
