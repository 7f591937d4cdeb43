// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/awaitable.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/result.hpp"
#include "core/text/json.hpp"
#include "node/rpc/parameter.hpp"
#include "node/rpc/rpc_error.hpp"
#include "node/rpc/served_wallets.hpp"
#include "node/rpc/statistics.hpp"
#include "node/rpc/template_source.hpp"
#include "node/rpc/tip_watch.hpp"
#include "node/running_node.hpp"
#include "node/stratum/worker_book.hpp"

namespace bezant::rpc {

/// The path at which getwork waits until the tip changes. Its header X-Long-Polling names the path.
inline constexpr std::string_view long_poll_path = "/longpoll";
/// What the server does besides sending the answer.
struct Afterwards {
    bool stop_node = false;                                           ///< after the answer was sent
    std::vector<std::pair<std::string_view, std::string>> headers{};  ///< of HTTP, for the answer
    std::string warning{};  ///< of the present call: why a result is not all that was asked for

    /// Adds a sentence to the warning.
    void warn(std::string_view text) { warning.append(warning.empty() ? "" : "; ").append(text); }
};

/// Everything that a method gets for one call.
struct Call {
    node::RunningNode& node;
    const Arguments& arguments;
    const Statistics& statistics;
    Afterwards& afterwards;
    WorkSources& mining;
    TipWatch& watch;
    const stratum::WorkerBook* workers;  ///< of the Stratum server; null if there is none
    /// The call has the form of JSON-RPC 1, which programs written for bitcoind use.
    bool is_version_1 = false;
    const ServedWallets* wallets = nullptr;  ///< null if the node serves none
    Caller* caller = nullptr;                ///< for a long wait; null if it cannot hang up
};

using Answer = Result<json::value, RpcError>;

/// The function of a method that returns at once, as most do.
using SyncFunction = Answer (*)(const Call& call);
/// The function of a method that waits or searches. Meanwhile the node continues, by way of
/// `Call::watch`. If that reports that it was closed, the function must return without using the
/// node; its answer is ignored.
using AsyncFunction = boost::asio::awaitable<Answer> (*)(const Call& call);

/// An error that a method can return, for its documentation.
struct ErrorCase {
    ErrorCode code{};
    std::string_view when;
};

/// A method and its description. Help, docs/api.md and the OpenRPC document are generated from
/// this, and arguments are checked against it.
struct Method {
    std::string_view name;
    std::string_view group;
    std::string_view summary;  ///< a sentence without a full stop
    std::vector<Parameter> parameters;
    std::string_view result;  ///< sentences, with names and units of members
    std::vector<ErrorCase> errors;
    std::string_view example;  ///< arguments, as written after `bezant rpc NAME`
    std::variant<SyncFunction, AsyncFunction> run;
    /// The names of the parameters in bitcoind's order, if that is another one. Programs written
    /// for bitcoind may give their arguments in it (node/rpc/argument_order.hpp).
    std::vector<std::string_view> bitcoind_order{};
};

/// Refuses a method that needs mining on a signed network, and one that needs signers on a mined
/// one.
[[nodiscard]] Result<void, RpcError> check_kind_of_network(const Method& method,
                                                           const node::RunningNode& node);

/// All methods, sorted by name.
[[nodiscard]] const std::vector<Method>& methods();

/// The method with this name; null if there is none.
[[nodiscard]] const Method* find_method(std::string_view name);

/// The error for a call of an unknown method. It suggests the most similar name.
[[nodiscard]] RpcError no_such_method(std::string_view name);

/// The method and its parameters in one line, as in "getblockhash height". Optional ones are in
/// parentheses.
[[nodiscard]] std::string usage_of(const Method& method);

}  // namespace bezant::rpc
