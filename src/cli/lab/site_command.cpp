// SPDX-License-Identifier: Apache-2.0
// `bezant lab site`: writes the lab as one page (docs/lab.md).
#include <fmt/format.h>

#include <memory>
#include <string>

#include "cli/common/fitted_text.hpp"
#include "cli/lab/lab_commands.hpp"
#include "cli/site/static_site.hpp"

namespace bezant::cli {

namespace {

Result<void> write_lab_page(const std::string& file) {
    const auto site = StaticSite::installed_lab();
    if (!site) return unexpected(site.error());
    if (auto done = site->write_as_one_file(file); !done) return done;
    say(fmt::format("The lab is written to {}. Open it in a browser; it needs no network.\n",
                    file));
    return {};
}

}  // namespace

Command add_lab_site(CLI::App& parent) {
    CLI::App* app = parent.add_subcommand(
        "site", "Write the lab for Python as one web page that needs only a browser");
    const auto file = std::make_shared<std::string>();
    app->add_option("file", *file, "The page, with handout, editor, Python and tests")
        ->option_text("FILE.html")
        ->required()
        ->check([](const std::string& name) -> std::string {
            return is_name_of_page(name) ? "" : "the name must end in .html, as lab.html does";
        });
    app->footer("Example: bezant lab site lab.html");
    return {app, [file] { return exit_code_of(write_lab_page(*file)); }};
}

}  // namespace bezant::cli
