// SPDX-License-Identifier: Apache-2.0
#include "cli/network/chosen_network.hpp"

#include <fmt/format.h>

#include <array>
#include <cstdlib>
#include <utility>

#include "cli/common/failure.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/ledger_file.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "core/ledger/stated_rules.hpp"
#include "system/files.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

namespace {

constexpr std::string_view known_networks =
    "write main, test, local, classroom, or the name of a network file or a ledger file (.bzt)";

Result<Parameters> network_of_ledger(const std::string& name) {
    const auto refused = [&](const std::string& why) {
        return unexpected{
            usage_error(fmt::format("--network {}: {}", name, why), std::string{known_networks})};
    };
    auto file = system::InputFile::open(name);
    if (!file) return refused(file.error().what);
    const auto damaged = [&](const DecodeError& error) {
        return refused(file->error() ? file->error()->what : to_text(error));
    };
    auto ledger = LedgerReader::open(file->source());
    if (!ledger) return damaged(ledger.error());
    while (ledger->blocks_left() > 0) {
        if (const auto block = ledger->next_block(); !block) return damaged(block.error());
    }
    if (const auto whole = ledger->check_trailer(); !whole) return damaged(whole.error());
    if (has_sampled_genesis(ledger->parameters())) {
        return unexpected{usage_error(
            fmt::format(
                "--network {}: its proof of work is sampled, and nodes and wallets need a real one",
                name),
            "simulate with --pow real, or make a network with 'bezant network create'")};
    }
    if (contradicts_genesis(ledger->parameters()))
        return refused("it states other rules or signers than those of its genesis block");
    if (!commits_to_rules(ledger->parameters())) {
        print_warning(
            fmt::format("--network {}: its rules are not proved, because its genesis block does "
                        "not commit to them",
                        name));
    }
    return ledger->parameters();
}

/// No text begins with a zero, or with the first byte of Bezant's binary files.
bool is_network_file(const std::string& name) {
    constexpr Byte binary_mark = 0x89;
    auto file = system::InputFile::open(name);
    std::array<Byte, 1> first{};
    return file && !name.ends_with(".bzt") && file->read(first) == 1 && first[0] != binary_mark &&
           first[0] != 0;
}

}  // namespace

std::uint16_t ChosenNetwork::peer_port() const {
    if (file) return static_cast<std::uint16_t>(file->port);
    if (parameters.name == "test") return 17'333;
    if (parameters.name == "local") return 27'333;
    return parameters.name == "classroom" ? 37'333 : 7'333;
}

// Two networks of users may have the same name.
std::filesystem::path ChosenNetwork::data_folder() const {
    constexpr std::size_t digits = 8;
    std::string name = parameters.name;
    if (file) name += "-" + to_hex_reversed(parameters.genesis_hash.view()).substr(0, digits);
    return system::home_folder() / ".bezant" / name;
}

Result<ChosenNetwork> network_named(const std::string& name) {
    if (auto built_in = built_in_parameters(name)) return ChosenNetwork{*std::move(built_in)};
    if (!is_network_file(name)) {
        auto parameters = network_of_ledger(name);
        if (!parameters) return unexpected{parameters.error()};
        return ChosenNetwork{*std::move(parameters)};
    }
    const auto file = read_network_file(name);
    if (!file) return unexpected{file.error()};
    return ChosenNetwork{parameters_of(*file).value(), *file};
}

std::string no_such_network(const std::string& name) {
    std::error_code ignored;
    if (built_in_parameters(name) || std::filesystem::is_regular_file(name, ignored)) return {};
    return fmt::format("there is no network or file {}; {}", name, known_networks);
}

}  // namespace bezant::cli
