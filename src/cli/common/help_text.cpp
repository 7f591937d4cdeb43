// SPDX-License-Identifier: Apache-2.0
#include "cli/common/help_text.hpp"

#include <fmt/format.h>

#include <array>
#include <vector>

#include "cli/common/known_words.hpp"
#include "cli/common/terminal.hpp"
#include "study/report/wrapped_text.hpp"

namespace bezant::cli {
namespace {

struct CommandGroup {
    std::string_view parent;
    std::string_view title;
    const char* names;  ///< separated by spaces
};

/// The headings under which --help lists commands. A command that is not named here stands under
/// "Commands". Those with an empty heading are not listed.
constexpr auto command_groups = std::to_array<CommandGroup>({
    {"bezant", "Start here", "simulate site sweep club status wallet"},
    {"bezant", "Teach and learn", "class lab"},
    {"bezant", "Do research", "verify show bench"},
    {"bezant", "Run a network", "up network node signers rpc config replay"},
    {"bezant", "Get help", "help man completions"},
    {"wallet", "Start here", "create balance send request history"},
    {"wallet", "Set up", "restore show servers password gap-limit"},
    {"wallet", "Receive", "address requests withdraw redeem"},
    {"wallet", "Pay", "refund bump abandon merge"},
    {"wallet", "Look after a club", "vouchers take-back members name bar register"},
    {"wallet", "Handle a club's cash", "top-up cash-out cash-box book"},
    {"wallet", "Change the treasurer", "take-over hand-over"},
    {"wallet", "Keep the books", "statement comment report journal zone"},
    {"wallet", "Back up and repair", "backup recover rescan"},
    {"wallet", "Sign offline", "export prepare sign submit"},
    {"wallet", "Prove an address", "sign-message verify-message"},
    {"signers", "Start here", "show"},
    {"signers", "Change the signers", "add replace remove"},
    {"signers", "Say which other machines count", "admit drop"},
    {"signers", "After an accident", "resume force accept return"},
    {"signers", "", "key renew change approve submit"},
});

/// Prints --help: descriptions are wrapped to fit the terminal, and options show only a placeholder
/// for their value. The layout is our own, because that of CLI11 differs between its versions.
class HelpFormatter final : public CLI::Formatter {
public:
    HelpFormatter() { label("SUBCOMMAND", "COMMAND"); }

    std::string make_help(const CLI::App* app, std::string name,
                          CLI::AppFormatMode /*mode*/) const override {
        std::string text = report::wrapped(style_, "", app->get_description());
        // Without a name all versions of CLI11 begin with "Usage:".
        text += line_of(make_usage(app, "")).insert(std::string_view{"Usage:"}.size(), " " + name);
        text += section("Arguments", app->get_options([](const CLI::Option* option) {
            return !option->nonpositional() && !option->get_group().empty();
        }));
        text += command_sections(*app);
        for (const std::string& group : app->get_groups()) {
            if (group.empty()) continue;  // hidden options
            text += section(group == "OPTIONS" ? "Options" : group,
                            app->get_options([&](const CLI::Option* option) {
                                return option->nonpositional() && option->get_group() == group;
                            }));
        }
        return text + "\n" + footer_of(*app);
    }
    std::string make_option_opts(const CLI::Option* option) const override {
        const std::string& placeholder = option->get_option_text();
        return placeholder.empty() || !option->nonpositional() ? "" : " " + placeholder;
    }
    std::string make_subcommand(const CLI::App* command) const override {
        const std::string lead = fmt::format("  {:<{}}", command->get_name(), column_width_ - 2);
        return report::wrapped(style_, lead, command->get_description());
    }

private:
    /// The text without empty lines around it, and with a newline unless it is empty.
    static std::string line_of(std::string text) {
        return CLI::detail::trim(text, "\n").empty() ? text : text + "\n";
    }

    /// Wraps the lines of a command's footer, except its examples and indented lines.
    std::string footer_of(const CLI::App& app) const {
        std::string text;
        for (const std::string& line : CLI::detail::split(app.get_footer(), '\n')) {
            const bool is_verbatim = line.starts_with(' ') || line.starts_with("Example:");
            text += is_verbatim ? line + '\n' : report::wrapped(style_, "", line);
        }
        return text;
    }

    /// The commands by their groups. A build may lack some of them, or a whole group.
    std::string command_sections(const CLI::App& app) const {
        std::vector<std::string> left = command_names(app);
        std::string text;
        const auto add = [&](std::string_view title, const std::vector<std::string>& names) {
            if (!names.empty()) text += fmt::format("\n{}:\n", title);
            for (const std::string& name : names) text += make_subcommand(app.get_subcommand(name));
        };
        for (const CommandGroup& group : command_groups) {
            if (group.parent != app.get_name()) continue;
            std::vector<std::string> present;
            for (const std::string& name : CLI::detail::split(group.names, ' ')) {
                if (std::erase(left, name) > 0) present.push_back(name);
            }
            if (!group.title.empty()) add(group.title, present);
        }
        add("Commands", left);
        return text;
    }

    std::string section(const std::string& title,
                        const std::vector<const CLI::Option*>& options) const {
        std::string text = options.empty() ? "" : "\n" + title + ":\n";
        for (const CLI::Option* option : options) text += entry(*option);
        return text;
    }

    /// The option in the left column, and its description wrapped in the right one.
    std::string entry(const CLI::Option& option) const {
        const std::string indent(column_width_, ' ');
        std::string text = "  " + shown_name(option) + make_option_opts(&option);
        text += text.size() < column_width_ ? indent.substr(text.size()) : "\n" + indent;
        report::TextStyle column = style_;
        column.columns -= column_width_;
        std::string lines = report::wrapped(column, "", option.get_description());
        lines.pop_back();  // the newline at the end
        return text + CLI::detail::find_and_replace(lines, "\n", "\n" + indent) + "\n";
    }

    report::TextStyle style_ = output_style(Colour::never);
};

}  // namespace

void use_own_help(CLI::App& program) {
    program.formatter(std::make_shared<HelpFormatter>());
    program.set_help_flag("-h,--help", "Show this help");
}

// App::help would explain the command that was parsed, which may be `help`.
std::string help_text(const CLI::App& command, const std::string& name) {
    return command.get_formatter()->make_help(&command, name, CLI::AppFormatMode::Normal);
}

}  // namespace bezant::cli
