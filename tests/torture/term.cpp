// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/term.hpp"

#include <fmt/format.h>

#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/codec.hpp"
#include "core/rules/bounded.hpp"
#include "tests/torture/bad_peer.hpp"
#include "tests/torture/shopkeeper.hpp"
#include "tests/torture/world.hpp"

namespace bezant::torture {
namespace {

/// The time in which members must find each other. A connection may have died while a host slept,
/// which shows at the second ping timer, and the next dial takes a minute.
constexpr Duration finding_time_max = seconds(600);

class Term {
public:
    Term(World& world, Shopkeeper& keeper)
        : world_(world),
          keeper_(keeper),
          interval_(seconds(world.plan.parameters.block_interval_seconds)) {}

    void scanner() {
        constexpr std::array events{&Term::fast_miner_leaves, &Term::first_peer_leaves,
                                    &Term::clock_is_slow, &Term::clock_is_fast,
                                    &Term::neighbour_is_banned};
        for (auto left = luck().between(2, 4); left > 0; --left) {
            go_home();
            if (world_.plan.parameters.schedule == TargetSchedule::bounded && luck().chance(1, 2))
                date_blocks_into_pause();
            meet();
            fill_pools();
            (this->*luck().pick(events))();
            await_one_chain();
            if (luck().chance(1, 3)) trouble_shopkeeper();
        }
        for (Node& node : world_.nodes) node.switch_on();
    }

private:
    void note(const Node& node, Counted fault, std::string_view what) {
        say(node.name, fmt::format("FAULT {}", what));
        world_.count(fault);
    }

    void expect(Promise promise, Duration limit, std::string_view failure,
                const std::function<bool()>& is_so) const {
        for (const Time end = now() + limit; !is_so(); sleep_for(std::min(interval_, seconds(10))))
            if (now() > end) broken(promise, failure);
    }

    static std::int64_t height_of(Node& node) {
        return integer_of(node.call("getblockcount").value);
    }
    static bool has_state(Node& node, std::string_view state) {
        return text_in(node.call("getblockchaininfo").value, "state") == state;
    }
    static void set_mining(Node& node, bool mines) {
        node.call("setmining", json::array{mines ? 1 : 0});
    }

    /// The first peer is node 0. Node 1 can be dialled, too, and always mines.
    Node& miner() { return world_.nodes[1]; }
    Node& guest() { return world_.nodes[2 + luck().index_below(world_.nodes.size() - 2)]; }

    void go_home() {
        world_.next_meeting = now() + seconds(draw_size(luck(), 3'600, 1'400'000));
        for (Node& node : world_.nodes) {
            if (node.is_off) continue;
            luck().chance(1, 3)
                ? node.sleep_until(world_.next_meeting + interval_ * luck().between(0, 4))
                : node.switch_off();
            sleep_for(interval_ * luck().between(0, 2));
        }
        note(miner(), Counted::absence, "all have gone home");
        world_.await_meeting();
    }

    /// A member comes first, and fills the pause with blocks whose times it chooses.
    void date_blocks_into_pause() {
        Node& member = guest();
        if (!member.is_off) return;
        note(member, Counted::chosen_times, "dates blocks into the pause");
        member.switch_on();
        std::int64_t time = integer_of(member.call("getblockchaininfo")["time"]);
        const std::int64_t gap_max =
            world_.plan.parameters.block_interval_seconds * std::int64_t{80};
        const std::string payee = address_of(draw_stranger(), "tbzt");
        for (auto stretches = luck().between(1, 6); stretches > 0; --stretches) {
            const std::int64_t gap = draw_size(luck(), 1, gap_max) - 1;
            for (auto left = luck().between(1, 12); left > 0; --left) {
                time = std::min(time + gap, unix_seconds(now()));
                member.call("setmocktime", json::array{time});
                member.call("generatetoaddress", json::array{1, payee});
                // The block itself, and those that make up for the time that it counts for
                backdated_ += std::max<std::int64_t>(
                    1, std::min(gap, counted_gap_max(world_.plan.parameters)) /
                           world_.plan.parameters.block_interval_seconds);
            }
        }
        member.call("setmocktime", json::array{0});
    }

    /// After the first meeting the first peer may stay away.
    void meet() {
        std::vector<Node*> members;
        for (Node& node : world_.nodes)
            if (height_ == 0 || &node != &world_.nodes.front() || !node.is_off ||
                luck().chance(2, 3))
                members.push_back(&node);
        luck().shuffle(members);
        const Time began = now();
        for (Node* const node : members) {
            node->switch_on();
            set_mining(*node, node == &miner() || luck().chance(1, 3));
        }
        sleep_for(interval_ * 15);
        // Five miners in place of one bring 56 blocks more.
        const std::int64_t extra =
            height_of(miner()) - height_ - (now() - began).microseconds / interval_.microseconds;
        if (extra - std::exchange(backdated_, 0) > 120)
            broken(Promise::pace, fmt::format("{} blocks too many after a pause", extra));
        await_one_chain();
    }

    /// Waits until all that run have the same new tip, and say that they are up to date.
    void await_one_chain() {
        const json::value before = miner().call("getbestblockhash").value;
        expect(Promise::members, finding_time_max + interval_ * 60,
               "they have no new tip in common", [&] {
                   const json::value tip = miner().call("getbestblockhash").value;
                   return tip != before && std::ranges::all_of(world_.nodes, [&](Node& node) {
                              const Answer chain = node.call("getblockchaininfo");
                              return node.is_off || (chain["bestblockhash"] == tip &&
                                                     chain["state"] == "up_to_date");
                          });
               });
        height_ = height_of(miner());
    }

    void fast_miner_leaves() {
        Node& fast = guest();
        note(fast, Counted::fast_miner, "mines 1,000 times as fast, and leaves");
        fast.switch_off();
        fast.hash_rate = 1'000 * world_.plan.hash_rate;
        fast.switch_on();
        await_one_chain();
        set_mining(fast, true);
        sleep_for(interval_ * luck().between(6, 15));
        fast.switch_off();
        fast.hash_rate = world_.plan.hash_rate;
        sleep_for(seconds(10));
        const std::int64_t height = height_of(miner());
        expect(Promise::pace, interval_ * 50, "no block after a fast miner has left",
               [&] { return height_of(miner()) > height; });
        fast.switch_on();
    }

    void trouble_shopkeeper() {
        const std::uint64_t trouble = luck().below(3);
        if (trouble == 0) keeper_.restore_from_words();
        if (trouble == 1) keeper_.put_backup_back();
        if (trouble != 2) return await_one_chain();
        keeper_.pay_and_leave();
        world_.next_meeting = now() + seconds(86'400) * luck().between(15, 40);
        for (Node& node : world_.nodes) node.switch_off();
        world_.await_meeting();
        keeper_.return_alone();
        meet();
    }

    void first_peer_leaves() {
        note(world_.nodes.front(), Counted::lost_first_peer, "goes home");
        world_.nodes.front().switch_off();
    }

    Node& set_clock(std::int64_t hours) {
        Node& node = guest();
        note(node, Counted::wrong_clock, fmt::format("its clock is {} h ahead", hours));
        node.host.clock_ahead = seconds(3'600 * hours);
        expect(Promise::state, finding_time_max + interval_ * 60,
               node.name + " does not notice its clock",
               [&] { return has_state(node, "clock_differs"); });
        return node;
    }

    void clock_is_slow() {
        Node& node = set_clock(-luck().between(1, 12));
        sleep_for(interval_ * (luck().chance(1, 4) ? 220 : 10));
        node.host.clock_ahead = {};
    }

    /// The operator undoes the blocks with wrong times, as the node advises.
    void clock_is_fast() {
        Node& node = set_clock(luck().between(2, 12));
        set_mining(node, true);
        sleep_for(interval_ * luck().between(1, 20));
        set_mining(node, false);
        node.host.clock_ahead = {};
        sleep_for(seconds(45));
        const Answer chain = node.call("getblockchaininfo");
        std::string first;
        for (std::string hash = text_in(chain.value, "bestblockhash");;) {
            const Answer header = node.call("getblockheader", json::array{hash});
            if (integer_of(header["time"]) < unix_seconds(now()) + 1'000) break;
            first = std::exchange(hash, text_in(header.value, "previousblockhash"));
        }
        if (first.empty()) return;
        if (!text_in(chain.value, "advice").contains("invalidateblock " + first))
            broken(Promise::state, node.name + " advises " + text_in(chain.value, "advice"));
        node.call("invalidateblock", json::array{first});
    }

    /// The first peer bans a bad peer's public address. A member behind it must learn why it is
    /// refused.
    void neighbour_is_banned() {
        Node& first = world_.nodes.front();
        Node& member = guest();
        if (!member.plan.is_behind_nat || first.is_off) return first_peer_leaves();
        visit_as_bad_peer(world_, first);
        sleep_for(seconds(201));
        if (!json_text(first.call("listbanned").value).contains("12.0.0.1")) return;
        note(member, Counted::shared_ban, "shares a banned address");
        member.switch_off();
        member.switch_on();
        expect(Promise::state, seconds(120), "a log lacks the reason for a refusal", [&] {
            return member.has_warned("it has banned this host, perhaps") &&
                   first.has_warned("its host is banned");
        });
        await_one_chain();
        first.call("setban", json::array{"12.0.0.1", "remove"});
    }

    /// Hands in 1.3 MB of payments with rising fees while nobody mines.
    void fill_pools() {
        const auto coins = std::exchange(world_.plan.coins_to_fill_pools, {});
        if (coins.empty()) return;
        for (Node& node : world_.nodes) set_mining(node, false);
        std::uint64_t fee = 0;
        for (const test::Spend& coin : coins) {
            constexpr std::size_t outputs = 2'300;
            fee += 400'000;
            const Output each{Amount{(coin.coin.amount.value - fee) / outputs}, {}};
            const Transaction payment =
                test::make_payment({&coin, 1}, std::vector(outputs, each), world_.plan.parameters);
            world_.nodes.front().call("sendrawtransaction", json::array{to_hex(encoded(payment))});
        }
        note(world_.nodes.front(), Counted::full_pool, "its mempool is full");
        sleep_for(interval_ * 5);
        set_mining(miner(), true);
    }

    World& world_;
    Shopkeeper& keeper_;
    Duration interval_;
    std::int64_t height_ = 0;     ///< when all last had one chain
    std::int64_t backdated_ = 0;  ///< blocks that chosen times explain since then
};

}  // namespace

void live_term(World& world, Shopkeeper& keeper) { Term{world, keeper}.scanner(); }

}  // namespace bezant::torture
