// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <memory>
#include <string>

#include "cli/common/command.hpp"
#include "cli/common/fitted_text.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/site/static_site.hpp"
#include "core/text/shell_word.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

namespace {

Result<void> make_site(const std::string& destination) {
    const auto site = StaticSite::installed();
    if (!site) return unexpected(site.error());
    if (is_name_of_page(destination)) {
        if (auto done = site->write_as_one_file(destination); !done) return done;
        say(fmt::format("The page is written to {}. Open it in a browser; it needs no network.\n",
                        destination));
        return {};
    }
    if (auto done = site->write_to_folder(destination); !done) return done;
    say(fmt::format("The site is written to {}. Any web server can serve it, for example:\n",
                    destination));
    fmt::print("  {} -m http.server --bind 127.0.0.1 --directory {}\n", system::python_command(),
               shell_word(destination));
    return {};
}

}  // namespace

Command add_site(CLI::App& program) {
    CLI::App* app = program.add_subcommand(
        "site", "Write the simulator as a web page that needs only a browser");
    const auto destination = std::make_shared<std::string>();
    app->add_option("destination", *destination,
                    "A directory for a web server, or, if the name ends in .html, one file that "
                    "opens from a disk")
        ->option_text("FOLDER|FILE.html")
        ->required()
        ->check(allow_name_of("folder or file"));
    app->footer("Example: bezant site bezant.html");
    return {app, [destination] { return exit_code_of(make_site(*destination)); }};
}

}  // namespace bezant::cli
