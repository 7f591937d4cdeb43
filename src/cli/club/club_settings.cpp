// SPDX-License-Identifier: Apache-2.0
#include "cli/club/club_settings.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <sstream>

#include "cli/network/club_folder.hpp"
#include "cli/node/config_file.hpp"
#include "cli/node/node_options.hpp"
#include "core/base/text_encoding.hpp"
#include "system/files.hpp"
#include "system/os/machine.hpp"
#include "system/private_file.hpp"

namespace bezant::cli {

namespace {

constexpr const char* released_invitation_name = "invitation.txt";
constexpr const char* settings_head =
    "# The settings of this machine. Each key is a flag of 'bezant node'.\n"
    "# 'bezant club FOLDER --set KEY=VALUE' changes one.\n";

constexpr auto kept_keys = std::to_array<std::string_view>(
    {"listen", "advertise", "rpc-listen", "serve-wallets", "wallets-url", "wallets-page", "public",
     "keep-plain", "plain-http", "copy", "peer"});
/// These override a safeguard or are of one run, or the folder itself decides them.
constexpr auto unsettable_keys = std::to_array<std::string_view>(
    {"only-node", "core-files", "until-input-ends", "data", "network", "join", "connect"});
/// Setting one key of a pair removes the other.
constexpr auto rival_keys =
    std::to_array<std::pair<const char*, const char*>>({{"public", "wallets-url"},
                                                        {"listen", "no-listen"},
                                                        {"advertise", "no-advertise"},
                                                        {"rpc-listen", "no-rpc"}});

/// The flags of `bezant node`, which say what keys exist, and of which type.
struct NodeOptionList {
    NodeOptionList() { add_node_flags(app, flags); }
    [[nodiscard]] const CLI::Option* find(const std::string& key) const {
        const CLI::Option* const option = app.get_option_no_throw("--" + key);
        return option != nullptr && may_be_in_config(option) ? option : nullptr;
    }

    NodeFlags flags;
    CLI::App app{"", "node"};
};

std::string toml_text_of(const std::string& text) {
    std::ostringstream out;
    out << toml::toml_formatter{toml::value{text}, toml::format_flags::allow_unicode_strings};
    return out.str();
}

Result<std::string> line_for(const CLI::Option& option, const std::string& key,
                             std::vector<std::string> values) {
    if (!std::ranges::all_of(values, [](const std::string& each) { return is_one_line(each); }))
        return unexpected{
            usage_error(key + " is not one line of text in UTF-8", "give another value")};
    const bool is_switch = option.get_expected_max() == 0;
    if (is_switch && values.back() != "true" && values.back() != "false")
        return unexpected{
            usage_error(fmt::format("{} cannot be {}", key, values.back()), "write true or false")};
    if (is_switch) return fmt::format("{} = {}", key, values.back());
    const bool is_path = option.get_option_text() == "FILE" || option.get_option_text() == "FOLDER";
    for (std::string& value : values)
        value = toml_text_of(is_path ? whole_path_of(value).string() : value);
    if (option.get_expected_max() > 1)
        return fmt::format("{} = [{}]", key, fmt::join(values, ", "));
    return fmt::format("{} = {}", key, values.back());
}

}  // namespace

// An address for RPC that needs --rpc-allow-remote holds for one start, as that flag does.
SortedNodeFlags sort_node_flags(std::vector<std::string> words) {
    NodeOptionList node;
    SortedNodeFlags sorted;
    node.app.get_option("--data")->envname("");
    std::ranges::reverse(words);
    try {
        node.app.parse(words);
    } catch (const CLI::ParseError&) {
        sorted.for_one_start = "--";
        return sorted;
    }
    for (const CLI::Option* const option : node.app.parse_order()) {
        const std::string& key = option->get_lnames().front();
        if (std::ranges::count(kept_keys, key) > 0 &&
            !(key == "rpc-listen" && node.flags.rpc_allow_remote))
            sorted.kept[key] = option->results();
        else if (key != "connect" && sorted.for_one_start.empty())
            sorted.for_one_start = "--" + key;
    }
    for (auto& [key, values] : sorted.kept) std::erase(values, "");
    sorted.connect = node.flags.connect;
    return sorted;
}

Result<SettingChanges> changes_in(const std::vector<std::string>& assignments) {
    const NodeOptionList node;
    SettingChanges changes;
    for (const std::string& text : assignments) {
        const std::size_t sign = text.find('=');
        const std::string key = text.substr(0, sign);
        if (sign == std::string::npos)
            return unexpected{usage_error(fmt::format("--set {} has no value", text),
                                          "write KEY=VALUE, or KEY= to remove the setting")};
        if (node.find(key) == nullptr)
            return unexpected{usage_error(fmt::format("--set: there is no setting {}", key),
                                          advice_on_config_key(node.app, key))};
        const std::string value = text.substr(sign + 1);
        if (!value.empty() && std::ranges::count(unsettable_keys, key) > 0) {
            return unexpected{usage_error(fmt::format("--set: {} is no lasting setting", key),
                                          key == "connect" ? "set peer instead"
                                          : key == "join"
                                              ? "use --join"
                                              : fmt::format("for one start, write -- --{}", key))};
        }
        std::vector<std::string>& values = changes[key];
        if (!value.empty()) values.push_back(value);
    }
    return changes;
}

Result<ClubSettings> ClubSettings::read(const std::filesystem::path& folder) {
    ClubSettings settings;
    settings.path_ = folder / club_settings_name;
    const auto text =
        system::is_taken(settings.path_)
            ? read_text(system::read_named_file, settings.path_.string(), toml_bytes_max)
            : std::string{settings_head};
    if (!text) return unexpected{text.error()};
    if (auto parsed = settings.parse(*text); !parsed) {
        parsed.error().advice =
            R"(write each setting on a line, with a text in quotes, as in: log = "debug")";
        return unexpected{parsed.error()};
    }
    const auto invitation = read_text(system::read_named_file,
                                      (folder / released_invitation_name).string(), toml_bytes_max);
    if (!invitation || invitation->empty()) return settings;
    const std::string link = invitation->substr(0, invitation->find_first_of("\r\n"));
    auto moved = settings.has("join") ? Result<void>{} : settings.change({{"join", {link}}});
    if (moved) moved = settings.write();
    if (!moved) return unexpected{moved.error()};
    std::error_code ignored;
    std::filesystem::remove(folder / released_invitation_name, ignored);
    return settings;
}

Result<void> ClubSettings::parse(const std::string& text) {
    lines_.clear();
    lines_of_.clear();
    values_.clear();
    std::istringstream lines{text};
    for (std::string line; std::getline(lines, line);) lines_.push_back(line);
    return read_toml(text, path_.string(), [this](const toml::table& table) -> Result<void> {
        for (const auto& [name, node] : table) {
            const std::string key{name.str()};
            auto words = config_words_of(key, node);
            if (!words) return unexpected{words.error()};
            values_[key] = *std::move(words);
            lines_of_[key] = {name.source().begin.line - 1, node.source().end.line};
        }
        return {};
    });
}

std::vector<std::string> ClubSettings::values_of(const std::string& key) const {
    return has(key) ? values_.at(key) : std::vector<std::string>{};
}

std::string ClubSettings::value_of(const std::string& key) const {
    const std::vector<std::string> values = values_of(key);
    return values.empty() ? "" : values.front();
}

std::string ClubSettings::summary() const {
    std::string text;
    for (const auto& [key, lines] : lines_of_)
        for (std::size_t i = lines.first; i < lines.second; ++i) text += lines_.at(i) + '\n';
    return text;
}

/// Puts a line in the place of a key's lines, or at the end. An empty line only removes the key.
Result<void> ClubSettings::replace(const std::string& key, const std::string& line) {
    const auto [first, end] =
        has(key) ? lines_of_.at(key) : std::pair{lines_.size(), lines_.size()};
    std::string text;
    for (std::size_t i = 0; i <= lines_.size(); ++i) {
        if (i == first && !line.empty()) text += line + '\n';
        if (i < lines_.size() && (i < first || i >= end)) text += lines_[i] + '\n';
    }
    return parse(text);
}

Result<void> ClubSettings::change(const SettingChanges& changes) {
    const NodeOptionList node;
    for (const auto& [key, values] : changes) {
        if (values == values_of(key) && (!values.empty() || !has(key))) continue;
        const auto line = values.empty() ? std::string{} : line_for(*node.find(key), key, values);
        auto done = line ? replace(key, *line) : unexpected{line.error()};
        for (const auto& [one, other] : rival_keys) {
            const std::string rival = key == one ? other : key == other ? one : "";
            if (done && !values.empty() && !rival.empty() && !changes.contains(rival))
                done = replace(rival, {});
        }
        if (!done) return done;
    }
    return has("public") ? Result<void>{} : replace("keep-plain", {});
}

Result<void> ClubSettings::write() {
    const std::string text = fmt::format("{}\n", fmt::join(lines_, "\n"));
    return system::write_private_file(system::resolve_links(path_), as_bytes(text));
}

std::filesystem::path whole_path_of(const std::filesystem::path& path) {
    std::error_code ignored;
    const bool is_at_home = !path.empty() && *path.begin() == "~";
    const std::filesystem::path whole =
        std::filesystem::absolute(
            is_at_home ? system::home_folder() / path.lexically_relative("~") : path, ignored)
            .lexically_normal();
    return whole.has_filename() ? whole : whole.parent_path();
}

}  // namespace bezant::cli
