// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "club/doubt.hpp"
#include "core/base/result.hpp"

namespace bezant::cli {

/// Decides whether a command goes on despite a doubt. Only a person or the flag --despite can say
/// so, because nobody reads a script's warnings, and a final payment cannot be taken back.
class Doubts {
public:
    /// Adds --despite, with the kinds that this command can have.
    void add_flag(CLI::App& app, const std::vector<Doubt>& kinds);

    /// Accepts every kind of doubt, as if --despite had named them all.
    void accept_all();
    [[nodiscard]] bool accepts(Doubt kind) const;
    /// Prints the warning `what`, and succeeds if --despite names this kind or if the user at a
    /// terminal answers `question` with yes. Call it before paying or changing the register,
    /// because its error says that nothing was done.
    [[nodiscard]] Result<void> settle(Doubt kind, const std::string& what,
                                      std::string_view question) const;
    /// Does that for each warning that has a doubt, and prints the others.
    [[nodiscard]] Result<void> settle(const std::vector<Warning>& warnings) const;

private:
    std::vector<std::string> accepted_;
};

/// Asks for a confirmation, and fails unless the user answers yes. Unlike a doubt, it never stops a
/// script: without a terminal it succeeds.
[[nodiscard]] Result<void> ask_to_go_on(std::string_view question);

}  // namespace bezant::cli
