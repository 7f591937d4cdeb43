// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/ledger/certificate.hpp"
#include "core/ledger/parameters.hpp"
#include "core/rules/realtime.hpp"
#include "node/peers/peer_name.hpp"

namespace bezant::cli {

/// The content of a network file (docs/spec/formats.md, "Network file").
struct NetworkFile {
    // The rules
    std::string name;
    std::uint64_t start = 0;                          ///< seconds since 1970
    TargetSchedule schedule = TargetSchedule::asert;  ///< released files have no such key
    std::uint64_t block_seconds = 60;
    std::uint64_t hashes_per_block = 0;  ///< of the first block
    std::uint64_t half_life_blocks = realtime_half_life_blocks;
    Amount subsidy = bezants(10);
    std::uint64_t halving_blocks = 1'050'000;
    std::uint64_t maturity_blocks = 10;
    std::vector<Output> owners;
    Signers signers;                   ///< with them, no key about mining is allowed
    bool has_rounds = false;           ///< whether they take turns
    std::optional<Currency> currency;  ///< needs signers; the network then has no fees

    // What may change without making it another network
    std::uint64_t port = 7'433;
    std::uint64_t least_fee_rate = 2;  ///< units for each byte
    std::vector<node::PeerName> peers;
};

/// A whole number of a network file.
struct NetworkNumber {
    std::string_view key;
    std::uint64_t NetworkFile::* member;
    std::uint64_t low;
    std::uint64_t high;
    std::string_view meaning;

    [[nodiscard]] bool is_for_mining() const {
        return member != &NetworkFile::port && member != &NetworkFile::least_fee_rate;
    }
};

inline constexpr std::array<NetworkNumber, 7> network_numbers{{
    {"block_seconds", &NetworkFile::block_seconds, 1, 86'400, "Seconds between blocks"},
    {"hashes_per_block", &NetworkFile::hashes_per_block, 1, INT64_MAX,
     "Hashes that the first block takes"},
    {"half_life_blocks", &NetworkFile::half_life_blocks, 2, 10'000,
     "The difficulty doubles when the chain is this many blocks ahead of its schedule"},
    {"halving_blocks", &NetworkFile::halving_blocks, 1, UINT32_MAX,
     "Blocks after which the subsidy is halved"},
    {"maturity_blocks", &NetworkFile::maturity_blocks, 1, 1'000'000,
     "Blocks until a reward can be spent"},
    {"port", &NetworkFile::port, 3, 65'535,
     "Port for peers; RPC uses the one below, and mining programs the one below that"},
    {"least_fee_rate", &NetworkFile::least_fee_rate, 0, 1'000'000,
     "Least fee for each byte that nodes relay, in units of 0.00000001 BZT"},
}};

/// Returns the keys that a signed network does not have.
[[nodiscard]] std::vector<std::string> keys_for_mining();

/// What `network show` and a node's log say of a file with an older schedule; otherwise empty.
[[nodiscard]] std::string weakness_of(const NetworkFile& file);

/// Reads "bounded", "realtime" or "asert".
[[nodiscard]] std::optional<TargetSchedule> schedule_named(std::string_view name);

/// Returns the rules, or what is wrong with the name or the money.
[[nodiscard]] Result<Parameters> parameters_of(const NetworkFile& file);

/// Reads an address with its first money.
[[nodiscard]] Result<Output> first_owner(std::string_view address, std::string_view amount);
/// Reads a peer, whose port may be left out.
[[nodiscard]] Result<node::PeerName> peer_named(const std::string& text, std::uint64_t port);

/// Returns the text of a file with these parameters.
[[nodiscard]] std::string text_of(const NetworkFile& file, const Parameters& parameters);

/// Reads the text of a file. An error names its source, and its line.
[[nodiscard]] Result<NetworkFile> network_file_in(std::string_view text, const std::string& source);
/// Reads a file. An error names it, and its line.
[[nodiscard]] Result<NetworkFile> read_network_file(const std::string& path);

/// Returns a time in seconds since 1970 as "2026-01-01T00:00:00Z".
[[nodiscard]] std::string date_of(std::uint64_t time);

}  // namespace bezant::cli
