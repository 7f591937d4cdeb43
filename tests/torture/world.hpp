// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <functional>

#include "tests/torture/ledger.hpp"
#include "tests/torture/node.hpp"

namespace bezant::torture {

/// All of one run. Its users are threads, of which one runs at a time.
struct World {
    Plan plan;
    std::filesystem::path folder;
    bool is_verbose = false;
    Outcome& outcome;

    std::string network{};  ///< the value of --network
    std::deque<Node> nodes{};
    Ledger ledger{};
    std::function<void(World&, Node&)> disturb_start{};
    /// Returns an address of a light wallet for some of the payments, and else nothing.
    std::function<std::optional<PublicKeyHash>()> address_of_phone = [] { return std::nullopt; };
    std::string forced_epoch{};  ///< that the members of a club have agreed on
    bool is_healed = false;
    Time next_meeting{};  ///< of a term; users do nothing before it
    std::vector<const Thread*> users{};

    void count(Counted what, std::uint64_t times = 1) {
        outcome.counts[static_cast<std::size_t>(what)] += times;
    }
    [[nodiscard]] Node& any_node() { return luck().pick(nodes); }
    void await_meeting() const {
        if (now() < next_meeting) sleep_for(next_meeting - now());
    }
    /// Does something again and again until all is healed, with this mean time between.
    void repeat(Duration gap, std::function<void()> action);
    [[nodiscard]] std::string address_of(const PublicKeyHash& owner) const;
    /// Lets a node mine blocks for some wallet.
    void mine(Node& node, std::uint64_t blocks);
};

/// Runs a seed in this real process, which can do nothing else afterwards. Returns only if all
/// promises are kept.
void run_seed(std::uint64_t seed, bool is_term, const std::filesystem::path& folder,
              bool is_verbose, Outcome& outcome);

}  // namespace bezant::torture
