// SPDX-License-Identifier: Apache-2.0
#include "cli/node/config_file.hpp"

#include <fmt/format.h>

#include <toml++/toml.h>
#include <optional>
#include <vector>

#include "cli/common/failure.hpp"
#include "sim/scenario/toml_parser.hpp"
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

/// Reads one file and sets options from it.
class ConfigFile {
public:
    ConfigFile(CLI::App& app, std::string path) : app_(app), path_(std::move(path)) {}

    Result<void> read() {
        const auto text = read_text(system::read_file, path_, sim::toml_bytes_max);
        if (!text) return unexpected{input_error(text.error().what)};
        const auto table = sim::parse_toml(*text);
        if (!table) return wrong(table.error().line, table.error().what, table.error().advice);
        // All lines of the example are comments, so this is no error.
        if (table->empty()) print_warning(fmt::format("{} is empty: it sets no flag", path_));
        return apply(*table);
    }

private:
    Result<void> apply(const toml::table& table) {
        for (const auto& [key, node] : table) {
            if (auto set = apply(std::string{key.str()}, node); !set) return set;
        }
        return {};
    }

    Result<void> apply(const std::string& key, const toml::node& node) {
        const std::size_t line = node.source().begin.line;
        CLI::Option* const option = app_.get_option_no_throw("--" + key);
        if (option == nullptr || !may_be_in_config(option)) {
            return wrong(line, fmt::format("there is no flag --{}", key),
                         fmt::format("'bezant {} --help' lists all flags", app_.get_name()));
        }
        auto words = words_of(node);
        if (!words) {
            return wrong(line, key + " is a table or a date",
                         "write a text, a number, true, false, or a list of texts");
        }
        if (option->count() != 0) return {};
        try {
            for (std::string& word : *words) option->add_result(std::move(word));
            if (!words->empty()) option->run_callback();
        } catch (const CLI::ParseError& error) {
            return wrong(line, error.what(),
                         fmt::format("'bezant {} --help' explains the flag", app_.get_name()));
        }
        return {};
    }

    unexpected<Error> wrong(std::size_t line, const std::string& what, std::string advice) const {
        return unexpected{
            input_error(fmt::format("{}, line {}: {}", path_, line, what), std::move(advice))};
    }

    CLI::App& app_;
    std::string path_;
};

}  // namespace

bool may_be_in_config(const CLI::Option* option) {
    return !option->check_lname("help") && !option->check_lname("config");
}

Result<void> read_config_file(CLI::App& app, const std::string& path) {
    return ConfigFile{app, path}.read();
}

}  // namespace bezant::cli
