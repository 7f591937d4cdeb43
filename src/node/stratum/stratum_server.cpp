// SPDX-License-Identifier: Apache-2.0
#include "node/stratum/stratum_server.hpp"

#include <algorithm>
#include <boost/asio.hpp>
#include <chrono>
#include <set>
#include <utility>

#include "node/spawn.hpp"
#include "node/stratum/stratum_client.hpp"
#include "system/http/as_result.hpp"
#include "system/http/listen.hpp"

namespace bezant::stratum {

namespace asio = boost::asio;
using Tcp = asio::ip::tcp;

namespace {

using system::as_result;

/// How long to wait if too many files are open, until some are closed.
constexpr std::chrono::milliseconds accept_retry{100};

}  // namespace

/// Shared by the server and its connections, and exists until the last of them is gone.
struct StratumServer::State final : std::enable_shared_from_this<State>, node::NodeListener {
    State(asio::io_context& io, node::RunningNode& served, StratumServerOptions chosen)
        : loop(io), node(served), options(std::move(chosen)), context(served), job_timer(io) {
        context.fixed_difficulty = options.difficulty;
    }

    Result<void> listen(const NetworkAddress& address);
    void run();
    void stop();

    asio::awaitable<void> accept(Tcp::acceptor& acceptor);
    asio::awaitable<void> serve(Tcp::socket socket);

    void noticed(const Notice& notice, Time now) override;
    void peer_connected(const node::PeerReport& /*peer*/) override {}
    void peer_gone(const node::PeerReport& /*peer*/) override {}

    void schedule_job(asio::steady_timer::time_point moment);
    void send_jobs();

    asio::io_context& loop;
    node::RunningNode& node;
    StratumServerOptions options;
    StratumContext context;
    std::vector<std::unique_ptr<Tcp::acceptor>> acceptors;
    std::set<StratumClient*> clients;
    std::uint32_t next_client = 1;
    asio::steady_timer job_timer;  ///< expires when the next job is due
    asio::steady_timer::time_point last_job{};
    bool tip_moved = false;  ///< whether the tip has changed since the last job
    bool stopped = false;
};

Result<void> StratumServer::State::listen(const NetworkAddress& address) {
    auto acceptor = system::listen_in_clear(loop, address, options.allow_remote);
    if (!acceptor) return unexpected{acceptor.error()};
    acceptors.push_back(*std::move(acceptor));
    return {};
}

void StratumServer::State::run() {
    options.job_interval = template_age_max(options.job_interval, node.archive().parameters());
    node.add_listener(*this);
    for (const auto& acceptor : acceptors) {
        node::spawn(loop.get_executor(), [self = shared_from_this(), &acceptor = *acceptor] {
            return self->accept(acceptor);
        });
    }
    schedule_job(asio::steady_timer::clock_type::now() + node::real(options.job_interval));
}

void StratumServer::State::stop() {
    stopped = true;
    node.remove_listener(*this);
    boost::system::error_code ignored;
    for (const auto& acceptor : acceptors) acceptor->close(ignored);
    for (StratumClient* const client : clients) client->disconnect();
    job_timer.cancel();
}

asio::awaitable<void> StratumServer::State::accept(Tcp::acceptor& acceptor) {
    while (!stopped) {
        auto [error, socket] = co_await acceptor.async_accept(as_result);
        if (stopped) co_return;
        if (error) {
            asio::steady_timer timer{loop, accept_retry};
            co_await timer.async_wait(as_result);
        } else if (clients.size() < options.clients_max) {
            node::spawn(loop.get_executor(),
                        [self = shared_from_this(), accepted = std::move(socket)]() mutable {
                            return self->serve(std::move(accepted));
                        });
        }
    }
}

asio::awaitable<void> StratumServer::State::serve(Tcp::socket socket) {
    const StratumClient::Timeouts timeouts{.setup = options.setup_time_max,
                                           .idle = options.idle_time_max};
    const auto client =
        std::make_shared<StratumClient>(std::move(socket), context, next_client++, timeouts);
    clients.insert(client.get());
    context.workers.clients = clients.size();
    co_await client->run();
    clients.erase(client.get());
    context.workers.clients = clients.size();
}

void StratumServer::State::noticed(const Notice& notice, Time /*now*/) {
    if (!std::holds_alternative<TipMoved>(notice)) return;
    tip_moved = true;
    schedule_job(
        std::max(asio::steady_timer::clock_type::now(), last_job + node::real(job_spacing_min)));
}

void StratumServer::State::schedule_job(asio::steady_timer::time_point moment) {
    job_timer.expires_at(moment);
    job_timer.async_wait([self = shared_from_this()](const boost::system::error_code& cancelled) {
        if (!cancelled && !self->stopped) self->send_jobs();
    });
}

/// Sends a new job to all programs. Makes no work if there are none.
void StratumServer::State::send_jobs() {
    last_job = asio::steady_timer::clock_type::now();
    const bool clean = std::exchange(tip_moved, node.withholds_work());
    if (!clients.empty()) {
        const WorkSource::Issued& issued = context.works.renew();
        for (StratumClient* const client : clients) client->send_job(issued, clean);
    }
    schedule_job(last_job + node::real(options.job_interval));
}

Result<std::unique_ptr<StratumServer>> StratumServer::start(asio::io_context& loop,
                                                            node::RunningNode& node,
                                                            const StratumServerOptions& options) {
    auto state = std::make_shared<State>(loop, node, options);
    for (const NetworkAddress& address : options.addresses) {
        if (auto listens = state->listen(address); !listens) return unexpected{listens.error()};
    }
    state->run();
    return std::unique_ptr<StratumServer>{new StratumServer{std::move(state)}};
}

StratumServer::StratumServer(std::shared_ptr<State> state) : state_(std::move(state)) {}

StratumServer::~StratumServer() { state_->stop(); }

std::vector<NetworkAddress> StratumServer::addresses() const {
    std::vector<NetworkAddress> list = state_->options.addresses;
    for (std::size_t i = 0; i < list.size(); ++i)
        list[i].port = state_->acceptors[i]->local_endpoint().port();
    return list;
}

const WorkerBook& StratumServer::workers() const { return state_->context.workers; }

}  // namespace bezant::stratum
