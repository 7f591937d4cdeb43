// SPDX-License-Identifier: Apache-2.0
// A program that has only `bezant simulate` and `bezant site`, so that it is built sooner
// (cmake/BezantProgram.cmake).
#include <array>

#include "cli/common/commands.hpp"

namespace bezant::cli {

namespace {

constexpr std::array<AddCommand, 2> commands{add_simulate, add_site};

}  // namespace

}  // namespace bezant::cli

int main(int argc, char** argv) {
    return bezant::cli::run_program(argc, argv, bezant::cli::commands);
}
