// SPDX-License-Identifier: Apache-2.0
#include "cli/network/known_network.hpp"

#include <fmt/format.h>

#include <algorithm>

#include <tuple>
#include "cli/network/chosen_network.hpp"
#include "node/wallet/shared_wallet_file.hpp"
#include "system/files.hpp"
#include "system/private_file.hpp"

namespace bezant::cli {

namespace {

/// A note says nothing once the store is removed.
std::string noted_network(const std::filesystem::path& folder) {
    if (folder.empty() || !system::is_taken(folder / "store")) return {};
    const Bytes note = system::read_file(folder / "network", 4'096).value_or(Bytes{});
    return {note.begin(), note.end()};
}

std::vector<std::filesystem::path> sorted_entries(const std::filesystem::path& folder) {
    std::vector<std::filesystem::path> entries;
    std::error_code error;
    for (std::filesystem::directory_iterator each{folder, error};
         !error && each != std::filesystem::directory_iterator{}; each.increment(error))
        entries.push_back(each->path());
    std::ranges::sort(entries);
    return entries;
}

/// A wallet knows only the hash of its genesis block. Files with the same one may differ in their
/// peers and fees, so none is chosen among several.
Result<std::string> network_of_wallet(const std::filesystem::path& path) {
    const auto wallet = node::read_wallet_file(path);
    if (!wallet) return unexpected{wallet.error()};
    const auto fits = [&](const std::string& name) {
        if (!no_such_network(name).empty()) return false;
        const auto network = network_named(name);
        return network && network->parameters.genesis_hash == wallet->genesis;
    };
    for (const char* name : {"local", "main", "test", "classroom"})
        if (fits(name)) return name;
    for (const auto& folder : default_folders())
        if (std::string name = noted_network(folder); fits(name)) return name;
    std::vector<std::string> beside;
    for (const auto& file : sorted_entries(path.parent_path() / "."))
        if (file.extension() == ".toml" && fits(file.string()))
            beside.push_back(file.lexically_normal().string());
    if (beside.size() == 1) return beside.front();
    return unexpected{input_error(
        fmt::format("the wallet {} is for another network than the built-in ones, and {} beside it",
                    path.string(),
                    beside.empty() ? "no file of that network is"
                                   : fmt::format("{} are", fmt::join(beside, " and "))),
        "name the network's file with --network")};
}

}  // namespace

void remember_network(const std::filesystem::path& folder, const std::string& name) {
    std::error_code ignored;
    const std::string note =
        built_in_parameters(name) ? name : std::filesystem::absolute(name, ignored).string();
    if (noted_network(folder) != note)
        std::ignore = system::write_private_file(folder / "network", as_bytes(note));
}

Result<std::string> known_network(const std::filesystem::path& folder,
                                  const std::filesystem::path& wallet) {
    std::string noted = noted_network(folder);
    if (no_such_network(noted).empty()) return noted;
    if (noted.empty()) return wallet.empty() ? "local" : network_of_wallet(wallet);
    return unexpected{
        input_error(fmt::format("{} was last used with the network file {}, which is gone",
                                folder.string(), noted),
                    "name the file with --network")};
}

std::vector<std::filesystem::path> default_folders() {
    return sorted_entries(network_named("local").value().data_folder().parent_path());
}

}  // namespace bezant::cli
