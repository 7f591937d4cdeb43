// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>

#include "core/base/result.hpp"
#include "core/chain/archive.hpp"
#include "core/chain/tables/index_set.hpp"
#include "core/participant/participant.hpp"
#include "core/rules/signature_verifier.hpp"
#include "node/store/ledger_storage.hpp"
#include "node/store/stored_ledger.hpp"

namespace bezant::node {

/// What a participant starts with, besides the network's parameters and the stored ledger.
struct ParticipantStart {
    std::unique_ptr<const Signer> signer;
    ParticipantOptions options{};
    std::uint64_t seed = 0;  ///< of its random numbers
    std::uint64_t archive_secret = 0;
    /// How many signature verdicts are remembered, at 40 bytes each. The participant behaves the
    /// same with any number. A payment in memory that was found valid needs none.
    std::size_t signatures_max = 50'000;
    /// Verifies a block's payments ahead of time; must outlive the participant, which behaves the
    /// same with any.
    PaymentChecks* checks = nullptr;
    RememberedPeers peers;
};

/// A participant with its archive and the store behind it. It is deterministic: the same start,
/// store, events and facts in the same order give the same effects, whether they come from the real
/// world (node/driver/driver.hpp) or from a record (node/record/replay.hpp).
class StoredParticipant {
public:
    /// Loads the stored ledger. Reads all headers, and no body or coin.
    [[nodiscard]] static Result<std::unique_ptr<StoredParticipant>> open(
        std::unique_ptr<store::StoredLedger> ledger, const Parameters& parameters,
        ParticipantStart start);

    /// Handles one event. All changes are on the disk when this returns, with one exception: during
    /// the initial download, as long as the participant sends nothing but requests, several blocks
    /// share a write, and the next blocks are handled while another thread writes.
    void handle(const Event& event, Time now, Effects& effects);

    /// Returns whether there are changes that are not on the disk yet.
    [[nodiscard]] bool is_unsynced() const;
    /// Writes all changes to the disk. A replay must do this at the same moments as the node did.
    void flush();
    /// Writes all changes, and then forgets the facts that the participant does not use, between
    /// two events. A replay must do this at the same moments as the node did.
    void forget_unused();
    /// Sets functions that are called when a write begins and when it is on the disk. The second is
    /// called before the participant forgets what the write contained.
    void watch_writes(std::function<void()> begun, std::function<void()> done) {
        write_begun_ = std::move(begun);
        write_done_ = std::move(done);
    }
    /// Carries out Effects::store. Does nothing if the block is stored already, as a stale one.
    void store(BlockIndex block);

    [[nodiscard]] const Participant& participant() const { return *participant_; }
    [[nodiscard]] const Archive& archive() const { return archive_; }
    [[nodiscard]] store::StoredLedger& ledger() { return *ledger_; }
    [[nodiscard]] store::LedgerStorage& storage() { return storage_; }

    /// The archive, for adding facts between two events. A replay must add the same facts, because
    /// they affect what the participant does.
    [[nodiscard]] Archive& facts() { return archive_; }

private:
    StoredParticipant(std::unique_ptr<store::StoredLedger> ledger, const Parameters& parameters,
                      const ParticipantStart& start);
    [[nodiscard]] Result<void> recall(ParticipantStart start);
    [[nodiscard]] bool may_go_on_unsynced() const;
    [[nodiscard]] bool is_write_due() const;
    void begin_write();
    bool finish_write();
    void note_write_begins();

    DirectVerifier verifier_;
    std::unique_ptr<store::StoredLedger> ledger_;
    Archive archive_;
    store::LedgerStorage storage_;
    std::optional<Participant> participant_;

    IndexSet stored_;  ///< blocks that the storage has

    // Changes that are not on the disk yet.
    std::size_t unsynced_bytes_ = 0;
    std::size_t unsynced_blocks_ = 0;
    /// Something other than a request was sent during the last event.
    bool has_revealed_state_ = false;
    /// Since the last write began, a notice has referred to payments.
    bool has_named_payments_ = false;
    std::function<void()> write_begun_;
    std::function<void()> write_done_;
};

}  // namespace bezant::node
