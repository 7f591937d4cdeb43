// SPDX-License-Identifier: Apache-2.0
#include "node/driver/stored_participant.hpp"

#include <utility>

#include "core/base/check.hpp"
#include "core/base/result.hpp"
#include "core/participant/forwarding_effects.hpp"
#include "node/store/open_error.hpp"

namespace bezant::node {

namespace {

/// Limits on what the initial download may keep unwritten.
constexpr std::size_t unsynced_bytes_max = 8'000'000;
constexpr std::size_t unsynced_blocks_max = 1'000;

/// A request reveals nothing about the participant's state, so it need not wait until that is on
/// the disk.
bool is_request(const Message& message) {
    return std::holds_alternative<GetData>(message) ||
           std::holds_alternative<GetHeaders>(message) || std::holds_alternative<Ping>(message);
}

/// Whether the notice refers to payments, which the participant may forget when it goes on.
bool names_payments(const Notice& notice) {
    if (const auto* moved = std::get_if<TipMoved>(&notice)) {
        const PoolChange& pool = moved->pool;
        return !pool.confirmed.empty() || !pool.returned.empty() || !pool.adopted.empty() ||
               !pool.dropped.empty();
    }
    return std::holds_alternative<PaymentAccepted>(notice) ||
           std::holds_alternative<PaymentRefused>(notice) ||
           std::holds_alternative<DoubleSpendAttempted>(notice) ||
           std::holds_alternative<OrderPaid>(notice);
}

/// Records whether anything but requests is sent, and stores stale blocks, too. The participant
/// asks only for the blocks of its best chain to be stored; but a body can leave memory only when
/// it is on the disk, and a stale branch may win later.
class WatchedEffects final : public ForwardingEffects {
public:
    WatchedEffects(Effects& target, StoredParticipant& participant, bool& has_revealed_state,
                   bool& has_named_payments)
        : ForwardingEffects(target),
          participant_(participant),
          has_revealed_state_(has_revealed_state),
          has_named_payments_(has_named_payments) {}

    void send(PeerId peer, Message message) override {
        has_revealed_state_ = has_revealed_state_ || !is_request(message);
        target().send(peer, std::move(message));
    }
    void notice(const Notice& notice) override {
        if (const auto* stale = std::get_if<BlockLeftStale>(&notice))
            participant_.store(stale->block);
        has_named_payments_ = has_named_payments_ || names_payments(notice);
        target().notice(notice);
    }

private:
    StoredParticipant& participant_;
    bool& has_revealed_state_;
    bool& has_named_payments_;
};

}  // namespace

Result<std::unique_ptr<StoredParticipant>> StoredParticipant::open(
    std::unique_ptr<store::StoredLedger> ledger, const Parameters& parameters,
    ParticipantStart start) {
    std::unique_ptr<StoredParticipant> participant{
        new StoredParticipant{std::move(ledger), parameters, start}};
    if (auto recalled = participant->recall(std::move(start)); !recalled)
        return unexpected{recalled.error()};
    return participant;
}

StoredParticipant::StoredParticipant(std::unique_ptr<store::StoredLedger> ledger,
                                     const Parameters& parameters, const ParticipantStart& start)
    : ledger_(std::move(ledger)),
      archive_(parameters, verifier_,
               {.stored = ledger_.get(),
                .secret = start.archive_secret,
                .signatures_max = start.signatures_max,
                .checks = start.checks}),
      storage_(*ledger_, archive_) {}

Result<void> StoredParticipant::recall(ParticipantStart start) {
    const auto stored = storage_.load();
    if (!stored) {
        return unexpected{
            store::open_error(ErrorKind::input, ledger_->database().folder(),
                              "lacks a block that later ones build on: move it away, and the "
                              "node downloads the ledger again")};
    }
    for (const BlockIndex block : *stored) stored_.insert(block.value);
    participant_.emplace(archive_, std::move(start.signer), start.options, Random{start.seed},
                         *stored, std::move(start.peers));
    if (const auto aside = storage_.load_set_aside(); aside || archive_.parameters().is_signed())
        participant_->resume(archive_.stored_tip(), aside.value_or(std::vector<BlockIndex>{}));
    return {};
}

void StoredParticipant::handle(const Event& event, Time now, Effects& effects) {
    has_revealed_state_ = false;
    WatchedEffects watched{effects, *this, has_revealed_state_, has_named_payments_};
    const bool changes_choice = std::holds_alternative<BlockSetAside>(event);
    std::vector<BlockIndex> set_aside;
    if (changes_choice) {
        flush();  // the tip moves back only from the stored one
        set_aside = participant_->chain().blocks_set_aside();
    }
    participant_->handle(event, now, watched);
    if (changes_choice && participant_->chain().blocks_set_aside() != set_aside)
        storage_.replace_set_aside(participant_->chain().blocks_set_aside());
    const bool may_wait = std::holds_alternative<MessageArrived>(event) && may_go_on_unsynced();
    if (may_wait && is_unsynced() && !is_write_due()) return;
    // Listeners must know of payments before these are forgotten.
    if (may_wait && is_write_due() && !has_named_payments_)
        begin_write();
    else
        flush();
    participant_->forget_buried();
}

bool StoredParticipant::is_unsynced() const {
    return storage_.is_syncing() || unsynced_blocks_ != 0 || storage_.has_new_set_aside() ||
           archive_.stored_tip() != participant_->chain().tip();
}

/// A crash loses only what no peer has been told: the blocks are fetched again.
bool StoredParticipant::may_go_on_unsynced() const {
    const LocalChain& chain = participant_->chain();
    return !has_revealed_state_ && chain.tip() != chain.best_header();
}

bool StoredParticipant::is_write_due() const {
    return unsynced_bytes_ >= unsynced_bytes_max || unsynced_blocks_ >= unsynced_blocks_max;
}

/// Reports at the end only, because listeners may call this again as long as there are changes.
void StoredParticipant::flush() {
    (void)finish_write();
    const bool is_changed = is_unsynced();
    note_write_begins();
    if (is_changed && !storage_.sync(participant_->chain().tip()))
        ledger_->database().exit_after_failed_write();
    if (write_done_) write_done_();
}

void StoredParticipant::forget_unused() {
    flush();
    participant_->forget_unused();
}

void StoredParticipant::begin_write() {
    if (finish_write() && write_done_) write_done_();
    const BlockIndex tip = participant_->chain().tip();
    if (!storage_.can_begin_sync(tip)) return flush();
    storage_.begin_sync(tip);
    note_write_begins();
}

/// Returns whether there was a write to finish.
bool StoredParticipant::finish_write() {
    if (!storage_.is_syncing()) return false;
    if (!storage_.finish_sync()) ledger_->database().exit_after_failed_write();
    return true;
}

void StoredParticipant::note_write_begins() {
    unsynced_bytes_ = 0;
    unsynced_blocks_ = 0;
    has_named_payments_ = false;
    if (write_begun_) write_begun_();
}

void StoredParticipant::store(BlockIndex block) {
    if (!stored_.insert(block.value)) return;
    CHECK(storage_.append(block), "what is appended is written at the next sync");
    ++unsynced_blocks_;
    unsynced_bytes_ += archive_.body_bytes(block);
}

}  // namespace bezant::node
