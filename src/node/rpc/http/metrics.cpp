// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/http/metrics.hpp"

#include <fmt/format.h>

#include <string_view>

#include "core/participant/signing/signed_chain.hpp"
#include "node/rpc/json/ledger_json.hpp"

namespace bezant::rpc {

namespace {

/// Collects metrics in text format, each after its description.
class Page {
public:
    void begin(std::string_view name, std::string_view type, std::string_view help) {
        name_ = name;
        text_ += fmt::format("# HELP bezant_{} {}\n# TYPE bezant_{} {}\n", name, help, name, type);
    }
    template <class Number>
    void sample(Number value, std::string_view labels = "") {
        text_ += fmt::format("bezant_{}{} {}\n", name_, labels, value);
    }
    template <class Number>
    void gauge(std::string_view name, std::string_view help, Number value) {
        begin(name, "gauge", help);
        sample(value);
    }
    [[nodiscard]] std::string text() && { return std::move(text_); }

private:
    std::string_view name_;
    std::string text_;
};

void add_chain(Page& page, node::RunningNode& node) {
    const LocalChain& chain = node.participant().chain();
    const BlockTree& blocks = node.archive().blocks();
    page.gauge("height", "Height of the best chain.", chain.height().value);
    page.gauge("headers", "Height of the best header.", blocks[chain.best_header()].height.value);
    page.gauge("difficulty", "Difficulty of the tip.",
               difficulty_of(blocks[chain.tip()].header.target));
}

void add_state(Page& page, node::NodeState state) {
    page.begin("state", "gauge", "1 for the state of the node; /health says what to do.");
    for (const std::string_view name : node::node_state_names)
        page.sample(name == to_text(state) ? 1 : 0, fmt::format(R"({{state="{}"}})", name));
}

void add_conditions(Page& page, const std::vector<node::ConditionReport>& conditions) {
    page.begin("condition", "gauge", "1 while the condition stands; /health says what to do.");
    std::string_view name;
    for (const node::ConditionRow& row : node::condition_table) {
        if (std::exchange(name, row.name) == row.name) continue;  // all stalls have one name
        page.sample(std::ranges::count(conditions, name, &node::ConditionReport::name) > 0 ? 1 : 0,
                    fmt::format(R"({{name="{}"}})", name));
    }
    page.gauge("problems", "Conditions that stop or endanger payments now.",
               std::ranges::count_if(conditions, is_problem, &node::ConditionReport::kind));
}

void add_signers(Page& page, const SignedChain& chain) {
    const Signers reachable = chain.reachable();
    page.begin("signer_reachable", "gauge", "1 if the signer with this key answers.");
    for (const PublicKey& key : chain.epochs().current().signers)
        page.sample(position_in(reachable, key) ? 1 : 0,
                    fmt::format(R"({{key="{}"}})", short_keys({key})));
    page.gauge("signers_may_fail",
               "Further machines that may fail; negative if payments would wait.",
               chain.failures_tolerated());
}

void add_peers(Page& page, node::RunningNode& node) {
    std::size_t in = 0;
    std::size_t out = 0;
    std::uint64_t sent = 0;
    std::uint64_t received = 0;
    for (const node::PeerReport& peer : node.peers()) {
        ++(peer.outbound ? out : in);
        sent += peer.bytes_sent;
        received += peer.bytes_received;
    }
    page.begin("peers", "gauge", "Connected peers, by direction of the connection.");
    page.sample(in, "{direction=\"in\"}");
    page.sample(out, "{direction=\"out\"}");
    page.gauge("peers_sent_bytes", "Bytes sent to the peers that are connected now.", sent);
    page.gauge("peers_received_bytes", "Bytes received from the peers that are connected now.",
               received);
}

void add_work(Page& page, node::RunningNode& node) {
    const Mempool& pool = node.participant().mempool();
    page.gauge("mempool_payments", "Payments in the mempool.", pool.size());
    page.gauge("mempool_bytes", "Size of the payments in the mempool.", pool.bytes());
    page.gauge("mining_threads", "Threads that this node mines on.", node.mining().threads);
    page.gauge("hashes_per_second", "Hash rate of this node's own mining.",
               node.mining().hashes_per_second);
    page.gauge("uptime_seconds", "Time since the node was started.",
               unix_seconds(Time{} + (node.now() - node.about().started_at)));
}

void add_calls(Page& page, const Statistics& statistics) {
    page.begin("rpc_requests_total", "counter", "Calls, by method and outcome.");
    for (const auto& [method, counts] : statistics.by_method()) {
        page.sample(counts.good, fmt::format(R"({{method="{}",outcome="good"}})", method));
        page.sample(counts.refused, fmt::format(R"({{method="{}",outcome="refused"}})", method));
    }
}

/// Names of workers need no escaping: they have no characters with a meaning in labels.
void add_workers(Page& page, const stratum::WorkerBook& book, Time now) {
    page.gauge("stratum_clients", "Connected mining programs.", book.clients);
    page.begin("stratum_shares_total", "counter", "Shares, by worker and outcome.");
    for (const auto& [name, worker] : book.workers()) {
        for (std::size_t i = 0; i < stratum::share_outcomes; ++i) {
            page.sample(worker.shares[i],
                        fmt::format(R"({{worker="{}",outcome="{}"}})", name,
                                    to_text(static_cast<stratum::ShareOutcome>(i))));
        }
    }
    page.begin("stratum_blocks_total", "counter", "Blocks that became the tip, by worker.");
    for (const auto& [name, worker] : book.workers())
        page.sample(worker.blocks, fmt::format(R"({{worker="{}"}})", name));
    page.begin("stratum_hashes_per_second", "gauge",
               "Hash rate estimated from accepted shares, by worker.");
    for (const auto& [name, worker] : book.workers())
        page.sample(stratum::WorkerBook::hashes_per_second(worker, now),
                    fmt::format(R"({{worker="{}"}})", name));
}

void add_served_wallets(Page& page, const ServedWallets::Counts& counts) {
    page.gauge("light_connections", "Connections of light wallets.", counts.connections);
    page.gauge("light_waiting", "Light wallets that wait for news.", counts.waiting);
    page.begin("light_requests_total", "counter",
               "Turns that light wallets asked for, by outcome.");
    page.sample(counts.answered, R"({outcome="answered"})");
    page.sample(counts.busy, R"({outcome="busy"})");
}

}  // namespace

std::string metrics_text(node::RunningNode& node, const Statistics& statistics,
                         const stratum::WorkerBook* workers, const ServedWallets* wallets) {
    Page page;
    add_chain(page, node);
    add_state(page, node.status().state);
    add_conditions(page, node.conditions());
    if (const SignedChain* const chain = node.participant().signed_chain())
        add_signers(page, *chain);
    add_peers(page, node);
    add_work(page, node);
    add_calls(page, statistics);
    if (workers != nullptr) add_workers(page, *workers, node.now());
    if (wallets != nullptr) add_served_wallets(page, wallets->counts());
    return std::move(page).text();
}

}  // namespace bezant::rpc
