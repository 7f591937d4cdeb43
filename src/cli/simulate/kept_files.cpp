// SPDX-License-Identifier: Apache-2.0
#include "cli/simulate/kept_files.hpp"

#include <fmt/format.h>

#include <memory>
#include <utility>

namespace bezant::cli {

namespace {

Result<Bytes> kept_file(const std::map<std::filesystem::path, Bytes>& files,
                        const std::filesystem::path& path, std::size_t bytes_max) {
    const auto found = files.find(path);
    if (found == files.end()) {
        return unexpected(
            Error{.what = fmt::format("the page may not read the file '{}'", path.string()),
                  .kind = ErrorKind::forbidden});
    }
    if (found->second.size() > bytes_max) return unexpected(oversized_file(path, bytes_max));
    return found->second;
}

}  // namespace

FileReader KeptFiles::collecting_reader() {
    return [this](const std::filesystem::path& path, std::size_t bytes_max) {
        if (files_.contains(path)) return kept_file(files_, path, bytes_max);
        auto bytes = system::read_file(path, bytes_max);
        if (bytes) files_.emplace(path, *bytes);
        return bytes;
    };
}

FileReader KeptFiles::closed_reader() && {
    const auto kept = std::make_shared<const KeptFiles>(std::move(*this));
    return [kept](const std::filesystem::path& path, std::size_t bytes_max) {
        return kept_file(kept->files_, path, bytes_max);
    };
}

}  // namespace bezant::cli
