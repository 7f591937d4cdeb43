// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

namespace bezant::test {

/// Returns the length of each file in a folder, by name.
inline std::map<std::string, std::uintmax_t> lengths_in(const std::string& folder) {
    std::map<std::string, std::uintmax_t> lengths;
    std::error_code gone;
    for (const auto& entry : std::filesystem::directory_iterator{folder})
        lengths[entry.path().filename()] = entry.file_size(gone);
    return lengths;
}

/// Returns the names of the files with this extension, in order.
inline std::vector<std::string> names_in(const std::string& folder, const std::string& extension) {
    std::vector<std::string> names;
    for (const auto& [name, length] : lengths_in(folder))
        if (name.ends_with(extension)) names.push_back(name);
    return names;
}

/// Replaces `copy` by the files of a store as a kill would leave them now. The store may be open:
/// its files only grow, so a copy is of one moment if no length has changed meanwhile.
inline void copy_as_crashed(const std::string& store, const std::string& copy) {
    for (bool is_of_one_moment = false; !is_of_one_moment;) {
        const auto before = lengths_in(store);
        std::filesystem::remove_all(copy);
        std::error_code failure;
        std::filesystem::copy(store, copy, failure);
        is_of_one_moment = lengths_in(store) == before && lengths_in(copy) == before;
    }
}

}  // namespace bezant::test
