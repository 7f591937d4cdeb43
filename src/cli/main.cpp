// SPDX-License-Identifier: Apache-2.0
#include <array>
#include <string_view>
#include <utility>

#include "cli/common/commands.hpp"

namespace bezant::cli {

namespace {

constexpr auto program_commands = std::to_array<AddCommand>({
    add_simulate, add_site,   add_class,       add_lab,     add_sweep,   add_verify, add_show,
    add_up,       add_club,   add_status,      add_network, add_signers, add_node,   add_replay,
    add_rpc,      add_wallet, add_completions, add_manual,  add_config,  add_bench,
});

/// Scripts call these often, and they refer to no other command. Describing all flags of all
/// commands takes two fifths of the time of a short one.
constexpr auto frequent_commands =
    std::to_array<std::pair<std::string_view, AddCommand>>({{"wallet", add_wallet},
                                                            {"rpc", add_rpc},
                                                            {"status", add_status},
                                                            {"signers", add_signers},
                                                            {"simulate", add_simulate},
                                                            {"verify", add_verify},
                                                            {"show", add_show}});

std::span<const AddCommand> commands_for(std::string_view first_word) {
    for (const auto& [name, add] : frequent_commands) {
        if (name == first_word) return {&add, 1};
    }
    return program_commands;
}

}  // namespace

}  // namespace bezant::cli

int main(int argc, char** argv) {
    return bezant::cli::run_program(argc, argv, bezant::cli::commands_for(argc > 1 ? argv[1] : ""));
}
