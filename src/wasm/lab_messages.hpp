// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/message.hpp"

// What the lab's judge and the script that holds it send each other.
namespace bezant::lab::page {

/// A RuleResult.
struct Rule {
    std::string name;
    bool is_earlier = false;
    std::size_t cases = 0;
    std::size_t passed = 0;
    std::size_t failed = 0;
};
BOOST_DESCRIBE_STRUCT(Rule, (), (name, is_earlier, cases, passed, failed))

/// A Failure.
struct Mistake {
    std::string name;
    std::string what;
    std::string rule;
    std::vector<std::string> history;
    std::string log;
};
BOOST_DESCRIBE_STRUCT(Mistake, (), (name, what, rule, history, log))

struct Verdict {
    std::string summary;
    std::vector<Rule> rules;
    Omitted<Mistake> failure{};
};
BOOST_DESCRIBE_STRUCT(Verdict, (), (summary, rules, failure))

/// A line of node.py, from 1, and what has happened there.
struct Spot {
    std::uint32_t line = 0;
    std::string message;
};
BOOST_DESCRIBE_STRUCT(Spot, (), (line, message))

/// Why a copy of the node has ended. After a fatal end, Python runs no copy any more.
struct End {
    OneOf<"exit", "stopped", "fatal"> kind;
    Omitted<int> code;                  ///< of an exit
    Written<std::optional<Spot>> spot;  ///< only the page reads it
};
BOOST_DESCRIBE_STRUCT(End, (), (kind, code, spot))

/// What a copy has done on one event, for which it had so many seconds.
struct Turn {
    std::string output;
    std::string log;
    std::optional<End> end;
    double seconds = 0;
};
BOOST_DESCRIBE_STRUCT(Turn, (), (output, log, end, seconds))

template <Word type>
using RequestOf = Only<"type", OneOf<type>>;
using Copy = Only<"copy", std::uint32_t>;

/// The script answers the first with the number of a new copy, the second with a Turn, and the
/// others with null.
using LaunchRequest = RequestOf<"launch">;
using EventRequest = Joined<RequestOf<"event">, Joined<Copy, Only<"line", std::string_view>>>;
using EndRequest = Joined<RequestOf<"end">, Copy>;
using ProgressRequest = Joined<RequestOf<"progress">, Only<"rules", std::vector<Rule>>>;
using HostRequest = std::variant<LaunchRequest, EventRequest, EndRequest, ProgressRequest>;

}  // namespace bezant::lab::page
