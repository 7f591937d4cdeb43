// SPDX-License-Identifier: Apache-2.0
#include "node/record/recorder.hpp"

#include <array>
#include <utility>

#include "node/record/event_codec.hpp"

namespace bezant::node {

namespace {

/// The folder beside the record that holds the store, as a node's data folder does.
std::filesystem::path store_beside(const std::filesystem::path& file) {
    return file.string() + ".store";
}

std::filesystem::path free_name(const std::filesystem::path& wanted) {
    std::filesystem::path name = wanted;
    for (unsigned number = 2; system::is_taken(name) || system::is_taken(store_beside(name));
         ++number)
        name = wanted.string() + "." + std::to_string(number);
    return name;
}

void remove_record(const std::filesystem::path& file) {
    std::error_code ignored;
    std::filesystem::remove_all(store_beside(file), ignored);
    std::filesystem::remove(file, ignored);
}

Result<void> copy_store(store::StoredLedger& ledger, const std::filesystem::path& folder) {
    if (auto made = system::make_private_folder(folder); !made) return made;
    // Leaves out the wallet's records and bans, which are private, and indexes, which can be
    // rebuilt.
    constexpr std::array left_out{store::Family::wallet, store::Family::bans,
                                  store::Family::transaction_index, store::Family::address_index};
    const auto copied = ledger.database().copy_to(folder / "store", left_out);
    if (!copied) return unexpected{copied.error()};
    return {};
}

}  // namespace

std::filesystem::path recorded_store(const std::filesystem::path& record) {
    return store_beside(record) / "store";
}

/// Records a signature only during an event: a replay needs no others.
class Recorder::RecordingSigner final : public Signer {
public:
    RecordingSigner(std::unique_ptr<const Signer> inner, Recorder& recorder)
        : inner_(std::move(inner)), recorder_(recorder) {}

    [[nodiscard]] PublicKey public_key() const override { return inner_->public_key(); }
    [[nodiscard]] Signature sign(ByteView message) const override {
        const Signature signature = inner_->sign(message);
        if (recorder_.in_event_) recorder_.put_frame(FrameKind::signature, signature.view());
        return signature;
    }

private:
    std::unique_ptr<const Signer> inner_;
    Recorder& recorder_;
};

Result<std::unique_ptr<Recorder>> Recorder::begin(RecordOptions options,
                                                  const ParticipantStart& start,
                                                  const Parameters& parameters,
                                                  store::StoredLedger& ledger, Time now) {
    options.file = free_name(options.file);
    const RecordStart first{.version = options.version,
                            .at = now,
                            .parameters = parameters,
                            .key = start.signer->public_key(),
                            .store = mark_of(ledger),
                            .seed = start.seed,
                            .archive_secret = start.archive_secret,
                            .options = start.options,
                            .peers = encode_address_book(start.peers.book, start.peers.anchors)};
    auto stream = system::PrivateStream::make(options.file);
    if (!stream) return unexpected{stream.error()};
    if (first.store.blocks != 0) {
        if (auto copied = copy_store(ledger, store_beside(options.file)); !copied) {
            remove_record(options.file);
            return unexpected{copied.error()};
        }
    }
    std::unique_ptr<Recorder> recorder{new Recorder{std::move(options), *std::move(stream)}};
    recorder->put(recorder->chain_.head());
    Bytes content;
    Encoder out{content};
    encode(out, first);
    recorder->put_frame(FrameKind::start, content);
    return recorder;
}

std::unique_ptr<const Signer> Recorder::recorded(std::unique_ptr<const Signer> signer) {
    return std::make_unique<RecordingSigner>(std::move(signer), *this);
}

void Recorder::watch(const StoredParticipant& participant, Effects& target) {
    participant_ = &participant;
    effects_.emplace(participant.archive(), target);
}

void Recorder::record_event(const Event& event, Time at) {
    Bytes content;
    Encoder out{content};
    encode_event(out, event, at, participant_->archive());
    open_event(content);
}

void Recorder::record_arrival(PeerId peer, ByteView message, Time at) {
    Bytes content;
    Encoder out{content};
    encode_arrival(out, peer, message, at);
    open_event(content);
}

void Recorder::open_event(ByteView content) {
    put_frame(FrameKind::event, content);
    in_event_ = true;
}

void Recorder::record_outcome() {
    in_event_ = false;
    ++events_;
    mix_ = effects_->finish_event(participant_->participant());
    put_frame(FrameKind::outcome, mix_.view());
}

void Recorder::record_load(const BlockHash& block) {
    put_frame(FrameKind::block_loaded, block.view());
}

void Recorder::record_transaction(const Transaction& transaction) {
    put_frame(FrameKind::transaction_added, encoded(transaction));
}

void Recorder::record_coin_search(const OutPoint& outpoint) {
    Bytes content;
    Encoder out{content};
    out.raw(outpoint.transaction.view());
    out.u32(outpoint.index);
    put_frame(FrameKind::coin_sought, content);
}

void Recorder::record_flush() { put_frame(FrameKind::stored, {}); }

void Recorder::record_forgetting() { put_frame(FrameKind::forgotten, {}); }

void Recorder::end() {
    Bytes content;
    Encoder out{content};
    out.u64(events_);
    encode(out, standing_of(participant_->participant(), participant_->archive()));
    put_frame(FrameKind::end, content);
    stream_.reset();
}

void Recorder::put_frame(FrameKind kind, ByteView content) {
    if (stream_) put(chain_.frame(kind, content));
}

void Recorder::put(ByteView bytes) {
    const auto written = stream_->append(bytes);
    if (written) return;
    stream_.reset();
    has_failed_ = true;
    if (options_.failed) {
        options_.failed("the record " + options_.file.string() + " cannot be continued (" +
                        written.error().what + ") and ends here; check the free space on the disk");
    }
}

}  // namespace bezant::node
