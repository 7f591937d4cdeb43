// SPDX-License-Identifier: Apache-2.0
// Measures the processor time in which a node starts after a normal stop, with 12,000 and with
// 120,000 payments in 240 blocks. Both are measured in turns, and the medians are compared: ten
// times the payments may cost at most twice as much.
#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <cstdlib>
#include <vector>

#include "bench/catch_up/chain.hpp"
#include "bench/support/cost.hpp"
#include "node/node.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::bench {
namespace {

constexpr double ratio_max = 2;
constexpr std::size_t block_count = 240;
constexpr int start_count = 15;

/// The folder of a node that has a chain, and the costs of its starts.
class StoppedNode {
public:
    explicit StoppedNode(std::size_t payments_each) {
        const LongChain chain =
            make_long_chain({.blocks = block_count, .payments_each = payments_each});
        payments_ = chain.payments;
        options_.parameters = chain.parameters;
        options_.folder = folder_.path();
        options_.participant = node::default_participant_options(chain.parameters);
        const auto node = start();
        for (const Block& block : chain.blocks) node->handle(BlockSubmitted{Boxed<Block>{block}});
    }

    void measure() {
        const Stopwatch watch;
        const auto node = start();
        seconds_.push_back(watch.cost().processor_seconds);
        CHECK(node->participant().chain().height().value == block_count, "the node has its chain");
    }

    /// Prints and returns the median of the starts, in seconds.
    double report() {
        std::ranges::sort(seconds_);
        const double median = seconds_[seconds_.size() / 2];
        fmt::print("{:7} payments in {} blocks: {:6.1f} ms\n", payments_, block_count,
                   1e3 * median);
        return median;
    }

private:
    [[nodiscard]] std::unique_ptr<node::Node> start() {
        return node::Node::start(loop_.get_executor(), options_, *log_, [] {}).value();
    }

    test::TemporaryFolder folder_;
    std::unique_ptr<node::Log> log_ = node::Log::open(node::LogLevel::off, std::nullopt).value();
    boost::asio::io_context loop_{1};
    node::NodeOptions options_;
    std::size_t payments_ = 0;
    std::vector<double> seconds_;
};

int run() {
    StoppedNode few{50};
    StoppedNode many{500};
    for (int i = 0; i < start_count; ++i) {
        few.measure();
        many.measure();
    }
    const double base = few.report();
    const double ratio = many.report() / base;
    fmt::print("ratio {:.2f}, target {:.2f}\n", ratio, ratio_max);
    return ratio <= ratio_max ? EXIT_SUCCESS : EXIT_FAILURE;
}

}  // namespace
}  // namespace bezant::bench

int main() { return bezant::bench::run(); }
