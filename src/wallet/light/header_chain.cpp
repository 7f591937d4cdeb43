// SPDX-License-Identifier: Apache-2.0
// A light wallet's chain. It checks each header and then drops it, keeping only:
//   - a checkpoint every thousand blocks, from which checking can resume after a fork;
//   - hashes of consecutive blocks up to the tip (`newest_`), and of some earlier ones (`older_`);
//   - *weights*, by which a confirmation with little work counts less: a block's average work at
//     each checkpoint and the tip (`usual_work_`), and each recent block's work (`newest_work_`).
#include "wallet/light/header_chain.hpp"

#include <algorithm>
#include <bit>
#include <numeric>

#include "core/ledger/list_codec.hpp"
#include "wallet/books/usual_work.hpp"

namespace bezant::light {

namespace {

Height checkpoint_after(const Checkpoint& checkpoint) {
    constexpr std::uint32_t interval = HeaderChain::checkpoint_interval;
    return Height{(checkpoint.height().value / interval + 1) * interval};
}

/// Reads an amount of work, as a number of hashes. It has the same bound as in `decode_work`.
double read_work(Decoder& in) {
    const auto hashes = std::bit_cast<double>(in.u64("hashes"));
    if (hashes >= 0 && hashes <= 0x1p200) return hashes;
    in.fail(DecodeReason::bad_value, "hashes");
    return 0;
}

}  // namespace

// `start` is a trusted checkpoint: only later headers are checked. Without one, `start_` is 0.
HeaderChain::HeaderChain(const Parameters& parameters, const std::optional<Checkpoint>& start)
    : checkpoints_{Checkpoint::of_genesis(parameters)},
      tip_(start.value_or(checkpoints_.front())),
      start_(tip_.height()),
      firm_(start_),
      older_{{Height{0}, parameters.genesis_hash}},
      newest_{tip_.hash} {
    if (start_ > Height{0}) checkpoints_.push_back(tip_);
    estimate_weights();
}

/// Estimates the weights from the checkpoints alone. The work between two checkpoints is spread
/// evenly over their blocks. In `newest_work_`, which starts at the tip, the tip's work caps it.
void HeaderChain::estimate_weights() {
    usual_work_ = {checkpoints_.front().work.to_double()};
    newest_work_.clear();
    BlockHeader tip_header;
    tip_header.target = tip_.recent.context().target;
    const double tip_block_work = claimed_work(tip_header).to_double();
    for (std::size_t i = 0; i < checkpoints_.size(); ++i) {
        const Checkpoint& first = checkpoints_[i];
        const Checkpoint& last = i + 1 < checkpoints_.size() ? checkpoints_[i + 1] : tip_;
        const std::uint32_t blocks = last.height().value - first.height().value;
        const double work = (last.work - std::min(first.work, last.work)).to_double();
        usual_work_.push_back(usual_work_after(usual_work(), work, blocks));
        if (blocks == 0 || last.height() <= start_) continue;
        newest_work_.insert(newest_work_.begin(), blocks, std::min(work / blocks, tip_block_work));
        newest_work_.resize(std::min<std::size_t>(newest_work_.size(), checkpoint_interval));
    }
}

double HeaderChain::work_from(Height height) const {
    if (height == Height{0}) return tip_.work.to_double();
    if (height > tip_.height()) return 0;
    const Height before{height.value - 1};
    // Both the work since the next checkpoint and the sum of `newest_work_` may leave out older
    // blocks. Use the one that covers more blocks.
    const auto checkpoint = std::ranges::lower_bound(checkpoints_, before, {}, &Checkpoint::height);
    if (checkpoint != checkpoints_.end() &&
        tip_.height().value - checkpoint->height().value >= newest_work_.size())
        return (tip_.work - std::min(checkpoint->work, tip_.work)).to_double();
    const auto count =
        std::min<std::size_t>(tip_.height().value - before.value, newest_work_.size());
    return std::accumulate(newest_work_.begin(),
                           newest_work_.begin() + static_cast<std::ptrdiff_t>(count), 0.0);
}

Result<void, Rejection> HeaderChain::add(const BlockHeader& header, Time now,
                                         const Parameters& parameters) {
    if (header.previous != tip_.hash)
        return unexpected{Rejection{Reason::unknown_parent, {}, {}, {}, {}}};
    const ParentContext parent = tip_.recent.context();
    if (auto valid = check_header(header, parent, parameters); !valid) return valid;
    if (auto due = check_header_clock(header, now, parameters); !due) return due;

    const Height height = next(parent.height);
    // A late block may have an easier target. It is then cheap to forge, so it does not advance
    // `firm_`, the height up to which blocks confirm payments.
    const bool is_overdue = parameters.schedule == TargetSchedule::realtime &&
                            std::int64_t{header.time} - parent.time >= overdue_gap(parameters);
    const bool is_cheap = is_overdue && header.target != next_target(parent, parameters);
    if (!is_cheap) firm_ = height;
    tip_.hash = block_hash(header);
    const Uint256 work = claimed_work(header);
    tip_.work = tip_.work + work;
    usual_work_.back() = usual_work_after(usual_work(), work.to_double());
    newest_work_.push_front(work.to_double());
    if (newest_work_.size() > checkpoint_interval) newest_work_.pop_back();
    tip_.recent.add(header, parameters);
    newest_.push_back(tip_.hash);
    if (height.value % checkpoint_interval == 0) {
        checkpoints_.push_back(tip_);
        usual_work_.push_back(usual_work());
    }
    return {};
}

std::optional<BlockHash> HeaderChain::hash_at(Height height) const {
    const Height top = tip_.height();
    if (height > top) return std::nullopt;
    if (const std::size_t depth = top.value - height.value; depth < newest_.size())
        return newest_[newest_.size() - 1 - depth];
    const auto found = older_.find(height);
    return found == older_.end() ? std::nullopt : std::optional{found->second};
}

Height HeaderChain::next_known(Height height) const {
    const Height first_new{tip_.height().value + 1 - static_cast<std::uint32_t>(newest_.size())};
    if (height >= first_new) return height;
    const auto found = older_.lower_bound(height);
    return found == older_.end() ? first_new : std::min(found->first, first_new);
}

// Proves that an old block is on the chain: `headers` must lead from it to a hash that is kept.
bool HeaderChain::link(const BlockName& block, std::span<const BlockHeader> headers) {
    std::map<Height, BlockHash> linked;
    BlockName last = block;
    for (const BlockHeader& header : headers) {
        if (header.previous != last.hash) return false;
        linked[last.height] = last.hash;
        last = {next(last.height), block_hash(header)};
    }
    if (!has(last)) return false;
    older_.merge(linked);
    return true;
}

std::vector<BlockName> HeaderChain::locator() const {
    std::vector<BlockName> blocks{tip_.name()};
    for (std::size_t back = 1; back < checkpoints_.size(); back *= 2) {
        const BlockName block = checkpoints_[checkpoints_.size() - back].name();
        if (block != blocks.back()) blocks.push_back(block);
    }
    if (blocks.back().height > Height{0}) blocks.push_back(checkpoints_.front().name());
    return blocks;
}

HeaderChain HeaderChain::cut_at(Height height) const {
    HeaderChain cut = *this;
    while (cut.checkpoints_.back().height() > height) cut.checkpoints_.pop_back();
    cut.tip_ = cut.checkpoints_.back();
    const Height top = cut.tip_.height();
    cut.firm_ = std::min(firm_, top);
    // Only genesis precedes the trusted checkpoint, so a cut below that restarts from genesis.
    if (top < start_) cut.start_ = Height{0};
    cut.older_.erase(cut.older_.upper_bound(top), cut.older_.end());
    const std::size_t dropped = tip_.height().value - top.value;
    if (dropped < newest_.size()) {
        cut.newest_.resize(newest_.size() - dropped);
    } else {
        cut.newest_ = {cut.tip_.hash};
    }
    // `usual_work_` has a value for each checkpoint, and one more for the tip.
    cut.usual_work_.resize(cut.checkpoints_.size());
    cut.usual_work_.push_back(cut.usual_work());
    for (std::size_t left = std::min(dropped, newest_work_.size()); left > 0; --left)
        cut.newest_work_.pop_front();
    return cut;
}

const Checkpoint& HeaderChain::checkpoint_below(std::uint32_t depth) const {
    const std::uint32_t top = tip_.height().value;
    const Height wanted = std::max(start_, Height{top - std::min(top, depth)});
    return *std::prev(std::ranges::upper_bound(checkpoints_, wanted, {}, &Checkpoint::height));
}

void HeaderChain::encode(Encoder& out, const std::set<Height>& kept) const {
    out.fields(start_.value, firm_.value);
    write_list(out, std::span{checkpoints_}.subspan(1));
    light::encode(out, tip_);
    std::vector<BlockName> blocks;
    for (const Height height : kept) {
        if (const auto hash = hash_at(height)) blocks.push_back({height, *hash});
    }
    write_list(out, blocks);
}

// Expects one checkpoint at `start_`, unless that is 0, and one at each later thousandth block.
HeaderChain HeaderChain::decode(Decoder& in, const Parameters& parameters) {
    HeaderChain chain{parameters};
    chain.start_ = Height{in.u32("start")};
    chain.firm_ = Height{in.u32("firm height")};
    for (const Checkpoint& each : read_list(in, "checkpoint count", SIZE_MAX, decode_checkpoint)) {
        const bool is_start = chain.checkpoints_.size() == 1 && chain.start_ > Height{0};
        if (each.height() !=
            (is_start ? chain.start_ : checkpoint_after(chain.checkpoints_.back())))
            in.fail(DecodeReason::bad_value, "checkpoint");
        chain.checkpoints_.push_back(each);
        chain.older_[each.height()] = each.hash;
    }
    chain.tip_ = decode_checkpoint(in);
    chain.newest_ = {chain.tip_.hash};
    const Checkpoint& last = chain.checkpoints_.back();
    if (chain.start_ > last.height() ||
        std::max(last.height(), chain.firm_) > chain.tip_.height() ||
        chain.tip_.height() >= checkpoint_after(last))
        in.fail(DecodeReason::bad_value, "tip");
    for (const BlockName& block : read_list(in, "block count", SIZE_MAX, decode_block_name)) {
        if (block.height > chain.tip_.height()) in.fail(DecodeReason::bad_value, "height");
        chain.older_.emplace_hint(chain.older_.end(), block.height, block.hash);
    }
    if (!in.error()) chain.estimate_weights();
    return chain;
}

void HeaderChain::encode_weights(Encoder& out) const {
    for (const double work : usual_work_) out.u64(std::bit_cast<std::uint64_t>(work));
    out.size(newest_work_.size());
    for (const double work : newest_work_) out.u64(std::bit_cast<std::uint64_t>(work));
}

void HeaderChain::decode_weights(Decoder& in) {
    for (double& work : usual_work_) work = read_work(in);
    const auto newest = read_list(in, "newest count", checkpoint_interval, read_work);
    newest_work_.assign(newest.begin(), newest.end());
}

}  // namespace bezant::light
