// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/eclipse/eclipse_result.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/check.hpp"
#include "sim/attacks/support/figure.hpp"
#include "sim/attacks/theory/eclipse_model.hpp"
#include "sim/results/wording.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

/// Number of draws. The standard error of the share is at most 1 / (2 sqrt(draws_made)).
constexpr int draws_made = 4'000;

double share_of_draws(const AddressBook& book, const std::set<NetworkAddress>& attackers, Time now,
                      Random& random) {
    int count = 0;
    for (int i = 0; i < draws_made; ++i) {
        const auto drawn = book.draw(AddressBook::Among::all, now, random);
        count += drawn && attackers.contains(*drawn) ? 1 : 0;
    }
    return static_cast<double>(count) / draws_made;
}

/// Returns the new buckets into which the attacker can bring its addresses by sending them itself.
/// Only the network groups of address and sender count.
std::set<std::uint32_t> buckets_of_sender(const AddressBook& book, const AddressBookLimits& limits,
                                          const std::vector<NetworkAddress>& of_groups) {
    const AddressBuckets hashing{book.secret(), limits};
    std::set<std::uint32_t> buckets;
    for (const NetworkAddress& address : of_groups)
        for (const NetworkAddress& source : of_groups)
            buckets.insert(hashing.new_slot(address, source) / limits.bucket_places);
    return buckets;
}

double part_of(std::size_t part, std::size_t whole) {
    return whole == 0 ? 0 : static_cast<double>(part) / static_cast<double>(whole);
}

}  // namespace

ConnectionShares connection_shares(const World& world, ParticipantId victim,
                                   ParticipantId attacker) {
    struct Tally {
        std::size_t attackers = 0;
        std::size_t all = 0;
    };
    Tally outbound;
    Tally inbound;
    for (const ConnectedPeer& neighbour : world.neighbours(victim)) {
        Tally& tally = neighbour.outbound ? outbound : inbound;
        ++tally.all;
        tally.attackers += neighbour.who == attacker ? 1U : 0U;
    }
    return {.outbound = part_of(outbound.attackers, outbound.all),
            .inbound = part_of(inbound.attackers, inbound.all)};
}

std::uint32_t blocks_missed_by(const World& world, ParticipantId victim) {
    const auto tip = world.tip_of(victim);
    if (!tip) return 0;
    const BlockTree& blocks = world.archive().blocks();
    const std::uint32_t own = blocks[*tip].height.value;
    const std::uint32_t common = blocks[world.common_tip()].height.value;
    return common - std::min(common, own);
}

BookShare measure_book(const AddressBook& book, const AddressBookLimits& limits,
                       const OwnAddresses& attackers, Time now, Random& random) {
    AddressBook restored{book.secret(), limits, book.realm()};
    std::set<std::uint32_t> new_buckets;
    BookShare share{.addresses = book.size()};
    for (const AddressRecord& record : book.records()) {
        const bool is_restored = restored.restore(record);
        CHECK(is_restored, "a book can restore the records of another book");
        const bool is_tried = record.new_buckets.empty();
        if (attackers.all.contains(record.address)) {
            new_buckets.insert(record.new_buckets.begin(), record.new_buckets.end());
            share.tried += is_tried ? 1U : 0U;
        } else {
            share.tried_of_others += is_tried ? 1U : 0U;
        }
    }
    share.new_buckets = new_buckets.size();
    for (const std::uint32_t bucket : buckets_of_sender(book, limits, attackers.of_groups))
        new_buckets.erase(bucket);
    share.relayed_buckets = new_buckets.size();
    share.draws = share_of_draws(restored, attackers.all, now, random);
    return share;
}

double EclipseResult::odds() const {
    return anchors > 0 ? 0 : all_slots_odds(book.draws, slots, groups, attacker_anchors);
}

std::vector<AttackOutcome::Figure> EclipseResult::figures() const {
    return {
        figure_named("new_buckets", book.new_buckets,
                     buckets_in_reach(limits, groups) + static_cast<double>(book.relayed_buckets)),
        figure_named("relayed_buckets", book.relayed_buckets),
        figure_named("tried", book.tried),
        figure_named("tried_of_others", book.tried_of_others),
        figure_named("share", book.draws),
        figure_named("anchors_of_others", anchors),
        figure_named("outbound_before", before.outbound),
        figure_named("outbound_after", after.outbound),
        figure_named("inbound_before", before.inbound),
        figure_named("inbound_after", after.inbound),
        figure_named("blocks_missed", blocks_missed)};
}

std::string EclipseResult::detail() const {
    const auto reason = [&] {
        if (has_succeeded())
            return "All connections of the victim lead to the attacker, so it sees only what the "
                   "attacker sends";
        if (book.addresses == 0) return "The victim did not run, so it could not be attacked";
        if (anchors > 0)
            return "After its restart the victim first dialled its anchors, the peers that it had "
                   "known longest, and they sent it all blocks";
        return "The victim had an honest peer left, which sent it all blocks";
    };
    return fmt::format("{}.", reason());
}

std::string EclipseResult::theory_text() const {
    return fmt::format(
        "In theory, the attacker gets all {} that the victim chooses in {:.1f} % of all runs.",
        counted(slots, "connection"), 100 * odds());
}

}  // namespace bezant::sim
