// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/base/phrase.hpp"

namespace bezant {

/// The cause of an error. It decides the program's exit code.
enum class ErrorKind : std::uint8_t {
    input,        ///< a file or a scenario is wrong, and stays so
    usage,        ///< the command line is wrong
    check,        ///< a result cannot be right
    environment,  ///< a disk, a connection or another process failed; a later attempt may succeed
    interrupted,  ///< the user stopped the work
    missing,      ///< a file or a store does not exist
    forbidden,    ///< a file may not be read, whether or not it exists
    too_large,    ///< input is beyond a limit
};

/// An error for a person to read: where it is, what is wrong, and what to do. The texts have no
/// full stop.
struct Error {
    std::string where{};   ///< "classroom.toml:12", "--set link.loss"; empty if `what` says it
    std::string what{};    ///< "unknown key 'link.latencey_min'"
    std::string advice{};  ///< "did you mean 'link.latency_min'?"; empty if nothing helps
    std::string key{};     ///< the wrong key, from check_scenario only: "fault[1].participants"
    std::size_t line = 0;  ///< the wrong line, from parse_toml only; 0 for the text as a whole
    ErrorKind kind = ErrorKind::input;
    std::vector<Phrase> phrases{};  ///< for translated pages: `what`, and then the advice

    /// Returns "WHERE: WHAT", for those who show the advice separately.
    [[nodiscard]] std::string message() const { return where.empty() ? what : where + ": " + what; }
};

/// Returns "WHERE: WHAT; ADVICE", without the parts that are empty.
[[nodiscard]] inline std::string to_text(const Error& error) {
    return error.advice.empty() ? error.message() : error.message() + "; " + error.advice;
}

/// Returns the same error with another cause.
[[nodiscard]] inline Error as_kind(ErrorKind kind, Error error) {
    error.kind = kind;
    return error;
}

[[nodiscard]] inline Error input_error(std::string what, std::string advice = {}) {
    return {.what = std::move(what), .advice = std::move(advice)};
}

[[nodiscard]] inline Error usage_error(std::string what, std::string advice = {}) {
    return {.what = std::move(what), .advice = std::move(advice), .kind = ErrorKind::usage};
}

[[nodiscard]] inline Error check_error(std::string what, std::string advice = {}) {
    return {.what = std::move(what), .advice = std::move(advice), .kind = ErrorKind::check};
}

[[nodiscard]] inline Error environment_error(std::string what, std::string advice = {}) {
    return {.what = std::move(what), .advice = std::move(advice), .kind = ErrorKind::environment};
}

// These make an error that a page can translate.
[[nodiscard]] Error input_error(Phrase what, Phrase advice = {});
[[nodiscard]] Error environment_error(Phrase what, Phrase advice = {});

/// Adds a sentence to the advice of such an error.
void advise(Error& error, Phrase advice);

}  // namespace bezant
