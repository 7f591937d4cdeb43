// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/header_intake.hpp"

#include <algorithm>
#include <memory>
#include <vector>

#include "core/chain/parent_violations.hpp"
#include "core/participant/blocks/block_intake.hpp"
#include "core/participant/blocks/block_sync.hpp"
#include "core/participant/blocks/header_sync.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/clock_comparison.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/turn.hpp"
#include "core/rules/refusal.hpp"

namespace bezant {

namespace {

enum class Standing : std::uint8_t {
    unconnected,  ///< its parent is unknown
    weak,         ///< its chain has not shown enough work
    strong,
};

std::string header_text(const BlockHeader& header) { return "header " + shown(block_hash(header)); }

std::optional<BlockIndex> known_block(const ParticipantState& self, const BlockHash& hash) {
    const auto block = self.archive.blocks().find(hash);
    return block && self.chain.has_header(*block) ? block : std::nullopt;
}

Result<void, Rejection> check_clock(const Turn& turn, const BlockHeader& header) {
    return check_header_clock(header, turn.self.ledger_time(turn.now),
                              turn.self.archive.parameters());
}

struct ChainEnd {
    Uint256 work;
    std::uint64_t height = 0;
};

/// Adds the headers before the first that is ahead of our clock, or only claims its work.
ChainEnd end_with(const Turn& turn, const BlockNode& parent, std::span<const BlockHeader> headers) {
    ChainEnd end{parent.work, parent.height.value};
    for (const BlockHeader& header : headers) {
        if (!check_clock(turn, header) ||
            !check_header_work(header, turn.self.archive.parameters()))
            break;
        end = {checked_add(end.work, claimed_work(header)).value_or(Uint256::max()),
               end.height + 1};
    }
    return end;
}

/// Whether the ForkLimit allows a fork whose headers after this height and work are new.
bool is_allowed_fork(const Turn& turn, const ChainEnd& known, const ChainEnd& end) {
    const Archive& archive = turn.self.archive;
    const Uint256 price = turn.self.fork_limit.price(turn.now, archive.parameters());
    if (end.work - std::min(known.work, end.work) >= price) return true;
    const BlockNode& best = archive.blocks()[turn.self.chain.best_header()];
    return end.work > best.work && end.height > best.height.value &&
           end.height - known.height <= ForkLimit::per_height * (end.height - best.height.value);
}

/// Returns the standing of a chain whose last known header is given.
Standing standing_after(const Turn& turn, BlockIndex known, const ChainEnd& end) {
    const ParticipantState& self = turn.self;
    const BlockNode& last = self.archive.blocks()[known];
    const bool is_allowed = known == self.chain.best_header() ||
                            known == self.fork_limit.newest() ||
                            is_allowed_fork(turn, {last.work, last.height.value}, end);
    return is_allowed && end.work >= least_work(self) ? Standing::strong : Standing::weak;
}

/// It may repeat known headers, so only its work beyond the best header counts as new.
bool has_shown_enough(const Turn& turn, const HeaderPresync& presync) {
    const BlockTree& blocks = turn.self.archive.blocks();
    const ChainEnd known{blocks[turn.self.chain.best_header()].work,
                         blocks.height_of(presync.start()).value};
    return presync.work() >= least_work(turn.self) &&
           is_allowed_fork(turn, known, {presync.work(), known.height + presync.seen()});
}

Standing standing_of(const Turn& turn, std::span<const BlockHeader> headers) {
    const ParticipantState& self = turn.self;
    const auto parent = known_block(self, headers.front().previous);
    if (!parent) return Standing::unconnected;
    if (known_block(self, block_hash(headers.back()))) return Standing::strong;
    const ChainEnd end = end_with(turn, self.archive.blocks()[*parent], headers);
    const auto first_new = std::ranges::partition_point(headers, [&](const BlockHeader& header) {
        return known_block(self, block_hash(header)).has_value();
    });
    return standing_after(turn, known_block(self, first_new->previous).value_or(*parent), end);
}

Standing standing_of(const Turn& turn, std::span<const BlockIndex> headers) {
    const ParticipantState& self = turn.self;
    const BlockTree& blocks = self.archive.blocks();
    if (self.chain.has_header(headers.back())) return Standing::strong;
    if (!self.chain.has_header(blocks[headers.front()].parent)) return Standing::unconnected;
    const auto first_new = std::ranges::partition_point(
        headers, [&](BlockIndex header) { return self.chain.has_header(header); });
    const BlockNode& last = blocks[headers.back()];
    return standing_after(turn, blocks[*first_new].parent, {last.work, last.height.value});
}

/// Whether the headers continue the first download of the peer's chain.
bool continues_presync(const Peer& peer, const BlockHash& previous) {
    return peer.presync && !peer.presync->is_second_download() && previous == peer.presync->end();
}

/// Adds headers, up to the first that is refused. Returns the last one added.
std::optional<BlockIndex> process_each_header(Turn& turn, Peer& peer,
                                              std::span<const BlockIndex> headers) {
    std::optional<BlockIndex> last;
    for (const BlockIndex header : headers) {
        if (!process_header(turn, peer, header)) break;
        last = header;
    }
    return last;
}

void keep(Turn& turn, Peer& peer, std::span<const BlockIndex> headers) {
    if (turn.self.chain.has_header(headers.back())) charge_useless_message(turn, peer);
    const auto last = process_each_header(turn, peer, headers);
    if (peer.dropped) return;
    const BlockTree& blocks = turn.self.archive.blocks();
    compare_clocks(turn, peer, blocks[headers.back()].header.time, !peer.headers_asked);
    const BlockIndex reached = last.value_or(genesis_index);
    peer.known_branches.add(reached, blocks);
    finish_header_request(turn, peer, reached == headers.back() ? headers.size() : 0, reached);
    ask_for_bodies(turn);
}

/// Whether a header with a known parent is new and ahead of our clock. It must not enter the
/// archive: a time far ahead makes it, or its children, cost no work.
bool is_early(const Turn& turn, const BlockHeader& header) {
    return !check_clock(turn, header) && !turn.self.archive.blocks().find(block_hash(header));
}

/// Postpones such a header, or penalises the peer if it breaks another rule.
void refuse_early(Turn& turn, Peer& peer, const BlockHeader& header) {
    const Archive& archive = turn.self.archive;
    const BlockIndex parent = archive.blocks().find(header.previous).value();
    if (auto valid = check_header(header, archive.context_of(parent), archive.parameters()); !valid)
        return penalise_for(turn, peer, Misconduct::invalid_header, header_text(header),
                            valid.error());
    postpone_early_header(turn, peer, header, check_clock(turn, header).error());
    charge_useless_message(turn, peer);
}

/// Keeps the headers that a message has before an early one.
void keep_until_early(Turn& turn, Peer& peer, std::span<const BlockIndex> timely,
                      std::span<const BlockHeader> rest) {
    if (const auto last = process_each_header(turn, peer, timely))
        peer.known_branches.add(*last, turn.self.archive.blocks());
    if (!peer.dropped) refuse_early(turn, peer, rest.front());
    if (peer.dropped) return;
    compare_clocks(turn, peer, rest.back().time, !peer.headers_asked);
    finish_header_request(turn, peer, 0, genesis_index);
    ask_for_bodies(turn);
}

void keep(Turn& turn, Peer& peer, std::span<const BlockHeader> headers) {
    std::vector<BlockIndex> added;
    for (const BlockHeader& header : headers) {
        if (is_early(turn, header))
            return keep_until_early(turn, peer, added, headers.subspan(added.size()));
        const auto block = turn.self.archive.add_valid_header(header);
        if (!block) {
            process_each_header(turn, peer, added);
            return penalise_for(turn, peer, Misconduct::invalid_header, header_text(header),
                                block.error());
        }
        added.push_back(*block);
    }
    keep(turn, peer, added);
}

std::vector<BlockHeader> values_of(const BlockTree& blocks, std::span<const BlockIndex> headers) {
    std::vector<BlockHeader> values;
    for (const BlockIndex header : headers) values.push_back(blocks[header].header);
    return values;
}

/// Drops a chain that has too little work. That is no misconduct: the peer may be behind, as we may
/// be. `unchecked` is the number of its headers that arrived and were not checked.
void drop_weak_chain(Turn& turn, Peer& peer, std::size_t unchecked = 0) {
    const BlockIndex start = peer.presync->start();
    const std::uint64_t seen = peer.presync->seen() + unchecked;
    // An honest peer on a weak branch makes us ask for it with each of its blocks.
    const bool was_announced = peer.unconnected != 0;
    const std::uint64_t cost =
        was_announced ? 1 + seen * useless_per_weak_headers / headers_per_message_max
                      : (1 + seen / headers_per_message_max) * useless_per_weak_headers;
    peer.presync.reset();
    charge_useless_message(turn, peer, std::min(cost, useless_per_weak_chain_max));
    peer.known_branches.add(start, turn.self.archive.blocks());
    finish_header_request(turn, peer, 0, start);
}

/// Handles headers of the first download of a chain.
void process_first_download(Turn& turn, Peer& peer, std::span<const BlockHeader> headers) {
    HeaderPresync& presync = *peer.presync;
    const Parameters& parameters = turn.self.archive.parameters();
    for (const BlockHeader& header : headers) {
        const auto timely = check_clock(turn, header);
        if (timely) continue;
        postpone_early_header(turn, peer, header, timely.error());
        if (check_header_work(headers.back(), parameters))
            compare_clocks(turn, peer, headers.back().time, false);
        return drop_weak_chain(turn, peer, headers.size());
    }
    if (auto valid = presync.check(headers, parameters); !valid) {
        const std::string what = "the header after " + shown(presync.end());
        peer.presync.reset();
        return penalise_for(turn, peer, Misconduct::invalid_header, what, std::move(valid).error());
    }
    if (has_shown_enough(turn, presync)) {
        presync.begin_second_download();
        return ask_headers_again(turn, peer, presync.start());
    }
    if (headers.size() < headers_per_message_max || presync.is_full())
        return drop_weak_chain(turn, peer);
    ask_headers_beyond(turn, peer, presync.end(), presync.start());
}

/// Handles headers of the second download. If they are not those of the first, the peer may have
/// moved to another branch, or our own chain has grown. So the first download begins again.
void process_second_download(Turn& turn, Peer& peer, std::span<const BlockHeader> headers) {
    if (peer.presync->confirms(headers)) return keep(turn, peer, headers);
    const BlockIndex start = peer.presync->start();
    drop_weak_chain(turn, peer, headers.size());
    ask_headers(turn, peer, start);
}

void process_weak_headers(Turn& turn, Peer& peer, std::span<const BlockHeader> headers) {
    if (peer.presync && peer.presync->is_second_download())
        return process_second_download(turn, peer, headers);
    if (!continues_presync(peer, headers.front().previous)) {
        const auto start = known_block(turn.self, headers.front().previous);
        peer.presync = std::make_unique<HeaderPresync>(*start, turn.self.archive);
    }
    process_first_download(turn, peer, headers);
}

/// Adds a header that arrived with its block. A new one counts as announced.
bool process_header_of_block(Turn& turn, Peer& peer, BlockIndex block) {
    const bool is_new = !turn.self.chain.has_header(block);
    const bool taken = process_header(turn, peer, block);
    if (is_new && !peer.dropped)
        compare_clocks(turn, peer, turn.self.archive.blocks()[block].header.time, true);
    return taken;
}

void report_unconnected(Turn& turn, const Peer& peer, const BlockHeader& header) {
    report_routine_refusal(turn, peer, header_text(header), unknown_parent(header));
}

/// Handles headers in either form.
template <class Headers>
void process_by_standing(Turn& turn, Peer& peer, Standing standing, const Headers& headers,
                         const auto& values) {
    if (standing == Standing::weak) return process_weak_headers(turn, peer, values());
    if (standing == Standing::unconnected) {
        const auto all = values();
        return process_unconnected_headers(turn, peer, all.front(), all.back());
    }
    peer.presync.reset();
    keep(turn, peer, headers);
}

}  // namespace

Uint256 least_work(const ParticipantState& self) {
    const BlockNode& tip = self.archive.blocks()[self.chain.tip()];
    const bool eases = counts_gaps(self.archive.parameters().schedule);
    const Uint256 margin = checked_multiply(claimed_work(tip.header), eases ? 0 : depth_kept_max)
                               .value_or(Uint256::max());
    const Uint256 near_tip = tip.work > margin ? tip.work - margin : Uint256{};
    return std::max(near_tip, self.options.minimum_work);
}

void process_headers(Turn& turn, Peer& peer, std::span<const BlockIndex> headers) {
    const BlockTree& blocks = turn.self.archive.blocks();
    const bool is_next = continues_presync(peer, blocks[headers.front()].header.previous);
    const Standing standing = is_next ? Standing::weak : standing_of(turn, headers);
    process_by_standing(turn, peer, standing, headers, [&] { return values_of(blocks, headers); });
}

void process_headers(Turn& turn, Peer& peer, std::span<const BlockHeader> headers) {
    const bool is_next = continues_presync(peer, headers.front().previous);
    const Standing standing = is_next ? Standing::weak : standing_of(turn, headers);
    if (standing == Standing::unconnected) report_unconnected(turn, peer, headers.front());
    process_by_standing(turn, peer, standing, headers, [&] { return headers; });
}

bool keep_header(Turn& turn, Peer& peer, BlockIndex block) {
    const Standing standing = standing_of(turn, std::span{&block, 1});
    if (standing == Standing::strong) return process_header_of_block(turn, peer, block);
    const BlockHeader& header = turn.self.archive.blocks()[block].header;
    if (standing == Standing::unconnected) process_unconnected_headers(turn, peer, header, header);
    return false;
}

std::optional<BlockIndex> keep_header(Turn& turn, Peer& peer, const BlockHeader& header) {
    const Standing standing = standing_of(turn, std::span{&header, 1});
    if (standing == Standing::unconnected) {
        report_unconnected(turn, peer, header);
        process_unconnected_headers(turn, peer, header, header);
        return std::nullopt;
    }
    if (is_early(turn, header)) {
        refuse_early(turn, peer, header);
        if (!peer.dropped) compare_clocks(turn, peer, header.time, true);
        return std::nullopt;
    }
    if (standing != Standing::strong) return std::nullopt;
    const auto block = turn.self.archive.add_valid_header(header);
    if (!block)
        penalise_for(turn, peer, Misconduct::invalid_header, header_text(header), block.error());
    return block && process_header_of_block(turn, peer, *block) ? std::optional{*block}
                                                                : std::nullopt;
}

}  // namespace bezant
