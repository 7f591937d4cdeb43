// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <array>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "cli/client/node_call.hpp"
#include "cli/client/secret_input.hpp"
#include "cli/common/bracketed_words.hpp"
#include "cli/common/command.hpp"
#include "node/rpc/client/command_line.hpp"
#include "node/rpc/http/rpc_user.hpp"
#include "node/rpc/method_text.hpp"
#include "system/entropy.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

namespace {

struct CallOptions {
    std::string method;
    std::vector<std::string> words;
    NodeLocation location;
    bool named = false;
    bool document = false;
    std::string new_user;
    std::string password_file;
};

/// Prints the value of `bezant node --rpc-user` for a user with a new password.
ExitCode make_user(const CallOptions& options) {
    if (options.new_user.contains(':')) {
        print_error("--make-user: the name of a user cannot contain a colon",
                    "write only the name");
        return ExitCode::usage;
    }
    if (const auto forbidden = system::forbid_core_files(); !forbidden)
        return print_failure(forbidden.error());
    const auto password = new_password_from(options.password_file);
    if (!password) return print_failure(password.error());
    std::array<Byte, 16> salt{};
    system::fill_with_entropy(salt);
    fmt::print("{}\n", to_text(rpc::make_rpc_user(options.new_user, as_text(*password), salt)));
    return ExitCode::good;
}

ExitCode call_method(CallOptions options) {
    if (options.method.empty()) {
        print_error("no method is named", "'bezant rpc help' lists all methods");
        return ExitCode::usage;
    }
    for (std::string& word : options.words) word = without_added_space(std::move(word));
    auto request = options.named ? rpc::request_of_named_words(options.method, options.words)
                                 : rpc::request_of_words(options.method, options.words);
    if (!request) {
        return print_failure(request.error());
    }
    if (const auto forbidden = system::forbid_core_files(); !forbidden)
        return print_failure(forbidden.error());
    auto node = connect_to_node(options.location);
    if (!node) return print_failure(node.error());
    const auto answer = send_request(*node, *request, ErrorCodes::shown);
    if (!answer) return print_failure(answer.error());
    if (!answer->empty()) fmt::print("{}\n", *answer);
    return ExitCode::good;
}

ExitCode run(const CallOptions& options) {
    if (!options.new_user.empty()) return make_user(options);
    if (!options.document) return call_method(options);
    fmt::print("{}", rpc::api_document());
    return ExitCode::good;
}

}  // namespace

Command add_rpc(CLI::App& program) {
    CLI::App* app = program.add_subcommand("rpc", "Call an RPC method of a running node");
    const auto options = std::make_shared<CallOptions>();
    app->add_option("method", options->method, "Method to call; 'help' lists all methods");
    app->add_option(
        "arguments", options->words,
        "Arguments of the method, each as JSON or as plain text; passwords as they are");
    app->add_flag("--named", options->named, "Write the arguments in the form NAME=VALUE");
    app->add_flag("--document", options->document,
                  "Print the description of all methods (docs/api.md); calls no node");
    CLI::Option* const user =
        app->add_option("--make-user", options->new_user,
                        "Ask for a new password for this user, and print the value of 'bezant node "
                        "--rpc-user' for both; calls no node")
            ->option_text("NAME");
    app->add_option("--password-file", options->password_file,
                    "With --make-user: read the password from the first line of this file")
        ->option_text("FILE")
        ->needs(user);
    add_node_location(*app, options->location);
    app->require_option(1, 0);
    app->footer("Example: bezant rpc getblockchaininfo");
    return {app, [options] { return run(*options); }};
}

}  // namespace bezant::cli
