// SPDX-License-Identifier: Apache-2.0
// When a server of a signed network answers a request for news.
#include <cstring>

#include "core/ledger/parameters_codec.hpp"
#include "node/driver/signing_files.hpp"
#include "node/serving/news_watch.hpp"
#include "tests/unit/node/serving/served_node.hpp"

namespace bezant::test {
namespace {

using serving::Clock;
using serving::RecentOwners;
using namespace std::chrono_literals;

std::vector<PublicKeyHash> owners_from(std::size_t first, std::size_t count = 1) {
    std::vector<PublicKeyHash> owners(count);
    for (PublicKeyHash& owner : owners) {
        std::memcpy(owner.bytes.data(), &first, sizeof(first));
        ++first;
    }
    return owners;
}

TEST(RecentOwners, AreThoseOfTheNewestBlocksWithinTheLimits) {
    RecentOwners recent{Height{0}};
    for (std::size_t height = 1; height <= 70; ++height) recent.add_block(owners_from(height, 2));
    EXPECT_FALSE(recent.knows_above(Height{5}));
    EXPECT_TRUE(recent.knows_above(Height{6}));
    EXPECT_FALSE(recent.concerns(owners_from(6), Height{0}));
    EXPECT_TRUE(recent.concerns(owners_from(7), Height{6}));
    EXPECT_FALSE(recent.concerns(owners_from(7), Height{7}));
    recent.add_block(owners_from(0, serving::recent_owners_max + 1));
    EXPECT_EQ(recent.tip(), Height{71});
    EXPECT_FALSE(recent.knows_above(Height{70}));
    EXPECT_FALSE(recent.concerns(owners_from(0, 100), Height{0}));
}

/// A wallet with the owner 1 has block 5, and has asked at the time 100 s.
struct NewsTiming : testing::Test {
    static BlockName block(Byte height) { return {Height{height}, BlockHash{{height}}}; }

    void add_block_of(std::size_t owner) {
        recent.add_block(owners_from(owner));
        status.tip = block(static_cast<Byte>(recent.tip().value));
    }
    serving::Hold hold(Clock::duration after = {}) {
        return timing.hold(question, status, told, recent, asked_at + after);
    }
    bool answers() { return hold().end <= asked_at; }

    Clock::time_point asked_at{100s};
    serving::NewsTiming timing{asked_at};
    RecentOwners recent{Height{5}};
    std::vector<TransactionId> told;
    light::GetStatus question{
        {block(5), block(0)}, owners_from(1), {{block(5).hash, light::digest_of({})}}};
    light::Status status{block(5), {}, 0, 0, {}, light::Status::Signing{}};
};

TEST_F(NewsTiming, BlocksOfOthersWaitForASecondAndAnOwnOneDoesNot) {
    EXPECT_EQ(hold().end, asked_at + 20s);
    EXPECT_EQ(hold().end_after_block, asked_at + 1s);
    add_block_of(2);
    EXPECT_EQ(hold(500ms).end, asked_at + 1s);
    add_block_of(1);
    add_block_of(2);
    EXPECT_TRUE(answers());
}

TEST_F(NewsTiming, AStreamOfPaymentsDoesNotProlongTheWaitForTheirBlock) {
    told.push_back(TransactionId{{1}});
    EXPECT_EQ(hold(5s).end, asked_at + 5100ms);
    told.push_back(TransactionId{{2}});
    EXPECT_EQ(hold(5050ms).end, asked_at + 5100ms);
}

TEST_F(NewsTiming, AnythingUnusualIsToldAtOnce) {
    add_block_of(2);
    const auto usual = std::tuple{question, status, recent};
    const std::vector<std::function<void()>> changes{
        [&] { status.signing.reset(); },
        [&] { status.signing.value().handovers.emplace(); },
        [&] { status.signing.value().is_disputed = true; },
        [&] { status.shared = 1; },
        [&] { status.tip = block(7); },
        [&] { question.seen.reset(); },
        [&] { question.seen.value().tip = block(4).hash; },
        [&] { question.seen.value().waiting = light::digest_of({TransactionId{}}); },
        [&] { recent = RecentOwners{Height{6}}; }};
    for (std::size_t i = 0; i < changes.size(); ++i) {
        std::tie(question, status, recent) = usual;
        EXPECT_FALSE(answers());
        changes[i]();
        EXPECT_TRUE(answers()) << i;
    }
}

/// A node of a network with one signer.
class SignedNews : public ServedNode {
protected:
    void start_as_signer(bool signs = true) {
        const auto key = folder.path() / "own.key";
        Parameters& rules = options.parameters;
        const std::vector<Output> coins = rules.genesis.transactions.front().outputs;
        set_signers(
            rules,
            {SigningKey::from_seed(node::load_or_make_signing_key(key).value()).public_key()});
        set_genesis(rules, rules.genesis.header.time, rules.first_target(), coins);
        if (signs) options.signing_key = key;
        start();
    }
    /// Returns when the payment is in a block.
    void pay(const Person& payee) {
        const Height height = next(chain().height());
        node->handle(PaymentSubmitted{node->add_transaction(payment_to(payee.owner))});
        EXPECT_TRUE(run_until(loop, [&] { return chain().height() == height; }));
    }
    [[nodiscard]] light::GetStatus news_for(const Person& person) const {
        return {{tip(), block_at(0)},
                {person.owner},
                {{tip().hash, light::digest_of({})}},
                {{Epochs{options.parameters}.current().id, {}}}};
    }
    WalletCall& await(const light::GetStatus& question) {
        const std::size_t before = server->counts().waiting;
        WalletCall& call = send(question);
        EXPECT_TRUE(run_until(loop, [&] { return server->counts().waiting > before; }));
        return call;
    }
    /// Returns for each waiter, in their order, whether the change ends its wait of an hour.
    std::vector<bool> woken_by(const TipChange& change, serving::NewsWatch& watch) {
        const auto far = Clock::now() + 1h;
        std::vector<bool> woken;
        std::list<serving::NewsWatch::Waiter> waiters;
        for (const Person* each : {&ben, &cy})
            waiters.emplace_back(watch, std::span{&each->owner, 1}, std::vector<TransactionId>{},
                                 serving::Hold{far, far});
        watch.noticed(TipMoved{change, PoolChange{}}, node->now());
        for (auto& waiter : waiters) {
            serving::Pause pause{loop.get_executor()};
            bool is_done = false;
            node::spawn(loop.get_executor(), wait(waiter, pause, is_done));
            loop.restart();
            loop.poll();
            woken.push_back(is_done);
            pause.abandon();
            EXPECT_TRUE(run_until(loop, [&] { return is_done; }));
        }
        return woken;
    }
    static node::Task<> wait(serving::NewsWatch::Waiter& waiter, serving::Pause& pause,
                             bool& is_done) {
        co_await waiter.wait(pause);
        is_done = true;
    }
};

TEST_F(SignedNews, BlocksOfOthersAreToldAfterASecondOnWakingAndOnArrival) {
    start_as_signer();
    const light::GetStatus question = news_for(cy);
    for (const bool is_waiting : {true, false}) {
        const auto start = Clock::now();
        const WalletCall& call = is_waiting ? await(question) : send(question);
        if (is_waiting) pay(ben);
        EXPECT_EQ(std::get<light::Status>(reply_of(call)).tip, tip());
        EXPECT_GE(Clock::now() - start, 1s);
        EXPECT_LT(Clock::now() - start, 19s) << "only its time limit has ended it";
    }
}

TEST_F(SignedNews, AnOwnBlockOrARestartIsToldInTheFirstTurn) {
    start_as_signer();
    const light::GetStatus of_ben = news_for(ben);
    const light::GetStatus of_cy = news_for(cy);
    pay(ben);
    EXPECT_EQ(ask<light::Status>(of_ben).tip, tip());
    EXPECT_EQ(server->counts().answered, 1);
    start();
    EXPECT_EQ(ask<light::Status>(of_cy).tip, tip());
    EXPECT_EQ(server->counts().answered, 1);
}

TEST_F(SignedNews, ABlockWakesItsOwnersWithoutTheMempoolAndAnUndoneOneWakesAll) {
    start_as_signer();
    serving::NewsWatch watch{loop.get_executor(), *node};
    watch.close();  // it hears only what the test tells it
    const BlockIndex first = chain().tip();
    pay(ben);
    const BlockIndex second = chain().tip();
    EXPECT_EQ(woken_by({first, second, {}, {second}, {}}, watch), (std::vector{true, false}));
    EXPECT_EQ(woken_by({second, first, {second}, {}, {}}, watch), (std::vector{true, true}));
    EXPECT_FALSE(watch.recent().concerns(std::span{&ben.owner, 1}, Height{0}));
}

TEST_F(SignedNews, ThoseWhoWereJustPaidHaveALineOfTheirOwn) {
    start_as_signer();
    pay(ben);
    serving::NewsWatch watch{loop.get_executor(), *node};
    const light::GetStatus asleep = news_for(ben);
    const auto reads_from = [&](std::uint32_t height) {
        return watch.is_of_concerned(light::GetPayments{{Height{height}, 0}, tip(), {ben.owner}});
    };
    pay(ben);
    EXPECT_FALSE(watch.is_of_concerned(news_for(cy)));
    EXPECT_FALSE(watch.is_of_concerned(light::GetStatus{}));
    EXPECT_EQ((std::vector{reads_from(0), reads_from(1), reads_from(2), reads_from(3)}),
              (std::vector{false, false, true, false}));
    for (std::uint32_t i = 0; i < serving::concerned_blocks; ++i) {
        EXPECT_TRUE(watch.is_of_concerned(news_for(ben)));
        pay(cy);
    }
    EXPECT_FALSE(watch.is_of_concerned(news_for(ben)));
    EXPECT_TRUE(watch.is_of_concerned(asleep));
}

TEST_F(SignedNews, SoHaveThoseOfTheMempool) {
    start_as_signer(false);
    serving::NewsWatch watch{loop.get_executor(), *node};
    EXPECT_TRUE(watch.pool_index().find({}).empty());
    const Transaction payment = payment_to(ben.owner);
    hand_in(payment);
    EXPECT_TRUE(watch.is_of_concerned(news_for(ben)));
    EXPECT_FALSE(watch.is_of_concerned(news_for(cy)));
    node->handle(PaymentExpired{pool().find(transaction_id(payment)).value()});
    EXPECT_FALSE(watch.is_of_concerned(news_for(ben)));
}

TEST_F(SignedNews, TheConcernedOvertakeACrowdAtTheirOwnAddress) {
    start_as_signer();
    const light::GetPayments history{{Height{1}, 0}, tip(), owners_from(0, light::owners_max)};
    pay(ben);
    for (int i = 0; i < 200; ++i) send(history);
    ASSERT_TRUE(run_until(
        loop, [&] { return server->counts().connections + server->counts().answered >= 200; }));
    ask<light::Payments>(light::GetPayments{{Height{1}, 0}, tip(), {ben.owner}});
    EXPECT_LT(server->counts().answered + server->counts().busy, 150);
}

TEST_F(SignedNews, OneReplyHasWhatThreeWouldHaveUnlessTheWalletIsFarOrElsewhere) {
    start_as_signer();
    light::GetStatus plain = news_for(ben);
    light::GetStatus question = plain;
    question.scanned = {ben.owner, cy.owner};
    pay(cy);
    pay(ben);
    const auto news = ask<light::News>(question);
    EXPECT_EQ(news.payments.payments.size(), 2);
    EXPECT_EQ(encoded(light::Reply{news}),
              encoded(light::Reply{light::News{
                  ask<light::Payments>(implied_payments(question, tip())),
                  ask<light::Headers>(implied_headers(question)), ask<light::Status>(plain)}}));

    light::GetStatus other = question;
    other.locator.insert(other.locator.begin(), {Height{1}, {}});
    EXPECT_EQ(ask<light::Status>(other).shared, 1);
    other = question;
    other.shown.value().epoch = {};
    EXPECT_TRUE(ask<light::Status>(other).signing.value().handovers);
    while (chain().height().value <= serving::recent_blocks_max) pay(cy);
    EXPECT_EQ(ask<light::Status>(question).tip, tip());
}

TEST_F(SignedNews, APaymentWithoutABlockIsToldAfterAMoment) {
    start_as_signer(false);
    const WalletCall& call = await(news_for(ben));
    const auto start = Clock::now();
    hand_in(payment_to(ben.owner));
    EXPECT_EQ(std::get<light::Status>(reply_of(call)).waiting.size(), 1);
    EXPECT_GE(Clock::now() - start, 100ms);
    EXPECT_LT(Clock::now() - start, 15s) << "only its time limit has ended it";
}

}  // namespace
}  // namespace bezant::test
