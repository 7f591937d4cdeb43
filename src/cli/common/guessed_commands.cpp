// SPDX-License-Identifier: Apache-2.0
#include "cli/common/guessed_commands.hpp"

#include <fmt/format.h>

#include <array>

namespace bezant::cli {

namespace {

/// Spaces separate the words of a list.
struct Guess {
    std::string_view parents;
    std::string_view words;
    std::string_view advice;
};

constexpr auto guesses = std::to_array<Guess>({
    {"bezant club node", "stop quit shutdown",
     "press Ctrl+C in the node's terminal, or run 'bezant rpc stop'"},
    {"bezant club node", "restart", "run 'bezant rpc stop', and then start the node as before"},
    {"bezant club node wallet", "invite invitation desk link",
     "'bezant status' shows the invitation, and the link of a club's desk"},
    {"bezant club wallet", "card cards",
     "the desk prints cards, and 'bezant status' shows its link"},
    {"bezant club node", "info state health", "did you mean 'bezant status'?"},
    {"node", "status", "did you mean 'bezant status'?"},
    {"bezant club", "join", "write: bezant club FOLDER --join 'INVITATION'"},
    {"bezant club", "settings", "'bezant club FOLDER --settings' shows a club's settings"},
    {"bezant club", "service", "'bezant club FOLDER --service' runs a club as a service"},
    {"bezant", "start run serve",
     "'bezant simulate' starts a simulation, 'bezant club FOLDER' a club, and 'bezant node' a "
     "node"},
    {"node", "start run", "'bezant node' starts the node without a further word"},
    {"club", "start run create new found init list",
     "'bezant club FOLDER' starts a club, and 'bezant club --help' lists its flags"},
    {"club node", "help", "add --help"},
    {"bezant node", "mine",
     "'bezant node --mine 1' mines, and 'bezant bench mine' measures its speed"},
    {"bezant club wallet", "pay transfer", "did you mean 'bezant wallet send'?"},
    {"bezant wallet", "receive invoice", "did you mean 'bezant wallet request'?"},
    {"bezant club wallet", "dues charge",
     "'bezant wallet request --table FILE' charges dues, and 'bezant wallet members' shows them"},
    {"club wallet", "add member", "'bezant wallet name' adds a member"},
    {"wallet", "new init", "did you mean 'bezant wallet create'?"},
    {"wallet", "status info", "did you mean 'bezant wallet balance'?"},
    {"wallet", "list log payments transactions", "did you mean 'bezant wallet history'?"},
    {"wallet", "note label", "did you mean 'bezant wallet comment'?"},
    {"wallet", "cancel",
     "'bezant wallet abandon' gives up a payment, and 'bezant wallet withdraw' a request"},
    {"signers", "list status info", "did you mean 'bezant signers show'?"},
    {"signers", "invite", "did you mean 'bezant signers add'?"},
    {"signers", "delete rm", "did you mean 'bezant signers remove'?"},
});

bool lists(std::string_view list, std::string_view word) {
    return !word.contains(' ') && fmt::format(" {} ", list).contains(fmt::format(" {} ", word));
}

}  // namespace

std::optional<std::string> advice_on_guess(std::string_view parent, std::string_view word) {
    for (const Guess& guess : guesses)
        if (lists(guess.parents, parent) && lists(guess.words, word))
            return std::string{guess.advice};
    return std::nullopt;
}

}  // namespace bezant::cli
