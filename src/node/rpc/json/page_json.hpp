// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/message.hpp"

// What a node tells its own pages, apart from the results of docs/api.md.
namespace bezant::rpc {

/// The answer to GET api/start, by which the page knows that it shows a node, and which.
struct NodeStart {
    OneOf<"node"> kind;
    std::string version;
    std::string network;  ///< "main", "test", "local", …
};
BOOST_DESCRIBE_STRUCT(NodeStart, (), (kind, version, network))

/// A ConditionReport, for the treasurer's desk.
struct Condition {
    std::string_view name;
    bool problem = false;
    std::string advice;  ///< in English, for the person who runs the club's machine
};
BOOST_DESCRIBE_STRUCT(Condition, (), (name, problem, advice))

}  // namespace bezant::rpc
