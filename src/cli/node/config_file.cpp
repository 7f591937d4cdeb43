// SPDX-License-Identifier: Apache-2.0
#include "cli/node/config_file.hpp"

#include <fmt/format.h>

#include <toml++/toml.h>
#include <optional>
#include <vector>

#include <array>
#include <cstdlib>
#include <filesystem>

#include "cli/common/failure.hpp"
#include "core/ledger/parameters.hpp"
#include "core/text/toml_reader.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

/// The value as it would be written on the command line; nothing if it is a table, list or date.
std::optional<std::string> word_of(const toml::node& node) {
    if (const auto text = node.value_exact<std::string>()) return text;
    if (const auto number = node.value_exact<std::int64_t>()) return fmt::format("{}", *number);
    if (const auto number = node.value_exact<double>()) return fmt::format("{}", *number);
    if (const auto truth = node.value_exact<bool>()) return *truth ? "true" : "false";
    return std::nullopt;
}

std::optional<std::vector<std::string>> words_of(const toml::node& node) {
    std::vector<std::string> words;
    const auto add = [&](const toml::node& one) {
        const auto word = word_of(one);
        if (word) words.push_back(*word);
        return word.has_value();
    };
    if (!node.is_array()) return add(node) ? std::optional{words} : std::nullopt;
    for (const toml::node& one : *node.as_array()) {
        if (!add(one)) return std::nullopt;
    }
    return words;
}

/// A flag on the command line with this value overrides another key of the file.
struct Override {
    const char* flag;
    std::optional<bool> value;
    std::string_view key;
};

constexpr std::array<Override, 10> config_overrides{{{"--join", std::nullopt, "network"},
                                                     {"--network", std::nullopt, "join"},
                                                     {"--no-listen", true, "listen"},
                                                     {"--listen", std::nullopt, "no-listen"},
                                                     {"--no-rpc", true, "rpc-listen"},
                                                     {"--rpc-listen", std::nullopt, "no-rpc"},
                                                     {"--no-advertise", true, "advertise"},
                                                     {"--public", std::nullopt, "wallets-url"},
                                                     {"--wallets-url", std::nullopt, "public"},
                                                     {"--stratum", false, "stratum-listen"}}};

bool names_file(const CLI::Option& option, const std::string& word) {
    const std::string& kind = option.get_option_text();
    return !word.empty() && (kind == "FILE" || kind == "FOLDER" ||
                             (kind == "NAME|FILE" && !built_in_parameters(word)));
}

/// Reads one file and sets options from it.
class ConfigFile {
public:
    ConfigFile(CLI::App& app, std::string path) : app_(app), path_(std::move(path)) {
        for (const auto& [flag, value, key] : config_overrides) {
            const CLI::Option* const given = app.get_option_no_throw(flag);
            if (given != nullptr && given->count() != 0 && (!value || given->as<bool>() == *value))
                overridden_.insert(key);
        }
    }

    [[nodiscard]] const std::set<std::string>& empty_lists() const { return empty_lists_; }

    Result<void> read() {
        const auto text = read_text(system::read_named_file, path_, toml_bytes_max);
        if (!text)
            return unexpected{
                input_error(text.error().what, "'bezant config' prints an example of such a file")};
        return read_toml(*text, path_, [this](const toml::table& table) { return apply(table); });
    }

private:
    Result<void> apply(const toml::table& table) {
        // All lines of the example are comments, so this is no error.
        if (table.empty()) print_warning(fmt::format("{} is empty: it sets no flag", path_));
        for (const auto& [key, node] : table) {
            // A stored file may have the name that this key had before 0.3.0.
            const std::string name{key == "pool-size" ? "mempool-size" : key.str()};
            if (auto set = apply(name, node); !set) return set;
        }
        return {};
    }

    Result<void> apply(const std::string& key, const toml::node& node) {
        CLI::Option* const option = app_.get_option_no_throw("--" + key);
        if (option == nullptr || !may_be_in_config(option))
            return error_at(node, fmt::format("there is no flag --{}", key),
                            advice_on_config_key(app_, key));
        auto words = config_words_of(key, node);
        if (!words) return unexpected{words.error()};
        if (option->count() != 0 || overridden_.contains(key)) return {};
        if (words->empty() && option->get_expected_max() <= 1)
            return error_at(node, key + " is an empty list", "write one value, or remove the line");
        if (words->size() > 1 && option->get_expected_max() <= 1)
            return error_at(node, key + " is a list", "write one value");
        if (words->empty()) empty_lists_.insert(key);
        for (std::string& word : *words)
            if (names_file(*option, word)) word = located(word);
        try {
            for (std::string& word : *words) option->add_result(std::move(word));
            if (!words->empty()) option->run_callback();
        } catch (const CLI::ParseError& error) {
            return error_at(node, error.what(),
                            fmt::format("'bezant {} --help' explains the flag", app_.get_name()));
        }
        return {};
    }

    /// A relative path begins at the folder of this file.
    [[nodiscard]] std::string located(const std::string& word) const {
        namespace fs = std::filesystem;
        const char* const home = std::getenv("HOME");
        const bool is_at_home = home != nullptr && (word == "~" || word.starts_with("~/"));
        return is_at_home ? home + word.substr(1) : (fs::path{path_}.parent_path() / word).string();
    }

    CLI::App& app_;
    std::string path_;
    std::set<std::string_view> overridden_;
    std::set<std::string> empty_lists_;
};

}  // namespace

bool may_be_in_config(const CLI::Option* option) {
    return !option->check_lname("help") && !option->check_lname("config") &&
           !option->check_lname("club-settings");
}

Result<std::vector<std::string>> config_words_of(const std::string& key, const toml::node& node) {
    if (auto words = words_of(node)) return *std::move(words);
    return error_at(node, key + " is a table or a date",
                    "write a string, a number, true, false, or a list of strings");
}

std::string advice_on_config_key(const CLI::App& app, const std::string& key) {
    std::vector<std::string> shown;
    for (const CLI::Option* option : app.get_options(may_be_in_config)) {
        if (option->get_group().empty()) continue;
        shown.insert(shown.end(), option->get_lnames().begin(), option->get_lnames().end());
    }
    return suggest_key(key, shown,
                       fmt::format("'bezant {} --help' lists all flags", app.get_name()));
}

Result<std::set<std::string>> read_config_file(CLI::App& app, const std::string& path) {
    ConfigFile file{app, path};
    if (const auto read = file.read(); !read) return unexpected{read.error()};
    return file.empty_lists();
}

}  // namespace bezant::cli
