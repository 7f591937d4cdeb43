// SPDX-License-Identifier: Apache-2.0
#include "study/report/story/cheats.hpp"

#include <algorithm>
#include <numeric>

#include "sim/attacks/support/altered_block.hpp"
#include "sim/attacks/support/crafted_payment.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/links/link.hpp"
#include "sim/results/rule_words.hpp"
#include "sim/topology/graph_distance.hpp"

namespace bezant::report {

namespace {

using sim::ParticipantId;

/// Acts exactly as an honest participant until it has a lie, so that the rounds repeat.
class LateDeceiver final : public sim::Deceiver {
public:
    using Deceiver::Deceiver;

    void handle(const Event& event, Time now, Effects& effects) override {
        if (std::holds_alternative<PaymentOrdered>(event))
            return handle_honestly(event, now, effects);
        Deceiver::handle(event, now, effects);
    }
    [[nodiscard]] bool is_honest() const override { return true; }
};

/// Seats the deceivers, and gives access to the world's control.
class CheatSeats final : public sim::Attack {
public:
    CheatSeats(const std::optional<sim::Lie>& lie, sim::AttackControl*& control)
        : lie_(lie), control_(control) {}

    std::unique_ptr<sim::Actor> take(sim::Seat& seat, sim::AttackControl& control) override {
        control_ = &control;
        return std::make_unique<LateDeceiver>(seat, lie_);
    }
    [[nodiscard]] sim::AttackOutcome outcome(const sim::World& /*world*/) const override {
        return {};
    }

private:
    const std::optional<sim::Lie>& lie_;
    sim::AttackControl*& control_;
};

/// The second world. After its rounds nobody pays or mines unasked.
class CheatedWorld final : public sim::Observer {
public:
    CheatedWorld(const sim::World& original, sim::Observer* observer)
        : world_(original.scenario(), original.graph(),
                 std::make_unique<CheatSeats>(lie_, control_)) {
        world_.keep_history();
        world_.add_observer(*this);
        if (observer != nullptr) world_.add_observer(*observer);
        world_.hold(sim::World::Hold::run);
    }

    Cheats run() {
        if (!run_until(are_rounds_over_)) return {};
        auto altered_past = alter_past();
        return {std::move(altered_past), spend_twice()};
    }

    void round_ended(const sim::ObservedWorld& world, std::uint32_t round) override {
        are_rounds_over_ = round == world.scenario().workload.rounds;
    }

    void noticed(const sim::ObservedWorld& /*world*/, ParticipantId who,
                 const Notice& notice) override {
        if (!are_rounds_over_) return;
        if (const auto rule = sim::broken_rule(notice)) refusals_.emplace_back(who, *rule);
        if (std::holds_alternative<PeerDropped>(notice)) dropping_.push_back(who);
        has_mined_ |= std::holds_alternative<BlockMined>(notice);
    }

private:
    /// These two return false if the world has failed.
    bool run_until(const bool& is_so) {
        while (!is_so && world_.step()) {
        }
        return is_so;
    }
    bool let_news_spread() {
        constexpr std::int64_t messages_per_hop = 6;
        const Duration delay = sim::longest_delay(world_.graph(), world_.scenario().link);
        const auto crossings = messages_per_hop * static_cast<std::int64_t>(world_.size());
        return world_.run_for(seconds(10) + delay * crossings).has_value();
    }

    /// Lets the cheat announce a block, and then reconnects it with those who have dropped it.
    bool offer(ParticipantId cheat, BlockIndex original, const Block& block) {
        lie_ = sim::lie_of(control_->archive(), world_.common_tip(), original, block);
        lie_->is_for_newcomers = false;
        control_->poke(cheat, 0, {});
        if (!let_news_spread()) return false;
        lie_.reset();
        for (const ParticipantId neighbour : std::exchange(dropping_, {}))
            sim::reconnect(*control_, cheat, neighbour, sim::reconnect_delay);
        return let_news_spread();
    }

    /// Makes the payer the payee of the block's first payment, and signs that payment again.
    void take_back(Block& block, TransactionIndex original, const SigningKey& key) const {
        const Archive& archive = world_.archive();
        Transaction& payment = block.transactions[1];
        payment.outputs.front().owner = public_key_hash(key.public_key());
        std::vector<Output> spent;
        for (const CoinIndex coin : archive.transactions()[original].spends)
            spent.push_back(*archive.coins().output(coin));
        const Hash256 message =
            signature_message(payment, spent, archive.parameters().genesis_hash);
        for (Input& input : payment.inputs) input.signature = key.sign(message.view());
        block.header.merkle_root = merkle_root(block);
    }

    std::optional<AlteredPast> alter_past() {
        const Archive& archive = world_.archive();
        const BlockIndex tip = world_.common_tip();
        const auto buried = sim::find_buried(archive, tip, 0);
        if (!buried) return std::nullopt;
        Block block = archive.assemble(buried->block);
        const Transaction& payment = block.transactions[1];
        const auto cheat = world_.owner_of(public_key_hash(payment.inputs.front().public_key));
        const auto payee = world_.owner_of(payment.outputs.front().owner);
        if (!cheat || !payee || cheat == payee) return std::nullopt;
        const SigningKey key = control_->key_of(*cheat);
        take_back(block, archive.body(buried->block)[1], key);
        AlteredPast past{.cheat = *cheat,
                         .payee = *payee,
                         .height = archive.blocks()[buried->block].height,
                         .chain_height = archive.blocks()[tip].height,
                         .true_hash = archive.blocks()[buried->block].hash,
                         .altered_hash = block_hash(block.header)};
        if (!offer(*cheat, buried->block, block)) return std::nullopt;
        for (const auto& [who, rule] : refusals_) past.refused_by.push_back(who);
        std::ranges::sort(past.refused_by);
        if (!refusals_.empty()) past.rule = refusals_.front().second;

        const Parameters& parameters = archive.parameters();
        sim::sign_as_miner(block, subsidy_at(past.height, parameters), key, parameters);
        block.header.merkle_root = merkle_root(block);
        sim::redo_work(block.header, parameters);
        past.mined_hash = block_hash(block.header);
        if (!offer(*cheat, buried->block, block)) return std::nullopt;
        past.unmoved = count([&](ParticipantId who, const Participant& participant) {
            return who != cheat && participant.chain().tip() == tip;
        });
        return past;
    }

    /// Returns a participant's largest coin, if it covers a fee and no pending payment spends it.
    [[nodiscard]] std::optional<sim::NamedCoin> free_coin(ParticipantId who, Amount fee) const {
        const Archive& archive = world_.archive();
        const auto coin = sim::largest_coin(archive, world_.common_tip(),
                                            public_key_hash(control_->key_of(who).public_key()));
        if (!coin || coin->output.amount <= fee) return std::nullopt;
        const auto index = archive.coins().find(coin->name);
        return index && !world_.participant(who)->mempool().spender(*index) ? coin : std::nullopt;
    }

    std::optional<SpentTwice> spend_twice() {
        const Amount fee = world_.scenario().workload.fee_max;
        auto cheat = static_cast<ParticipantId>(world_.size());
        std::optional<sim::NamedCoin> coin;
        while (!coin && cheat > 0) coin = free_coin(--cheat, fee);
        if (!coin) return std::nullopt;
        const SigningKey key = control_->key_of(cheat);
        const ParticipantId first = farthest_from(cheat, cheat);
        SpentTwice twice{.cheat = cheat,
                         .coin = coin->output.amount,
                         .payments = {{{.payee = first}, {.payee = farthest_from(first, cheat)}}}};
        std::vector<TransactionIndex> both;
        for (const SpentTwice::Payment& payment : twice.payments) {
            const Output output{
                .amount = Amount{twice.coin.value - fee.value},
                .owner = public_key_hash(control_->key_of(payment.payee).public_key())};
            both.push_back(control_->archive().add_transaction(
                sim::craft_payment(*coin, {output}, {key.public_key(), key},
                                   world_.archive().parameters().genesis_hash)));
            control_->submit(payment.payee, both.back(), {});
        }
        auto& [one, other] = twice.payments;
        if (!let_news_spread()) return std::nullopt;
        one.holders = holders_of(both.front());
        other.holders = holders_of(both.back());
        const auto miner = mine_a_block(cheat);
        if (!miner) return std::nullopt;
        twice.miner = *miner;
        twice.height = world_.archive().blocks()[world_.participant(*miner)->chain().tip()].height;
        one.confirming = confirming(both.front());
        other.confirming = confirming(both.back());
        const bool has_reached_all = one.holders + other.holders == world_.size() &&
                                     std::max(one.confirming, other.confirming) == world_.size();
        return has_reached_all ? std::optional{twice} : std::nullopt;
    }

    /// Lets another participant find a block, and lets that spread.
    std::optional<ParticipantId> mine_a_block(ParticipantId except) {
        std::vector<ParticipantId> all(world_.size());
        std::iota(all.begin(), all.end(), ParticipantId{0});
        control_->random().shuffle(all);
        const auto miner = std::ranges::find_if(
            all, [&](ParticipantId who) { return who != except && world_.mine(who); });
        if (miner == all.end() || !run_until(has_mined_) || !let_news_spread()) return std::nullopt;
        return *miner;
    }

    [[nodiscard]] ParticipantId farthest_from(ParticipantId start, ParticipantId except) const {
        std::vector<std::uint32_t> hops = sim::hop_distances(world_.graph(), start);
        hops[except] = 0;
        return static_cast<ParticipantId>(std::ranges::max_element(hops) - hops.begin());
    }

    [[nodiscard]] std::size_t holders_of(TransactionIndex payment) const {
        return count([&](ParticipantId, const Participant& participant) {
            return participant.mempool().contains(payment);
        });
    }

    [[nodiscard]] std::size_t confirming(TransactionIndex payment) const {
        return count([&](ParticipantId, const Participant& participant) {
            return sim::is_confirmed(world_.archive(), payment, participant.chain().tip());
        });
    }

    template <class Condition>
    [[nodiscard]] std::size_t count(const Condition& holds) const {
        std::size_t counted = 0;
        for (ParticipantId who = 0; who < world_.size(); ++who)
            if (holds(who, *world_.participant(who))) ++counted;
        return counted;
    }

    std::optional<sim::Lie> lie_;
    sim::AttackControl* control_ = nullptr;
    sim::World world_;
    bool are_rounds_over_ = false;
    bool has_mined_ = false;
    std::vector<std::pair<ParticipantId, std::string_view>> refusals_;
    std::vector<ParticipantId> dropping_;
};

}  // namespace

Cheats try_cheats(const sim::World& original, sim::Observer* observer) {
    return CheatedWorld{original, observer}.run();
}

}  // namespace bezant::report
