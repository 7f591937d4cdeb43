// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "core/base/file_reader.hpp"
#include "core/base/result.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

inline constexpr std::size_t names_bytes_max = 100'000'000;

/// Returns the names that a scenario gives its participants, or none. A file has one a line, in
/// UTF-8 or UTF-16; empty lines do not count. A .csv or .tsv may have columns and their titles.
/// Names that several have are followed by their numbers. The error names the line that cannot be a
/// name.
[[nodiscard]] Result<std::vector<std::string>> participant_names(const ParticipantNames& names,
                                                                 const std::string& folder,
                                                                 const FileReader& files);

}  // namespace bezant::sim
