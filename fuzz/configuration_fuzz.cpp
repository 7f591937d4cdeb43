// SPDX-License-Identifier: Apache-2.0
// Checks that any file sets flags of a node, or is refused with its place. No name is looked up.
#include "cli/node/config_file.hpp"
#include "cli/node/node_options.hpp"
#include "fuzz/text_input.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace bezant;
    CLI::App app{"", "node"};
    cli::NodeFlags flags;
    cli::add_node_flags(app, flags);
    const std::string path = fuzz::file_with(fuzz::text_of(data, size));
    const auto read = cli::read_config_file(app, path);
    if (!read) {
        fuzz::check_names_place(read.error(), path);
        return 0;
    }
    CHECK(static_cast<std::size_t>(cli::log_level(flags)) < node::log_level_names.size(),
          "a level that is taken exists");
    (void)cli::rpc_users(flags);
    return 0;
}
