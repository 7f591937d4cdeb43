// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "node/driver/stored_participant.hpp"
#include "node/record/effects_mix.hpp"
#include "node/record/record_frames.hpp"
#include "system/private_file.hpp"

namespace bezant::node {

struct RecordOptions {
    /// The file to write. If it exists, ".2", ".3" and so on is added to the name, so that the
    /// record of a failed run survives the restart.
    std::filesystem::path file;
    std::string version;  ///< of the program
    /// Called once, with a message for the operator, if the record cannot be continued.
    std::function<void(const std::string&)> failed;
};

/// Returns where the copy of the store is kept with which a record began, if anything was stored.
[[nodiscard]] std::filesystem::path recorded_store(const std::filesystem::path& record);

/// Records all events of a participant, and a digest of their effects, in a file
/// (docs/spec/formats.md, "Record"). Each event is written before it is handled, so that the record
/// includes an event that crashes the program. If writing fails, the record ends and the node goes
/// on. Costs one or two writes for each event, none of which waits for the disk.
class Recorder {
public:
    /// Creates the file. If blocks are stored, copies the store to FILE.store beside it, without
    /// the wallet's records.
    [[nodiscard]] static Result<std::unique_ptr<Recorder>> begin(RecordOptions options,
                                                                 const ParticipantStart& start,
                                                                 const Parameters& parameters,
                                                                 store::StoredLedger& ledger,
                                                                 Time now);

    [[nodiscard]] const std::filesystem::path& file() const { return options_.file; }

    /// Returns a signer that signs with `signer` and records each signature. The recorder must
    /// outlive it.
    [[nodiscard]] std::unique_ptr<const Signer> recorded(std::unique_ptr<const Signer> signer);
    /// Sets the participant whose effects are recorded, and where they are passed on. Call it once,
    /// before the first event. Both must outlive the recorder.
    void watch(const StoredParticipant& participant, Effects& target);
    /// The effects to give to the participant.
    [[nodiscard]] Effects& effects() { return *effects_; }

    // Call these before an event is handled or a message is decoded.
    void record_event(const Event& event, Time at);
    void record_arrival(PeerId peer, ByteView message, Time at);
    /// Call this after the event was handled.
    void record_outcome();

    // Call these before facts are added to the archive.
    void record_load(const BlockHash& block);
    void record_transaction(const Transaction& transaction);
    void record_coin_search(const OutPoint& outpoint);
    /// Call this before changes are written to the disk between two events.
    void record_flush();
    /// Records that unused facts are forgotten between two events.
    void record_forgetting();

    /// Ends the record.
    void end();

    /// Returns whether everything could be written so far.
    [[nodiscard]] bool is_whole() const { return !has_failed_; }
    [[nodiscard]] std::uint64_t events() const { return events_; }
    /// The digest after the last event that was handled.
    [[nodiscard]] const Mix& mix() const { return mix_; }

private:
    class RecordingSigner;

    Recorder(RecordOptions options, system::PrivateStream stream)
        : options_(std::move(options)), stream_(std::move(stream)) {}
    void open_event(ByteView content);
    void put_frame(FrameKind kind, ByteView content);
    void put(ByteView bytes);

    RecordOptions options_;
    std::optional<system::PrivateStream> stream_;  ///< empty once the record has ended
    FrameChain chain_;
    const StoredParticipant* participant_ = nullptr;
    std::optional<EffectsMix> effects_;
    std::uint64_t events_ = 0;
    Mix mix_;
    bool in_event_ = false;
    bool has_failed_ = false;
};

}  // namespace bezant::node
