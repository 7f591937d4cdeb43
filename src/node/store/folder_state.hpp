// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>

#include "core/base/error.hpp"
#include "node/store/damage.hpp"

namespace bezant::store {

/// Says that this file of a store is missing.
[[nodiscard]] Damage missing_file(const std::filesystem::path& file);

/// Returns whether the folder contains a database, which may lack some of its files.
[[nodiscard]] bool is_database(const std::string& folder);

/// Creates the folder of a store if it does not exist. Refuses a folder that contains other things.
[[nodiscard]] std::optional<Error> make_folder(const std::string& folder);

/// What is wrong with each log that is missing or has lost data, by its file's name. Such a log is
/// harmless if tables contain its data, which only RocksDB knows (StoreFiles::begin_recovery).
using LogErrors = std::map<std::string, Damage>;

/// The condition of a store, known before it is opened.
struct FolderState {
    std::optional<Damage> damage{};  ///< why it cannot be used, although RocksDB may accept it
    LogErrors log_errors{};
    bool is_torn = false;  ///< the last write is incomplete
};

/// Reads the logs and the manifest, a few megabytes, to find damage.
[[nodiscard]] FolderState state_of_folder(const std::string& folder);

}  // namespace bezant::store
