// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string>

#include "core/text/json.hpp"
#include "node/stratum/block_work.hpp"

namespace bezant::stratum {

/// The parameters of mining.notify (docs/spec/formats.md, "Work for mining programs").
/// `job` is the name of the job. If `clean` is set, the program must drop all earlier jobs. The
/// last `bytes_to_fill` bytes of the extranonce are left out: the program fills them in.
[[nodiscard]] json::array notify_params(const BlockWork& work, const std::string& job, bool clean,
                                        std::size_t bytes_to_fill);

}  // namespace bezant::stratum
