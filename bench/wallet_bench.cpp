// SPDX-License-Identifier: Apache-2.0
// Measures the processor time of the calls that a shop repeats, with 10,000 and with 100,000
// payments in the wallet's history. Both are measured in turns, and the medians are compared: ten
// times the payments may cost at most twice as much.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <cstdlib>
#include <map>
#include <vector>

#include "bench/support/cost.hpp"
#include "core/ledger/address.hpp"
#include "node/node.hpp"
#include "node/rpc/dispatcher.hpp"
#include "system/private_file.hpp"
#include "tests/support/block_builder.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::bench {
namespace {

constexpr double ratio_max = 2;
constexpr std::size_t payments_each = 500;
constexpr int round_count = 15;
constexpr int calls_each = 200;
constexpr std::array repeated_methods{"getbalance", "getreceivedbyaddress", "listsinceblock"};

/// A node whose wallet has received so many payments, all to one address, and spent none.
class Shop {
public:
    explicit Shop(std::size_t payments) {
        options_.parameters =
            built_in_parameters("local", std::vector<Output>{{bezants(1'000), payer_.owner}})
                .value();
        options_.folder = folder_.file("node");
        options_.participant = node::default_participant_options(options_.parameters);
        keys::WalletFile file{.genesis = options_.parameters.genesis_hash,
                              .account = {},
                              .secret = {},
                              .gap_limit = 1,
                              .keys = {}};
        file.keys.front().keys = {shop_.public_key, test::Person{"next"}.public_key};
        file.keys.back().keys = {test::Person{"change"}.public_key};
        options_.wallet = {.path = folder_.file("shop.bzw"), .file = file};
        CHECK(system::write_private_file(options_.wallet->path, encoded(file)), "there is room");
        start();
        receive(payments);
        node_.reset();
        const Stopwatch watch;
        start();
        CHECK(node_->wallet()->books().spendable(1) == Amount{payments}, "the wallet has them all");
        fmt::print("{:7} payments: a start takes {:.2f} s\n", payments,
                   watch.cost().processor_seconds);
    }

    void measure(const std::string& method) {
        const Archive& archive = node_->archive();
        const std::string tip = to_hex_reversed(archive.blocks()[archive.stored_tip()].hash.view());
        const std::string address = address_of(shop_.owner, options_.parameters.address_prefix);
        const std::string argument = method == "getbalance"       ? "*"
                                     : method == "listsinceblock" ? tip
                                                                  : address;
        const std::string request = fmt::format(
            R"({{"jsonrpc": "2.0", "id": 1, "method": "{}", "params": ["{}"]}})", method, argument);
        rpc::Statistics statistics;
        rpc::Dispatcher dispatcher{*node_, statistics};
        const auto check = [](const std::exception_ptr&, const rpc::Dispatcher::Reply& reply) {
            CHECK(reply.text && reply.text->contains("\"result\""), "the call is answered");
        };
        const Stopwatch watch;
        for (int i = 0; i < calls_each; ++i) {
            boost::asio::co_spawn(loop_, dispatcher.answer(request), check);
            loop_.poll();
        }
        seconds_[method].push_back(watch.cost().processor_seconds / calls_each);
    }

    [[nodiscard]] double median(const std::string& method) {
        std::vector<double>& seconds = seconds_.at(method);
        std::ranges::sort(seconds);
        return seconds[seconds.size() / 2];
    }

private:
    void start() {
        node_ = node::Node::start(loop_.get_executor(), options_, *log_, [] {}).value();
    }

    /// Each payment has one unit for the shop, and spends the change of the one before.
    void receive(std::size_t payments) {
        const Parameters& parameters = options_.parameters;
        test::Spend coin = test::coin_of(parameters.genesis.transactions.front(), 0, payer_);
        BlockHeader parent = parameters.genesis.header;
        for (std::uint32_t height = 1; height <= payments / payments_each; ++height) {
            std::vector<Transaction> made;
            while (made.size() < payments_each) {
                made.push_back(test::make_payment(
                    std::span{&coin, 1},
                    {{Amount{1}, shop_.owner}, {Amount{coin.coin.amount.value - 1}, payer_.owner}},
                    parameters));
                coin = test::coin_of(made.back(), 1, payer_);
            }
            const Block block = test::make_block(
                {block_hash(parent), Height{height}, parent.time + 10, parameters.target_limit},
                payer_, std::move(made), {}, parameters);
            parent = block.header;
            node_->handle(BlockSubmitted{Boxed<Block>{block}});
            loop_.poll();
        }
    }

    const test::Person payer_{"payer"};
    const test::Person shop_{"shop"};
    test::TemporaryFolder folder_;
    std::unique_ptr<node::Log> log_ = node::Log::open(node::LogLevel::off, std::nullopt).value();
    boost::asio::io_context loop_{1};
    node::NodeOptions options_;
    std::unique_ptr<node::Node> node_;
    std::map<std::string, std::vector<double>> seconds_;
};

int run() {
    Shop few{10'000};
    Shop many{100'000};
    bool is_met = true;
    for (const char* method : repeated_methods) {
        for (int i = 0; i < round_count; ++i) {
            few.measure(method);
            many.measure(method);
        }
        const double ratio = many.median(method) / few.median(method);
        fmt::print("{:<21}{:6.1f} and {:6.1f} µs: ratio {:.2f}, target {:.2f}\n", method,
                   1e6 * few.median(method), 1e6 * many.median(method), ratio, ratio_max);
        is_met = is_met && ratio <= ratio_max;
    }
    return is_met ? EXIT_SUCCESS : EXIT_FAILURE;
}

}  // namespace
}  // namespace bezant::bench

int main() { return bezant::bench::run(); }
