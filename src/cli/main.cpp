// SPDX-License-Identifier: Apache-2.0
#include <array>

#include "cli/common/commands.hpp"

namespace bezant::cli {

namespace {

constexpr auto program_commands = std::to_array<AddCommand>({
    add_simulate, add_site,   add_class,       add_lab,     add_sweep,   add_verify, add_show,
    add_up,       add_club,   add_status,      add_network, add_signers, add_node,   add_replay,
    add_rpc,      add_wallet, add_completions, add_manual,  add_config,  add_bench,
});

}  // namespace

}  // namespace bezant::cli

int main(int argc, char** argv) {
    return bezant::cli::run_program(argc, argv, bezant::cli::program_commands);
}
