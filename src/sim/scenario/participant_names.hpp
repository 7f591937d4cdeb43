// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "core/base/file_reader.hpp"
#include "core/base/result.hpp"
#include "sim/scenario.hpp"
#include "sim/topology/topology.hpp"

namespace bezant::sim {

inline constexpr std::size_t names_bytes_max = 100'000'000;

/// Returns the names that a scenario gives its participants, or none. A file has one a line, in
/// UTF-8, or with a byte order mark; empty lines do not count. A .csv or .tsv may have columns and
/// their titles. Names that several have are followed by their numbers. The error names the line
/// that cannot be a name.
[[nodiscard]] Result<std::vector<std::string>> participant_names(const ParticipantNames& names,
                                                                 const std::string& folder,
                                                                 const FileReader& files);

/// Gives the nodes of a network these names, and drops the names that are left over. If the network
/// has any of the names already, all its nodes are matched by name, whatever their case and spaces:
/// they keep their links, and are numbered in the order of the list. Otherwise the nodes get the
/// names in their order. The error has the key `names`.
[[nodiscard]] Result<void> name_nodes(Topology& network, std::vector<std::string> names);

}  // namespace bezant::sim
