// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "core/ledger/parameters.hpp"
#include "core/participant/effects.hpp"
#include "sim/engine/timeline.hpp"
#include "sim/mining/hash_rate.hpp"

namespace bezant::sim {

/// The target of a miner's next block. It doubles at `eases_at`, and again after each `step`.
struct NextTarget {
    CompactTarget target;
    std::optional<Time> eases_at{};
    Duration step{};

    friend bool operator==(const NextTarget&, const NextTarget&) = default;
};

/// Decides who finds the next block, and when. Schedules a MiningSuccess for each block, whose
/// `search` tells later whether it still counts.
class Mining {
public:
    Mining() = default;
    Mining(const Mining&) = delete;
    Mining& operator=(const Mining&) = delete;
    virtual ~Mining() = default;

    /// A miner was switched on or off.
    virtual void switched(ParticipantId who, bool on) = 0;
    /// A miner works on this header from `from` on, and on no other.
    virtual void work_on(ParticipantId who, const MiningJob& job, Time from) = 0;
    /// A miner stops its work.
    virtual void stop(ParticipantId who) = 0;
    /// The next block of a miner must meet this target.
    virtual void retarget(ParticipantId who, const NextTarget& next) = 0;
    /// A miner has this hash rate from now on; in a real search, from its next job on.
    virtual void set_rate(ParticipantId who, HashRate rate) = 0;
    /// Searches the next nonces for a SearchSlice.
    virtual void slice(ParticipantId who, std::uint64_t search) = 0;
    /// Returns whether a MiningSuccess still counts. If it does, it must not be claimed again.
    [[nodiscard]] virtual bool claim(ParticipantId who, std::uint64_t search) = 0;

    /// Returns the number of nonces that were really tried.
    [[nodiscard]] virtual std::uint64_t hashes_tried() const { return 0; }
};

/// Real proof of work: every miner searches nonces (NonceSearch).
class SearchedMining final : public Mining {
public:
    SearchedMining(Timeline& timeline, const std::vector<HashRate>& rates);
    ~SearchedMining() override;

    void switched(ParticipantId, bool) override {}
    void work_on(ParticipantId who, const MiningJob& job, Time from) override;
    void stop(ParticipantId who) override;
    void retarget(ParticipantId, const NextTarget&) override {}
    void set_rate(ParticipantId who, HashRate rate) override;
    void slice(ParticipantId who, std::uint64_t search) override;
    [[nodiscard]] bool claim(ParticipantId who, std::uint64_t search) override;
    [[nodiscard]] std::uint64_t hashes_tried() const override { return hashes_tried_; }

private:
    struct Miner;

    void schedule_slice(ParticipantId who);

    Timeline& timeline_;
    std::vector<Miner> miners_;
    std::uint64_t hashes_tried_ = 0;
};

/// Sampled proof of work: a miner with rate h finds a block of difficulty d after a time drawn from
/// the exponential distribution with mean d / h, which is the limit of a real search.
///
/// This distribution has no memory: that nothing was found so far says nothing about the time to
/// come. So a draw stays valid when the tip moves, and a new draw when the target changes is exact.
class SampledMining final : public Mining {
public:
    SampledMining(Timeline& timeline, std::vector<HashRate> rates, CompactTarget target,
                  const Random& random);
    ~SampledMining() override;

    void switched(ParticipantId who, bool on) override;
    void work_on(ParticipantId, const MiningJob&, Time) override {}
    void stop(ParticipantId who) override { switched(who, false); }
    void retarget(ParticipantId who, const NextTarget& next) override;
    void set_rate(ParticipantId who, HashRate rate) override;
    void slice(ParticipantId, std::uint64_t) override {}
    [[nodiscard]] bool claim(ParticipantId who, std::uint64_t search) override;

private:
    struct Miner;

    void draw(ParticipantId who);

    Timeline& timeline_;
    std::vector<Miner> miners_;
};

/// Returns the mean time in which a miner with this rate finds a block with this target.
[[nodiscard]] Duration mean_time_of_block(CompactTarget target, HashRate rate);

}  // namespace bezant::sim
