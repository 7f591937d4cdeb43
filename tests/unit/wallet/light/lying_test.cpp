// SPDX-License-Identifier: Apache-2.0
// A light wallet with a server that lies, lags or is silent.
#include "tests/unit/wallet/light/light_world.hpp"

namespace bezant::light {
namespace {

/// Changes Eve's replies of one kind.
template <class Kind, class Change>
void lie_in(Host& host, const Change& change) {
    host.lie = [change](const Question&, Reply& reply) {
        if (auto* sent = std::get_if<Kind>(&reply)) change(*sent);
    };
}

/// Returns a payment of the wallet's first coin to its second address, without a signature.
Transaction forged_payment(const LightWorld& world) {
    const UnspentCoin coin = world.wallet->books().unspent().at(0);
    const auto path = world.wallet->keyring().path_of(coin.output.owner).value();
    return {.inputs = {{coin.outpoint, world.wallet->keyring().public_key(path), {}}},
            .outputs = {{bezants(99), mine_at(1)}},
            .lock_height = {}};
}

/// Ada and Eve have a chain of 20 blocks, of which the tenth pays 5 BZT to the wallet.
struct Lying : testing::Test {
    void prepare(const Parameters& rules) {
        world.hosts.at(ada).node = PlainNode{rules};
        world.node().gap = 10;
        world.node().mine_to(9);
        world.node().pay(mine_at(0), bezants(5));
        world.node().mine_to(20);
        world.set_clock_to(world.node());
        world.hosts.erase(eve);
        world.add_host(eve);
    }
    void SetUp() override { prepare(local_network()); }

    Host& liar() { return world.hosts.at(eve); }
    /// Returns the proof of a payment to the wallet in a block that has lost against this height's.
    ProvenPayment stale_payment(std::uint32_t height, std::uint32_t key) {
        PlainNode fork = world.node();
        fork.cut(height - 1);
        fork.pay(mine_at(key), bezants(99));
        fork.mine();
        return fork.proof_of(height, 1);
    }

    /// The wallet has only Eve. It must name her fault, and be right as soon as it has Ada, too.
    void expect_fault(const std::string& problem, bool stays = true) {
        world.watch = [this] {
            const auto real = world.recount(world.node(), world.node().chain.size());
            for (const TransactionId& id : world.confirmed())
                EXPECT_EQ(std::ranges::count(real, id), 1) << "false money is confirmed";
        };
        if (!world.wallet) world.join(KeyAge::used, 15, eve);
        world.settle();
        world.run_for(seconds(40));
        EXPECT_TRUE(world.problems().contains(problem)) << testing::PrintToString(world.problems());
        EXPECT_NE(world.state(), WalletState::up_to_date);

        world.use(ada);
        world.run_for(seconds(40));
        world.request_count = 0;
        world.watch = [&] {
            EXPECT_EQ(world.state(), WalletState::up_to_date);
            EXPECT_TRUE(!stays || world.problems().contains(problem));
        };
        world.run_for(seconds(60));
        EXPECT_LT(world.request_count, 100U);
        world.expect_recount();
        const std::size_t undone = world.node().mempool.size();
        ASSERT_TRUE(world.wallet->pay(order_of(bezants(1)), world.now));
        world.settle();
        world.run_for(seconds(1));
        EXPECT_EQ(world.node().mempool.size(), undone + 1);
    }
    void expect_of_eve(const std::string& kind) { expect_fault(kind + " " + eve); }

    LightWorld world;
};

TEST_F(Lying, AnInventedPayment) {
    ProvenPayment invented = world.node().proof_of(10, 1);
    invented.transaction = world.node().gift({{bezants(99), mine_at(0)}});
    lie_in<Payments>(liar(), [=](Payments& sent) { sent.payments = {invented}; });
    expect_of_eve("false_proof");
}

TEST_F(Lying, AChangedAmount) {
    lie_in<Payments>(liar(), [](Payments& sent) {
        sent.payments.at(0).transaction.outputs[0].amount = bezants(99);
    });
    expect_of_eve("false_proof");
}

TEST_F(Lying, ARewardThatPosesAsAPaymentToBeMature) {
    world.node().mine(mine_at(1));
    liar().node.hear(world.node());
    lie_in<Payments>(liar(), [](Payments& sent) { sent.payments.at(1).proof.position = 1; });
    expect_of_eve("false_proof");
}

TEST_F(Lying, AProofFromARecentStaleBlock) {
    lie_in<Payments>(
        liar(), [stale = stale_payment(19, 0)](Payments& sent) { sent.payments.push_back(stale); });
    expect_of_eve("stale_proof");
}

TEST_F(Lying, AProofFromABlockAboveTheTip) {
    lie_in<Payments>(
        liar(), [stale = stale_payment(21, 0)](Payments& sent) { sent.payments.push_back(stale); });
    expect_of_eve("stale_proof");
}

/// After a restart the wallet has no hash of block 5, and asks a new server for all payments.
struct LyingOfOldBlocks : Lying {
    void SetUp() override {
        Lying::SetUp();
        world.join(KeyAge::used);
        world.settle();
        world.wallet->source().remove_server(ada);
        world.use(eve);
        world.restart();
        ASSERT_FALSE(world.wallet->stored().chain.hash_at(Height{5}));
    }
};

TEST_F(LyingOfOldBlocks, AStaleBlockWithoutHeadersAfterIt) {
    lie_in<Payments>(liar(),
                     [stale = stale_payment(5, 0)](Payments& sent) { sent.payments = {stale}; });
    expect_of_eve("stale_proof");
}

TEST_F(LyingOfOldBlocks, AStaleBlockWithAForkOfItsOwn) {
    PlainNode fork = world.node();
    fork.cut(4);
    fork.pay(mine_at(0), bezants(99));
    fork.mine_to(20);
    liar().lie = [&](const Question& asked, Reply& reply) {
        if (std::holds_alternative<GetPayments>(asked)) reply = Payments{{fork.proof_of(5, 1)}};
        if (std::holds_alternative<GetHeaders>(asked))
            reply = fork.answer({fork.parameters.genesis_hash, asked});
    };
    expect_of_eve("stale_proof");
}

TEST_F(Lying, AHashAboveItsTarget) {
    lie_in<Headers>(liar(), [](Headers& sent) {
        BlockHeader& header = sent.headers.back();
        while (meets_target(block_hash(header), *target_from_compact(header.target)))
            ++header.nonce;
    });
    expect_of_eve("too_little_work");
}

TEST_F(Lying, ATargetThatIsTooEasy) {
    prepare(scheduled_network(TargetSchedule::asert));
    liar().node.parameters.genesis.header.target = liar().node.parameters.target_limit;
    liar().node.cut(17);
    liar().node.gap = 0;
    liar().node.pay(mine_at(0), bezants(99));
    liar().node.mine_to(19);
    expect_of_eve("too_little_work");
}

TEST_F(Lying, AValidChainWithLessWorkThanTheInvitation) {
    liar().node.cut(0);
    liar().node.pay(mine_at(0), bezants(99));
    liar().node.mine_to(14);
    liar().lie = [](const Question& asked, const Reply&) {
        EXPECT_FALSE(std::holds_alternative<GetPayments>(asked));
    };
    expect_fault("weak_chain", false);
    EXPECT_TRUE(world.problems().contains("weaker_chain " + eve));
}

TEST_F(Lying, ACheaperChainAfterARescan) {
    world.join(KeyAge::used, 0, eve);
    world.settle();
    liar().node.cut(0);
    liar().node.pay(mine_at(0), bezants(99));
    liar().node.mine_to(14);
    world.wallet->source().rescan();
    expect_fault("weak_chain", false);
}

TEST_F(Lying, RivalsInABlockAreNotStored) {
    world.join(KeyAge::used, 15, eve);
    world.settle();
    for (std::uint64_t units = 1; units <= 50; ++units)
        liar().node.mempool.push_back(world.node().gift({{Amount{units}, mine_at(1)}}));
    liar().node.mine();
    world.run_for(seconds(5));
    EXPECT_EQ(world.problems(), Names{"invalid_header " + eve});
    EXPECT_EQ(world.wallet->stored().payments.size(), 1U);
}

TEST_F(Lying, AChainWithoutTheInvitationsBlock) {
    liar().node.cut(0);
    liar().node.pay(mine_at(0), bezants(99));
    liar().node.mine_to(10);
    world.join(KeyAge::fresh, 15, eve);
    world.settle();
    EXPECT_EQ(world.state(), WalletState::unsure);
    EXPECT_EQ(world.balance(), WalletBalance{});
    EXPECT_FALSE(world.problems().empty());
}

TEST_F(Lying, OverdueBlocksThatCostNothing) {
    prepare(scheduled_network(TargetSchedule::realtime));
    world.join(KeyAge::used, 15, eve);
    world.settle();
    liar().node.gap = 400;
    liar().node.pay(mine_at(small_gap), bezants(99));
    liar().node.mempool.push_back(forged_payment(world));
    liar().node.mine_to(22);
    world.set_clock_to(liar().node);
    world.settle();
    EXPECT_EQ(world.balance(), (WalletBalance{bezants(5), {}, {}, bezants(99)}));
    EXPECT_EQ(world.wallet->keyring().keys().front().used, 1U);
    // The honest miners were slow, too.
    world.node().gap = 130;
    world.node().mine_to(26);
    expect_fault("cheap_blocks", false);
}

TEST_F(Lying, AnOverdueBlockCountsAfterAUsualOne) {
    prepare(scheduled_network(TargetSchedule::realtime));
    world.node().gap = 400;
    world.node().pay(mine_at(1), bezants(1));
    world.node().mine();
    world.set_clock_to(world.node());
    world.join(KeyAge::used);
    world.settle();
    EXPECT_EQ(world.balance(), (WalletBalance{bezants(5), {}, {}, bezants(1)}));
    world.node().gap = 10;
    world.node().mine();
    world.run_for(seconds(3));
    world.expect_recount();
    EXPECT_EQ(world.state(), WalletState::up_to_date);
    EXPECT_EQ(world.wallet->keyring().keys().front().used, 2U);
}

TEST_F(Lying, HeadersThatTrickleStopNoPaymentForLong) {
    world.join(KeyAge::used);
    world.settle();
    liar().delay = seconds(20);
    lie_in<Status>(liar(), [](Status& sent) {
        sent.work = Uint256{1'000'000};
        sent.tip.height = Height{500'000};
    });
    world.use(eve);
    world.run_for(seconds(65));
    EXPECT_EQ(world.state(), WalletState::up_to_date);
    EXPECT_EQ(world.problems(), Names{"withholds " + eve});
    EXPECT_TRUE(world.wallet->source().is_settled());
}

TEST_F(Lying, ANewClaimAfterEachBlockStopsFewPayments) {
    world.join(KeyAge::used);
    world.settle();
    liar().delay = seconds(5);
    liar().lie = [](const Question& asked, Reply& reply) {
        const auto* question = std::get_if<GetStatus>(&asked);
        if (question == nullptr || !question->seen) return;
        auto& sent = std::get<Status>(reply);
        sent.work = sent.work + Uint256{1};
        sent.tip.height = Height{500'000};
    };
    world.use(eve);
    int stopped = 0;
    for (int second = 0; second < 600; ++second) {
        if (second % 20 == 0) {
            world.node().mine();
            liar().node.hear(world.node());
        }
        world.run_for(seconds(1));
        stopped += world.state() == WalletState::up_to_date ? 0 : 1;
    }
    EXPECT_LT(stopped, 100);
}

TEST_F(Lying, ABlockFromTheFuture) {
    liar().node.gap = 10'000;
    liar().node.pay(mine_at(0), bezants(99));
    liar().node.mine();
    expect_of_eve("early_block");
}

TEST_F(Lying, AnotherNetwork) {
    liar().node = PlainNode{local_network(3)};
    expect_of_eve("other_network");
}

TEST_F(Lying, Silence) {
    liar().ignores = [](const Question&) { return true; };
    expect_of_eve("silent");
}

TEST_F(Lying, SilenceAboutPayments) {
    liar().ignores = [](const Question& asked) {
        return std::holds_alternative<GetPayments>(asked);
    };
    expect_of_eve("silent");
}

TEST_F(Lying, ARepliedKindThatWasNotAskedFor) {
    liar().lie = [](const Question&, Reply& reply) { reply = Accepted{}; };
    expect_of_eve("malformed");
}

TEST_F(Lying, WorkThatItNeverDelivers) {
    lie_in<Status>(liar(), [](Status& sent) {
        sent.work = Uint256{1'000'000};
        sent.tip.height = Height{500'000};
    });
    expect_of_eve("withholds");
}

TEST_F(Lying, WorkThatItClaimsAndTakesBack) {
    auto count = std::make_shared<std::uint64_t>();
    lie_in<Status>(liar(), [count](Status& sent) {
        sent.tip.hash.bytes[0] ^= 1U;  // so that it seems to have news
        if (++*count % 2 == 0) return;
        sent.work = Uint256{1'000'000 + *count};
        sent.tip.height = Height{500'000};
    });
    expect_of_eve("withholds");
}

TEST_F(Lying, EndlessPagesOfOnePayment) {
    lie_in<Payments>(
        liar(), [real = world.node().proof_of(10, 1)](Payments& sent) { sent = {{real}, false}; });
    expect_of_eve("malformed");
}

TEST_F(Lying, EndlessEmptyPages) {
    lie_in<Payments>(liar(), [](Payments& sent) { sent = {{}, false}; });
    expect_of_eve("malformed");
}

TEST_F(Lying, AnInventedSpendOfTheWalletsCoins) {
    world.join(KeyAge::used, 15, eve);
    world.settle();
    liar().node.mempool = {forged_payment(world)};
    world.watch = [&] { EXPECT_EQ(world.balance(), only_spendable(bezants(5))); };
    world.run_for(seconds(3));
    expect_of_eve("forged_payment");
}

TEST_F(Lying, AnInventedPaymentInItsMempoolIsNeitherSpentNorStored) {
    liar().node.pay(mine_at(1), bezants(99));
    world.join(KeyAge::used, 15, eve);
    world.settle();
    EXPECT_EQ(world.balance(), (WalletBalance{bezants(5), {}, {}, bezants(99)}));
    EXPECT_EQ(world.wallet->at(world.now).quote(order_of(bezants(6))).error(),
              SendError::insufficient_funds);
    world.restart();
    EXPECT_EQ(world.balance(), only_spendable(bezants(5)));
}

TEST_F(Lying, RivalsInItsMempool) {
    liar().node.mempool = {world.node().gift({{bezants(1), mine_at(1)}}),
                           world.node().gift({{bezants(2), mine_at(1)}})};
    expect_of_eve("malformed");
}

// Alone, these two cannot be told from honest servers.
TEST_F(Lying, ALaggingServerIsNamedBesideABetterOne) {
    liar().node.cut(8);
    world.join(KeyAge::used, 0, eve);
    world.use(ada);
    world.settle();
    world.expect_recount();
    EXPECT_EQ(world.state(), WalletState::up_to_date);
    ASSERT_EQ(world.problems(), Names{"lags " + eve});
    EXPECT_TRUE(world.wallet->source().problems(world.now)[0].text.contains("12 blocks behind"));

    world.hosts.at(ada).is_down = true;
    world.run_for(seconds(100));
    EXPECT_EQ(world.state(), WalletState::unsure);
    EXPECT_EQ(world.problems(), (Names{"lags " + eve, "silent " + ada}));
    liar().node.hear(world.node());
    world.run_for(seconds(3));
    EXPECT_EQ(world.state(), WalletState::up_to_date);
}

TEST_F(Lying, AServerThatLeavesPaymentsOutIsNamedBesideAnHonestOne) {
    lie_in<Payments>(liar(), [](Payments& sent) { sent = {}; });
    world.join(KeyAge::used, 0, eve);
    world.use(ada);
    world.settle();
    world.expect_recount();
    EXPECT_EQ(world.state(), WalletState::up_to_date);
    EXPECT_EQ(world.problems(), Names{"leaves_out " + eve});
    world.wallet->source().remove_server(ada);
    world.turn();
    world.restart();
    world.settle();
    EXPECT_EQ(world.state(), WalletState::unsure);
    EXPECT_EQ(world.problems(), Names{"leaves_out " + eve});
}

}  // namespace
}  // namespace bezant::light
