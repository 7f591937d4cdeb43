// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "core/chain/archive.hpp"
#include "core/crypto/ed25519.hpp"
#include "sim/attack.hpp"
#include "sim/attacks/deceiver.hpp"
#include "sim/attacks/support/story.hpp"

namespace bezant::sim {

/// A payment that its maker has no right to make.
struct Forgery {
    std::string_view what;  ///< "a payment of another's coin, signed with its own key"
    bool of_victims_coin = false;
    bool under_victims_key = false;
    enum class Worth : std::uint8_t { fair, far_more, a_little_more } worth = Worth::fair;
};

/// Returns all forgeries, in order. Each breaks another rule.
[[nodiscard]] std::span<const Forgery> forgeries();

/// Makes the forged payment, of the largest coin that its owner has on this tip, to the forger.
/// Nothing if there is no coin. Takes time linear in the number of all coins.
[[nodiscard]] std::optional<Transaction> forge(const Forgery& forgery, const Archive& archive,
                                               BlockIndex tip, const SigningKey& forger,
                                               const PublicKey& victim);

/// The attacker offers payments that it has no right to make to all its peers, one after the other:
/// another's coin with its own key, the same with the owner's public key, its own coin for
/// 1,000,000,000 BZT, and for a little more than it is worth. The attack succeeds if one of them is
/// ever confirmed.
class Forge final : public Attack {
public:
    explicit Forge(const AttackSettings& settings) : settings_(settings) {}

    void prepare(Scenario& scenario, Graph& graph) override;
    std::unique_ptr<Actor> take(Seat& seat, AttackControl& control) override;
    void begun(AttackControl& control) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    void woken(AttackControl& control, std::uint64_t tag) override;
    [[nodiscard]] bool wants_more() const override { return !done_; }
    [[nodiscard]] AttackOutcome outcome(const World& world) const override;

private:
    void offer(AttackControl& control, const Forgery& forgery);

    AttackSettings settings_;
    ParticipantId victim_ = 0;
    Duration pace_;  ///< time between two attempts
    std::optional<Lie> lie_;
    std::vector<TransactionIndex> attempts_;
    std::size_t drops_ = 0;  ///< how often the attacker was disconnected
    bool done_ = false;
    Story story_;
};

}  // namespace bezant::sim
