// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <vector>

#include "core/crypto/ed25519.hpp"
#include "sim/actor.hpp"
#include "sim/attacks/support/audience.hpp"

namespace bezant::sim {

/// A miner that can keep blocks secret. It consists of two participants with one key: the public
/// face is connected to the peers, and the secret face has the hash rate and mines on a branch that
/// nobody sees. Each gets the other's blocks only when the derived class says so. The miner makes
/// no payment that the workload orders, since it keeps its coins for the attack.
class SecretMiner : public Actor {
public:
    explicit SecretMiner(const Seat& seat);

    void handle(const Event& event, Time now, Effects& effects) override;
    [[nodiscard]] const Participant* participant() const override { return &public_; }
    [[nodiscard]] const Participant* miner() const override {
        return secret_ ? &*secret_ : &public_;
    }
    [[nodiscard]] bool is_honest() const override { return false; }

protected:
    /// Starts the secret face on top of the public tip, and gives it the hash rate. The payment, if
    /// there is one, goes into its pool before all others. Takes time linear in the length of the
    /// chain.
    void start_secret_branch(std::optional<TransactionIndex> payment, Time now, Effects& effects);
    /// Gives the public chain's blocks to the secret face, which mines on them if they have more
    /// work than its own branch.
    void follow(Time now, Effects& effects);
    /// Publishes the secret branch up to this block. The peers are told even if they have an
    /// equally good branch already.
    void publish(BlockIndex last, Time now, Effects& effects);
    /// Ends the secret face, and drops its unpublished blocks.
    void mine_honestly(Time now, Effects& effects);

    [[nodiscard]] bool is_secret() const { return secret_.has_value(); }
    [[nodiscard]] BlockIndex secret_tip() const { return secret_->chain().tip(); }
    /// Returns the best block that others have. Its header is enough, since that proves the work.
    [[nodiscard]] BlockIndex best_known() const { return public_.chain().best_header(); }
    [[nodiscard]] const BlockTree& blocks() const { return archive_.blocks(); }

private:
    class FaceEffects;

    void give(Participant& face, const Event& event, Time now, Effects& effects);
    void hand_over(Participant& face, BlockIndex last, Time now, Effects& effects);
    void pass_payments(Time now, Effects& effects);
    void switch_mining(Participant& face, bool on, Time now, Effects& effects);

    Archive& archive_;
    SigningKey key_;
    ParticipantOptions secret_options_;
    Random random_;

    Participant public_;
    std::optional<Participant> secret_;
    Audience audience_;
    std::vector<TransactionIndex> accepted_;  ///< payments that the secret face has not got yet
    bool mining_ = false;                     ///< mining is switched on
    bool handing_over_ = false;
};

}  // namespace bezant::sim
