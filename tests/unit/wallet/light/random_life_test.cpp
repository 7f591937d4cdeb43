// SPDX-License-Identifier: Apache-2.0
// A light wallet among honest servers, through all that a seed draws.
#include "tests/seeds.hpp"

#include <tuple>
#include "tests/unit/wallet/light/light_world.hpp"

namespace bezant::light {
namespace {

class RandomLife {
public:
    explicit RandomLife(std::uint64_t seed)
        : is_fresh_(seed % 2 == 0),
          world_(
              local_network(60, std::vector<Output>(is_fresh_ ? 0 : 2, {bezants(9), mine_at(0)})),
              seed) {
        // A quarter of the lives cross a checkpoint.
        world_.node().mine_to(seed % 8 < 2 ? 992 : 8);
        for (const std::string& url : urls_) world_.add_host(url);
        world_.join(is_fresh_ ? KeyAge::fresh : KeyAge::used, world_.node().height() - 2);
        world_.lost_in_hundred = seed % 3 * 5;
        world_.watch = [this] { check_moment(); };
    }

    void live() {
        for (int i = 0; i < 50 && !testing::Test::HasFailure(); ++i) {
            if (random_.chance(2, 3)) {
                change_ledger(world_.node(random_.pick(urls_)));
            } else {
                trouble();
            }
            world_.turn();
            for (std::uint64_t left = random_.below(12); left > 0; --left) world_.step();
        }
    }

    /// Ends all faults, and compares this wallet and one from its seed phrase with the recount.
    void heal() {
        world_.lost_in_hundred = 0;
        for (auto& [url, host] : world_.hosts) host.is_down = false;
        world_.use(ada);
        world_.wallet->source().wake();
        for (int round = 0; round < 2; ++round) {
            for (const std::string& url : urls_) world_.node().hear(world_.node(url));
            mine(world_.node());
            for (const std::string& url : urls_) world_.node(url).hear(world_.node());
            world_.turn();
            world_.run_for(seconds(5));
        }
        world_.expect_recount();
        EXPECT_EQ(world_.state(), WalletState::up_to_date);
        for (const std::string& name : world_.problems()) EXPECT_TRUE(name.starts_with("refuses"));
        expect_each_key_paid_once();

        world_.request_count = 0;
        world_.run_for(seconds(50));
        EXPECT_LE(world_.request_count, 3 * urls_.size());
        world_.join(KeyAge::used, world_.node().height());
        world_.settle();
        world_.expect_recount();
    }

private:
    void mine(PlainNode& node, std::optional<PublicKeyHash> miner = {}) {
        node.mine(miner);
        chains_.emplace(node.tip().hash, node);
    }

    void change_ledger(PlainNode& node) {
        const auto address = [&] {
            const auto made = world_.wallet->request({}, world_.now);
            return made ? made->owner : mine_at(0);
        };
        switch (random_.below(8)) {
            case 0:
            case 1:
                node.pay(address(), Amount{bezants(1).value + ++notes_});
                return;
            case 2:
                return mine(node, address());
            case 3:
                return reorganise(node);
            case 4:
                return pay();
            case 5:
                return mine(node);
            default:
                for (const std::string& url : urls_) node.hear(world_.node(url));
                mine(node);
                for (const std::string& url : urls_) world_.node(url).hear(node);
        }
    }

    void reorganise(PlainNode& node) {
        PlainNode fork = node;
        fork.cut(node.height() - static_cast<std::uint32_t>(random_.between(1, 7)));
        while (fork.height() <= node.height()) mine(fork);
        if (random_.chance(1, 3)) node = fork;  // its payments are gone
        node.hear(fork);
    }

    // Each key has an amount of its own, by which the chain shows how often it was paid.
    void pay() {
        const std::uint64_t key = random_.below(6);
        const auto receipt =
            world_.wallet->pay(order_of(Amount{30'000'000 + key}, std::to_string(key)), world_.now);
        if (receipt && random_.chance(1, 4))
            std::ignore = world_.wallet->abandon(receipt->payment, world_.now);
    }

    void expect_each_key_paid_once() {
        std::set<Amount> paid;
        for (const auto& [outpoint, coin] : world_.node().coins(true)) {
            if (coin.output.owner != order_of({}).outputs[0].owner) continue;
            EXPECT_TRUE(paid.insert(coin.output.amount).second);
        }
    }

    void trouble() {
        const std::string& url = random_.pick(urls_);
        switch (random_.below(8)) {
            case 0:
            case 1:
                return world_.restart(random_.chance(3, 4));
            case 2:
                world_.now = world_.now + seconds(random_.between(1, 5'000));
                if (random_.chance(1, 2)) world_.wallet->source().wake();
                return;
            case 3:
                world_.hosts.at(url).is_down = random_.chance(1, 2);
                return;
            case 4:
                return world_.wallet->source().remove_server(url);
            default:
                return world_.use(url);
        }
    }

    // Books that were updated in place equal new ones, which are told what the mempools hold.
    void compare_with_new_books() const {
        const LightWallet& own = *world_.wallet;
        const WalletBooks& books = own.books();
        MempoolReports reports;
        for (const PaymentFacts& payment : books.graph().all())
            if (books.ledger().holds(payment.id)) reports.waiting.push_back(&payment.transaction);
        LightLedger twin{own.stored(), own.keyring()};
        twin.update(reports, false, world_.now);
        if (own.source().state(world_.now) != WalletState::up_to_date ||
            own.source().progress().scanned != own.stored().chain.tip().height())
            return;
        EXPECT_EQ(books.balance(), twin.books().balance());
        EXPECT_EQ(books.unspent(), twin.books().unspent());
        EXPECT_EQ(books.own_payments().size(), twin.books().own_payments().size());
        ASSERT_EQ(books.graph().all().size(), twin.books().graph().all().size());
        for (const PaymentFacts& payment : books.graph().all())
            EXPECT_EQ(books.status_of(&payment),
                      twin.books().status_of(twin.books().graph().find(payment.id)));
        const auto sums_of = [&](WalletBooks& each) {
            std::vector<std::tuple<Amount, Amount, RequestState, std::size_t>> sums;
            for (const RequestReport& report :
                 UserWallet{each, own.keyring(), own.stored().records, {}}.requests())
                sums.emplace_back(report.received, report.waiting, report.state,
                                  report.payments.size());
            return sums;
        };
        EXPECT_EQ(sums_of(own.books()), sums_of(twin.books()));
    }

    // Whatever is confirmed is on the wallet's chain. If it is up to date, nothing before that
    // chain's last block is missing. No honest server is called a liar.
    void check_moment() {
        compare_with_new_books();
        for (const Problem& each : world_.wallet->source().problems(world_.now)) {
            EXPECT_FALSE(is_lie(each.kind) || each.kind == ProblemKind::leaves_out ||
                         each.kind == ProblemKind::malformed)
                << each.text;
        }
        const auto found = chains_.find(world_.wallet->stored().chain.tip().hash);
        if (found == chains_.end()) return;
        const PlainNode& truth = found->second;
        const std::vector<TransactionId> shown = world_.confirmed();
        const auto all = world_.recount(truth, truth.chain.size());
        for (const TransactionId& id : shown) EXPECT_EQ(std::ranges::count(all, id), 1);
        if (world_.state() != WalletState::up_to_date || shown.size() == all.size()) return;
        for (const TransactionId& id : world_.recount(truth, truth.height()))
            EXPECT_EQ(std::ranges::count(shown, id), 1);
    }

    std::vector<std::string> urls_{ada, "http://bob", "http://cy"};
    bool is_fresh_;
    LightWorld world_;
    Random& random_ = world_.random;
    std::map<BlockHash, PlainNode> chains_;  ///< by their tips
    std::uint64_t notes_ = 0;
};

TEST(RandomLife, AWalletEqualsTheRecountOfTheBestChain) {
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(40) && !HasFailure(); ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        RandomLife life{seed};
        life.live();
        life.heal();
    }
}

}  // namespace
}  // namespace bezant::light
