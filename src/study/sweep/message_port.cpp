// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/message_port.hpp"
#include "system/os/machine.hpp"

#include <array>
#include <cstdlib>

namespace bezant::sweep {

namespace {

/// Environment variables that launchers set for each process: Open MPI's mpirun, those that use
/// PMIx, and those that use PMI.
constexpr std::array<const char*, 3> launcher_variables{"OMPI_COMM_WORLD_SIZE", "PMIX_RANK",
                                                        "PMI_RANK"};

/// Where the library can be: beside the program in a build folder, or where it is installed.
std::array<std::filesystem::path, 2> library_paths(const std::filesystem::path& program) {
    const auto folder = program.parent_path();
    return {folder / BEZANT_MPI_LIBRARY, folder / ".." / BEZANT_MPI_FOLDER / BEZANT_MPI_LIBRARY};
}

}  // namespace

bool is_started_by_mpirun() {
    for (const char* variable : launcher_variables) {
        if (std::getenv(variable) != nullptr) return true;
    }
    return false;
}

bool may_be_only_process() {
    const auto is = [](const char* variable, std::string_view alone) {
        const char* const value = std::getenv(variable);
        return value == nullptr || value == alone;
    };
    return is("PMI_RANK", "0") && is("PMIX_RANK", "0") && is("PMI_SIZE", "1") &&
           is("OMPI_COMM_WORLD_SIZE", "1") && is("SLURM_STEP_NUM_TASKS", "1");
}

Result<std::unique_ptr<MessagePort>> open_message_port(const std::filesystem::path& program) {
    for (const std::filesystem::path& path : library_paths(program)) {
        std::error_code ignored;
        if (!std::filesystem::exists(path, ignored)) continue;
        const auto symbol = system::load_function(path, open_message_port_name);
        if (!symbol) return unexpected(symbol.error());
        auto port = std::unique_ptr<MessagePort>{reinterpret_cast<OpenMessagePort*>(*symbol)()};
        if (port) return port;
        return unexpected(
            environment_error("this MPI does not support calls from several threads"));
    }
    return unexpected(environment_error("this program was built without MPI"));
}

}  // namespace bezant::sweep
