// SPDX-License-Identifier: Apache-2.0
// Each file system lists a folder in an order of its own. Here it is that of the names.
#include <dirent.h>

#include <algorithm>
#include <cstring>
#include <map>
#include <vector>

#include "tests/torture/machine/replace.hpp"
#include "tests/torture/machine/scheduler.hpp"

namespace bezant::torture {

namespace {

struct Listing {
    std::vector<dirent> entries;
    std::size_t next = 0;
};

std::map<DIR*, Listing>& listings() {
    static auto& all = *new std::map<DIR*, Listing>;
    return all;
}

}  // namespace

BEZANT_REPLACE(dirent*, readdir, (DIR * folder)) {
    if (running == nullptr) return BEZANT_REAL(readdir)(folder);
    const InMachine in_machine;
    const auto [found, is_new] = listings().try_emplace(folder);
    auto& [entries, next] = found->second;
    if (is_new) {
        while (const dirent* const entry = BEZANT_REAL(readdir)(folder))
            std::memcpy(&entries.emplace_back(), entry,
                        std::min<std::size_t>(entry->d_reclen, sizeof(dirent)));
        std::ranges::sort(entries, {},
                          [](const dirent& entry) { return std::string_view{entry.d_name}; });
    }
    return next < entries.size() ? &entries[next++] : nullptr;
}

BEZANT_REPLACE(int, closedir, (DIR * folder)) {
    if (running != nullptr) listings().erase(folder);
    return BEZANT_REAL(closedir)(folder);
}

}  // namespace bezant::torture
