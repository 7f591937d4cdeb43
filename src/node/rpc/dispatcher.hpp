// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/awaitable.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "node/rpc/limits.hpp"
#include "node/rpc/method.hpp"
#include "node/rpc/statistics.hpp"
#include "node/running_node.hpp"

namespace bezant::rpc {

/// Answers requests of JSON-RPC 2.0 (https://www.jsonrpc.org/specification), and of version 1 as
/// bitcoind does. Both requests and answers are text. A malformed request costs no more than
/// reading it.
class Dispatcher {
public:
    /// `statistics`, `workers` and `wallets` must outlive the dispatcher. So must the node, unless
    /// `close` is called before the node is destroyed.
    Dispatcher(node::RunningNode& node, Statistics& statistics,
               const stratum::WorkerBook* workers = nullptr, const ServedWallets* wallets = nullptr)
        : node_(node),
          statistics_(statistics),
          workers_(workers),
          wallets_(wallets),
          mining_(node),
          watch_(node) {}

    struct Reply {
        std::optional<std::string> text;  ///< JSON; nothing if the request had only notifications
        Afterwards afterwards;
    };

    /// Answers a request, which may be a batch. Some methods wait or search, so this can take a
    /// minute and more. The dispatcher and the text of the request must exist until it is done,
    /// and so must the caller, if there is one.
    [[nodiscard]] boost::asio::awaitable<Reply> answer(std::string_view request,
                                                       Caller* caller = nullptr);

    /// Waits until the tip changes, for a minute at most. Returns false if `close` was called
    /// meanwhile, or the caller has hung up.
    [[nodiscard]] boost::asio::awaitable<bool> wait_for_tip(Caller& caller) {
        return watch_.wait_for_tip(template_age_max(long_poll_max, node_.archive().parameters()),
                                   &caller);
    }

    /// Ends all methods that wait or search. The node is not used any more after this.
    void close() { watch_.close(); }

private:
    template <class Value>
    using Task = boost::asio::awaitable<Value>;

    [[nodiscard]] Task<std::optional<json::value>> answer_batch(const json::array& batch,
                                                                Afterwards& afterwards,
                                                                Caller* caller);
    void verify_payments(std::span<const json::value> calls);
    [[nodiscard]] Task<std::optional<json::value>> answer_one(const json::value& request,
                                                              Afterwards& afterwards,
                                                              Caller* caller);
    [[nodiscard]] Task<Answer> call(const json::object& request, bool is_version_1,
                                    Afterwards& afterwards, Caller* caller);
    [[nodiscard]] Task<Answer> run(const Method& method, const json::value& given,
                                   bool is_version_1, Afterwards& afterwards, Caller* caller);

    node::RunningNode& node_;
    Statistics& statistics_;
    const stratum::WorkerBook* workers_;
    const ServedWallets* wallets_;
    WorkSources mining_;
    TipWatch watch_;
};

}  // namespace bezant::rpc
