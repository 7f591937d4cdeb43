// SPDX-License-Identifier: Apache-2.0
#include "node/copy/block_copy.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <set>
#include <thread>
#include <tuple>

#include "core/ledger/list_codec.hpp"

namespace bezant::node {

namespace {

using namespace std::chrono_literals;

constexpr auto write_patience = 1s;
constexpr auto look_interval = 1s;
constexpr auto silence_before_fault = 5s;
constexpr auto scan_patience = 60s;
constexpr auto retry_pause_max = 60s;
constexpr std::size_t append_bytes_max = 1'000'000;

/// While a chain is on its way to an accepted epoch, the blocks of the branch that it has left may
/// still follow its tip. This removes those that are not known to lead to that epoch.
void keep_accepted_branch(std::vector<CopiedBlock>& sorted, const CertifiedChain& chain) {
    if (!chain.is_rejoining()) return;
    std::set<BlockHash> leading;
    for (const CopiedBlock& each : std::views::reverse(sorted))
        if (chain.is_required(each.name) || leading.contains(each.name.hash))
            leading.insert({each.name.hash, each.previous});
    std::erase_if(sorted, [&](const CopiedBlock& each) {
        return each.name.height < chain.accepted_epochs().current().first &&
               !leading.contains(each.name.hash);
    });
}

/// Sorts blocks that are in the order of writing by their heights. Of two rivals, the one goes
/// first whose branch was written to last.
void sort_for_taking(std::vector<CopiedBlock>& blocks) {
    using Written = std::pair<std::size_t, std::size_t>;
    std::ranges::stable_sort(blocks, std::ranges::greater{},
                             [](const CopiedBlock& each) { return each.name.height; });
    std::map<BlockHash, Written> newest;
    for (const CopiedBlock& each : blocks) {
        Written& own = newest[each.name.hash];
        own = std::max(own, Written{each.file, each.offset});
        newest[each.previous] = std::max(newest[each.previous], own);
    }
    std::ranges::stable_sort(blocks, [&](const CopiedBlock& one, const CopiedBlock& other) {
        return std::tie(one.name.height, newest.at(other.name.hash)) <
               std::tie(other.name.height, newest.at(one.name.hash));
    });
}

template <class Items>
SigningInput input_with(SigningInput::Kind kind, const Items& items) {
    SigningInput input{kind};
    Encoder out{input.bytes};
    write_list(out, items);
    return input;
}

}  // namespace

BlockCopy::BlockCopy(const boost::asio::any_io_executor& executor, Driver& driver,
                     CopyOptions options, const std::filesystem::path& node_folder)
    : driver_(driver),
      name_(options.folder.string()),
      folder_(std::make_shared<CopyFolder>(std::move(options), node_folder)),
      timer_(executor) {
    driver_.add_listener(*this);
    tick();
}

BlockCopy::~BlockCopy() { driver_.remove_listener(*this); }

// Nobody joins the thread, because a device may hang for ever.
template <class Work, class Then>
void BlockCopy::begin_job(Work work, Then then) {
    std::packaged_task<std::function<void()>()> job{
        [this, folder = folder_, work = std::move(work), then]() -> std::function<void()> {
            return [this, result = work(*folder), then]() mutable {
                if (!result) return fail(result.error());
                then(std::move(result));
            };
        }};
    job_ = job.get_future();
    job_begun_at_ = Clock::now();
    std::thread{std::move(job)}.detach();
}

bool BlockCopy::end_job(Clock::time_point latest) {
    if (!job_.valid()) return true;
    if (job_.wait_until(latest) != std::future_status::ready) return false;
    job_.get()();
    return true;
}

void BlockCopy::tick() {
    if (end_job({}))
        begin_next();
    else if (told_ == CopyWait::reading && Clock::now() - job_begun_at_ > scan_patience)
        tell(CopyWait::missing);
    if (failure_ && stage_ == Stage::unread && told_ != CopyWait::over) tell(CopyWait::missing);
    const bool is_busy = job_.valid() && Clock::now() - job_begun_at_ < silence_before_fault;
    timer_.expires_after(is_busy ? 5ms : 500ms);
    timer_.async_wait([this, alive = lifetime_.watch()](const auto& cancelled) {
        if (!cancelled && *alive) tick();
    });
}

void BlockCopy::begin_next() {
    if (std::exchange(is_outdated_, false)) stage_ = Stage::unread;
    while ((stage_ == Stage::taking || stage_ == Stage::weighing) && given_ == queue_.size())
        end_stage();
    if (stage_ == Stage::taking || stage_ == Stage::weighing) return begin_reading();
    if ((stage_ == Stage::writing && begin_append()) || Clock::now() < due_at_) return;
    if (stage_ == Stage::unread) return begin_scan();
    due_at_ = Clock::now() + look_interval;
    begin_job([](const CopyFolder& folder) { return Result<bool>{folder.is_unchanged()}; },
              [this](const Result<bool>& is_unchanged) { is_outdated_ |= !*is_unchanged; });
}

void BlockCopy::begin_scan() {
    is_current_ = false;
    begin_job([](CopyFolder& folder) { return folder.scan(); },
              [this](Result<CopyScan> scan) {
                  scanned_ = std::move(scan->blocks);
                  unread_ = std::move(scan->unread);
                  is_on_same_disk_ = scan->is_on_same_disk;
                  queue_ = scanned_;
                  std::erase_if(queue_, [this](const CopiedBlock& each) {
                      return chain().certified().contains(each.name);
                  });
                  sort_for_taking(queue_);
                  keep_accepted_branch(queue_, chain().certified());
                  given_ = 0;
                  stage_ = Stage::taking;
                  if (told_ != CopyWait::over && !queue_.empty()) tell(CopyWait::reading);
              });
}

// Each certificate goes alone, because a false one ends its list.
void BlockCopy::begin_reading() {
    const auto next = std::span{queue_}.subspan(given_);
    const auto batch = next.first(std::min(next.size(), SignedBlocks::count_max));
    begin_job([wanted = std::vector(batch.begin(), batch.end())](
                  const CopyFolder& folder) { return folder.read(wanted); },
              [this](const Result<std::vector<SignedBlock>>& blocks) {
                  given_ += blocks->size();
                  if (stage_ == Stage::taking)
                      return driver_.handle(input_with(SigningInput::Kind::copied_blocks, *blocks));
                  for (const SignedBlock& each : *blocks)
                      driver_.handle(input_with(SigningInput::Kind::evidence,
                                                std::span{&each.certificate, 1}));
              });
}

// Evidence comes last, because a conflict would halt the chain before the forced handover that has
// settled it. The highest certificate goes first, so that the others cause no write.
void BlockCopy::end_stage() {
    const auto is_on_chain = [this](const CopiedBlock& each) {
        return chain().certified().contains(each.name);
    };
    if (stage_ == Stage::taking) {
        std::erase_if(queue_, is_on_chain);
        std::ranges::reverse(queue_);
        unplaced_ = queue_.size();
        given_ = 0;
        stage_ = Stage::weighing;
        return;
    }
    is_held_.assign(chain().certified().tip().height.value + std::size_t{1}, false);
    for (const CopiedBlock& each : std::exchange(scanned_, {}))
        if (is_on_chain(each)) is_held_[each.name.height.value] = true;
    queue_ = {};
    next_ = Height{1};
    stage_ = Stage::writing;
    // A file that cannot be read may have the newest blocks.
    tell(unread_ && told_ != CopyWait::over ? CopyWait::missing : CopyWait::over);
}

/// Begins to write the next blocks that the store has and the copy lacks. Returns false if there
/// are none.
bool BlockCopy::begin_append() {
    const Archive& archive = driver_.archive();
    const LocalChain& own = driver_.participant().chain();
    // A restore takes the branch that was written last, so a rival must not get onto the copy
    // before people have chosen between the two.
    if (!own.is_on_best_chain(archive.stored_tip()) ||
        chain().certified().mode() == CertifiedChain::Mode::halted)
        return false;
    const Height top = archive.blocks().height_of(archive.stored_tip());
    std::vector<SignedBlock> blocks;
    Height height = next_;
    for (std::size_t bytes = 0; height <= top && bytes < append_bytes_max; height = next(height)) {
        if (height.value < is_held_.size() && is_held_[height.value]) continue;
        const BlockIndex index = own.block_at(height);
        const Bytes stored = driver_.ledger().block_bytes(archive.blocks()[index].hash).value();
        bytes += stored.size();
        blocks.push_back({block_from_bytes(stored).value(), archive.certificate(index).value()});
    }
    if (blocks.empty()) {
        next_ = height;
        is_current_ = true;
        is_lagging_ = false;
        failure_.reset();
        pause_ = 1s;
        return false;
    }
    begin_job([blocks = std::move(blocks)](CopyFolder& folder) { return folder.append(blocks); },
              [this, height](const Result<void>&) { next_ = height; });
    return true;
}

// It costs nothing to look for a stick, but a scan reads all of it.
void BlockCopy::fail(const Error& error) {
    failure_ = error;
    stage_ = Stage::unread;
    is_current_ = false;
    pause_ = error.kind == ErrorKind::missing ? 1s : std::min(2 * pause_, retry_pause_max);
    due_at_ = Clock::now() + pause_;
}

void BlockCopy::tell(CopyWait wait) {
    if (std::exchange(told_, wait) != wait) driver_.handle(SigningInput::awaiting(wait));
}

void BlockCopy::keep_up() {
    const auto latest = Clock::now() + write_patience;
    while (is_current_ && !is_outdated_) {
        if (!end_job(latest)) is_current_ = false;
        if (!is_current_ || is_outdated_ || !begin_append()) return;
    }
}

void BlockCopy::noticed(const Notice& notice, Time /*now*/) {
    const auto* const moved = std::get_if<TipMoved>(&notice);
    if (moved == nullptr) return;
    if (!moved->change.disconnected.empty()) is_outdated_ = true;
    if (!chain().voter().signs_alone()) return;
    keep_up();
    if (!is_current_ && chain().recovery().start() == StartWait::over) is_lagging_ = true;
}

CopyState BlockCopy::state() const {
    if (!is_current_ || is_silent()) return CopyState::none;
    return is_on_same_disk_ ? CopyState::on_same_disk : CopyState::current;
}

bool BlockCopy::is_silent() const {
    const auto patience = stage_ == Stage::unread ? scan_patience : silence_before_fault;
    return job_.valid() && Clock::now() - job_begun_at_ > patience;
}

std::string BlockCopy::fault() const {
    if (is_silent())
        return fmt::format(
            "the copy {} lacks the newest blocks, because its device does not answer: check it",
            name_);
    if (failure_)
        return fmt::format("the copy gets no new blocks, because {}: {}", failure_->what,
                           failure_->advice);
    if (is_lagging_)
        return fmt::format(
            "the copy {} lacks the newest blocks: if that lasts, use a faster device", name_);
    if (unread_) {
        return fmt::format(
            "the copy may have blocks that this node lacks, because {}: make that file readable, "
            "or "
            "move it out of the folder",
            unread_->what);
    }
    if (!chain().voter().is_suspended() || unplaced_ == 0) return {};
    return fmt::format(
        "the copy {} has blocks that do not follow this chain, {} in all. Unless a forced handover "
        "has undone "
        "them, look for a node or copy that has the whole chain before you resume",
        name_, unplaced_);
}

}  // namespace bezant::node
