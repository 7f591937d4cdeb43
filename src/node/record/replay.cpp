// SPDX-License-Identifier: Apache-2.0
#include "node/record/replay.hpp"

#include <deque>
#include <exception>
#include <fstream>
#include <set>
#include <utility>

#include "core/crypto/ed25519.hpp"
#include "core/participant/limits.hpp"
#include "node/driver/stored_participant.hpp"
#include "node/record/effects_mix.hpp"
#include "node/record/replay_folder.hpp"

namespace bezant::node {

namespace {

/// Returns the recorded signatures, in order, instead of signing.
class RecordedSigner final : public Signer {
public:
    using Signatures = std::deque<Signature>;

    /// Ends an event in which the participant signs what the node did not. A participant relies on
    /// its own signatures, so it cannot go on with a false one.
    struct LacksSignature : std::exception {};

    RecordedSigner(const PublicKey& key, Signatures& signatures)
        : key_(key), signatures_(signatures) {}

    [[nodiscard]] PublicKey public_key() const override { return key_; }
    [[nodiscard]] Signature sign(ByteView message) const override {
        if (signatures_.empty() || !verify(key_, message, signatures_.front()))
            throw LacksSignature{};
        const Signature next = signatures_.front();
        signatures_.pop_front();
        return next;
    }

private:
    PublicKey key_;
    Signatures& signatures_;
};

/// Stores blocks, and tracks which peers are connected.
class ReplayEffects final : public ForwardingEffects {
public:
    ReplayEffects(StoredParticipant& participant, std::set<PeerId>& connected, Effects& target)
        : ForwardingEffects(target), participant_(participant), connected_(connected) {}

    void disconnect(PeerId peer, Misconduct why) override {
        connected_.erase(peer);
        target().disconnect(peer, why);
    }
    void store(BlockIndex block) override {
        participant_.store(block);
        target().store(block);
    }

private:
    StoredParticipant& participant_;
    std::set<PeerId>& connected_;
};

Error unexpected_frame(const Frame& frame) {
    return input_error("the record's frame at byte " + std::to_string(frame.offset - 1) +
                           " is of kind " + std::to_string(static_cast<unsigned>(frame.kind)) +
                           ", which is not allowed here",
                       "replay it with the version of Bezant that wrote it");
}

/// The replay of one record.
class Replay {
public:
    Replay(const RecordReader& reader, ReplayFolder folder, ReplayWatcher& watcher)
        : reader_(reader), folder_(std::move(folder)), watcher_(watcher) {}

    [[nodiscard]] Result<void> begin(const std::filesystem::path& file);
    [[nodiscard]] ReplayReport run(std::uint64_t events_max) &&;

private:
    [[nodiscard]] Result<void> open_participant(std::unique_ptr<store::StoredLedger> ledger);
    void read_ahead();
    [[nodiscard]] std::optional<Frame> take();
    [[nodiscard]] std::optional<Frame> take(FrameKind kind);
    void play(const Frame& frame);
    void play_event(const Frame& frame);
    void skip(const Frame& frame);
    [[nodiscard]] bool can_happen(const Event& event);
    void compare(const TimedEvent& event, const Mix& expected);
    void report_divergence(Time at, std::string what);
    void load(Decoder& in);
    void compare_end(Decoder& in);
    template <class Read>
    void read_whole(const Frame& frame, Read&& read);

    RecordReader reader_;
    ReplayFolder folder_;
    ReplayWatcher& watcher_;
    RecordedSigner::Signatures signatures_;
    std::set<PeerId> connected_;
    std::unique_ptr<StoredParticipant> participant_;
    std::optional<ReplayEffects> effects_;
    std::optional<EffectsMix> digest_;
    std::optional<Frame> next_frame_;
    /// Why there is no next frame, unless the record ends here.
    std::optional<Error> next_error_;
    ReplayReport report_;
};

Result<void> Replay::begin(const std::filesystem::path& file) {
    read_ahead();
    const auto first = take(FrameKind::start);
    if (!first) {
        return unexpected{next_error_.value_or(
            input_error("the record ends before its first event", "it has nothing to replay"))};
    }
    read_whole(*first, [&](Decoder& in) { report_.start = decode_record_start(in); });
    if (report_.damage) return unexpected{*report_.damage};
    report_.last_at = report_.start.at;
    auto ledger = open_recorded_store(file, report_.start, folder_);
    if (!ledger) return unexpected{ledger.error()};
    return open_participant(*std::move(ledger));
}

Result<void> Replay::open_participant(std::unique_ptr<store::StoredLedger> ledger) {
    const RecordStart& start = report_.start;
    const ParticipantOptions& options = start.options;
    auto peers = decode_address_book(start.peers, options.address_book, options.address_realm);
    CHECK(peers, "the address book was read with the rest of the start");
    auto participant =
        StoredParticipant::open(std::move(ledger), start.parameters,
                                {.signer = std::make_unique<RecordedSigner>(start.key, signatures_),
                                 .options = options,
                                 .seed = start.seed,
                                 .archive_secret = start.archive_secret,
                                 .peers = *std::move(peers)});
    if (!participant) return unexpected{environment_error(participant.error().what)};
    participant_ = *std::move(participant);
    effects_.emplace(*participant_, connected_, watcher_);
    digest_.emplace(participant_->archive(), *effects_);
    return {};
}

void Replay::read_ahead() {
    next_frame_.reset();
    if (next_error_) return;
    auto frame = reader_.next();
    if (frame)
        next_frame_ = *std::move(frame);
    else
        next_error_ = frame.error();
}

std::optional<Frame> Replay::take() {
    std::optional<Frame> frame = std::move(next_frame_);
    read_ahead();
    return frame;
}

std::optional<Frame> Replay::take(FrameKind kind) {
    return next_frame_ && next_frame_->kind == kind ? take() : std::nullopt;
}

ReplayReport Replay::run(std::uint64_t events_max) && {
    report_.ending = RecordEnding::after_event;
    const auto is_far_enough = [&] {
        return report_.events + report_.skipped_events == events_max;
    };
    while (!is_far_enough() && !report_.damage) {
        const auto frame = take();
        if (!frame) break;
        report_.divergence ? skip(*frame) : play(*frame);
    }
    if (!next_frame_ && !report_.damage) report_.damage = next_error_;
    if (is_far_enough() && next_frame_) report_.ending = RecordEnding::not_reached;
    report_.is_torn = reader_.is_torn();
    report_.standing = standing_of(participant_->participant(), participant_->archive());
    for (const TransactionIndex payment : participant_->participant().mempool().payments())
        report_.pool.push_back(participant_->archive().transactions()[payment].id);
    return std::move(report_);
}

/// Reads a frame's content, which must have nothing after the expected fields.
template <class Read>
void Replay::read_whole(const Frame& frame, Read&& read) {
    Decoder in{frame.content};
    read(in);
    if (const auto end = in.finish(); !end) report_.damage = error_in(frame, end.error());
}

void Replay::play(const Frame& frame) {
    if (report_.ending == RecordEnding::clean) {
        report_.damage = unexpected_frame(frame);
        return;
    }
    switch (frame.kind) {
        case FrameKind::event:
            return play_event(frame);
        case FrameKind::block_loaded:
            return read_whole(frame, [&](Decoder& in) { load(in); });
        case FrameKind::transaction_added:
            return read_whole(frame, [&](Decoder& in) {
                Transaction transaction = decode_transaction(in);
                if (!in.failed()) participant_->facts().add_transaction(std::move(transaction));
            });
        case FrameKind::coin_sought:
            return read_whole(frame, [&](Decoder& in) {
                const auto transaction = in.fixed<TransactionId>("previous transaction");
                const std::uint32_t index = in.u32("output index");
                (void)participant_->facts().find_coin({.transaction = transaction, .index = index});
            });
        case FrameKind::stored:
            return read_whole(frame, [&](Decoder&) { participant_->flush(); });
        case FrameKind::forgotten:
            return read_whole(frame, [&](Decoder&) { participant_->forget_unused(); });
        case FrameKind::end:
            return read_whole(frame, [&](Decoder& in) { compare_end(in); });
        case FrameKind::start:
        case FrameKind::signature:
        case FrameKind::outcome:
            break;
    }
    report_.damage = unexpected_frame(frame);
}

/// Lists the events after a divergence. The participant gets none of them, because they answer what
/// the node did, and not what the participant has done.
void Replay::skip(const Frame& frame) {
    if (frame.kind == FrameKind::transaction_added && watcher_.lists_events()) play(frame);
    if (frame.kind == FrameKind::end) report_.ending = RecordEnding::clean;
    if (frame.kind == FrameKind::outcome) report_.ending = RecordEnding::after_event;
    if (frame.kind != FrameKind::event) return;
    report_.ending = RecordEnding::in_event;
    ++report_.skipped_events;
    if (!watcher_.lists_events()) return;
    Decoder in{frame.content};
    const TimedEvent event = decode_event(in, participant_->facts());
    watcher_.skips(report_.events + report_.skipped_events, event.at,
                   in.finish() ? &event.event : nullptr, participant_->archive());
}

void Replay::load(Decoder& in) {
    const Archive& archive = participant_->archive();
    const auto block = archive.blocks().find(in.fixed<BlockHash>("block"));
    if (!block || !archive.has_body(*block)) return in.fail(DecodeReason::bad_value, "block");
    participant_->facts().load(*block);
}

void Replay::play_event(const Frame& frame) {
    signatures_.clear();
    while (const auto made = take(FrameKind::signature))
        read_whole(*made,
                   [&](Decoder& in) { signatures_.push_back(in.fixed<Signature>("signature")); });
    std::optional<Mix> expected;
    if (const auto outcome = take(FrameKind::outcome))
        read_whole(*outcome, [&](Decoder& in) { expected = in.fixed<Mix>("outcome"); });
    TimedEvent event;
    read_whole(frame, [&](Decoder& in) {
        event = decode_event(in, participant_->facts());
        if (!in.failed() && !can_happen(event.event)) in.fail(DecodeReason::bad_value, "peer");
    });
    if (report_.damage) return;
    report_.last_at = event.at;
    ++report_.events;
    watcher_.begins(report_.events, event, participant_->archive(),
                    static_cast<double>(reader_.offset()) / static_cast<double>(reader_.size()));
    bool lacks_signature = false;
    try {
        participant_->handle(event.event, event.at, *digest_);
    } catch (const RecordedSigner::LacksSignature&) {
        lacks_signature = true;
    }
    report_.digest = digest_->finish_event(participant_->participant());
    if (expected && lacks_signature)
        return report_divergence(event.at, "requests a signature that the node did not make");
    if (expected) return compare(event, *expected);
    if (next_frame_) report_.damage = unexpected_frame(*next_frame_);
    if (next_error_) return;
    report_.ending = RecordEnding::in_event;
    report_.lacks_signature = lacks_signature;
}

/// Returns whether a driver can cause this event: it never uses a peer's number twice at a time,
/// and has no more peers than the limit.
bool Replay::can_happen(const Event& event) {
    if (const auto* gone = std::get_if<PeerDisconnected>(&event)) connected_.erase(gone->peer);
    const auto* connects = std::get_if<PeerConnected>(&event);
    if (connects == nullptr) return true;
    return connected_.size() < peers_max && connected_.insert(connects->peer).second;
}

void Replay::compare(const TimedEvent& event, const Mix& expected) {
    if (!signatures_.empty())
        return report_divergence(event.at, "does not sign what the node signed");
    if (report_.digest != expected) report_divergence(event.at, "acts differently from the node");
}

void Replay::report_divergence(Time at, std::string what) {
    watcher_.diverges(what);
    report_.divergence = Divergence{.event = report_.events, .at = at, .what = std::move(what)};
}

void Replay::compare_end(Decoder& in) {
    const std::uint64_t events = in.u64("event count");
    const Standing standing = decode_standing(in);
    if (in.failed()) return;
    report_.ending = RecordEnding::clean;
    if (events != report_.events ||
        standing != standing_of(participant_->participant(), participant_->archive()))
        report_divergence(report_.last_at, "ends in a different state from the node");
}

}  // namespace

Result<ReplayReport> replay(const ReplayOptions& options, ReplayWatcher& watcher) {
    std::error_code failure;
    const std::uint64_t bytes = std::filesystem::file_size(options.file, failure);
    std::ifstream in{options.file, std::ios::binary};
    if (failure || !in) {
        return unexpected{environment_error("cannot read " + options.file.string(),
                                            "give a file that 'bezant node --record' wrote")};
    }
    auto reader = RecordReader::open(in, bytes);
    if (!reader) return unexpected{reader.error()};
    auto folder = ReplayFolder::make();
    if (!folder) return unexpected{folder.error()};
    Replay replay{*reader, *std::move(folder), watcher};
    if (auto begun = replay.begin(options.file); !begun) return unexpected{begun.error()};
    return std::move(replay).run(options.events_max);
}

}  // namespace bezant::node
