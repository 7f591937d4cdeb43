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

Uint256 work_with(Uint256 work, std::span<const BlockHeader> headers) {
    for (const BlockHeader& header : headers)
        work = checked_add(work, claimed_work(header)).value_or(Uint256::max());
    return work;
}

Standing standing_of(const ParticipantState& self, std::span<const BlockHeader> headers) {
    const auto parent = known_block(self, headers.front().previous);
    if (!parent) return Standing::unconnected;
    if (known_block(self, block_hash(headers.back()))) return Standing::strong;
    const Uint256 work = work_with(self.archive.blocks()[*parent].work, headers);
    return work < least_work(self) ? Standing::weak : Standing::strong;
}

Standing standing_of(const ParticipantState& self, std::span<const BlockIndex> headers) {
    const BlockTree& blocks = self.archive.blocks();
    if (self.chain.has_header(headers.back())) return Standing::strong;
    if (!self.chain.has_header(blocks[headers.front()].parent)) return Standing::unconnected;
    return blocks[headers.back()].work < least_work(self) ? Standing::weak : Standing::strong;
}

/// Whether the headers continue the first download of the peer's chain.
bool continues_presync(const Peer& peer, const BlockHash& previous) {
    return peer.presync && !peer.presync->is_second_download() && previous == peer.presync->end();
}

/// Adds headers, up to the first that is refused. Returns the last one added.
std::optional<BlockIndex> take_headers(Turn& turn, Peer& peer,
                                       std::span<const BlockIndex> headers) {
    std::optional<BlockIndex> last;
    for (const BlockIndex header : headers) {
        if (!take_header(turn, peer, header)) break;
        last = header;
    }
    return last;
}

void keep(Turn& turn, Peer& peer, std::span<const BlockIndex> headers) {
    if (turn.self.chain.has_header(headers.back())) charge_useless_message(turn, peer);
    const auto last = take_headers(turn, peer, headers);
    if (peer.dropped) return;
    const BlockTree& blocks = turn.self.archive.blocks();
    compare_clocks(turn, peer, blocks[headers.back()].header.time, !peer.headers_asked);
    const BlockIndex reached = last.value_or(genesis_index);
    peer.known_branches.add(reached, blocks);
    finish_header_request(turn, peer, reached == headers.back() ? headers.size() : 0, reached);
    ask_for_bodies(turn);
}

void keep(Turn& turn, Peer& peer, std::span<const BlockHeader> headers) {
    std::vector<BlockIndex> added;
    for (const BlockHeader& header : headers) {
        const auto block = turn.self.archive.add_valid_header(header);
        if (!block) {
            take_headers(turn, peer, added);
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
/// be.
void drop_weak_chain(Turn& turn, Peer& peer) {
    const BlockIndex start = peer.presync->start();
    const std::uint64_t messages = 1 + peer.presync->seen() / headers_per_message_max;
    peer.presync.reset();
    charge_useless_message(
        turn, peer, std::min(messages * useless_per_weak_headers, useless_per_weak_chain_max));
    peer.known_branches.add(start, turn.self.archive.blocks());
    finish_header_request(turn, peer, 0, start);
}

/// Drops a chain that has not shown enough work, because some of its headers are ahead of our
/// clock.
void drop_early_chain(Turn& turn, Peer& peer, const BlockHeader& newest) {
    if (check_header_work(newest, turn.self.archive.parameters()))
        compare_clocks(turn, peer, newest.time, false);
    drop_weak_chain(turn, peer);
}

/// Handles headers of the first download of a chain.
void process_first_download(Turn& turn, Peer& peer, std::span<const BlockHeader> headers) {
    HeaderPresync& presync = *peer.presync;
    const Parameters& parameters = turn.self.archive.parameters();
    for (const BlockHeader& header : headers) {
        if (auto timely = check_header_clock(header, turn.self.ledger_time(turn.now), parameters);
            !timely) {
            report_routine_refusal(turn, peer, header_text(header), std::move(timely).error());
            return drop_early_chain(turn, peer, headers.back());
        }
    }
    if (auto valid = presync.check(headers, parameters); !valid) {
        const std::string what = "the header after " + shown(presync.end());
        peer.presync.reset();
        return penalise_for(turn, peer, Misconduct::invalid_header, what, std::move(valid).error());
    }
    if (presync.work() >= least_work(turn.self)) {
        presync.begin_second_download();
        return ask_headers_again(turn, peer, presync.start());
    }
    if (headers.size() < headers_per_message_max || presync.is_full())
        return drop_weak_chain(turn, peer);
    ask_headers_beyond(turn, peer, presync.end(), presync.start());
}

/// Handles headers of the second download. A peer that sends others than before withholds the chain
/// whose work it has shown.
void process_second_download(Turn& turn, Peer& peer, std::span<const BlockHeader> headers) {
    if (peer.presync->confirms(headers)) return keep(turn, peer, headers);
    drop_weak_chain(turn, peer);
    penalise(turn, peer, Misconduct::withheld_data);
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
bool take_header_of_block(Turn& turn, Peer& peer, BlockIndex block) {
    const bool is_new = !turn.self.chain.has_header(block);
    const bool taken = take_header(turn, peer, block);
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
    if (standing == Standing::unconnected) return process_unconnected_headers(turn, peer);
    peer.presync.reset();
    keep(turn, peer, headers);
}

}  // namespace

Uint256 least_work(const ParticipantState& self) {
    const BlockNode& tip = self.archive.blocks()[self.chain.tip()];
    const bool eases = self.archive.parameters().schedule == TargetSchedule::realtime;
    const Uint256 margin = checked_multiply(claimed_work(tip.header), eases ? 0 : depth_kept_max)
                               .value_or(Uint256::max());
    const Uint256 near_tip = tip.work > margin ? tip.work - margin : Uint256{};
    return std::max(near_tip, self.options.minimum_work);
}

void process_headers(Turn& turn, Peer& peer, std::span<const BlockIndex> headers) {
    const BlockTree& blocks = turn.self.archive.blocks();
    const bool is_next = continues_presync(peer, blocks[headers.front()].header.previous);
    const Standing standing = is_next ? Standing::weak : standing_of(turn.self, headers);
    process_by_standing(turn, peer, standing, headers, [&] { return values_of(blocks, headers); });
}

void process_headers(Turn& turn, Peer& peer, std::span<const BlockHeader> headers) {
    const bool is_next = continues_presync(peer, headers.front().previous);
    const Standing standing = is_next ? Standing::weak : standing_of(turn.self, headers);
    if (standing == Standing::unconnected) report_unconnected(turn, peer, headers.front());
    process_by_standing(turn, peer, standing, headers, [&] { return headers; });
}

bool keep_header(Turn& turn, Peer& peer, BlockIndex block) {
    const Standing standing = standing_of(turn.self, std::span{&block, 1});
    if (standing == Standing::strong) return take_header_of_block(turn, peer, block);
    if (standing == Standing::unconnected) process_unconnected_headers(turn, peer);
    return false;
}

std::optional<BlockIndex> keep_header(Turn& turn, Peer& peer, const BlockHeader& header) {
    const Standing standing = standing_of(turn.self, std::span{&header, 1});
    if (standing == Standing::unconnected) {
        report_unconnected(turn, peer, header);
        process_unconnected_headers(turn, peer);
    }
    if (standing != Standing::strong) return std::nullopt;
    const auto block = turn.self.archive.add_valid_header(header);
    if (!block)
        penalise_for(turn, peer, Misconduct::invalid_header, header_text(header), block.error());
    return block && take_header_of_block(turn, peer, *block) ? std::optional{*block} : std::nullopt;
}

}  // namespace bezant
