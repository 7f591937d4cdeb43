// SPDX-License-Identifier: Apache-2.0
// Node, terminal and phone live the same seeded history, and so does one file that changes between
// the first two. They decide alike, pay no order twice, and credit each request with its payments.
#include "tests/seeds.hpp"
#include "tests/unit/node/wallet/devices.hpp"

namespace bezant::node {
namespace {

class ModelLife {
public:
    ModelLife(Owner::Kind kind, std::uint64_t seed) : owner_(kind, 3 + seed % 5), random_(seed) {
        // Each payer gets a coin of her own, below the reach of any reorganisation.
        const test::Spend coin =
            test::coin_of(host_.parameters().genesis.transactions.front(),
                          static_cast<std::uint32_t>(3 + seed % 5), host_.stranger());
        purse_ = test::make_payment(
            {&coin, 1}, std::vector<Output>(90, {Amount{part + 1'000}, host_.stranger().owner}),
            host_.parameters());
        for (int i = 0; i < 4; ++i) host_.grow(host_.tip(), {purse_}, {});
    }

    /// Returns what was done and decided.
    std::string step() {
        const std::uint64_t choice = random_.below(40);
        if (choice < 13) return pay();
        if (choice < 17) return owner_.abandon(some_payment()) ? "abandoned" : "not abandoned";
        if (choice < 20) return request();
        if (choice < 25) return be_paid();
        if (choice < 27) return revive();
        if (choice < 29) return spend_elsewhere();
        if (choice < 30) return restore();
        if (choice < 35) {
            owner_.restart();
        } else if (choice < 37) {
            host_.mine();
        } else {
            owner_.undo(1 + random_.below(3));
        }
        return "event " + std::to_string(choice);
    }

    Shown check() {
        Shown shown = owner_.shown();
        const auto paid = paid_on(host_.tip());
        EXPECT_EQ(shown.requests.size(), requests_.size());
        for (const PublicKeyHash& address : requests_) {
            const std::size_t parts = paid.count(address);
            constexpr std::array states{"open ", "paid_in_part ", "paid ", "paid_more_than_once "};
            EXPECT_EQ(shown.requests[address],
                      states.at(std::min<std::size_t>(parts, 3)) +
                          (parts == 0 ? "" : to_text(Amount{parts * part})));
        }
        // A miner who has kept everything confirms what she can, on a fork of any shallow depth.
        std::vector<Transaction> offered;
        for (const TransactionId& id : made_)
            if (random_.chance(4, 5)) offered.push_back(owner_.seen.at(id));
        const BlockHash fork = host_.branches().ancestor(host_.tip(), random_.below(4));
        const auto at_worst = paid_on(host_.branches().grow(fork, offered, {}));
        for (Byte payee = 1; payee < next_payee_; ++payee)
            EXPECT_LE(at_worst.count({{payee}}), 1U) << int{payee};
        for (const auto& [id, payment] : owner_.seen) {
            const auto status = shown.statuses.find(id);
            if (status == shown.statuses.end() || status->second != "lost") continue;
            EXPECT_TRUE(host_.refusal_of(payment)) << "a valid payment is called lost";
        }
        return shown;
    }

private:
    static constexpr std::uint64_t part = 1'000'000;

    std::multiset<PublicKeyHash> paid_on(const BlockHash& tip) {
        std::multiset<PublicKeyHash> owners;
        for (const Block* block : host_.branches().chain(tip))
            for (const Transaction& payment : block->transactions)
                for (const Output& output : payment.outputs) owners.insert(output.owner);
        return owners;
    }
    TransactionId some_payment() {
        return made_.empty() ? TransactionId{}
                             : made_[made_.size() - 1 -
                                     random_.below(std::min<std::size_t>(made_.size(), 2))];
    }

    /// Odd payees are paid by an idempotency key, and even ones have asked for one payment.
    std::string pay() {
        if (orders_.empty() || random_.chance(1, 3)) orders_.push_back(next_payee_++);
        const Byte payee =
            orders_[orders_.size() - 1 - random_.below(std::min<std::size_t>(orders_.size(), 3))];
        SendOrder order = Owner::order(payee, bezants(1), std::to_string(payee));
        if (payee % 2 == 0) {
            order.requested = bezants(1);
            order.idempotency_key = "random-" + std::to_string(random_.next());
        }
        const auto paid = owner_.pay(order, random_.chance(1, 8));
        if (!paid) return "refused";
        if (std::ranges::count(made_, *paid) > 0) return "paid before";
        made_.push_back(*paid);
        return ++attempts_[payee] == 1 ? "paid" : "paid again";
    }
    std::string request() {
        requests_.push_back(owner_.request({.amount = Amount{2 * part}}));
        EXPECT_EQ(std::ranges::count(requests_, requests_.back()), 1);
        EXPECT_FALSE(paid_on(host_.tip()).contains(requests_.back()));
        return "requested";
    }
    std::string be_paid() {
        if (requests_.empty()) return "nothing";
        host_.grow(host_.tip(), {host_.passed_on(purse_, next_coin_++, random_.pick(requests_))},
                   {});
        return "received";
    }
    /// Somebody has kept a payment, and has it confirmed.
    std::string revive() {
        if (made_.empty()) return "nothing";
        host_.grow(host_.tip(), {owner_.seen.at(random_.pick(made_))}, {});
        return "mined an old payment";
    }
    /// Another device spends a coin of a waiting payment, in a block that stays.
    std::string spend_elsewhere() {
        if (made_.empty()) return "nothing";
        const OutPoint coin = owner_.seen.at(some_payment()).inputs.front().previous;
        if (coin.transaction != transaction_id(host_.parameters().genesis.transactions.front()))
            return "nothing";
        for (int i = 0; i < 4; ++i)
            host_.grow(host_.tip(),
                       {host_.paid_elsewhere({coin, {bezants(10), WalletHost::address(0)}})}, {});
        return "spent elsewhere";
    }
    /// The words know only confirmed payments (docs/wallet-reference.md, "Two devices").
    std::string restore() {
        for (int i = 0; i < 4; ++i) host_.mine();
        const auto paid = paid_on(host_.tip());
        std::erase_if(orders_,
                      [&](Byte payee) { return payee % 2 == 1 || !paid.contains({{payee}}); });
        requests_.clear();
        owner_.restore();
        return "restored";
    }

    Owner owner_;
    WalletHost& host_ = owner_.host;
    Random random_;
    Transaction purse_;
    std::uint32_t next_coin_ = 0;
    Byte next_payee_ = 1;
    std::vector<Byte> orders_;
    std::map<Byte, int> attempts_;
    std::vector<TransactionId> made_;
    std::vector<PublicKeyHash> requests_;
};

TEST(OneWalletModel, AllDevicesDecideAlikeAndRightly) {
    using enum Owner::Kind;
    std::set<std::string> unseen{"paid again", "paid before", "refused",
                                 "abandoned",  "restored",    "received"};
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(20) || !unseen.empty(); ++seed) {
        ASSERT_TRUE(unseen.empty() || seed < 4) << "no life has " << *unseen.begin();
        std::array<ModelLife, 4> lives{
            {{node, seed}, {terminal, seed}, {phone, seed}, {changing, seed}}};
        std::string story = "seed " + std::to_string(seed);
        for (int step = 0; step < 60; ++step) {
            const std::string done = lives[0].step();
            unseen.erase(done);
            SCOPED_TRACE(story += ", " + done);
            const Shown shown = lives[0].check();
            for (std::size_t i = 1; i < lives.size(); ++i) {
                ASSERT_EQ(lives.at(i).step(), done) << "device " << i;
                ASSERT_EQ(lives.at(i).check(), shown) << "device " << i;
            }
            ASSERT_FALSE(HasFailure());
        }
    }
}

}  // namespace
}  // namespace bezant::node
