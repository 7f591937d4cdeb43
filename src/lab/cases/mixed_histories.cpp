// SPDX-License-Identifier: Apache-2.0
// Long histories of an honest network, in which all kinds of event are mixed. They look for the
// combinations that no other generator has.
#include <algorithm>
#include <utility>

#include "lab/cases/cases.hpp"

namespace bezant::lab {

namespace {

class MixedHistory {
public:
    /// The number decides what happens. The script's seed has no say in that.
    MixedHistory(Script& script, std::uint64_t number)
        : script_(script),
          choices_(number),
          has_peers_(script.history().setting.stage >= Stage::gossip) {
        Branch start{script.genesis(), {}};
        for (std::uint32_t i = 0; i < start.tip.transactions[0].outputs.size(); ++i)
            start.coins.push_back(coin_of(start.tip.transactions[0], i));
        branches_.push_back(std::move(start));
    }

    void write() {
        if (has_peers_) script_.connect_peers();
        while (branches_.size() <= 14) {
            script_.wait(3);
            make_payment();
            if (choices_.chance(2, 3)) make_block();
            if (!late_.empty() && choices_.chance(1, 3)) give_late_block();
            if (has_peers_) ask_something();
        }
        while (!late_.empty()) give_late_block();
        if (has_peers_) script_.request_all_blocks();
    }

private:
    struct Branch {
        Block tip;
        std::vector<OutPoint> coins;  ///< unspent, oldest first

        /// Returns false, and changes nothing, if the payment needs another coin.
        bool apply(const Transaction& payment) {
            const auto has = [&](const Input& input) {
                return std::ranges::count(coins, input.previous) > 0;
            };
            if (!std::ranges::all_of(payment.inputs, has)) return false;
            for (const Input& input : payment.inputs) std::erase(coins, input.previous);
            coins.insert(coins.end(), {coin_of(payment, 0), coin_of(payment, 1)});
            return true;
        }
    };

    /// Returns one of the newest branches after some more payments, which it adds to `taken`.
    Branch continued(Payments& taken) {
        Branch branch = branches_[branches_.size() - 1 -
                                  choices_.index_below(std::min<std::size_t>(3, branches_.size()))];
        for (const Transaction& payment : payments_) {
            if (choices_.chance(1, 2) && branch.apply(payment)) taken.push_back(payment);
        }
        return branch;
    }

    void make_payment() {
        Payments taken;
        std::vector<OutPoint> coins = continued(taken).coins;
        choices_.shuffle(coins);
        coins.resize(choices_.chance(1, 3) ? 2 : 1);
        // The fee makes each payment differ from all others.
        payments_.push_back(script_.payment(
            coins, static_cast<Person>(choices_.below(5)),
            [&](Transaction& t) { t.outputs[1].amount.value -= payments_.size(); }));
        if (has_peers_ && choices_.chance(3, 4)) script_.give(payments_.back());
    }

    void make_block() {
        Payments taken;
        Branch branch = continued(taken);
        branch.tip = script_.block(
            branch.tip, taken, [this](Block& b) { script_.claim_fees(b); },
            static_cast<Person>(choices_.below(5)));
        if (choices_.chance(1, 4))
            late_.push_back(branch.tip);
        else
            script_.give(branch.tip);
        branches_.push_back(std::move(branch));
        if (choices_.chance(1, 4))
            script_.give(branches_[1 + choices_.index_below(branches_.size() - 1)].tip);
    }

    void give_late_block() {
        script_.give(late_.back());
        late_.pop_back();
    }

    void ask_something() {
        switch (choices_.below(6)) {
            case 0:
                return script_.mine(false);
            case 1:
                return script_.add(Pay{script_.owner(Person::first), bezants(1 + choices_.below(9)),
                                       Amount{100'000}});
            case 2:
                return script_.add(
                    PeerConnects{script_.name(static_cast<Person>(choices_.below(4)))});
            default:
                return script_.give(choices_.pick(payments_));
        }
    }

    Script& script_;
    Random choices_;
    bool has_peers_;
    std::vector<Branch> branches_;
    Payments payments_;
    std::vector<Block> late_;
};

}  // namespace

void add_mixed_histories(Cases& cases, Stage stage) {
    if (stage < Stage::longest_chain) return;
    for (std::uint64_t i = 0; i < 5; ++i) {
        const std::uint64_t number = 10 * i + std::to_underlying(stage);
        cases.push_back(
            {"mixed_histories", [number](Script& s) { MixedHistory{s, number}.write(); }});
    }
}

}  // namespace bezant::lab
