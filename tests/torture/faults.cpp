// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/faults.hpp"

#include <fmt/format.h>

#include "tests/torture/bad_peer.hpp"
#include "tests/torture/machine/socket.hpp"

namespace bezant::torture {

namespace {

/// Announces and counts a fault that lasts for a while, and returns its end.
Time lasting(World& world, const Node& node, Counted fault, std::string_view what) {
    const Duration length = milliseconds(draw_size(luck(), 500, 120'000));
    say(node.name, fmt::format("FAULT {} for {} ms", what, length.microseconds / 1'000));
    world.count(fault);
    return now() + length;
}

void sudden(World& world, const Node& node, Counted fault, std::string_view what) {
    say(node.name, fmt::format("FAULT {}", what));
    world.count(fault);
}

void stall_cable(World& world, Node& node) {
    node.host.stalled_until = lasting(world, node, Counted::stalled_cable, "its cable stalls");
}

void pause_host(World& world, Node& node) {
    node.host.paused_until = lasting(world, node, Counted::pause, "pauses");
}

/// Stalls or pauses a node when it is asked for a new payment, for longer than its peers wait.
void interrupt_relay(World& world, Node& node) {
    start_thread([&world, &node] {
        if (!wait_on(&node.host, now() + seconds(100))) return;
        for (auto left = luck().between(1, 2); left > 0; --left) wait_on(&node.host.arrivals);
        if (world.is_healed) return;
        const bool stalls = luck().chance(1, 2);
        sudden(world, node, stalls ? Counted::stalled_cable : Counted::pause, "its answer is late");
        (stalls ? node.host.stalled_until : node.host.paused_until) =
            now() + seconds(luck().between(15, 50));
    });
}

void delay_work(World& world, Node& node) {
    node.host.late_until = lasting(world, node, Counted::late_work, "its threads are late");
}

void slow_disk(World& world, Node& node) {
    node.disk.slow_until = lasting(world, node, Counted::slow_disk, "its disk is slow");
}

void cut_link(World& world, Node& node) {
    auto ends = connections_of(node.host);
    if (ends.empty()) return;
    sudden(world, node, Counted::cut_link, "a connection breaks");
    luck().pick(ends)->reset();
}

void partition(World& world, Node& node) {
    const int side = static_cast<int>(luck().between(1, 1'000'000));
    const Time end = lasting(world, node, Counted::partition, "is cut off by a partition");
    for (Node& each : world.nodes)
        if (&each == &node || luck().chance(1, 4)) each.host.side = side;
    after(end - now(), [&world, side] {
        for (Node& each : world.nodes)
            if (each.host.side == side) each.host.side = 0;
    });
}

/// A node leaves for some blocks, and returns with a longer branch. Others have spent rewards of
/// the blocks that it replaces.
void mine_secret_branch(World& world, Node& node) {
    sudden(world, node, Counted::secret_branch, "mines a secret branch");
    node.host.side = -1;
    world.users.push_back(&start_thread([&world, &node] {
        const std::uint64_t depth = world.plan.parameters.coinbase_maturity + 1 + luck().below(4);
        world.mine(world.any_node(), depth);
        wait_on(&world.is_healed,
                now() + (world.is_healed ? Duration{} : world.plan.payment_gap * 2));
        world.mine(node, depth + 1 + luck().below(30));
        node.host.side = 0;
    }));
}

void step_clock(World& world, Node& node) {
    const std::int64_t step = draw_size(luck(), 1, 300) * (luck().chance(1, 2) ? 1 : -1);
    sudden(world, node, Counted::clock_step, fmt::format("its clock is {} s ahead", step));
    node.host.clock_ahead = seconds(step);
}

void fill_disk(World& world, Node& node) {
    node.disk.room = static_cast<std::size_t>(draw_size(luck(), 1, 50'000) - 1);
    after(lasting(world, node, Counted::full_disk, "its disk fills up") - now(),
          [&node] { node.disk.room.reset(); });
}

void fail_sync(World& world, Node& node) {
    sudden(world, node, Counted::failed_sync, "its next sync fails");
    node.disk.fails_next_sync = true;
}

/// Lets a node crash within about so many syncs.
void crash_within(Node& node, std::uint64_t syncs) {
    constexpr std::array kinds{Step::other, Step::of_disk, Step::before_sync, Step::before_sync};
    node.host.least_counted = luck().pick(kinds);
    node.host.steps_to_crash =
        luck().below(syncs * (node.host.least_counted == Step::before_sync ? 1 : 5));
}

void crash(World&, Node& node) { luck().chance(1, 6) ? node.crash() : crash_within(node, 8); }

/// Most of a store's files are written when it is opened or closed.
void disturb_store(World& world, Node& node) {
    if (luck().chance(1, 2)) return;
    if (luck().chance(3, 4)) return crash_within(node, luck().chance(2, 3) ? 20 : 60);
    fill_disk(world, node);
}

void restart(World& world, Node& node) {
    sudden(world, node, Counted::restart, "is stopped");
    disturb_store(world, node);
    node.is_asked_to_stop = true;
    node.call("stop");
}

template <Loss loss>
void lose(World& world, Node& node) {
    node.next_loss = loss;
    (luck().chance(2, 3) ? crash : restart)(world, node);
}

using Fault = void (*)(World&, Node&);
constexpr auto all_faults =
    std::to_array<Fault>({stall_cable, pause_host, interrupt_relay, delay_work, slow_disk, cut_link,
                          partition, mine_secret_branch, step_clock, fill_disk, fail_sync, crash,
                          crash, restart, lose<Loss::store>, lose<Loss::file>, visit_as_bad_peer});

}  // namespace

void start_faults(World& world) {
    std::vector<Fault> faults{luck().pick(all_faults)};
    const std::uint64_t share = 1 + luck().below(4);
    for (const Fault fault : all_faults)
        if (luck().chance(share, 4)) faults.push_back(fault);
    if (luck().chance(1, 2)) world.disturb_start = disturb_store;
    world.repeat(world.plan.fault_gap,
                 [&world, faults] { luck().pick(faults)(world, world.any_node()); });
}

void heal(World& world) {
    say("all", "faults end");
    world.is_healed = true;
    wake(&world.is_healed);
    for (Node& node : world.nodes) {
        Host& host = node.host;
        host.paused_until = host.late_until = host.stalled_until = node.disk.slow_until = {};
        host.clock_ahead = {};
        host.side = 0;
        host.steps_to_crash.reset();
        node.disk.room.reset();
        node.disk.fails_next_sync = false;
        node.next_loss = Loss::nothing;
    }
}

}  // namespace bezant::torture
