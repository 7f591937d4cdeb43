// SPDX-License-Identifier: Apache-2.0
// Takes the place of all that needs a full node, in the program for Windows, macOS and the wheels
// (cmake/BezantProgram.cmake).
#include "cli/class/class_command.hpp"
#include "cli/client/node_call.hpp"
#include "cli/common/command.hpp"
#include "cli/verify/checking_steps.hpp"
#include "node/driver/signing_files.hpp"

namespace bezant::cli {

namespace {

unexpected<Error> only_on_linux(const std::string& what) {
    return unexpected{environment_error(
        what + " needs the full program for Linux",
        "install its package or archive; on Windows, do that in WSL (wsl --install)")};
}

Command add_missing(CLI::App& program, const std::string& name) {
    CLI::App* app = program.add_subcommand(name, "Only in the full program for Linux");
    app->prefix_command()->set_help_flag();
    return {app, [name] { return exit_code_of(only_on_linux("'bezant " + name + "'")); }};
}

}  // namespace

Command add_up(CLI::App& program) { return add_missing(program, "up"); }
Command add_club(CLI::App& program) { return add_missing(program, "club"); }
Command add_status(CLI::App& program) { return add_missing(program, "status"); }
Command add_network(CLI::App& program) { return add_missing(program, "network"); }
Command add_node(CLI::App& program) { return add_missing(program, "node"); }
Command add_replay(CLI::App& program) { return add_missing(program, "replay"); }
Command add_rpc(CLI::App& program) { return add_missing(program, "rpc"); }
Command add_config(CLI::App& program) { return add_missing(program, "config"); }
Command add_bench(CLI::App& program) { return add_missing(program, "bench"); }

Result<void> serve_rooms(const std::string& /*folder*/, const RoomLimits& /*limits*/,
                         const NetworkAddress& /*listen*/, const ClassPages& /*pages*/) {
    return only_on_linux("--rooms");
}

Result<CheckedLedger, ExitCode> check_ledger_folder(const std::filesystem::path& path,
                                                    KeptBlocks /*kept*/) {
    return unexpected{print_failure(
        only_on_linux(path.string() + " is a folder, and no ledger file; a node's store").error())};
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): the full program changes its copy
Result<rpc::HttpClient> connect_to_node(NodeLocation /*location*/) {
    return only_on_linux("this command calls a node, which");
}

Result<std::string> call(rpc::HttpClient& /*node*/, std::string_view method,
                         std::span<const std::string> /*words*/) {
    return only_on_linux(std::string{method});
}

Result<json::value> call_json(rpc::HttpClient& /*node*/, std::string_view method,
                              // NOLINTNEXTLINE(performance-unnecessary-value-param): it is moved
                              json::value /*arguments*/) {
    return only_on_linux(std::string{method});
}

}  // namespace bezant::cli

namespace bezant::node {

Result<SecretSeed> load_signing_key(const std::filesystem::path& path) {
    return cli::only_on_linux("the signer's key " + path.string());
}

Result<SecretSeed> load_or_make_signing_key(const std::filesystem::path& path) {
    return load_signing_key(path);
}

}  // namespace bezant::node
