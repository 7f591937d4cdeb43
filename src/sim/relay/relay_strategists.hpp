// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <vector>

#include "sim/attacks/strategies/strategists.hpp"
#include "sim/attacks/strategies/won_blocks.hpp"
#include "sim/relay/relay_engine.hpp"

namespace bezant::sim {

/// Miners with strategies among participants that only relay blocks. Each does what StrategicMiner
/// does: it relays the blocks of others, and decides whenever it finds a block or is told of a
/// higher one.
///
/// With `attack.gamma` the network stays as it is. Instead, whoever finds a block in a tie is given
/// one of the rivals first. Each attacker's block has the weight gamma, and the honest side the
/// weight 1 - gamma.
class RelayStrategists final : public SecretMiners {
public:
    /// The scenario must have their shares of the hash rate. It and the engine must outlive this.
    RelayStrategists(const Scenario& scenario, RelayEngine& engine);

    /// Lets a participant find a block now, whether it is honest or not.
    void find_block(ParticipantId who, std::uint32_t bytes);
    /// Mining ends, so each publishes its secret blocks if they can win.
    void end_races();

    /// Returns what the run has shown, if this is the tip of its main chain.
    [[nodiscard]] RaceResults results(RelayBlockIndex tip) const;
    [[nodiscard]] const Strategists& strategists() const { return strategists_; }
    /// How long it took until the first strategist heard of the blocks of others, on average.
    [[nodiscard]] double seconds_to_hear() const { return ratio(hearing_us_, heard_) / 1e6; }

    void heard(ParticipantId who, RelayBlockIndex block) override;
    [[nodiscard]] std::vector<RelayBlockIndex> secret_tips() const override;

private:
    struct Miner {
        const Strategist* strategist = nullptr;
        RelayBlockIndex secret = 0;  ///< the block on which it mines
        RelayBlockIndex known = 0;   ///< the highest published block that it knows of
        RaceFork fork = RaceFork::irrelevant;
        bool is_adopting = false;  ///< until the blocks of the public chain have arrived
        std::optional<RelayBlockIndex> matched{};  ///< its block in a tie
        WonBlocks won{};
    };

    [[nodiscard]] Miner* miner_of(ParticipantId who);
    [[nodiscard]] std::uint32_t height_of(RelayBlockIndex block) const {
        return engine_.blocks()[block].height;
    }
    [[nodiscard]] RaceStanding standing_of(Miner& miner) const;
    void decide(Miner& miner, bool is_theirs);
    void publish(Miner& miner, std::uint32_t height);
    void follow(Miner& miner);
    /// Returns the rivals of the tie at this height; none if there is no tie.
    [[nodiscard]] std::vector<RelayBlockIndex> rivals_at(std::uint32_t height) const;
    /// Returns the block on which a miner with this tip finds its next one.
    [[nodiscard]] RelayBlockIndex draw_side(RelayBlockIndex tip);
    /// Counts the tie, if there is one, that a block on this parent ends.
    void count_tie(RelayBlockIndex parent);

    RelayEngine& engine_;
    std::optional<PartsPerMillion> gamma_;
    const std::vector<PartsPerMillion>& shares_;
    Strategists strategists_;
    std::vector<Miner> miners_;
    Random random_;
    std::uint64_t ties_ = 0;
    double tie_shares_ = 0;  ///< their sum
    std::uint64_t heard_ = 0;
    std::uint64_t hearing_us_ = 0;
};

/// Counts the blocks of a miner and of all others, if this is the tip of the main chain.
[[nodiscard]] MinerShare share_of_miner(std::span<const RelayBlock> blocks, RelayBlockIndex tip,
                                        ParticipantId miner);

}  // namespace bezant::sim
