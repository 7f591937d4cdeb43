// SPDX-License-Identifier: Apache-2.0
// `bezant lab init`: writes the handout and a starter.
#include <fmt/format.h>

#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "cli/common/fitted_text.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/lab/lab_commands.hpp"
#include "cli/lab/plain_file.hpp"
#include "cli/lab/starter_files.hpp"
#include "core/text/shell_word.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

namespace {

struct StarterChoice {
    std::string folder;
    std::string language = "python";
};

constexpr std::string_view pictures = "pictures/";

/// Returns the handout, its pictures and the language's files, with their paths in the folder.
std::vector<sim::BuiltInFile> files_of_starter(const std::string& language) {
    std::vector<sim::BuiltInFile> files{
        {"handout.md", starter::built_in_file("handout.md").value()}};
    const std::string prefix = language + '/';
    for (const auto& [name, text] : starter::built_in_files()) {
        if (name.starts_with(prefix)) files.push_back({name.substr(prefix.size()), text});
        if (name.starts_with(pictures)) files.push_back({name, text});
    }
    return files;
}

Result<void> write_starter(const std::filesystem::path& folder,
                           const std::vector<sim::BuiltInFile>& files) {
    std::error_code error;
    for (const sim::BuiltInFile& file : files) {
        if (!std::filesystem::exists(std::filesystem::symlink_status(folder / file.name, error)))
            continue;
        return unexpected(input_error(
            fmt::format("{} exists already, so nothing was written", (folder / file.name).string()),
            "choose another folder"));
    }
    std::filesystem::create_directories(folder / pictures, error);
    if (error) {
        return unexpected(
            environment_error(fmt::format("cannot make the folder {}: {}",
                                          (folder / pictures).string(), error.message()),
                              "choose another folder"));
    }
    for (const auto& [name, text] : files)
        if (auto done = write_plain_file(folder / name, as_bytes(text)); !done) return done;
    return {};
}

const char* needs_of_starter(std::string_view language, Shell shell) {
    if (language == "java") {
        return shell == Shell::windows
                   ? "The starter needs a JDK, version 17 or later."
                   : "The starter needs a JDK, version 17 or later. On Debian 12 and Ubuntu:\n"
                     "  sudo apt install openjdk-17-jdk-headless";
    }
    return shell == Shell::windows
               ? "The starter needs g++, make, libsodium and nlohmann-json, as MSYS2 has them."
               : "The starter needs these packages, as Debian and Ubuntu name them:\n"
                 "  sudo apt install g++ make libsodium-dev nlohmann-json3-dev";
}

/// A shell on Windows expands no star, so javac finds the other files itself.
std::string java_sources_in(const std::filesystem::path& folder, Shell shell) {
    if (shell == Shell::posix) return shell_word((folder / "").string()) + "*.java";
    return fmt::format("-sourcepath {} {}", shell_word(folder.string()),
                       shell_word((folder / "Node.java").string()));
}

void print_first_steps(const std::filesystem::path& folder, const std::string& language) {
    const auto word = [&](const char* name) { return shell_word((folder / name).string()); };
    if (language == "python") {
        say(fmt::format("Read {}, write your code in {}, and test it:\n", word("handout.md"),
                        word("node.py")));
        fmt::print("  bezant lab test -- {} {}\n", system::python_command(), word("node.py"));
    } else if (language == "cpp") {
        fmt::print("{}\n", needs_of_starter(language, own_shell));
        say(fmt::format("Read {}, write your code in {}, then build and test it:\n",
                        word("handout.md"), word("node.cpp")));
        fmt::print("  make -C {}\n", shell_word(folder.string()));
        fmt::print("  bezant lab test -- {}\n", word("node"));
    } else if (language == "java") {
        fmt::print("{}\n", needs_of_starter(language, own_shell));
        say(fmt::format("Read {}, write your code in {}, then build and test it:\n",
                        word("handout.md"), word("Node.java")));
        fmt::print("  javac -g -d {} {}\n", word("classes"), java_sources_in(folder, own_shell));
        fmt::print("  bezant lab test -- java -cp {} Node\n", word("classes"));
    } else {
        say(fmt::format("Read {}, write your node, and test the command that starts it:\n",
                        word("handout.md")));
        fmt::print("  bezant lab test -- COMMAND\n");
    }
}

Result<void> init_lab(const StarterChoice& choice) {
    const auto files = files_of_starter(choice.language);
    // Other programs would take a path that begins with a hyphen for a flag.
    const std::filesystem::path folder =
        choice.folder.starts_with('-') ? "./" + choice.folder : choice.folder;
    if (auto done = write_starter(folder, files); !done) return done;
    fmt::print("Written to {}:", folder.string());
    for (const sim::BuiltInFile& file : files)
        if (!file.name.starts_with(pictures)) fmt::print(" {}", file.name);
    fmt::print(" {}\n", pictures);
    print_first_steps(folder, choice.language);
    return {};
}

}  // namespace

Command add_lab_init(CLI::App& parent) {
    CLI::App* app = parent.add_subcommand("init", "Write the handout and a starter for your node");
    const auto choice = std::make_shared<StarterChoice>();
    app->add_option("folder", choice->folder, "Folder for the files; none is overwritten")
        ->option_text("FOLDER")
        ->required()
        ->check(allow_name_of("folder"));
    app->add_option("--language", choice->language,
                    "Language of the starter: python (default), cpp or java; other writes only the "
                    "handout")
        ->option_text("NAME")
        ->check(allow_one_of({"python", "cpp", "java", "other"}));
    app->footer("Example: bezant lab init mynode --language cpp");
    return {app, [choice] { return exit_code_of(init_lab(*choice)); }};
}

}  // namespace bezant::cli
