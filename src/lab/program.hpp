// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "core/base/result.hpp"

namespace bezant::lab {

/// What a student's node did wrong. The texts are whole sentences for the student.
struct Mistake {
    /// For programs: the name of a consensus rule, or another of those in docs/lab.md.
    std::string name;
    std::string what;  ///< "Your node accepted block 2. Its payments 1 and 2 both spend …"
    std::string rule;  ///< what holds instead, or what to do
    /// Whether it takes long to show the mistake again. The lab then does not shorten its history.
    bool is_slow = false;
};

/// A running copy of a student's node (lab/handout.md). Destroying it ends the copy.
class Program {
public:
    Program() = default;
    Program(const Program&) = delete;
    Program& operator=(const Program&) = delete;
    virtual ~Program() = default;

    /// Writes a line and returns the next line that is not blank, both without their ends. After a
    /// mistake it must not be called again.
    [[nodiscard]] virtual Result<std::string, Mistake> ask(std::string_view line) = 0;

    /// Returns the last lines that the program has written to its log. They may be any bytes.
    [[nodiscard]] virtual std::string log() = 0;
};

/// Starts a copy of the student's node. The name, such as "Alice", tells copies apart that run at
/// the same time; it is empty for a single one.
using Launcher = std::function<Result<std::unique_ptr<Program>>(std::string_view name)>;

}  // namespace bezant::lab
