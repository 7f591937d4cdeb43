// SPDX-License-Identifier: Apache-2.0
// What a server tells of its chain, against what the blocks themselves say.
#include "node/serving/answers.hpp"
#include "tests/support/fake_node.hpp"
#include "tests/unit/node/serving/served_node.hpp"
#include "wallet/light/header_chain.hpp"
#include "wallet/light/light_wallet.hpp"

namespace bezant::test {
namespace {

using Why = light::Refusal::Why;

class ChainAnswers : public ServedNode {
protected:
    using Found = std::vector<std::pair<light::Place, TransactionId>>;

    /// Reads every block.
    Found recount(const light::GetPayments& question) {
        const auto is_asked = [&](const PublicKeyHash& owner) {
            return std::ranges::count(question.owners, owner) > 0;
        };
        Found found;
        for (Height height{1}; height <= question.last.height; height = next(height)) {
            node->load(chain().block_at(height));
            const Block block = node->archive().assemble(chain().block_at(height));
            for (std::uint32_t i = 0; i < block.transactions.size(); ++i) {
                const Transaction& each = block.transactions[i];
                const bool pays = std::ranges::any_of(each.outputs, is_asked, &Output::owner);
                const bool spends = i > 0 && std::ranges::any_of(each.inputs, [&](const Input& in) {
                                        return is_asked(public_key_hash(in.public_key));
                                    });
                if ((pays || spends) && light::Place{height, i} >= question.first)
                    found.emplace_back(light::Place{height, i}, transaction_id(each));
            }
        }
        return found;
    }

    /// Asks for page after page, compares them with the recount, and returns their number.
    std::size_t check_pages(light::GetPayments question) {
        const Found expected = recount(question);
        Found found;
        for (std::size_t pages = 1;; ++pages) {
            const auto page = ask<light::Payments>(question);
            for (const light::ProvenPayment& each : page.payments) {
                EXPECT_EQ(block_hash(each.header), block_at(each.height.value).hash);
                EXPECT_TRUE(proves(each.proof, full_transaction_id(each.transaction),
                                   each.header.merkle_root));
                found.emplace_back(light::Place{each.height, each.proof.position},
                                   transaction_id(each.transaction));
                question.first = {each.height, each.proof.position + 1};
            }
            if (!page.is_complete && !page.payments.empty() && found.size() <= expected.size())
                continue;
            EXPECT_TRUE(page.is_complete);
            EXPECT_EQ(found, expected);
            return pages;
        }
    }

    void grow(Random& random, int blocks) {
        for (int i = 0; i < blocks; ++i) {
            for (std::uint64_t left = random.below(4); left > 0; --left) {
                const Transaction payment = payment_to(ben.owner);
                hand_in(payment);
                // All of it, so that only its input names Ben.
                const Spend coin = coin_of(payment, 0, ben);
                if (random.below(2) == 0)
                    hand_in(make_payment({&coin, 1}, {{Amount{900'000}, cy.owner}},
                                         options.parameters));
            }
            mine_block(random.below(3) == 0 ? cy.owner : PublicKeyHash{});
        }
    }

    void check_ranges(Random& random) {
        for (unsigned who = 0; who < 24; ++who) {
            const auto below = [&](std::uint32_t end) {
                return static_cast<std::uint32_t>(random.below(end));
            };
            const std::uint32_t top = chain().height().value;
            light::GetPayments question{
                {Height{below(top / 2)}, below(4)}, block_at(top - below(4)), {}};
            if ((who & 1U) != 0) question.owners.push_back(ada.owner);
            if ((who & 2U) != 0) question.owners.insert(question.owners.end(), 2, ben.owner);
            if ((who & 4U) != 0) question.owners.push_back(cy.owner);
            check_pages(question);
        }
    }

    /// Drives a wallet until it only waits for news.
    void settle(light::LightWallet& wallet) {
        wallet.source().wake();
        for (auto all = wallet.source().requests(node->now());
             !all.empty() && !all.front().is_waiting; all = wallet.source().requests(node->now())) {
            const WalletCall& call = send(all.front().body);
            reply_of(call);
            wallet.source().answered(all.front().number, call.body(), node->now());
        }
    }
};

TEST_F(ChainAnswers, PaymentsEqualARecountThroughAReorganisation) {
    start();
    Random random{1};
    grow(random, 12);
    check_ranges(random);
    check_pages({{}, tip(), {ada.owner}});  // without genesis

    const light::BlockName left = tip();
    node->handle(BlockSetAside{chain().block_at(Height{8})});
    grow(random, 7);
    check_ranges(random);
    EXPECT_EQ(ask<light::Refusal>(light::GetPayments{{}, left, {ben.owner}}).why,
              Why::not_on_chain);
    EXPECT_EQ(ask<light::Refusal>(light::GetHeaders{left, 1}).why, Why::not_on_chain);
    EXPECT_EQ(ask<light::Status>(light::GetStatus{{left, block_at(7), block_at(0)}, {}, {}}).shared,
              1);
}

TEST_F(ChainAnswers, APageEndsAfterSoManyPayments) {
    start();
    for (std::size_t i = 0; i <= light::proofs_max; ++i) hand_in(payment_to(ben.owner));
    mine_block();
    EXPECT_EQ(check_pages({{}, tip(), {ben.owner}}), 2);
}

TEST_F(ChainAnswers, APageEndsAfterSoManyBytesOrLookups) {
    start();
    std::vector<Output> outputs;
    std::vector<PublicKeyHash> owners;
    for (std::size_t i = 0; i < light::owners_max; ++i) {
        owners.push_back(PublicKeyHash{sha256(as_bytes(std::to_string(i))).bytes});
        outputs.push_back({Amount{1'000}, owners.back()});
    }
    for (int i = 0; i < 14; ++i) {
        const Spend coin = coin_of(options.parameters.genesis.transactions.front(), spent++, ada);
        hand_in(make_payment({&coin, 1}, outputs, options.parameters));
    }
    mine_block();
    EXPECT_EQ(check_pages({{}, tip(), {owners.front()}}), 2);
    EXPECT_EQ(check_pages({{}, tip(), owners}), 14);
    EXPECT_LT(calls.front().body().size(), light::reply_bytes_max);
}

TEST_F(ChainAnswers, APageEndsAfterSoManyBlocksAndWaitsForAnIndexThatIsBeingBuilt) {
    options.index = false;
    start();
    for (std::size_t i = 0; i <= serving::page_blocks_max; ++i) mine_block(ben.owner);
    options.index = true;
    start();
    ASSERT_FALSE(node->index()->is_complete());
    EXPECT_EQ(check_pages({{}, tip(), {ben.owner}}), 2);
}

TEST_F(ChainAnswers, CheckpointsEqualWhatAWalletWorksOutFromHeaders) {
    for (const auto schedule :
         {TargetSchedule::fixed, TargetSchedule::asert, TargetSchedule::retarget,
          TargetSchedule::realtime, TargetSchedule::bounded}) {
        options.parameters.schedule = schedule;
        options.parameters.half_life_seconds = 200;
        options.folder += "+";
        start();
        EXPECT_EQ(ask<light::Network>(light::GetNetwork{}).checkpoint.height(), Height{0});
        Random random{2};
        Time time = from_unix_seconds(options.parameters.genesis.header.time);
        for (std::uint32_t i = 0; i < light::checkpoint_depth + 5; ++i) {
            time = time + seconds(1 + static_cast<std::int64_t>(random.below(18)));
            node->handle(LedgerTimeSet{time});
            mine_block();
        }
        EXPECT_EQ(ask<light::Network>(light::GetNetwork{}).checkpoint.height(), Height{5});
        light::HeaderChain checked{options.parameters};
        while (checked.tip().name() != tip()) {
            EXPECT_EQ(
                encoded(ask<light::Network>(light::GetNetwork{checked.tip().height()}).checkpoint),
                encoded(checked.tip()));
            for (const auto& each :
                 ask<light::Headers>(light::GetHeaders{checked.tip().name(), 13}).headers)
                ASSERT_TRUE(checked.add(each, node->now(), options.parameters));
        }
        EXPECT_EQ(ask<light::Status>(light::GetStatus{{tip()}, {}, {}}).work, checked.tip().work);
        EXPECT_EQ(ask<light::Refusal>(light::GetNetwork{next(tip().height)}).why,
                  Why::not_on_chain);
    }
}

TEST(AnswersOfANode, FarBehindAreNotReady) {
    FakeNode behind;
    BlockIndex last = genesis_index;
    for (int i = 0; i < 9; ++i) last = behind.announce(last);
    serving::PoolIndex index{behind.participant().mempool(), behind.archive()};
    serving::Answers answers{behind, index};
    const BlockHash genesis = behind.archive().parameters().genesis_hash;
    for (const light::Question& question :
         std::vector<light::Question>{light::GetStatus{}, light::GetNetwork{Height{5}}})
        EXPECT_EQ(std::get<light::Refusal>(answers.answer({genesis, question})).why,
                  Why::not_ready);
}

TEST_F(ChainAnswers, ALightWalletJoinsByTheInvitationIsPaidAndPays) {
    start();
    for (std::uint32_t i = 0; i < light::checkpoint_depth + 5; ++i) mine_block();
    const light::Link link = light::link_from_text(server->invitations().front()).value();
    const WalletCall& call = send(light::network_request(link));
    reply_of(call);
    keys::Keyring keyring{{.coin_type = 1}};
    ASSERT_TRUE(keyring.unlock(SecretBytes<64>{}));
    light::StoredState memory = light::new_state(light::network_in_reply(link, call.body()).value(),
                                                 keyring, light::KeyAge::fresh);
    light::LightWallet wallet{std::move(memory), std::move(keyring)};
    ASSERT_TRUE(wallet.source().add_server(link));

    hand_in(payment_to(wallet.stored().first_owner, Amount{5'000'000}));
    settle(wallet);
    EXPECT_EQ(wallet.books().balance(), (WalletBalance{{}, {}, {}, Amount{5'000'000}}));
    mine_block();
    settle(wallet);
    EXPECT_EQ(wallet.books().balance(), (WalletBalance{Amount{5'000'000}, {}, {}, {}}));

    const auto paid = wallet.pay({.outputs = {{Amount{1'000'000}, ben.owner}},
                                  .fee = {wallet.source().fee_rate(node->now()).value()}},
                                 node->now());
    ASSERT_TRUE(paid);
    settle(wallet);
    EXPECT_TRUE(pool().find(paid->payment));
    mine_block();
    settle(wallet);
    EXPECT_EQ(wallet.books().balance().spendable.value, 4'000'000 - paid->fee.value);
}

}  // namespace
}  // namespace bezant::test
