// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "core/base/result.hpp"

namespace bezant::cli {

/// New values for keys of the settings, as a command line has them. No value removes the key.
using SettingChanges = std::map<std::string, std::vector<std::string>>;

/// What the flags after `--` mean for the settings.
struct SortedNodeFlags {
    SettingChanges kept;               ///< the addresses, --public and --copy
    std::vector<std::string> connect;  ///< each is kept as a `peer`
    std::string for_one_start;  ///< the first other flag, such as "--only-node"; may be empty
};
/// Sorts flags of `bezant node`. If they are wrong, it keeps none, and leaves the error to the
/// node.
[[nodiscard]] SortedNodeFlags sort_node_flags(std::vector<std::string> words);

/// Reads the values of --set, which have the form KEY=VALUE.
[[nodiscard]] Result<SettingChanges> changes_in(const std::vector<std::string>& assignments);

/// Returns an absolute path without dots and a last slash, in which ~ is the home folder.
[[nodiscard]] std::filesystem::path whole_path_of(const std::filesystem::path& path);

/// The file `bezant.toml` of a club's folder. A change keeps all other lines, and so the comments.
class ClubSettings {
public:
    /// A folder of release 0.3.0 has no such file, but may have `invitation.txt`, which this moves
    /// into the key `join`.
    [[nodiscard]] static Result<ClubSettings> read(const std::filesystem::path& folder);

    /// Returns a key's values as a command line has them.
    [[nodiscard]] std::vector<std::string> values_of(const std::string& key) const;
    /// Returns its first value, or an empty text.
    [[nodiscard]] std::string value_of(const std::string& key) const;
    [[nodiscard]] bool has(const std::string& key) const { return lines_of_.contains(key); }
    /// Returns the keys with their values, as the file has them.
    [[nodiscard]] std::string summary() const;
    [[nodiscard]] const std::filesystem::path& path() const { return path_; }
    [[nodiscard]] bool is_empty() const { return values_.empty(); }

    /// Changes keys, and removes those that contradict them. A path becomes absolute.
    [[nodiscard]] Result<void> change(const SettingChanges& changes);
    /// Writes the file, in place of `invitation.txt`.
    [[nodiscard]] Result<void> write();

    friend bool operator==(const ClubSettings& one, const ClubSettings& other) {
        return one.values_ == other.values_;
    }

private:
    [[nodiscard]] Result<void> parse(const std::string& text);
    [[nodiscard]] Result<void> replace(const std::string& key, const std::string& line);

    std::filesystem::path path_;
    std::vector<std::string> lines_;
    /// The index of each key's first line, and that after its last.
    std::map<std::string, std::pair<std::size_t, std::size_t>> lines_of_;
    SettingChanges values_;
};

}  // namespace bezant::cli
