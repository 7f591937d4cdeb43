// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/participant/participant.hpp"
#include "sim/checkers/count_allowance.hpp"
#include "sim/checkers/delivery_check.hpp"
#include "sim/checkers/ledger_audit.hpp"

namespace bezant::sim {

/// Checks honest participants from outside whenever their state changes, and keeps the first error.
///
/// Facts about a block are checked once, whichever participants accept it. The state of each
/// participant is checked separately; costly checks run only after every few moves of its tip (the
/// constants below) and at the end. Wallets with many coins are counted coin by coin less often
/// (CountAllowance), while their sum is checked each time.
class Checkers {
public:
    static constexpr std::uint64_t wallet_check_interval = 16;  ///< moves of any tip
    static constexpr std::uint64_t pool_check_interval = 64;    ///< moves of any tip
    /// A wallet with more coins is not counted coin by coin at each check.
    static constexpr std::uint64_t coins_per_wallet_check = 512;

    Checkers(const Archive& archive, SignatureVerifier& signatures, std::uint32_t participants)
        : archive_(archive),
          audit_(archive, signatures),
          tips_(participants, genesis_index),
          delivery_(archive, participants),
          wallet_counts_(coins_per_wallet_check, participants) {
        audited_.insert(genesis_index.value);
    }

    /// Lets tips move between chains with equal work, as a rule of a program's own may.
    void allow_equal_work() { is_equal_work_allowed_ = true; }

    void started(ParticipantId who, std::span<const BlockIndex> stored) {
        delivery_.started(who, stored);
    }
    void arriving(ParticipantId who, const Message& message) { delivery_.arriving(who, message); }
    /// Checks a notice, and remembers what to check once the participant has handled the event.
    void noticed(ParticipantId who, const Notice& notice);
    /// Whether a notice of the present event has left something for `handled` to check.
    [[nodiscard]] bool has_changes_to_check() const { return moved_to_ || !accepted_.empty(); }
    /// Checks the participant's state after an event.
    void handled(ParticipantId who, const Participant& participant);
    /// Checks everything once more at the end of the run.
    void finished(ParticipantId who, const Participant& participant);

    /// Prepares for the archive to forget what is below this block, on which all build.
    void prune_below(BlockIndex block);

    [[nodiscard]] const CheckResult& failure() const { return failure_; }
    [[nodiscard]] std::uint64_t steps() const { return steps_; }
    [[nodiscard]] const DeliveryCheck& delivery() const { return delivery_; }
    [[nodiscard]] LedgerAudit& audit() { return audit_; }

private:
    void tip_moved(ParticipantId who, const TipChange& change);
    void check_after_move(ParticipantId who, const Participant& participant);
    [[nodiscard]] CheckResult check_wallet_of(ParticipantId who, const Participant& participant);
    void keep(ParticipantId who, CheckResult result);

    const Archive& archive_;
    LedgerAudit audit_;
    IndexSet audited_;              ///< blocks that the audit has checked
    std::vector<BlockIndex> tips_;  ///< by participant, as its last notice named it
    DeliveryCheck delivery_;
    std::optional<BlockIndex> moved_to_;      ///< the new tip, if the present event moved it
    std::vector<TransactionIndex> accepted_;  ///< payments accepted in the present event
    std::uint64_t moves_ = 0;
    CountAllowance wallet_counts_;  ///< for each participant
    std::uint64_t steps_ = 0;
    bool is_equal_work_allowed_ = false;
    CheckResult failure_;
};

}  // namespace bezant::sim
