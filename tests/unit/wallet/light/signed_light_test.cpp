// SPDX-License-Identifier: Apache-2.0
// A light wallet on a signed network, and servers that have any amount of work, but no quorum.
#include "core/ledger/parameters_codec.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/wallet/light/light_world.hpp"

namespace bezant::light {

namespace {

using Voters = std::vector<std::size_t>;

const test::Person& signer_number(std::size_t number) {
    static const std::array all{test::Person{"a"}, test::Person{"b"}, test::Person{"c"},
                                test::Person{"d"}, test::Person{"e"}};
    return all.at(number);
}

Signers signer_list(const Voters& numbers) {
    Signers keys;
    for (const std::size_t each : numbers) keys.push_back(signer_number(each).public_key);
    return keys;
}

Parameters network_of_four_signers() {
    Parameters rules = local_network();
    const std::vector<Output> allocation = rules.genesis.transactions.front().outputs;
    set_signers(rules, signer_list({0, 1, 2, 3}));
    set_genesis(rules, rules.genesis.header.time, rules.first_target(), allocation);
    return rules;
}

/// Ada and Eve serve chains with whatever certificates a test makes.
class SignedWorld : public LightWorld {
public:
    explicit SignedWorld(std::uint64_t seed = 1) : LightWorld(network_of_four_signers(), seed) {
        add_host(eve);
        for (const std::string& url : {ada, eve})
            hosts.at(url).lie = [this, url](const Question& question, Reply& reply) {
                complete(url, question, reply);
            };
    }

    /// Adds a block of the mempool. The voters sign for the first positions of the list.
    Certificate& sign(const std::string& url, const Voters& voters, const Voters& list = {},
                      bool is_forced = false) {
        PlainNode& server = node(url);
        Certificate made{
            {epochs_of(url).current().id, {next(server.tip().height()), {}}, signer_list(list)}};
        if (is_forced) made.decision.kept = {server.tip().name()};
        server.mine();
        Block block = server.chain.back()->block;
        server.chain.pop_back();
        block.header.nonce = 0;
        bind_block(block, made.decision);
        server.append(block);
        for (std::size_t i = 0; i < voters.size(); ++i)
            made.votes[i] = signer_number(voters[i]).key.sign(vote_message(made.decision).view());
        return certificates_[made.decision.block.hash] = made;
    }

    /// Lets all servers say where a signer serves wallets from now on.
    void announce(std::size_t signer, const std::string& url) {
        notices_.push_back(ServerNotice::signed_by(
            signer_number(signer).key, node().parameters.genesis_hash, notices_.size() + 1, url));
    }

    [[nodiscard]] Names servers() const {
        Names urls;
        for (const KnownServer& each : wallet->stored().servers) urls.insert(each.url);
        return urls;
    }

    Epochs epochs_of(const std::string& url) {
        if (url == eve && eves_claim) return *eves_claim;
        Epochs epochs{node().parameters};
        for (const auto& each : node(url).chain) epochs.add(certificates_[each->checkpoint.hash]);
        return epochs;
    }

    std::optional<Epochs> eves_claim;  ///< what she names, instead of the epochs of her chain

private:
    void complete(const std::string& url, const Question& question, Reply& reply) {
        if (std::holds_alternative<GetServers>(question)) reply = Servers{notices_};
        if (auto* headers = std::get_if<Headers>(&reply);
            headers != nullptr && !headers->headers.empty())
            headers->certificate = certificates_.at(block_hash(headers->headers.back()));
        auto* const status = std::get_if<Status>(&reply);
        if (status == nullptr) return;
        status->signing = Status::Signing{.handovers = epochs_of(url).handovers()};
        for (const Certificate& shown : std::get<GetStatus>(question).shown.value().certificates) {
            if (const std::uint32_t at = shown.decision.block.height.value;
                at <= node(url).height())
                status->signing->evidence.push_back(
                    certificates_.at(node(url).chain[at]->checkpoint.hash));
        }
    }

    std::map<BlockHash, Certificate> certificates_;
    std::vector<ServerNotice> notices_;
};

/// Eve has two keys of the four, and one of her own.
void forge_block(SignedWorld& world, const Certificate& honest) {
    Random& random = world.random;
    const std::array<Voters, 5> voters{{{}, {0, 1}, {0, 1, 1}, {0, 1, 4, 4}, {4}}};
    const std::uint64_t trick = random.below(10);
    if (trick == 0) return void(world.sign(eve, {4}, {4}, true));
    Certificate& made = world.sign(eve, random.pick(voters), trick == 1 ? Voters{4} : Voters{});
    if (trick == 2) made.votes = honest.votes;
    if (trick == 3) made = honest;
}

TEST(SignedLightWallets, AServerWithAnyWorkButNoQuorumConfirmsNothing) {
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(200) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        SignedWorld world{seed};
        world.node().pay(mine_at(0), bezants(1));
        const Certificate honest = world.sign(ada, {0, 1, 2});
        if (world.random.chance(1, 2)) world.node(eve) = world.node();
        world.node(eve).pay(mine_at(1), bezants(50));
        for (auto left = world.random.between(1, 4); left > 0; --left) forge_block(world, honest);
        while (seed % 20 == 0 && world.node(eve).height() < 300) world.sign(eve, {});
        world.watch = [&] { EXPECT_LE(world.balance().spendable, bezants(1)); };
        world.join(KeyAge::fresh, 0, eve);
        world.run_for(seconds(20));
        EXPECT_NE(world.state(), WalletState::up_to_date);
        world.use(ada);
        world.run_for(seconds(20));
        world.expect_recount();
    }
}

TEST(SignedLightWallets, WhoseServersAreOffKeepOnlyWhatSignersHaveSignedOfALinksServers) {
    const std::string ben = "http://ben";
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(100) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        SignedWorld world{seed};
        world.node().pay(mine_at(0), bezants(1));
        world.sign(ada, {0, 1, 2});
        world.join(KeyAge::fresh);
        world.settle();
        // While the wallet is away, the key 4 becomes a signer: by a quorum, by force, or by two
        // keys.
        const std::uint64_t way = world.random.below(3);
        world.sign(ada,
                   way == 0   ? Voters{0, 1, 2}
                   : way == 1 ? Voters{4}
                              : Voters{0, 1},
                   {4}, way == 1);
        world.node(eve) = world.node();
        world.add_host(ben).lie = world.hosts.at(ada).lie;
        world.announce(4, ben);
        world.announce(3, "http://retired");
        std::size_t asked = 0;
        world.hosts.at(eve).ignores = [&](const Question& question) {
            const auto* const status = std::get_if<GetStatus>(&question);
            EXPECT_TRUE(status != nullptr ? status->owners.empty()
                                          : std::holds_alternative<GetServers>(question));
            return ++asked == 0;
        };
        const bool is_off = world.random.chance(3, 4);
        if (is_off && world.random.chance(1, 2))
            world.hosts.at(ada).is_down = true;
        else if (is_off)
            world.hosts.at(ada).ignores = [](const Question&) { return true; };
        if (!is_off && way != 0) continue;
        world.restart();
        Link link = world.wallet->source().invitation(ada);
        link.further_servers = {eve};
        world.wallet->source().note_leads(link);
        world.turn();
        world.run_for(seconds(4));
        EXPECT_EQ(asked > 0, is_off);
        EXPECT_EQ(world.servers(), (way == 0 ? Names{ada, ben} : Names{ada}));
        EXPECT_EQ(world.state() == WalletState::up_to_date, way == 0);
    }
}

TEST(SignedLightWallets, FollowAHandoverAndAreNotStoppedByItsRetiredKeys) {
    SignedWorld world;
    world.join(KeyAge::fresh);
    world.sign(ada, {0, 1, 2}, {4});
    world.node().pay(mine_at(0), bezants(1));
    world.sign(ada, {4});
    world.settle();
    world.restart();
    world.node(eve).pay(mine_at(1), bezants(50));
    for (int block = 0; block < 5; ++block) world.sign(eve, {0, 1, 2});
    world.use(eve);
    world.run_for(seconds(20));
    world.sign(ada, {4});
    world.run_for(seconds(20));
    world.expect_recount();
    EXPECT_EQ(world.problems(), (Names{"old_conflict", "other_chain " + eve}));
}

// Eve's handover replaces a block of the wallet, but her new list signs on top of the wallet's tip.
TEST(SignedLightWallets, AServerHidThatItsHandoverUndoesAPayment) {
    for (const bool is_forced : {true, false}) {
        for (std::uint32_t replaced = 1; replaced <= 3; ++replaced) {
            SCOPED_TRACE(testing::Message{} << is_forced << ' ' << replaced);
            SignedWorld world;
            for (std::uint32_t height = 1; height <= 3; ++height) {
                if (height == replaced) world.node(eve) = world.node();
                world.node().pay(mine_at(height), bezants(1));
                world.sign(ada, {0, 1, 2});
            }
            world.join(KeyAge::used);
            world.settle();
            world.sign(eve, is_forced ? Voters{4} : Voters{0, 1, 2}, {4}, is_forced);
            world.eves_claim = world.epochs_of(eve);
            world.node(eve) = world.node();
            world.sign(eve, {4});
            world.use(eve);
            Synchronizer& source = world.wallet->source();
            source.consider(epoch_name(world.epochs_of(eve).current().id));
            world.run_for(seconds(20));
            EXPECT_FALSE(source.handover());
            EXPECT_EQ(source.progress().checked, Height{3});
        }
    }
}

TEST(SignedLightWallets, SeeASaleThatFollowsAnotherAtOnce) {
    SignedWorld world;
    world.join(KeyAge::fresh);
    world.run_for(seconds(5));
    for (std::uint32_t sale = 1; sale <= 10; ++sale) {
        world.node().pay(mine_at(0), bezants(1));
        world.sign(ada, {0, 1, 2});
        world.run_for(milliseconds(300));
        EXPECT_EQ(world.confirmed().size(), sale);
    }
}

TEST(SignedLightWallets, AskOnceASecondWhileBlocksAreOfOthersOrRepliesAreEmpty) {
    for (const bool has_blocks : {true, false}) {
        SignedWorld world;
        world.hosts.at(ada).can_wait = has_blocks;
        world.node().pay(mine_at(0), bezants(1));
        world.sign(ada, {0, 1, 2});
        world.join(KeyAge::used);
        world.run_for(seconds(5));
        const std::size_t before = world.request_count;
        for (int tenth = 0; tenth < 100; ++tenth) {
            if (has_blocks) world.sign(ada, {0, 1, 2});
            world.run_for(milliseconds(100));
        }
        EXPECT_LE(world.request_count - before, has_blocks ? 3 * 11 : 11);
    }
}

/// A wallet that was just paid 1 BZT, and so asks Ada for News.
struct Bar : SignedWorld {
    explicit Bar(std::uint64_t seed = 1, bool has_news = true) : SignedWorld(seed) {
        set_clock_to(node());
        for (auto& [url, host] : hosts) host.is_before_news = !has_news;
        node().pay(mine_at(0), bezants(1));
        sign(ada, {0, 1, 2});
        node(eve) = node();
        join(KeyAge::used);
        run_for(seconds(5));
    }

    /// Lets Ada change her replies of one kind, also within News.
    template <class Kind, class Change>
    void falsify(const Change& change) {
        hosts.at(ada).lie = [honest = hosts.at(ada).lie, change](const Question& question,
                                                                 Reply& reply) {
            honest(question, reply);
            if (std::holds_alternative<Kind>(reply)) change(reply);
        };
    }
    /// Returns how many requests the wallet has sent within 0.3 s of the sale.
    std::size_t sell(const Voters& voters = {0, 1, 2}) {
        const std::size_t before = request_count;
        node().pay(mine_at(0), bezants(1));
        sign(ada, voters);
        run_for(milliseconds(300));
        return request_count - before;
    }
};

TEST(NewsInOneReply, ProvesASaleAndAnOlderServerIsAskedThreeTimes) {
    for (const bool has_news : {true, false}) {
        Bar bar{1, has_news};
        for (int sale = 0; sale < 3; ++sale) EXPECT_EQ(bar.sell(), has_news ? 1 : 3);
        EXPECT_EQ(bar.problems(), Names{});
        EXPECT_EQ(bar.state(), WalletState::up_to_date);
        bar.expect_recount();
    }
}

TEST(NewsInOneReply, IsAskedForOnlyWhileAPaymentIsExpected) {
    Bar bar;
    bar.run_for(seconds(630));
    EXPECT_EQ(bar.sell(), 3);
    ASSERT_TRUE(bar.wallet->request({.is_standing = true}, bar.now));
    bar.run_for(seconds(630));
    EXPECT_EQ(bar.sell(), 1);
}

// New keys are paid, pages are incomplete, the signers change, and Eve is faster or slower.
TEST(NewsInOneReply, LeavesTheWalletAsSingleRepliesDo) {
    const auto life = [](std::uint64_t seed, bool has_news) {
        Bar bar{seed, has_news};
        bar.use(eve);
        Random events{seed};
        std::uint32_t key = 0;
        for (int block = 0; block < 12; ++block) {
            for (auto left = events.below(5); left > 0; --left) {
                key += static_cast<std::uint32_t>(events.below(3));
                bar.node().pay(mine_at(key), bezants(1));
            }
            bar.sign(ada, {0, 1, 2}, events.chance(1, 8) ? Voters{0, 1, 2, 4} : Voters{});
            if (events.chance(2, 3)) bar.node(eve) = bar.node();
            bar.hosts.at(ada).delay = milliseconds(static_cast<std::int64_t>(events.below(1'000)));
            bar.run_for(milliseconds(static_cast<std::int64_t>(events.below(1'500))));
        }
        bar.node(eve) = bar.node();
        bar.run_for(seconds(40));
        bar.expect_recount();
        EXPECT_EQ(bar.problems(), Names{});
        return encoded(bar.wallet->stored());
    };
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(20) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        EXPECT_TRUE(life(seed, true) == life(seed, false));
    }
}

TEST(NewsInOneReply, AnswersForNoKeyThatItsRequestHasNotNamed) {
    Bar bar;
    bar.node().pay(mine_at(small_gap + 2), bezants(1));
    bar.sign(ada, {0, 1, 2});
    bar.run_for(seconds(5));
    ASSERT_EQ(bar.confirmed().size(), 1);
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): the keys grow while the request waits
    auto& keyring = const_cast<keys::Keyring&>(bar.wallet->keyring());
    bar.falsify<Status>([&](Reply&) { keyring.mark_used(mine_at(small_gap)); });
    bar.sign(ada, {0, 1, 2});
    bar.run_for(seconds(5));
    EXPECT_EQ(bar.confirmed().size(), 2);
}

TEST(NewsInOneReply, ConfirmsNothingWithoutAProofAndThePresentSigners) {
    const std::map<std::string, std::function<void(Bar&)>> tricks{
        {"false_proof " + ada,
         [](Bar& bar) {
             bar.falsify<Payments>([](Reply& reply) {
                 for (ProvenPayment& each : std::get<Payments>(reply).payments)
                     each.proof.siblings.front() = {};
             });
             bar.sell();
         }},
        {"false_certificate " + ada,
         [](Bar& bar) {
             bar.sign(ada, {0, 1, 2}, {4});
             bar.run_for(seconds(5));
             bar.sell();  // the retired keys sign
         }},
        {"other_signers " + ada,
         [](Bar& bar) {
             bar.sign(ada, {4}, {4}, true);
             bar.sell({4});
         }},
        {"conflict", [](Bar& bar) {  // restored signers have overtaken the wallet
             bar.node().cut(0);
             bar.sign(ada, {0, 1, 2});
             bar.node().pay(mine_at(0), bezants(1));
             const Certificate made = bar.sign(ada, {0, 1, 2});
             const ProvenPayment proof = bar.node().proof_of(2, 1);
             bar.falsify<Status>([=, is_first = std::make_shared<bool>(true)](Reply& reply) {
                 if (std::exchange(*is_first, false))
                     reply = News{{{proof}}, {{proof.header}, made}, std::get<Status>(reply)};
             });
         }}};
    for (const auto& [problem, trick] : tricks) {
        Bar bar;
        trick(bar);
        bar.run_for(seconds(5));
        EXPECT_EQ(bar.confirmed().size(), 1) << problem;
        EXPECT_EQ(bar.problems(), Names{problem});
    }
}

/// A wallet with 1 BZT, whose owner has chosen Ada. It has added Eve's server for the second
/// signer.
struct SignersServers : testing::Test {
    SignersServers() {
        world.node().pay(mine_at(0), bezants(1));
        world.sign(ada, {0, 1, 2});
        world.node(eve) = world.node();
        world.announce(1, eve);
        world.join(KeyAge::used);
        world.run_for(seconds(10));
        EXPECT_EQ(world.servers(), (Names{ada, eve}));
    }

    SignedWorld world;
};

TEST_F(SignersServers, AnEmptyNoticeTakesOneAway) {
    world.announce(1, "");
    world.run_for(seconds(400));
    EXPECT_EQ(world.servers(), Names{ada});
}

TEST_F(SignersServers, TheLastOneThatWorksStaysUntilAnotherDoes) {
    world.hosts.at(ada).is_down = true;
    world.announce(1, "");
    world.run_for(seconds(400));
    EXPECT_EQ(world.servers(), (Names{ada, eve}));
    EXPECT_EQ(world.state(), WalletState::up_to_date);
    world.hosts.at(ada).is_down = false;
    world.run_for(seconds(400));
    EXPECT_EQ(world.servers(), Names{ada});
}

TEST_F(SignersServers, AnAbandonedPaymentComesBackWhileOneIsOff) {
    world.hosts.at(eve).is_down = true;
    world.hosts.at(ada).is_down = true;
    const Receipt paid = world.wallet->pay(order_of(Amount{50'000}), world.now).value();
    const Transaction payment = world.wallet->stored().payments.at(paid.payment).transaction;
    ASSERT_TRUE(world.wallet->abandon(paid.payment, world.now));
    world.turn();
    world.restart();
    world.node().mempool = {payment};
    world.hosts.at(ada).is_down = false;
    world.run_for(seconds(10));
    EXPECT_EQ(world.status_of(paid.payment), PaymentStatus::waiting);
}

TEST(SignedLightWallets, StopAtAConflictUntilTheirOwnerAcceptsAnEpochByItsName) {
    SignedWorld world;
    const TransactionId undone = world.node().pay(mine_at(0), bezants(1));
    world.sign(ada, {0, 1, 2});
    world.node(eve).pay(mine_at(0), bezants(2));
    world.sign(eve, {0, 1, 2, 3}).votes.erase(2);
    world.join(KeyAge::fresh);
    world.settle();
    world.use(eve);
    world.run_for(seconds(20));
    world.sign(ada, {0, 1, 2});
    world.sign(eve, {4}, {4}, true);
    world.restart();
    Synchronizer& source = world.wallet->source();
    source.consider(std::string(32, '0'));
    world.settle();
    EXPECT_EQ(source.proof().value().culprits(), signer_list({0, 1}));
    EXPECT_EQ(source.progress().checked, Height{1});
    EXPECT_FALSE(source.handover());
    source.consider(epoch_name(world.epochs_of(eve).current().id));
    world.settle();
    EXPECT_EQ(source.handover().value().undone, std::vector{undone});
    EXPECT_FALSE(source.accept_handover(0));
    EXPECT_EQ(world.balance().spendable, bezants(1));
    ASSERT_TRUE(source.accept_handover(1));
    world.settle();
    EXPECT_EQ(world.balance().spendable, bezants(2));
}

}  // namespace

}  // namespace bezant::light
