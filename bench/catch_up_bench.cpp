// SPDX-License-Identifier: Apache-2.0
// Measures how fast a new node catches up from two peers over loopback, of which one stalls and one
// lies. The chain has 400,000 payments of one or two coins into two. The result is compared with
// libsodium, which verifies the same signatures on all cores and does nothing else. Both are
// measured in turns, and the medians are compared: the node must reach 2.5 times libsodium's speed.
//
// The peers use the messages of real nodes, on threads of their own, and cost no more than sending.
// The first sends every block that is requested up to two thirds of the chain, and then stops
// answering. The second announces a longer branch, which forks at a third of the chain and begins
// with a block that has a wrong signature. After the node has detected that and disconnected it,
// the peer is connected again and sends the true chain.
#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <vector>

#include "bench/catch_up/chain.hpp"
#include "bench/catch_up/newcomer.hpp"
#include "bench/support/verification.hpp"

namespace bezant::bench {
namespace {

constexpr double share_min = 2.5;

/// The results of one of the two measurements, round by round.
class Rounds {
public:
    Rounds(std::size_t signatures, unsigned processors)
        : signatures_(static_cast<double>(signatures)), processors_(processors) {}

    void add(const Cost& cost) {
        speeds_.push_back(signatures_ / cost.seconds);
        fmt::print("{:12.0f} /s {:6.1f} us {:5.0f} %", speeds_.back(),
                   1e6 * cost.processor_seconds / signatures_,
                   100 * cost.processor_seconds / (cost.seconds * processors_));
    }

    /// Signatures per second.
    [[nodiscard]] double median() const {
        std::vector<double> sorted = speeds_;
        std::ranges::sort(sorted);
        return sorted[sorted.size() / 2];
    }

private:
    double signatures_;
    unsigned processors_;
    std::vector<double> speeds_;
};

int run(std::size_t rounds) {
    const LongChain chain = make_long_chain({.blocks = 800, .payments_each = 500});
    fmt::print("{} payments in {} blocks, {} signatures, {} cores\n", chain.payments,
               chain.blocks.size(), chain.signatures.size(), cores());
    fmt::print("signatures a second, processor time for each, share of all cores in use\n");
    fmt::print("{:>33}{:>33}\n", "libsodium alone", "catching up");
    Rounds alone{chain.signatures.size(), cores()};
    Rounds catching_up{chain.signatures.size(), cores()};
    for (std::size_t i = 0; i < rounds; ++i) {
        alone.add(cost_to_verify(chain.signatures));
        catching_up.add(cost_to_catch_up(chain));
        fmt::print("\n");
    }
    const double share = catching_up.median() / alone.median();
    fmt::print("{:12.0f} /s {:29.0f} /s: {:.3f}, of {:.2f} wanted\n", alone.median(),
               catching_up.median(), share, share_min);
    return share >= share_min ? EXIT_SUCCESS : EXIT_FAILURE;
}

}  // namespace
}  // namespace bezant::bench

int main(int count, char** arguments) {
    constexpr std::size_t rounds_default = 5;
    return bezant::bench::run(count > 1 ? std::strtoul(arguments[1], nullptr, 10) : rounds_default);
}
