// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/common/command.hpp"
#include "cli/common/fitted_text.hpp"
#include "cli/common/flag_values.hpp"
#include "core/base/error.hpp"
#include "core/ledger/certificate.hpp"

namespace bezant::cli {

[[nodiscard]] ValueCheck allow_signer();

CLI::Option* add_signer_flag(CLI::App& app, std::vector<std::string>& names, const char* help);

struct NamedSigners {
    Signers list;
    std::vector<SigningKey> at_hand;  ///< those that were named by their files
};

enum class MissingKey : std::uint8_t { make, refuse };

/// Reads the values of --signer: files of keys, and public keys.
[[nodiscard]] Result<NamedSigners> signers_named(const std::vector<std::string>& names,
                                                 MissingKey missing);

/// Who proposes the blocks of a list. A light wallet does not know.
enum class Proposers : std::uint8_t { in_turn, first, unknown };
/// Prints the keys, the quorum, and the faults that the list tolerates.
void print_signers(const Signers& signers, Proposers proposers);
/// Returns who proposes in a list with or without rounds.
[[nodiscard]] inline Proposers proposers_of(bool has_rounds) {
    return has_rounds ? Proposers::in_turn : Proposers::first;
}

}  // namespace bezant::cli
