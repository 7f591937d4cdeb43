// SPDX-License-Identifier: Apache-2.0
// Checks that any file is refused with its place, or is a network that can be written and read
// again.
#include "cli/network/network_file.hpp"
#include "fuzz/text_input.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace bezant;
    const std::string path = fuzz::file_with(fuzz::text_of(data, size));
    const auto file = cli::read_network_file(path);
    if (!file) {
        fuzz::check_names_place(file.error(), path);
        return 0;
    }
    const Parameters rules = cli::parameters_of(*file).value();
    const auto again = cli::read_network_file(fuzz::file_with(cli::text_of(*file, rules)));
    CHECK(again, to_text(again.error()).c_str());
    CHECK(cli::parameters_of(*again).value() == rules && again->peers == file->peers,
          "a written network is read as the same");
    return 0;
}
