// SPDX-License-Identifier: Apache-2.0
#include <array>

#include "cli/common/commands.hpp"

namespace bezant::cli {

namespace {

constexpr std::array<AddCommand, 12> commands{add_simulate,    add_sweep,  add_verify, add_up,
                                              add_node,        add_replay, add_rpc,    add_wallet,
                                              add_completions, add_manual, add_config, add_bench};

}  // namespace

}  // namespace bezant::cli

int main(int argc, char** argv) {
    return bezant::cli::run_program(argc, argv, bezant::cli::commands);
}
