// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>

#include "core/base/mixer.hpp"
#include "core/base/time.hpp"
#include "core/ledger/parameters.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "core/participant/participant.hpp"
#include "node/store/stored_ledger.hpp"

namespace bezant::node {

// Contents of a record's frames, except events (docs/spec/formats.md, "Record").

enum class FrameKind : std::uint8_t {
    start = 0,
    event = 1,
    signature = 2,     ///< made while handling the preceding event
    outcome = 3,       ///< result of the preceding event
    block_loaded = 4,  ///< this and the next two: facts that others than the participant added
    transaction_added = 5,
    coin_sought = 6,
    end = 7,
    stored = 8,     ///< changes were written to the disk between two events
    forgotten = 9,  ///< unused facts were forgotten between two events
};

/// Identifies the content of a store: its blocks, in order, and its tip.
struct StoreMark {
    std::uint64_t blocks = 0;  ///< without the genesis block
    Mix mix;                   ///< of their hashes
    BlockHash tip;

    friend bool operator==(const StoreMark&, const StoreMark&) = default;
};
/// Computes the mark of a store. Linear in the number of blocks.
[[nodiscard]] StoreMark mark_of(const store::StoredLedger& ledger);

/// All that a participant started with, except the stored blocks and the secret key.
struct RecordStart {
    std::string version;  ///< of the program
    Time at;
    Parameters parameters;
    PublicKey key;  ///< of the key with which it signs
    StoreMark store;
    std::uint64_t seed = 0;
    std::uint64_t archive_secret = 0;
    ParticipantOptions options;
    Bytes peers;  ///< an address book (core/participant/addresses/address_book_codec.hpp)
};
void encode(Encoder& out, const RecordStart& start);
[[nodiscard]] RecordStart decode_record_start(Decoder& in);

/// The state of a participant after an event.
struct Standing {
    BlockHash tip;
    Height height;
    std::uint64_t payments = 0;  ///< in its pool
    Mix pool;                    ///< digest of their full ids, in the pool's order

    friend bool operator==(const Standing&, const Standing&) = default;
};
[[nodiscard]] Standing standing_of(const Participant& participant, const Archive& archive);
void encode(Encoder& out, const Standing& standing);
[[nodiscard]] Standing decode_standing(Decoder& in);

}  // namespace bezant::node
