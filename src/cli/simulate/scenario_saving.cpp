// SPDX-License-Identifier: Apache-2.0
#include "cli/simulate/scenario_saving.hpp"

#include <fmt/format.h>

#include "core/base/hex.hpp"
#include "core/crypto/hash.hpp"
#include "core/text/toml_reader.hpp"
#include "sim/scenario/exercise/saved_scenario.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

std::string with_first_line(std::string_view text) {
    const Hash256 hash = sha256(as_bytes(text));
    return fmt::format(
        "# Saved by Bezant ({}), which never replaces it once you have edited it.\n{}",
        to_hex(hash.view().first(4)), text);
}

bool may_replace(const std::filesystem::path& path) {
    std::error_code ignored;
    if (!is_regular_file(path, ignored)) return true;
    const auto bytes = system::read_named_file(path.string(), 2 * toml_bytes_max);
    if (!bytes) return false;
    const std::string old{bytes->begin(), bytes->end()};
    return old.empty() || old == with_first_line(old.substr(old.find('\n') + 1));
}

}  // namespace

Result<void> save_scenario(const sim::LoadedScenario& loaded, const std::filesystem::path& path) {
    const auto text = sim::saved_scenario(loaded);
    if (!text) return unexpected(text.error());
    if (!may_replace(path))
        return unexpected(
            usage_error(fmt::format("{} is your own file, so it is not replaced", path.string()),
                        "choose another name, or remove it"));
    return system::write_file(path, as_bytes(with_first_line(*text)));
}

}  // namespace bezant::cli
